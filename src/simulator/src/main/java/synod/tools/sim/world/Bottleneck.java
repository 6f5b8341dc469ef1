package synod.tools.sim.world;

/** A line or a disk that moves bytes at a fixed rate, in the order of their arrival. */
public final class Bottleneck {
  private static final long MICROS_PER_SECOND = 1_000_000;

  private final Timeline timeline;

  /** In bytes per second; 0 if there is no limit. */
  private long rate;

  /** In microseconds, with fractions: a fast line moves many messages in one microsecond. */
  private double busyUntil;

  private long busySince;
  private long bytes;

  Bottleneck(Timeline timeline, long rate) {
    this.timeline = timeline;
    this.rate = rate;
  }

  public void setRate(long bytesPerSecond) {
    rate = bytesPerSecond;
  }

  /** In bytes per second; 0 if there is no limit. */
  public long rate() {
    return rate;
  }

  /** The bytes that it has been given so far. */
  public long bytes() {
    return bytes;
  }

  /** Queues bytes, and returns the time at which they have passed. */
  long add(long more) {
    long now = timeline.now();
    if (busyUntil < now) {
      busyUntil = (double) now;
      busySince = now;
    }
    bytes += more;
    busyUntil += rate == 0 ? 0 : (double) more * MICROS_PER_SECOND / rate;
    return (long) busyUntil;
  }

  /** The time until the queue is empty, in microseconds. */
  long queuedMicros() {
    return Math.max(0, (long) busyUntil - timeline.now());
  }

  long queuedBytes() {
    return queuedMicros() * rate / MICROS_PER_SECOND;
  }

  /** How long the queue has not been empty, in microseconds. */
  long busyMicros() {
    return queuedMicros() == 0 ? 0 : timeline.now() - busySince;
  }
}
