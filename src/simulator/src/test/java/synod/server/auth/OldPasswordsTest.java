package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.paxos.ReplicaId;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.server.call.ServerSettings.Access;
import synod.tools.sim.net.Line;

/** Log-ins beside clients that fail. All clients have one address, unless they are local. */
final class OldPasswordsTest extends SimulatedFixture {
  private static final String WRONG = "-WRONGPASS";

  /** The hash of a configured password costs nothing. */
  @Override
  public ServerSettings serverSettings() {
    Access access = new Access(true, Optional.of("right"), Optional.empty(), Optional.empty());
    return ExampleSettings.of(limits(), ExampleSettings.monitoring(Duration.ZERO, false), access);
  }

  private long nowMs() {
    return world.timeline().now() / 1000;
  }

  private long msFor(String password, String reply) {
    try (TestClient client = connect()) {
      long began = nowMs();
      String got = client.ask("AUTH " + password);
      assertTrue(got.startsWith(reply), got);
      return nowMs() - began;
    }
  }

  private void hangHashes(boolean hangs) {
    var loop = machine.process().orElseThrow().loop();
    loop.hangWorkers(hangs ? new String[] {"passwords"} : new String[0]);
  }

  // ---------------------------------------------------------------- old passwords

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10})
  void rightLoginsAreNotDelayedWhileTenConnectionsRetryOldPasswords(int passwords) {
    List<TestClient> stale = Stream.generate(this::connect).limit(10).toList();
    for (int i = 0; i < stale.size(); i++) {
      stale.get(i).call("AUTH", "old" + i % passwords);
    }
    List<Long> waits = new ArrayList<>();

    for (int step = 0; step < 200 && nowMs() < 25_000; step++) {
      pass(70);
      for (int i = 0; i < stale.size(); i++) {
        if (stale.get(i).hasReply()) {
          assertTrue(stale.get(i).reply().startsWith(WRONG));
          stale.get(i).call("AUTH", "old" + i % passwords);
        }
      }
      if (step >= 80 && step % 5 == 0) {
        waits.add(msFor("right", "+OK"));
      }
    }

    assertTrue(waits.size() == 24 && waits.stream().allMatch(ms -> ms < 5), waits::toString);
  }

  @Test
  void aCrowdWithOneOldPasswordCountsAsOneGuess() {
    List<TestClient> stale = Stream.generate(this::connect).limit(10).toList();
    hangHashes(true);
    stale.forEach(client -> client.call("AUTH", "old"));
    hangHashes(false);
    stale.forEach(client -> assertTrue(client.reply().startsWith(WRONG)));

    assertTrue(msFor("right", "+OK") < 30);
  }

  @Test
  void eachRepeatIsCountedAsARefusal() {
    for (int i = 0; i < 3; i++) {
      msFor("old", WRONG);
    }

    TestClient operator = connect();
    operator.ask("AUTH right");
    assertTrue(operator.ask("INFO stats").contains("acl_access_denied_auth:3"));
  }

  @Test
  @Tag("slow")
  void aPasswordThatBecomesRightWorksAtOnceAlsoAtAReplicaThatLags() {
    startAnew(threeReplicas());
    TestClient operator = connect(machine(1), Line.FAST);
    operator.ask("AUTH right");
    msFor("next", WRONG);
    msFor("next", WRONG);

    world.network().cut(new ReplicaId(1), machine.self());
    assertEquals("+OK", operator.ask("ACL SETUSER default >next"));
    TestClient client = connect().call("AUTH", "next");
    pass(500);
    world.network().heal();

    assertEquals("+OK", client.reply());
    assertEquals("+OK", operator.ask("ACL SETUSER default off"));
    msFor("next", WRONG);
  }

  // ---------------------------------------------------------------- guesses

  @Test
  void aRepeatNeitherShortensNorLengthensThePausesOfNewGuesses() {
    msFor("old", WRONG);
    long began = nowMs();

    for (int i = 0; i < 10; i++) {
      TestClient stale = connect().call("AUTH", "old");
      msFor("guess" + i, WRONG);
      stale.reply();
    }

    long pauses = 25 + 50 + 100 + 200 + 400 + 800 + 1600 + 3200 + 5000 + 5000;
    long took = nowMs() - began;
    assertTrue(took >= pauses - 300 && took < pauses + 300, took + " ms");
  }

  /** Otherwise a stranger could give up each guess after a moment. */
  @ParameterizedTest
  @ValueSource(strings = {"right", "old", "new"})
  void afterFailuresAllPasswordsWaitAlike(String password) {
    msFor("old", WRONG);
    for (int i = 0; i < 8; i++) {
      msFor("guess" + i, WRONG);
    }

    long waited = msFor(password, "");

    assertTrue(waited > 4990 && waited < 5010, waited + " ms");
  }

  @ParameterizedTest
  @ValueSource(strings = {"right", "old", "new"})
  void aFullQueueOfGuessesRefusesAllPasswordsAlike(String password) {
    msFor("old", WRONG);
    for (int i = 0; i < 8; i++) {
      msFor("guess" + i, WRONG);
    }
    for (int i = 0; i < 6; i++) {
      connect().call("AUTH", "abandoned" + i).close();
    }

    msFor(password, "-BUSY");
    pass(31_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"right", "old"})
  void aKnownPasswordDoesNotPassTheCheckOfAGuess(String password) {
    msFor("old", WRONG);
    msFor("right", "+OK");
    hangHashes(true);
    connect().call("AUTH", "guess").close();

    TestClient client = connect().call("AUTH", password);
    pass(1000);

    assertFalse(client.hasReply());
    hangHashes(false);
    client.reply();
  }

  // ---------------------------------------------------------------- the queue

  @Test
  void theRequestsOfAClientThatHasLeftRunAfterItsLogin() {
    hangHashes(true);
    connect().call("AUTH", "guess");
    connect().send("AUTH right\r\nSET k v\r\n").close();
    pass(20_000);

    hangHashes(false);
    pass(100);

    TestClient reader = connectLocally();
    reader.ask("AUTH right");
    assertEquals("v", reader.ask("GET k"));
  }

  @Test
  void aLoginThatHasWaitedForAMinuteIsRefusedWithTheRequestsBehindIt() {
    hangHashes(true);
    connect().call("AUTH", "guess");
    TestClient late = connect().send("AUTH right\r\nPING\r\n");

    pass(59_000);
    assertFalse(late.hasReply());
    pass(2000);

    assertTrue(late.reply().startsWith("-BUSY"));
    assertTrue(late.isClosedByServer());
    TestClient operator = connectLocally();
    operator.ask("AUTH right");
    assertTrue(operator.ask("INFO").contains("guard_login:1"));
    hangHashes(false);
    msFor("right", "+OK");
  }
}
