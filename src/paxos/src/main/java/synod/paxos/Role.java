package synod.paxos;

/**
 * A role: plain state that changes in steps. A step takes one message or one tick, and puts its
 * writes, messages and events into the outbox. A role has no thread, clock, disk or network of its
 * own. Every handler is idempotent: messages are lost, duplicated, delayed and reordered.
 *
 * <p>Time is in ms and never falls during one incarnation of a role. Between ticks it stands still.
 */
public interface Role<M extends Message> {
  /** The first step of an incarnation, before any other. */
  void start(long now, Outbox outbox);

  void receive(Envelope<M> envelope, Outbox outbox);

  void tick(long now, Outbox outbox);
}
