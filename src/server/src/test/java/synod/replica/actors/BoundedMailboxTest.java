package synod.replica.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import akka.actor.ActorRef;
import akka.dispatch.Envelope;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageText;
import synod.gateway.Gateway;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.ReplicaId;
import synod.replica.hosting.ControlMessage;
import synod.replica.hosting.GatheredRequests;
import synod.replica.hosting.TraceRecorder;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.transport.Clock;

class BoundedMailboxTest {
  private static final int BOUND = 10_000;
  private static final ReplicaId ONE = new ReplicaId(1);
  private static final Ballot BALLOT = new Ballot(3, ONE);

  private final BoundedMailbox.ByteBoundedQueue queue = new BoundedMailbox.ByteBoundedQueue(BOUND);

  private void enqueue(Object message) {
    queue.enqueue(ActorRef.noSender(), new Envelope(message, ActorRef.noSender()));
  }

  private static Object from(Message message) {
    return new synod.paxos.Envelope<>(ONE, ONE, message);
  }

  private static Object accept(long slot, int bytes) {
    return from(new Message.Accept(BALLOT, slot, batch(bytes), 0));
  }

  private static Batch batch(int bytes) {
    return new Batch(1, Bytes.of(new byte[bytes]));
  }

  private List<Object> drain() {
    List<Object> all = new ArrayList<>();
    for (Envelope next = queue.dequeue(); next != null; next = queue.dequeue()) {
      all.add(next.message());
    }
    return all;
  }

  @Test
  void dropsMessagesBeyondTheBound() {
    Object first = accept(1, 5000);
    Object small = accept(3, 10);
    enqueue(first);
    enqueue(accept(2, 5000));
    enqueue(small);

    assertEquals(List.of(first, small), drain());

    enqueue(accept(2, 5000));
    assertEquals(1, queue.numberOfMessages());
  }

  @Test
  void anEmptyMailboxTakesAMessageOfAnySize() {
    enqueue(accept(1, 2 * BOUND));
    enqueue(accept(2, 1));

    assertEquals(1, drain().size());
    assertNull(queue.dequeue());
  }

  @Test
  void aLargeSlotKeepsOnlyOtherLargeOnesOut() {
    enqueue(accept(1, 3 << 20));
    enqueue(accept(2, 3 << 20));
    Object small = accept(3, 1);
    enqueue(small);

    List<Object> taken = drain();
    assertEquals(List.of(small), taken.subList(1, taken.size()));
  }

  @Test
  void boundsTheNumberOfSmallMessages() {
    for (int i = 1; i <= BOUND; i++) {
      enqueue(from(new Message.Confirm(BALLOT, i)));
    }

    assertEquals(BOUND / BoundedMailbox.MESSAGE_OVERHEAD, queue.numberOfMessages());
  }

  @Test
  void waitingRequestsAreNotDoneWhenTheActorStops() {
    List<Outcome> outcomes = new ArrayList<>();
    GatheredRequests requests = new GatheredRequests(this::enqueue);
    requests.add(new ControlMessage.Write(Command.Call.of("ping"), outcomes::add));
    enqueue(new ControlMessage.Flush<Message.ToGateway>());
    requests.add(new ControlMessage.Read(outcomes::add));

    queue.cleanUp(ActorRef.noSender(), new BoundedMailbox.ByteBoundedQueue(BOUND));

    assertEquals(List.of(Gateway.STOPPED, Gateway.STOPPED), outcomes);
    assertEquals(List.of(), drain());
  }

  @Test
  void aTraceRecordsADroppedMessageWithItsId() {
    List<Fact> told = new ArrayList<>();
    TraceRecorder trace = new TraceRecorder(ONE, 5, Clock.MACHINE);
    trace.follow(entry -> told.add(entry.fact()));
    enqueue(accept(1, 2 * BOUND));

    Message message = new Message.Accept(BALLOT, 2, batch(1), 0);
    enqueue(trace.arrived(new synod.paxos.Envelope<>(new ReplicaId(3), ONE, message), 0xabcL, 7));

    assertEquals(List.of(new Fact.Dropped("3>1:abc.7", 3, MessageText.of(message))), told);
    assertEquals(1, queue.numberOfMessages());
  }

  @Test
  void neverDropsControlMessagesOrLocalMessages() {
    enqueue(accept(1, 2 * BOUND));

    enqueue(new ControlMessage.Flush<Message.ToAcceptor>());
    enqueue(new ControlMessage.Tick<Message.ToAcceptor>());
    enqueue(from(Probe.slotChosen(BALLOT, 1)));
    enqueue(from(new Message.Journaled(BALLOT, 1, batch(1), 0)));

    assertEquals(4, queue.numberOfMessages());
  }
}
