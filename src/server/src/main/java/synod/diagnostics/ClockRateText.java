package synod.diagnostics;

import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.Collectors;
import synod.base.ClockRate;
import synod.paxos.ReplicaId;

/** Says how a replica's monotonic clock runs against those of the others. */
public final class ClockRateText {
  private ClockRateText() {}

  /**
   * See {@link Status#clockRate}.
   *
   * @param apart the rates of the clocks that are beyond the bound, where this one has the rate 1
   */
  public static String of(SortedMap<ReplicaId, Double> apart) {
    if (apart.isEmpty()) {
      return "right";
    }
    return String.format(
        Locale.ROOT,
        "its monotonic clock runs %s. Above %.0f %%, locks can end early: with chrony, set"
            + " 'maxslewrate 1000' on all machines",
        apart.entrySet().stream()
            .map(peer -> against(peer.getKey(), peer.getValue()))
            .collect(Collectors.joining(", ")),
        100 * ClockRate.MAX_DRIFT);
  }

  private static String against(ReplicaId peer, double rate) {
    return String.format(
        Locale.ROOT,
        "%.1f %% %s than that of replica %s",
        100 * Math.abs(1 / rate - 1),
        rate < 1 ? "faster" : "slower",
        peer);
  }
}
