package synod.diagnostics;

import java.util.ArrayDeque;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Counts how often this process did not run for a moment. Such pauses make its clients wait, and
 * are too short for the others to miss it. {@link #check} runs several times a second, and a long
 * gap between two checks is a pause, unless the thread has worked during that time. A long slot
 * counts as work, also if it has mostly waited for the collector or shared its processor.
 *
 * <p>Thread-safe.
 */
public final class Pauses {
  private static final long WINDOW_MS = TimeUnit.MINUTES.toMillis(5);

  /** Fewer may be a garbage collection, or a busy moment of the machine. */
  private static final int FEW = 3;

  /** A process that starts loads its classes, and others start beside it. */
  private static final long STARTUP_MS = 10_000;

  private static final int MAX_KEPT = 1000;

  private final ArrayDeque<Pause> pauses = new ArrayDeque<>();
  private final long shortestMs;
  private final Outages.Listener listener;
  private final long startedAt;
  private long checkedAt;
  private long workedNs;
  private long toldAt;
  private boolean hasAppliedLongSlot;

  private record Pause(long at, long ms) {}

  /**
   * @param shortestMs the shortest gap that counts
   * @param now in ms; never falls
   */
  public Pauses(long shortestMs, long now, Outages.Listener listener) {
    this.shortestMs = shortestMs;
    this.listener = listener;
    this.startedAt = now;
    this.checkedAt = now;
    this.toldAt = now - WINDOW_MS;
  }

  /** This replica is in a long slot, which explains the time until the next check. */
  public synchronized void appliesLongSlot() {
    hasAppliedLongSlot = true;
  }

  /** {@code cpuNs}: the processor time that the calling thread has used. */
  public synchronized void check(long now, long cpuNs) {
    long gap = now - checkedAt;
    long worked = hasAppliedLongSlot ? gap : TimeUnit.NANOSECONDS.toMillis(cpuNs - workedNs);
    hasAppliedLongSlot = false;
    checkedAt = now;
    workedNs = cpuNs;
    if (gap < shortestMs || worked > gap / 2 || now - startedAt < STARTUP_MS) {
      return;
    }
    pauses.addLast(new Pause(now, gap));
    if (pauses.size() > MAX_KEPT) {
      pauses.removeFirst();
    }
    String text = describe(now);
    if (!text.isEmpty() && now - toldAt >= WINDOW_MS) {
      toldAt = now;
      listener.report(true, "this replica " + text);
    }
  }

  /** Tells how often and how long; empty if there was no more than a pause or two. */
  public synchronized String describe(long now) {
    pauses.removeIf(pause -> now - pause.at() >= WINDOW_MS);
    if (pauses.size() < FEW) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        "did not run %d times in the last 5 minutes, for %.1f s at most: its process was paused, or"
            + " its machine was busy",
        pauses.size(),
        pauses.stream().mapToLong(Pause::ms).max().orElse(0) / 1000.0);
  }
}
