package synod.replica.hosting;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.diagnostics.Entry;
import synod.diagnostics.EventText;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageText;
import synod.diagnostics.RoleName;
import synod.diagnostics.Subscription;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.transport.Clock;

/**
 * Records the trace of one replica for its listeners. Without listeners, a message costs one
 * branch. Any thread may call it.
 *
 * <ol>
 *   <li>The number of an entry is never used twice, not even by the next process on the same disk:
 *       its upper bits hold the incarnation.
 *   <li>Listeners receive the entries in the order of their numbers.
 *   <li>Both ends know the identity of a message, although the message does not carry it. On a TCP
 *       connection it is the name of the connection and the position there, since TCP keeps the
 *       order. Within a replica it is a counter. For the messages of an election, which are sent
 *       once for each hop, it follows from their content.
 * </ol>
 */
public final class TraceRecorder {
  /**
   * An incarnation has 40 bits, so the number stays positive. Incarnations rise by a random step of
   * up to 2^20, which leaves a process about 2^42 entries.
   */
  private static final int INCARNATION_SHIFT = 23;

  private final ReplicaId self;
  private final Clock clock;
  private final long incarnation;
  private final List<Consumer<Entry>> listeners = new CopyOnWriteArrayList<>();
  private volatile boolean isOn;
  private long entries;
  private long messages;

  public TraceRecorder(ReplicaId self, long incarnation, Clock clock) {
    this.clock = clock;
    this.self = self;
    this.incarnation = incarnation;
  }

  public Subscription follow(Consumer<Entry> listener) {
    change(() -> listeners.add(listener));
    return () -> change(() -> listeners.remove(listener));
  }

  private void change(Runnable ofListeners) {
    synchronized (listeners) {
      ofListeners.run();
      isOn = !listeners.isEmpty();
    }
  }

  // ---------------------------------------------------------------- events

  public void happened(Event event) {
    if (isOn) {
      write(EventText.happened(event));
    }
  }

  public void synced(RoleName role, long nanos) {
    if (isOn) {
      write(new Fact.Synced(role.toString(), TimeUnit.NANOSECONDS.toMicros(nanos)));
    }
  }

  // ---------------------------------------------------------------- sent

  /** Records a message between roles of this replica, and returns the input to deliver. */
  public RoleInput<?> sentLocally(Envelope<?> envelope) {
    if (!isOn) {
      return envelope;
    }
    String id = between(envelope) + incarnation + "." + count();
    sent(id, envelope);
    return traced(id, envelope);
  }

  /** Records a message that has this position on the connection. */
  public void sent(Envelope<?> envelope, long connection, long position) {
    if (isOn) {
      sent(onConnection(envelope, connection, position), envelope);
    }
  }

  /**
   * Records a message that is dropped because there is no connection, or because its queue is full.
   */
  public void lost(Envelope<?> envelope) {
    if (isOn) {
      String id = between(envelope) + "lost" + incarnation + "." + count();
      sent(id, envelope);
      write(new Fact.Lost(id, envelope.to().number(), MessageText.of(envelope.message())));
    }
  }

  /** Records a message that Akka delivers. */
  public void sentByAkka(Envelope<?> envelope) {
    if (isOn) {
      sent(inElection(envelope), envelope);
    }
  }

  private void sent(String id, Envelope<?> envelope) {
    write(new Fact.Sent(id, envelope.to().number(), MessageText.of(envelope.message())));
  }

  // ---------------------------------------------------------------- received

  /** Returns the input to deliver for a message that has arrived on a TCP connection. */
  public RoleInput<?> arrived(Envelope<?> envelope, long connection, long position) {
    return isOn ? traced(onConnection(envelope, connection, position), envelope) : envelope;
  }

  /** Records that a role takes the message. */
  public void received(ControlMessage.Traced<?> traced) {
    if (isOn) {
      received(traced.id(), traced.envelope());
    }
  }

  /**
   * Records that a role receives a message by Akka remoting. Other untraced messages were sent
   * before the trace began, and are ignored.
   */
  public void receivedByAkka(Envelope<?> envelope) {
    if (isOn && !envelope.from().equals(self) && Message.isOfRing(envelope.message())) {
      received(inElection(envelope), envelope);
    }
  }

  /** Records a message that is dropped because the mailbox of its role is full. */
  public void dropped(ControlMessage.Traced<?> traced) {
    if (isOn) {
      Envelope<?> envelope = traced.envelope();
      write(
          new Fact.Dropped(
              traced.id(), envelope.from().number(), MessageText.of(envelope.message())));
    }
  }

  private void received(String id, Envelope<?> envelope) {
    write(new Fact.Received(id, envelope.from().number(), MessageText.of(envelope.message())));
  }

  // ---------------------------------------------------------------- identity

  private <M extends Message> RoleInput<M> traced(String id, Envelope<M> envelope) {
    return new ControlMessage.Traced<>(id, envelope, this);
  }

  private static String between(Envelope<?> envelope) {
    return envelope.from() + ">" + envelope.to() + ":";
  }

  private static String onConnection(Envelope<?> envelope, long connection, long position) {
    return between(envelope) + Long.toHexString(connection) + "." + position;
  }

  private static String inElection(Envelope<?> envelope) {
    Message message = envelope.message();
    String content =
        message instanceof Message.Token m
            ? "token." + m.round() + "." + m.initiator() + "." + m.path().size()
            : message instanceof Message.TokenAck m
                ? "ack." + m.round() + "." + m.initiator() + "." + m.pathLength()
                : message instanceof Message.Coordinator m
                    ? "coordinator." + m.round() + "." + m.initiator() + "." + m.path().size()
                    : "";
    return between(envelope) + content;
  }

  // ---------------------------------------------------------------- entries

  private synchronized long count() {
    messages++;
    return messages;
  }

  private synchronized void write(Fact fact) {
    entries++;
    long number = (incarnation << INCARNATION_SHIFT) + entries;
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, clock.timeOfDay());
    Entry entry = new Entry(self.number(), number, micros, fact);
    listeners.forEach(listener -> listener.accept(entry));
  }
}
