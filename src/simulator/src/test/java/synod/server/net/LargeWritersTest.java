package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/**
 * Clients send several times the memory that a follower has for them, and the log is slow. They
 * wait, and none is refused or closed.
 */
@Tag("slow")
final class LargeWritersTest extends SimulatedFixture {
  private static final String VALUE = "x".repeat(MIB / 2);
  private static final String HALF = "x".repeat(MIB / 4);
  private static final Line LINE = new Line(16 << 10, 16 << 10, 20, 0);

  /** Each has half a MiB. */
  enum Write {
    ONE_VALUE(frame("SET", "k", VALUE), "+OK"),
    OPTIONS_BEHIND_THE_VALUE(frame("SET", "k", VALUE, "EX", "1000"), "+OK"),
    TWO_VALUES(frame("MSET", "k", HALF, "l", HALF), "+OK"),
    MANY_VALUES(frame(("MSET" + (" k " + "x".repeat(2048)).repeat(256)).split(" ")), "+OK"),
    PIPELINE(frame("SET", "k", HALF).repeat(2), "+OK;+OK"),
    TRANSACTION(
        frame("MULTI") + frame("SET", "k", HALF).repeat(2) + frame("EXEC"),
        "+OK;+QUEUED;+QUEUED;[+OK, +OK]");

    final String requests;
    final String replies;

    Write(String requests, String replies) {
      this.requests = requests;
      this.replies = replies;
    }
  }

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  @Override
  public WorldSettings worldSettings() {
    return withClientMemory(threeReplicas(), 8 * MIB);
  }

  /** The requests arrive side by side. */
  private List<TestClient> sending(int clients, String requests) {
    List<TestClient> writers =
        Stream.generate(() -> connect(machine, LINE)).limit(clients).toList();
    machine.pause(100_000);
    writers.forEach(writer -> writer.send(requests));
    machine.pause(0);
    return writers;
  }

  /** The log takes two writes a second. */
  private void serveSlowly() {
    for (pass(1_000); tap.held() > 0; pass(500)) {
      tap.releaseOldest();
    }
    tap.releaseAll();
  }

  private void assertNoneWasClosed() {
    assertTrue(ask("INFO", "stats").contains("evicted_clients:0\r"));
  }

  @ParameterizedTest
  @EnumSource
  void theyWaitForAsLongAsTheLogMoves(Write write) {
    tap.hold();
    List<TestClient> writers = sending(50, write.requests);

    serveSlowly();

    for (TestClient writer : writers) {
      for (String expected : write.replies.split(";", -1)) {
        assertEquals(expected, writer.reply());
      }
    }

    assertNoneWasClosed();
  }

  @Test
  void smallerRequestsNeitherDisplaceNorStarveLargeOnes() {
    tap.hold();
    List<TestClient> writers = new ArrayList<>(sending(6, frame("SET", "k", VALUE.repeat(4))));
    writers.addAll(sending(40, frame("SET", "k", VALUE)));
    writers.addAll(sending(2, frame("SET", "k", VALUE.repeat(4))));

    serveSlowly();

    writers.forEach(writer -> assertEquals("+OK", writer.reply()));
    assertNoneWasClosed();
  }

  /** The plan takes the memory for the state from the clients. */
  @Test
  void noneIsClosedWhenTheirDataShrinksTheMemoryForClients() {
    startAnew(worldSettings().with(Knob.HEAP, 128));
    long before = replica.accounts().size();
    String value = VALUE.repeat(4);
    tap.hold();
    List<TestClient> writers = new ArrayList<>();
    for (int key = 0; key < 12; key++) {
      writers.addAll(sending(5, frame("SET", "k" + key, value)));
    }

    serveSlowly();

    writers.forEach(writer -> assertEquals("+OK", writer.reply()));
    assertTrue(replica.accounts().size() < before);
    assertNoneWasClosed();
  }

  @Test
  void aMuchSmallerRequestDoesNotWaitForSlowUploads() {
    startAnew(withClientMemory(threeReplicas(), 64 * MIB));
    String upload = frame("SET", "k", VALUE.repeat(4));
    sending(20, upload.substring(0, upload.length() - 1_000));
    pass(500);

    TestClient fast = connect().call("SET", "other", "x".repeat(200_000));
    pass(500);

    assertTrue(fast.hasReply());
    assertEquals("+OK", fast.reply());
  }

  @Test
  void aSmallWriteDoesNotWaitForThem() {
    tap.hold();
    List<TestClient> writers = sending(50, Write.ONE_VALUE.requests);
    pass(2_000);

    TestClient small = connect().call("SET", "small", "1");
    tap.releaseNewest();

    assertEquals("+OK", small.reply());
    serveSlowly();
    writers.forEach(writer -> assertEquals("+OK", writer.reply()));
  }

  /** Its time to send begins when the replica reads again, and not with its last bytes. */
  @Test
  void aClientThatTheReplicaHasKeptWaitingHasNotStalled() {
    String request = Write.ONE_VALUE.requests;
    tap.hold();
    List<TestClient> writers = new ArrayList<>(sending(16, request));
    pass(100);
    writers.add(connect(machine, new Line(256 << 10, 64 << 10, 300_000, 0)).send(request));
    pass(1_000);
    writers.addAll(sending(30, request));

    serveSlowly();

    writers.forEach(writer -> assertEquals("+OK", writer.reply()));
    assertNoneWasClosed();
  }

  @Test
  void clientsThatStopInTheMiddleHoldUpNoOther() {
    String request = Write.ONE_VALUE.requests;
    sending(20, request.substring(0, request.length() - 10));
    pass(100);

    assertEquals("+OK", connect().send(request).reply());
  }

  @Test
  void withoutAQuorumEachGetsAnOutcome() {
    machine(1).pause(40_000_000);
    machine(3).pause(40_000_000);
    List<TestClient> writers = sending(50, Write.ONE_VALUE.requests);
    writers.forEach(TestClient::readInBackground);

    pass(25_000);

    assertEquals(0, writers.stream().filter(one -> !one.hasReply() && one.holdsASocket()).count());
    pass(20_000);
  }
}
