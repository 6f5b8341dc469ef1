package synod.client;

import java.time.Duration;
import java.util.List;
import synod.client.core.Request;

/** The time to live that a write gives its key. */
public final class TimeToLive {
  /** The key does not expire. */
  public static final TimeToLive NONE = new TimeToLive();

  /** The key expires when it would have without the write. A new key does not expire. */
  public static final TimeToLive KEEP = new TimeToLive("KEEPTTL");

  private final List<byte[]> option;

  private TimeToLive(Object... option) {
    this.option = List.copyOf(Request.words(option));
  }

  /**
   * The key expires after this time, rounded up to whole milliseconds.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  public static TimeToLive of(Duration time) {
    if (!time.isPositive()) {
      throw new IllegalArgumentException("a time to live must be positive, not " + time);
    }
    return new TimeToLive("PX", time.plusNanos(999_999).toMillis());
  }

  /** The last words of {@code SET} or {@code SYNOD CAS}. */
  List<byte[]> option() {
    return option;
  }
}
