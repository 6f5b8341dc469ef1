package synod.store.keys;

import synod.commands.Versions;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.VersionCounter;
import synod.store.tables.VersionOffset;

/** Gives out the versions of one slot, in rising order. */
abstract sealed class SlotVersions {
  final Keyspace keys;
  private int taken;

  private SlotVersions(Keyspace keys) {
    this.keys = keys;
  }

  /** The versions of the slot that follows a state. */
  static SlotVersions after(StateSummary before, Keyspace keys, long timeOfDay) {
    return keys.rules().countsVersions()
        ? new Counted(keys, before, timeOfDay)
        : new OfSlotNumber(keys, before.applied() + 1);
  }

  /** The version of the changes before the slot's commands, such as expiries. */
  abstract long ofCleanup();

  /** The changes before the commands are complete. */
  abstract void endCleanup();

  /** The version that {@link #take} returns next. */
  abstract long next();

  long take() {
    long version = next();
    taken++;
    return version;
  }

  /** How often {@link #take} was called. */
  final int taken() {
    return taken;
  }

  /** Makes later versions greater than a token, unless the running command is undone. */
  abstract void raiseAbove(long token);

  /** Makes later versions greater than that of the running command, also as doubles. */
  void leaveGap() {}

  /** Ends the slot, and returns what the state keeps. */
  abstract VersionCounter end();

  /** A slot that has no commands and changes nothing takes no version. */
  private static final class Counted extends SlotVersions {
    private final long timeOfDay;
    private final boolean hasGaps;
    private final long first;
    private long next;
    private long lead;

    Counted(Keyspace keys, StateSummary before, long timeOfDay) {
      super(keys);
      this.timeOfDay = timeOfDay;
      this.hasGaps = keys.rules().spacesTokens();
      if (before.versions().isCounting()) {
        use(before.versions());
      } else if (before.applied() == 0 && keys.rules().variesFirstVersion()) {
        use(VersionCounter.ofNewStore(timeOfDay));
      } else {
        use(VersionCounter.continuing(keys.tables(), timeOfDay));
      }
      next = after(next - 1);
      first = next;
    }

    private long after(long version) {
      return hasGaps ? VersionCounter.spacedAfter(version) : VersionCounter.after(version);
    }

    private void use(VersionCounter counter) {
      next = counter.next();
      lead = counter.lead();
    }

    @Override
    long ofCleanup() {
      return next;
    }

    @Override
    void endCleanup() {
      if (keys.events().hasChanges()) {
        next = after(next);
      }
    }

    @Override
    long next() {
      return next;
    }

    @Override
    long take() {
      long version = super.take();
      next = after(version);
      return version;
    }

    /** The rest of a script or transaction gets a new version, since it may take a lock. */
    @Override
    void raiseAbove(long token) {
      long running = keys.nextVersion();
      if (token + (hasGaps ? Versions.gapAfter(token) : 0) < running) {
        return;
      }
      VersionCounter before = new VersionCounter(next, lead);
      if (keys.undo().isActive()) {
        keys.undo()
            .add(
                0,
                () -> {
                  use(before);
                  keys.useVersion(running);
                });
      }
      use(hasGaps ? before.spacedAbove(token, timeOfDay) : before.raisedAbove(token, timeOfDay));
      keys.useVersion(next);
      next = after(next);
    }

    @Override
    void leaveGap() {
      leaveGapAfter(keys.nextVersion());
    }

    private void leaveGapAfter(long version) {
      if (hasGaps) {
        next = Math.max(next, after(version + Versions.gapAfter(version)));
      }
    }

    @Override
    VersionCounter end() {
      if (next > first) {
        leaveGapAfter(next - 1);
      }
      return new VersionCounter(next, lead);
    }
  }

  /** Before {@code Level.COUNTED_VERSIONS}: see {@link VersionOffset}. */
  private static final class OfSlotNumber extends SlotVersions {
    private final long slot;

    OfSlotNumber(Keyspace keys, long slot) {
      super(keys);
      this.slot = slot;
    }

    @Override
    long ofCleanup() {
      return StoredValue.versionBefore(VersionOffset.addTo(slot, keys.tables()));
    }

    @Override
    void endCleanup() {}

    @Override
    long next() {
      return StoredValue.version(VersionOffset.addTo(slot, keys.tables()), taken());
    }

    @Override
    void raiseAbove(long token) {
      keys.side().versionOffset().raise(slot, token);
    }

    @Override
    VersionCounter end() {
      return VersionCounter.NONE;
    }
  }
}
