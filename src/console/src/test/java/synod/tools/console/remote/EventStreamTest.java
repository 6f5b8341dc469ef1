package synod.tools.console.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import synod.diagnostics.EventLine;
import synod.diagnostics.EventText;
import synod.diagnostics.Fact;
import synod.fixtures.Waits;
import synod.paxos.Event;
import synod.tools.console.FakeReplica;

@Timeout(120)
final class EventStreamTest {
  private final Queue<String> events = new ConcurrentLinkedQueue<>();

  @Test
  void closingTheStreamReportsNoLostConnection() throws Exception {
    try (FakeReplica replica = new FakeReplica(arguments -> "+OK\r\n")) {
      EventStream stream =
          new EventStream(List.of(replica.address(1)), (id, event) -> events.add(event.text()));
      assertEquals(1, stream.connected());

      stream.close();

      assertTrue(stream.ended().await(Waits.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
      assertEquals(List.of(), List.copyOf(events));
    }
  }

  @Test
  void asksForFieldsAndReadsThem() throws Exception {
    Event crash = new Event.RoleCrashed("proposer", "a\ttab");
    String line = EventLine.write(EventText.happened(crash));
    String bulk = "$" + line.length() + "\r\n" + line + "\r\n";
    Queue<Fact.Happened> read = new ConcurrentLinkedQueue<>();
    CountDownLatch arrived = new CountDownLatch(1);
    try (FakeReplica replica =
            new FakeReplica(arguments ->
                arguments.equals(List.of("SYNOD", "EVENTS", "FIELDS"))
                    ? "+OK\r\n" + bulk
                    : "-ERR\r\n");
        EventStream stream =
            new EventStream(
                List.of(replica.address(1)),
                (id, event) -> {
                  read.add(event);
                  arrived.countDown();
                })) {
      assertEquals(1, stream.connected());
      assertTrue(arrived.await(Waits.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    }
    assertEquals(EventText.happened(crash), read.remove());
  }

  @Test
  void saysOnceThatAReplicaRefuses() throws Exception {
    String refusal = "-NOPERM no right\r\n";
    try (FakeReplica replica = new FakeReplica(arguments -> refusal);
        EventStream stream =
            new EventStream(List.of(replica.address(1)), (id, event) -> events.add(event.text()))) {
      assertEquals(1, stream.connected());
      assertEquals(1, stream.ended().getCount());
    }
    assertEquals(List.of("shows no events to this client: NOPERM no right"), List.copyOf(events));
  }

  /** The system accepts connections for a paused process too. */
  @Test
  @Tag("full")
  void skipsAPausedReplica() throws IOException {
    try (ServerSocket paused = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      Address address =
          new Address(1, paused.getInetAddress().getHostAddress(), paused.getLocalPort());
      try (EventStream stream =
          new EventStream(List.of(address), (id, event) -> events.add(event.text()))) {
        assertEquals(0, stream.connected());
      }
      assertEquals(List.of("is down"), List.copyOf(events));
    }
  }
}
