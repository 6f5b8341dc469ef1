package synod.paxos.lease;

import synod.paxos.time.LogClock;

/** The two clocks of a machine, which move only when a test says so. */
final class SetClock implements LogClock.Source {
  private long elapsed = 1_000;
  private long timeOfDay = 1_800_000_000_000L;

  void pass(long ms) {
    elapsed += ms;
    timeOfDay += ms;
  }

  /** As after a sleep of the machine, or a correction. */
  void moveWallClock(long ms) {
    timeOfDay += ms;
  }

  @Override
  public long elapsed() {
    return elapsed;
  }

  @Override
  public long timeOfDay() {
    return timeOfDay;
  }
}
