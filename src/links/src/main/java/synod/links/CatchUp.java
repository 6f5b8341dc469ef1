package synod.links;

import java.time.Duration;

/**
 * How a follower caught up with server 1.
 *
 * @param isComplete false if the follower was still behind at the timeout
 * @param limit the least seconds: the backlog / the bandwidth that the writes leave
 * @param copies the bytes that the follower received for each byte that it needed
 */
public record CatchUp(boolean isComplete, double seconds, double limit, double copies) {
  public static final Duration AWAY = Duration.ofSeconds(8);

  /** A follower has caught up when it applies the leader's last slot within this time. */
  private static final Duration MAX_LAG = Duration.ofMillis(500);

  private static final long POLL_MS = 100;

  /** The timeout, as a multiple of the time that the backlog alone needs. */
  private static final int TIMEOUT_FACTOR = 10;

  /** A follower that one line connects to all other servers. */
  public record Follower(Store store, int host, LinkQuality line) {
    /** Starts writes at server 1 that take half of the line. */
    public Load startHalfLoad() throws Exception {
      return Load.start(store, 1, Requests.flood(20_000, 16).pacedTo(line.bytesPerSecond() / 2));
    }

    /**
     * Cuts the line for {@link #AWAY}, restores it, and measures. The writes go on all the time.
     */
    public CatchUp leaveAndReturn(Load writes) throws Exception {
      store.network().site(host, LinkQuality.CUT);
      long before = writes.bytes();
      Thread.sleep(AWAY.toMillis());
      store.network().site(host, line);
      return catchUp(writes.bytes() - before, writes);
    }

    /** Measures from now on. The follower lacks {@code backlog} bytes. */
    public CatchUp catchUp(long backlog, Load writes) throws Exception {
      long deliveredBefore = store.network().deliveredTo(host);
      long writtenBefore = writes.bytes();
      Stopwatch clock = new Stopwatch();
      boolean isComplete = false;
      while (!isComplete && clock.seconds() < TIMEOUT_FACTOR * line.secondsFor(backlog)) {
        isComplete = keepsUp();
      }
      double seconds = clock.seconds();
      long written = writes.bytes() - writtenBefore;
      double received = (double) (store.network().deliveredTo(host) - deliveredBefore);
      double limit = backlog / (line.bytesPerSecond() - written / seconds);
      return new CatchUp(isComplete, seconds, limit, received / (backlog + written));
    }

    private boolean keepsUp() throws Exception {
      long target = store.applied(1);
      for (Stopwatch lag = new Stopwatch(); !lag.hasReached(MAX_LAG); Thread.sleep(POLL_MS)) {
        if (store.applied(host) >= target) {
          return true;
        }
      }
      return false;
    }
  }
}
