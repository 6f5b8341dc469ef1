package synod.store;

import java.util.Optional;
import synod.base.Invariant;
import synod.store.encoding.MalformedException;
import synod.store.keys.ClientOrders;
import synod.store.legacy.SessionRecount;
import synod.store.members.StoredEpoch;
import synod.store.members.StoredSubscribers;
import synod.store.sessions.ExactlyOnce;
import synod.store.tables.Changes;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.store.tables.VersionCounter;
import synod.store.tables.VersionOffset;

/** Checks and changes a stored state to which no log is being applied. */
public final class StateRepair {
  private StateRepair() {}

  /**
   * Prepares the state of a backup for a restored store: its slots, versions and session ids
   * continue above all that the lost store may have issued. The keys do not change. The members are
   * again those of the configuration.
   */
  public static StateSummary startEpoch(RestoreOffset epoch, Tables state) {
    skipVersions(epoch, state);
    return skipTo(epoch.lastSkippedSlot(), epoch.lastSkippedSession(), state);
  }

  private static void skipVersions(RestoreOffset epoch, Tables state) {
    StateSummary before = StateSummary.read(state);
    if (!before.versions().isCounting()) {
      long slot = epoch.lastSkippedSlot();
      long used = VersionOffset.addTo(before.applied(), state);
      Invariant.check(slot >= used, "a restore goes back to slot %s", slot);
    }
    VersionCounter counter = VersionCounter.toRestore(state);
    counter = counter.spacedAbove(VersionCounter.bound(counter.lead(), epoch), epoch.timeOfDay());
    long sessions = before.sessions() + VersionOffset.forget(state);
    store(before.withCounts(before.keys(), before.digest(), sessions), counter, state);
  }

  /** Sets the {@linkplain VersionCounter#lead lead} with which a state is restored. */
  public static StateSummary setLead(long lead, Tables state) {
    long next = VersionCounter.toRestore(state).next();
    store(StateSummary.read(state), new VersionCounter(next, lead), state);
    return StateSummary.read(state);
  }

  private static void store(StateSummary summary, VersionCounter counter, Tables state) {
    Changes changes = new Changes();
    summary.with(counter).stage(changes);
    state.commit(changes);
  }

  /** Makes a store continue after this slot and this session id. */
  public static StateSummary skipTo(long slot, long session, Tables state) {
    StateSummary before = StateSummary.read(state);
    Invariant.check(slot >= before.applied(), "a restore goes back to slot %s", slot);
    ExactlyOnce exactlyOnce = ExactlyOnce.load(state);
    exactlyOnce.skipSessionsTo(session);
    Changes changes = new Changes();
    exactlyOnce.stage(slot, changes);
    long sessions = before.sessions() + changes.sessionDigestChange();
    sessions += StoredEpoch.forget(state);
    sessions += StoredSubscribers.forget(state);
    sessions += ClientOrders.forgetPause(state);
    StateSummary after = before.skipTo(slot).withCounts(before.keys(), before.digest(), sessions);
    after.stage(changes);
    state.commit(changes);
    return after;
  }

  /**
   * Makes a state usable whose checksums disagree with its records. Removes the answers that belong
   * to no session, and counts the checksums anew. The keys do not change. At the first level the
   * sessions stay as they are, for {@link SessionRecount} needs their wrong checksum.
   */
  public static void recount(Tables state) {
    StateSummary before = StateSummary.read(state);
    boolean isSound = before.rules().endsExpiredSessions();
    if (isSound) {
      SessionRecount.run(before, state, Long.MIN_VALUE);
    }
    StateSummary counted = Audit.of(state).counted();
    Changes changes = new Changes();
    counted
        .withCounts(
            counted.keys(), counted.digest(), isSound ? counted.sessions() : before.sessions())
        .stage(changes);
    state.commit(changes);
  }

  /** Why no replica can begin with this state; empty if one can. Reads every record. */
  public static Optional<String> flawOf(Tables state) {
    return flawOf(Audit.of(state), state);
  }

  /** The same for a state whose keys were audited already, and need not be there any more. */
  static Optional<String> flawOf(Audit audit, Tables state) {
    if (!audit.isUsable()) {
      return Optional.of("its checksums disagree with its records: " + audit);
    }
    try {
      ExactlyOnce.load(state);
      return Optional.empty();
    } catch (MalformedException e) {
      return Optional.ofNullable(e.getMessage());
    }
  }
}
