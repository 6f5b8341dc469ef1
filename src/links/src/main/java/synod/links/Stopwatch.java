package synod.links;

import java.time.Duration;

/** The time since its creation. */
public final class Stopwatch {
  private final long began = System.nanoTime();

  public double seconds() {
    return (System.nanoTime() - began) / 1e9;
  }

  public boolean hasReached(Duration time) {
    return System.nanoTime() - began >= time.toNanos();
  }
}
