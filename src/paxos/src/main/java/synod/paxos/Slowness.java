package synod.paxos;

/**
 * The figures by which a leader counts as slow: see {@code synod.ring.LeaderComparison}.
 *
 * @param cause the largest part of the leader's delay
 * @param amount for a disk the time of a sync, and for a processor that of a stall, in ms; for
 *     links the lost packets, in percent
 * @param leaderMs the time that the leader's machine adds to a write
 * @param successorMs the whole time of a write if the successor led
 */
public record Slowness(
    Slowness.Cause cause, long amount, long leaderMs, ReplicaId successor, long successorMs) {
  public enum Cause {
    DISK,
    LINKS,
    PROCESSOR
  }
}
