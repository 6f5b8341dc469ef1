package synod.tools.sim.world;

import java.time.Instant;
import java.util.SplittableRandom;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.transport.Clock;

/**
 * The clocks of one machine. The monotonic clock has its own start and its own rate, and can jump.
 * The wall clock is right until a script sets it, or lets both clocks drift.
 */
final class SkewedClock implements Clock {
  /** In ms since 1970. */
  private static final long WALL_START = 1_700_000_000_000L;

  private final Timeline timeline;

  /** Microseconds on this clock for each ms that passes. */
  private long rate;

  private long wallRate = 1_000;
  private long offset;
  private long wallOffset;
  private long wallAhead;
  private long busyUntil;

  SkewedClock(Timeline timeline, WorldSettings settings, SplittableRandom random) {
    this.timeline = timeline;
    long skew = settings.get(Knob.SKEW);
    this.rate = 1_000 - skew + random.nextLong(2 * skew + 1);
    this.offset = 1_000 * settings.get(Knob.UPTIME) + (skew == 0 ? 0 : random.nextLong(5_000_000));
  }

  /** In whole ms. */
  long ms() {
    return micros() / 1_000;
  }

  long micros() {
    return Math.max(timeline.now(), busyUntil) * rate / 1_000 + offset;
  }

  /**
   * The monotonic clock advances within a task. Returns by how many microseconds it is now ahead of
   * the world.
   */
  long work(long micros) {
    busyUntil = Math.max(timeline.now(), busyUntil) + micros;
    return busyUntil - timeline.now();
  }

  /** The microseconds that pass at least while this clock advances by so many. */
  long inWorld(long micros) {
    return (micros * 1_000 + rate - 1) / rate;
  }

  void jump(long ms) {
    offset += ms * 1_000;
  }

  /** From now on both clocks run too fast by so many parts in a thousand; negative: too slowly. */
  void drift(long perThousand) {
    long next = 1_000 + perThousand;
    long now = timeline.now();
    offset += now * rate / 1_000 - now * next / 1_000;
    wallOffset += now * wallRate / 1_000 - now * next / 1_000;
    rate = next;
    wallRate = next;
  }

  @Override
  public long now() {
    return micros() * 1_000;
  }

  @Override
  public Instant timeOfDay() {
    return Instant.ofEpochMilli(timeOfDayMs());
  }

  @Override
  public long timeOfDayMs() {
    return WALL_START + (timeline.now() * wallRate / 1_000 + wallOffset) / 1_000 + wallAhead;
  }

  void stepWall(long ms) {
    wallAhead += ms;
  }

  /** From now on the wall clock is ahead by so many ms. */
  void setWallAhead(long ms) {
    wallAhead = ms;
  }
}
