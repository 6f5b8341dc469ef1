package synod.tools.sim.world;

import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** The line between one machine and the network. All connections of the machine share it. */
public final class NetworkLine {
  private final Bottleneck up;
  private final Bottleneck down;
  private long delay;
  private BooleanSupplier loses = () -> false;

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

  /** From now on the line loses so many of a thousand packets, in each direction. */
  public void lose(int perMille, RandomGenerator random) {
    loses = () -> random.nextInt(1_000) < perMille;
  }

  boolean losesPacket() {
    return loses.getAsBoolean();
  }

  public void set(long bytesPerSecond, long delayMicros) {
    up.setRate(bytesPerSecond);
    down.setRate(bytesPerSecond);
    delay = delayMicros;
  }
}
