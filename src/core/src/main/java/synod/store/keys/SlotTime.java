package synod.store.keys;

import java.util.OptionalLong;
import java.util.function.LongSupplier;
import synod.base.Rules;
import synod.paxos.Batch;
import synod.paxos.LogClock;
import synod.paxos.LogTime;
import synod.store.tables.LastTime;
import synod.store.tables.StateSummary;

/** The time as the commands of a slot see it. */
final class SlotTime {
  private final long now;
  private final long timeOfDay;
  private final LongSupplier age;
  private LastTime last;

  /** {@code age}: for reads, how many ms ago the last slot was applied. */
  SlotTime(StateSummary before, Batch batch, LongSupplier age) {
    LogTime time = before.timeWith(batch);
    this.now = time.time();
    this.timeOfDay = time.timeOfDay();
    this.age = age;
    this.last = before.lastTime();
  }

  /** The time in the log, in ms. */
  long now() {
    return now;
  }

  /** The time of day or {@link LogClock#UNKNOWN}. */
  long ofDay() {
    return timeOfDay;
  }

  /** The answer of {@code TIME} in microseconds: each command gets a later one. */
  OptionalLong next(Rules rules) {
    if (timeOfDay == LogClock.UNKNOWN) {
      return OptionalLong.empty();
    }
    if (!rules.advancesTimeInSlot()) {
      return OptionalLong.of(1000 * timeOfDay);
    }
    long elapsed = age.getAsLong();
    last = last.next(now + elapsed, timeOfDay + elapsed);
    return OptionalLong.of(last.micros());
  }

  LastTime last() {
    return last;
  }
}
