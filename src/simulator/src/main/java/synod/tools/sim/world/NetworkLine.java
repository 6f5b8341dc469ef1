package synod.tools.sim.world;

/** The line between one machine and the network. All connections of the machine share it. */
public final class NetworkLine {
  private final Bottleneck up;
  private final Bottleneck down;
  private long delay;

  /** {@code rate} is in bytes per second, and {@code delay} in microseconds. */
  NetworkLine(Timeline timeline, long rate, long delay) {
    this.up = new Bottleneck(timeline, rate);
    this.down = new Bottleneck(timeline, rate);
    this.delay = delay;
  }

  public Bottleneck up() {
    return up;
  }

  public Bottleneck down() {
    return down;
  }

  /** The time from the machine to the middle of the network, in microseconds. */
  public long delay() {
    return delay;
  }

  public void set(long bytesPerSecond, long delayMicros) {
    up.setRate(bytesPerSecond);
    down.setRate(bytesPerSecond);
    delay = delayMicros;
  }
}
