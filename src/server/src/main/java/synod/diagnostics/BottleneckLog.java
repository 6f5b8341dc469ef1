package synod.diagnostics;

import java.util.Optional;

/**
 * Logs a warning when a {@link Bottleneck} has lasted, and one line when it is over. Warnings are
 * at least {@link #REPEAT_MS} apart, so figures near a threshold do not fill the log.
 */
public final class BottleneckLog {
  /** The figures already cover some seconds. A short bulk load is no reason for a warning. */
  private static final long BEGIN_MS = 5_000;

  private static final long END_MS = 30_000;
  private static final long REPEAT_MS = 300_000;

  private final Outages.Listener listener;
  private Optional<Bottleneck.Kind> present = Optional.empty();
  private long presentSince;
  private Optional<Bottleneck.Kind> reported = Optional.empty();
  private long reportedSeenAt;
  private long silentUntil = Long.MIN_VALUE;

  public BottleneckLog(Outages.Listener listener) {
    this.listener = listener;
  }

  /** {@code now}: in ms; never falls. */
  public void check(Optional<Bottleneck> bottleneck, long now) {
    Optional<Bottleneck.Kind> kind = bottleneck.map(Bottleneck::kind);
    if (!kind.equals(present)) {
      present = kind;
      presentSince = now;
    }
    if (reported.isEmpty()) {
      bottleneck.ifPresent(found -> begin(found, now));
    } else if (reported.equals(present)) {
      reportedSeenAt = now;
    } else if (now - reportedSeenAt >= END_MS) {
      listener.report(false, "is no longer limited by its " + reported.get());
      reported = Optional.empty();
    }
  }

  /** The server logs an overload by itself. */
  private void begin(Bottleneck found, long now) {
    boolean isDue = now - presentSince >= BEGIN_MS && now >= silentUntil;
    if (isDue && found.kind() != Bottleneck.Kind.CLIENTS) {
      reported = present;
      reportedSeenAt = now;
      silentUntil = now + REPEAT_MS;
      listener.report(true, "is limited: " + found.text());
    }
  }
}
