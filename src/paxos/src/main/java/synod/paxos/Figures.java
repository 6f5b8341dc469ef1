package synod.paxos;

import java.util.List;
import java.util.Optional;

/**
 * What a replica has measured of its own machine (rule 47). The status, the metrics and the rule
 * for a slow leader read the same figures. A figure is the median of the last {@link #SECONDS}
 * seconds, so a single stall does not move it.
 *
 * @param isSettled false while the process is young, or has seen too few syncs to judge its disk
 * @param syncMicros the time of a sync of the log. Seconds without a sync do not count, nor do
 *     those in which the replica worked on a snapshot
 * @param slotsPerSecond the mean rate at which the replica applies slots
 * @param peers the links to the peers that answer, in the order of their ids
 */
public record Figures(
    boolean isSettled, long syncMicros, Loop loop, long slotsPerSecond, List<Peer> peers) {
  public static final int SECONDS = 9;

  public static final Figures NONE = new Figures(false, 0, new Loop(0, 0, 0), 0, List.of());

  /**
   * The event loop, which serves the clients, the links and all roles but the acceptor.
   *
   * @param delayMicros the longest time in a second by which a timer was late
   * @param stallMicros the same without the delays that the loop's own work explains. The process
   *     was throttled or paused, or had to wait for a processor
   * @param busyPercent the processor time of the loop, as a share of one core
   */
  public record Loop(long delayMicros, long stallMicros, int busyPercent) {}

  /**
   * The link to one peer.
   *
   * @param roundTripMs of a ping, with the queues and the event loops at both ends
   * @param bytesPerSecond the mean rate of the payloads that the peer has received
   * @param queuedBytes the payloads that wait here until the link can take them
   * @param isFull payloads waited for at least half of the time
   */
  public record Peer(
      ReplicaId id,
      long roundTripMs,
      long bytesPerSecond,
      long queuedBytes,
      boolean isFull,
      Loss loss) {}

  /**
   * The packets that a link has lost. Only Linux reports them.
   *
   * @param perMille their share of all packets, rounded up
   * @param isHigh the share was at least {@link #HIGH_PER_MILLE} in most seconds
   */
  public record Loss(int perMille, boolean isHigh) {
    /** TCP causes far less loss by itself, even on a full link. */
    public static final int HIGH_PER_MILLE = 20;

    public static final Loss NONE = new Loss(0, false);
  }

  /** Returns the link to a peer, or empty if the peer does not answer. */
  public Optional<Peer> peer(ReplicaId id) {
    return peers.stream().filter(peer -> peer.id().equals(id)).findFirst();
  }
}
