package synod.replica.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.RoleName;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.log.SessionId;
import synod.transport.Clock;

class TraceRecorderTest {
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);
  private static final Message PING = new Message.Ping(7);
  private static final Message TOKEN = new Message.Token(3, ONE, List.of(), false);

  private final TraceRecorder one = new TraceRecorder(ONE, 5, Clock.MACHINE);
  private final TraceRecorder two = new TraceRecorder(TWO, 9, Clock.MACHINE);
  private final List<Entry> recorded = new ArrayList<>();

  private static Envelope<?> envelope(ReplicaId from, ReplicaId to, Message message) {
    return new Envelope<>(from, to, message);
  }

  private void trace() {
    one.follow(recorded::add);
    two.follow(recorded::add);
  }

  private String id(int entry) {
    Fact fact = recorded.get(entry).fact();
    return fact instanceof Fact.Sent sent
        ? sent.id()
        : fact instanceof Fact.Lost lost ? lost.id() : ((Fact.Received) fact).id();
  }

  @Test
  void deliversEnvelopesUnchangedWithoutFollowers() {
    Envelope<?> envelope = envelope(ONE, ONE, PING);

    assertSame(envelope, one.sentLocally(envelope));
    assertSame(envelope, one.arrived(envelope, 1, 1));
    one.happened(new Event.Promised(Ballot.NONE));
    one.lost(envelope);
    trace();
    assertEquals(List.of(), recorded);
  }

  @Test
  void aLocalMessageHasTheSameIdAtBothEnds() {
    trace();

    one.received(
        assertInstanceOf(ControlMessage.Traced.class, one.sentLocally(envelope(ONE, ONE, PING))));
    one.received(
        assertInstanceOf(ControlMessage.Traced.class, one.sentLocally(envelope(ONE, ONE, PING))));

    assertEquals(id(0), id(1));
    assertEquals(id(2), id(3));
    assertEquals(2, Stream.of(id(0), id(2)).distinct().count());
  }

  @Test
  void aTcpMessageIsIdentifiedByConnectionAndPosition() {
    trace();

    one.sent(envelope(ONE, TWO, PING), 0xabcL, 7);
    two.received(
        assertInstanceOf(
            ControlMessage.Traced.class, two.arrived(envelope(ONE, TWO, PING), 0xabcL, 7)));

    assertEquals(List.of("1>2:abc.7", "1>2:abc.7"), List.of(id(0), id(1)));
  }

  @Test
  void aTokenIsIdentifiedByItsContent() {
    trace();

    one.sentByAkka(envelope(ONE, TWO, TOKEN));
    two.receivedByAkka(envelope(ONE, TWO, TOKEN));
    two.sentByAkka(envelope(TWO, ONE, TOKEN));

    assertEquals(id(0), id(1));
    assertTrue(!id(0).equals(id(2)));
  }

  @Test
  void ignoresMessagesFromBeforeTheTrace() {
    trace();

    two.receivedByAkka(envelope(ONE, TWO, PING));
    one.receivedByAkka(envelope(ONE, ONE, TOKEN));

    assertEquals(List.of(), recorded);
  }

  @Test
  void aLostMessageHasAnIdOfItsOwn() {
    trace();

    one.lost(envelope(ONE, TWO, PING));
    one.lost(envelope(ONE, TWO, PING));

    assertInstanceOf(Fact.Sent.class, recorded.get(0).fact());
    assertInstanceOf(Fact.Lost.class, recorded.get(1).fact());
    assertEquals(id(0), id(1));
    assertTrue(!id(1).equals(id(3)));
  }

  @Test
  void entryNumbersArePositiveAndRiseOverTheWholeRangeOfIncarnations() {
    for (long incarnation = 1; incarnation <= SessionId.LAST_INCARNATION; incarnation *= 2) {
      TraceRecorder recorder = new TraceRecorder(ONE, 2 * incarnation - 1, Clock.MACHINE);
      recorder.follow(recorded::add);
      recorder.synced(RoleName.ACCEPTOR, 412_000);
    }

    List<Long> places = recorded.stream().map(Entry::place).toList();
    assertEquals(places.stream().filter(place -> place > 0).sorted().distinct().toList(), places);
  }

  @Test
  void entryNumbersRiseFromOneProcessToTheNext() {
    TraceRecorder next = new TraceRecorder(ONE, 6, Clock.MACHINE);
    next.follow(recorded::add);
    trace();

    one.synced(RoleName.ACCEPTOR, 412_000);
    one.synced(RoleName.ACCEPTOR, 412_000);
    next.synced(RoleName.ACCEPTOR, 412_000);

    assertTrue(recorded.get(0).place() < recorded.get(1).place());
    assertTrue(recorded.get(1).place() < recorded.get(2).place());
    assertEquals(new Fact.Synced("acceptor", 412), recorded.get(0).fact());
  }

  @Test
  void aClosedSubscriptionReceivesNothing() {
    one.follow(recorded::add).close();

    var envelope = new Envelope<>(ONE, ONE, new Message.Fetch(1));
    assertEquals(envelope, one.sentLocally(envelope));
  }
}
