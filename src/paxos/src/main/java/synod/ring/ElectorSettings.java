package synod.ring;

import synod.base.Invariant;

/**
 * The settings of the election. All durations are in ms.
 *
 * @param replacesSlowLeader whether this replica hands over when it leads and is slow
 */
public record ElectorSettings(
    Detection detection, Lap lap, Backoff backoff, boolean replacesSlowLeader) {

  /**
   * The times of the simulator and of tests. A server takes only the backoff from here, and the
   * others from {@code conf/synod.conf}.
   */
  public static final ElectorSettings DEFAULTS =
      new ElectorSettings(
          new Detection(100, 500, 150), new Lap(100, 500), new Backoff(250, 2_000), true);

  /**
   * How a dead leader is detected.
   *
   * @param keepAliveMs an idle leader is heard this often. It must fit at least three times into
   *     the suspect timeout, so that one lost message does no harm
   * @param suspectMs the suspect timeout is drawn each time between this and twice this. It should
   *     be longer than a loaded machine stalls. A replica that has not answered for this long is
   *     out of reach
   * @param pingMs each replica pings every other this often. It must fit at least twice into the
   *     suspect timeout
   */
  public record Detection(long keepAliveMs, long suspectMs, long pingMs) {
    public Detection {
      Invariant.check(keepAliveMs > 0 && pingMs > 0, "not positive: %s, %s", keepAliveMs, pingMs);
      Invariant.check(suspectMs >= 3 * keepAliveMs, "suspect %s < 3 keep-alives", suspectMs);
      Invariant.check(suspectMs >= 2 * pingMs, "suspect %s < 2 pings", suspectMs);
    }
  }

  /**
   * How long a token may take.
   *
   * @param hopMs the time after which a successor that has not acknowledged the token is skipped,
   *     by default 100 ms: a hundred times a usual hop. The timeout doubles, up to eight times
   *     this, when a skipped replica acknowledges late
   * @param takeoverMs the winner has this long to be heard before others start the next round, by
   *     default 500 ms. Its ballot has to be synced and sent once, which takes some 10 ms
   */
  public record Lap(long hopMs, long takeoverMs) {
    public Lap {
      Invariant.check(hopMs > 0 && takeoverMs > 0, "not positive: %s, %s", hopMs, takeoverMs);
    }
  }

  /**
   * How long to wait after an election that failed: {@code minMs}, by default 250, doubled for each
   * failure in a row, and at most {@code maxMs}, by default 2,000. A random time of up to as much
   * is added, so that two candidates that have disturbed each other do not do so again.
   */
  public record Backoff(long minMs, long maxMs) {
    public Backoff {
      Invariant.check(0 < minMs && minMs <= maxMs, "not 0 < %s <= %s", minMs, maxMs);
    }
  }
}
