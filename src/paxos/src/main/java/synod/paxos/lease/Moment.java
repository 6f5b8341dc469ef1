package synod.paxos.lease;

import synod.paxos.time.LogClock;

/**
 * A moment by both clocks of a machine, in ms. The monotonic clock decides about a lease. But it
 * may stand still while the machine sleeps, and the wall clock is set when the machine wakes. So a
 * lease ends as soon as either clock says so. A wrong wall clock can only shorten it.
 */
record Moment(long elapsed, long timeOfDay) {
  static final Moment LONG_AGO = new Moment(Long.MIN_VALUE / 2, Long.MIN_VALUE / 2);

  static Moment now(LogClock.Source clock) {
    return new Moment(clock.elapsed(), clock.timeOfDay());
  }

  Moment plus(long ms) {
    return new Moment(elapsed + ms, timeOfDay + ms);
  }

  /** Returns the later of the two moments, by the monotonic clock. */
  Moment orLater(Moment other) {
    return other.elapsed > elapsed ? other : this;
  }

  /** Returns the earlier reading of each of the two clocks. */
  Moment orEarlier(Moment other) {
    return new Moment(Math.min(elapsed, other.elapsed), Math.min(timeOfDay, other.timeOfDay));
  }

  /** The ms from now until this moment; not positive if it has come. */
  long left(LogClock.Source clock) {
    return Math.min(elapsed - clock.elapsed(), timeOfDay - clock.timeOfDay());
  }
}
