package synod.paxos;

/**
 * A message with its sender and receiver.
 *
 * @param cluster the number of the cluster whose replica sent it; 0 within a replica, and as long
 *     as the sender does not know it
 * @param members the {@link Epoch#mark} of the epoch in which the sender is; 0 within a replica
 */
public record Envelope<M extends Message>(
    ReplicaId from, ReplicaId to, long cluster, long members, M message) implements RoleInput<M> {
  public Envelope(ReplicaId from, ReplicaId to, M message) {
    this(from, to, 0, 0, message);
  }

  /** The same envelope with another message. */
  public <N extends Message> Envelope<N> with(N other) {
    return new Envelope<>(from, to, cluster, members, other);
  }

  /** Returns a copy that carries the sender's cluster id and {@linkplain Epoch#mark epoch mark}. */
  public Envelope<M> of(long number, long epoch) {
    return new Envelope<>(from, to, number, epoch, message);
  }
}
