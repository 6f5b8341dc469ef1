package synod.store.tables;

import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Rules;
import synod.paxos.Batch;
import synod.paxos.time.LogTime;
import synod.paxos.time.TimeOfDay;

/**
 * The time as the commands of a slot see it, or a read after that slot.
 *
 * <p>A read may be ahead of its slot. Yet only a slot may end a key: the time of the next leader
 * may lag behind that of the read, and the key would return.
 */
public final class CommandClock {
  private final long now;
  private final long timeOfDay;

  /** For a read: how many ms ago its slot was applied. Null for a slot. */
  private final @Nullable LongSupplier age;

  private LastTime last;

  /** By how many ms a read is ahead of its slot. */
  private long ahead;

  private CommandClock(long now, long timeOfDay, LastTime last, @Nullable LongSupplier age) {
    this.now = now;
    this.timeOfDay = timeOfDay;
    this.last = last;
    this.age = age;
  }

  /** The clock of the slot that applies this batch. */
  public static CommandClock forSlot(StateSummary before, Batch batch) {
    LogTime time = before.timeWith(batch);
    return new CommandClock(time.time(), time.timeOfDay(), before.lastTime(), null);
  }

  /** A read runs at this time of the log, unless the last slot has a later one. */
  public static CommandClock forRead(StateSummary last, long time, LongSupplier age) {
    CommandClock clock = new CommandClock(last.time(), last.timeOfDay(), last.lastTime(), age);
    clock.ahead = Math.max(0, time - clock.now);
    return clock;
  }

  /** For a read between two commands of this slot. */
  public CommandClock forInterimRead() {
    return new CommandClock(now(), ofDay(), last, () -> 0);
  }

  public boolean isOfRead() {
    return age != null;
  }

  /** The time in the log, in ms. */
  public long now() {
    return now + ahead;
  }

  /** The time of the slot. A key that has expired by then cannot return. */
  public long ofSlot() {
    return now;
  }

  /** Ends a read that is ahead of its slot if the two times would give different replies. */
  public void requireSlotIf(boolean differs) {
    if (differs && ahead > 0) {
      throw new ReadNeedsSlot();
    }
  }

  /** Whether the key of a record exists now. */
  public boolean isAlive(Bytes record) {
    boolean isAlive = StoredValue.isAlive(record, now());
    requireSlotIf(!isAlive && StoredValue.isAlive(record, now));
    return isAlive;
  }

  /** Whether an expiry is over now. */
  public boolean hasPassed(long expiresAt) {
    boolean hasPassed = expiresAt < now();
    requireSlotIf(hasPassed && expiresAt >= now);
    return hasPassed;
  }

  /** The time of day or {@link TimeOfDay#UNKNOWN}. A later slot may know it. */
  public long ofDay() {
    requireSlotIf(timeOfDay == TimeOfDay.UNKNOWN);
    return timeOfDay == TimeOfDay.UNKNOWN ? timeOfDay : timeOfDay + ahead;
  }

  /** The answer of {@code TIME} in microseconds: each command gets a later one. */
  public OptionalLong next(Rules rules) {
    if (ofDay() == TimeOfDay.UNKNOWN) {
      return OptionalLong.empty();
    }
    if (!rules.advancesTimeInSlot()) {
      return OptionalLong.of(1000 * timeOfDay);
    }
    long elapsed = age == null ? 0 : Math.max(ahead, age.getAsLong());
    last = last.next(now + elapsed, timeOfDay + elapsed);
    return OptionalLong.of(last.micros());
  }

  public LastTime last() {
    return last;
  }
}
