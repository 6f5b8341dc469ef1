package synod.store.keys;

import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.RefusalCode;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.store.caches.Caches;
import synod.store.locks.DeferredLocks;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.ScriptGrant;
import synod.store.members.StoredEpoch;
import synod.store.tables.Changes;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.LimitExceeded;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * What one slot does to the keys, in this order: it {@linkplain #removeExpired removes expired
 * keys}, {@linkplain #apply applies} its commands, {@linkplain #endOrphans ends orphans}, and
 * {@linkplain #finish writes} the keys that are left. After the expiries and after each command it
 * {@linkplain #handOverLocks hands over} the locks that have ended. The caller locks other readers
 * out of the tables: see {@link Tables#change}.
 */
public final class StagedSlot {
  /**
   * The logs of old levels have a limited number of versions in a slot. Once a slot has used this
   * many, evictions share the version of a command, and other background work waits for a later
   * slot.
   */
  private static final int MAX_OWN_VERSIONS = 1 << (StoredValue.POSITION_BITS - 2);

  private final StateSummary before;
  private final Batch batch;
  private final ExpiryIndex expiry;
  private final Keyspace keys;
  private final SlotVersions versions;
  private final SlotCleanup cleanup;
  private @Nullable Repacking repacking;
  private final boolean hasDeferredLocks;
  private @Nullable LockHandOver locks;
  private boolean isDeferred;

  /**
   * The bytes of garbage that the slot has deleted since its caches last had the chance to evict.
   */
  private long deletedGarbage;

  public StagedSlot(Tables tables, Keyspace.Helpers helpers, StateSummary before, Batch batch) {
    this.before = before;
    this.batch = batch;
    this.expiry = helpers.expiry();
    this.keys = new Keyspace(tables, helpers, before, batch);
    this.versions = keys.versions();
    this.cleanup = new SlotCleanup(keys, expiry, this::locks);
    this.hasDeferredLocks = DeferredLocks.existIn(tables);
  }

  /** The keys after the commands so far. */
  public Keyspace keys() {
    return keys;
  }

  /** Sets the caches of the state before the slot. It must be called before any change. */
  public void beginCaches(Caches stored) {
    if (!stored.isEmpty()) {
      keys.beginCaches(stored);
    }
  }

  /**
   * Removes expired keys, fields and waiters, the keys of flushed databases, and elements without a
   * key.
   */
  public void removeExpired(int commandsInSlot) {
    long garbage = keys.tables().size(Table.GARBAGE);
    long version = versions.ofCleanup();
    if (expiry.mayHaveExpired(keys.now())) {
      cleanup.removeExpired(version, commandsInSlot);
    }
    keys.useVersion(version);
    if (keys.side().hasLockWaiters()) {
      cleanup.removeExpiredWaiters();
    }
    long used = keys.limit().used();
    if (keys.tables().size(Table.SPACES) > 0) {
      cleanup.deleteDropped();
    }
    if (garbage > 0) {
      keys.elements().deleteGarbage(garbage);
    }
    CachedKeys cached = keys.cached();
    if (cached != null) {
      cached.evictAsNeeded(used - keys.limit().used(), true);
    }
    versions.endCleanup();
    cleanup.beginCommands();
  }

  /** Runs after the slot's commands, so that the {@link SlotCleanup} keeps pace with them. */
  public void cleanUpForWrites() {
    if (cleanup.isBehindWrites() && versions.taken() < MAX_OWN_VERSIONS) {
      cleanup.keepPace(versions.take());
      endCommand();
      evictAsNeeded();
      handOverLocks();
    }
  }

  /**
   * Checks whether a command must be postponed to keep a pipeline in order.
   *
   * <p>A script that exceeds its budget ({@link ScriptGrant}) is undone, and its replica may resend
   * it. Later commands from that replica must not overtake the script. So they are postponed too,
   * unless their {@linkplain ScriptGrant#generation generation} is newer than the script's. The
   * same holds behind {@link LateWrites}.
   *
   * @return the encoded answer that postpones this command too, or empty if the command may run
   */
  public Optional<Bytes> skip(long session, Command command) {
    Optional<Bytes> late = LateWrites.skip(session, command, keys);
    Optional<ScriptGrant> grant = ScriptGrant.in(command);
    return late.isEmpty() && grant.isPresent() ? Grants.skip(session, grant.get(), keys) : late;
  }

  /** The changes so far have lower versions, and those of all later commands have no lower one. */
  public long versionOfNextCommand() {
    return versions.next();
  }

  /** Applies the next command of the gateway with this session. Returns the encoded answer. */
  public Bytes apply(long session, Command command) {
    keys.useVersion(versions.take());
    Bytes answer = answer(session, command);
    endCommand();
    return answer;
  }

  /**
   * Returns to their keys, or drops, the elements of blocking pops whose replica will never report
   * whether it delivered them: see {@link Takes}. This runs after the slot's commands, since these
   * may include such reports.
   *
   * @param isSuperseded tells whether the replica of a session has begun a later session
   */
  public void endOrphans(LongPredicate isSuperseded) {
    if (keys.tables().size(Table.HELD) > 0 && versions.taken() < MAX_OWN_VERSIONS) {
      keys.useVersion(versions.take());
      try {
        new Takes(keys).endHolders(isSuperseded);
      } catch (LimitExceeded noIdForAList) {
        // The orphan is still held, and a later slot has unused ids to return it with.
      }
      endCommand();
      evictAsNeeded();
    }
  }

  /** Gives the locks that have ended since the last call to their next owners. */
  public void handOverLocks() {
    removeEndedGrants();
    if (!(keys.side().hasLockWaiters() || hasDeferredLocks)
        || versions.taken() >= MAX_OWN_VERSIONS) {
      return;
    }
    Optional<LockHandOver.Due> due = locks().next();
    if (due.isPresent()) {
      keys.useVersion(versions.take());
      locks().giveFrom(due.get());
      endCommand();
      evictAsNeeded();
    }
  }

  private void removeEndedGrants() {
    if (keys.side().hasGrants()) {
      keys.side().grants().removeEnded();
    }
  }

  private LockHandOver locks() {
    if (locks == null) {
      locks = new LockHandOver(keys);
    }
    return locks;
  }

  private void endCommand() {
    if (repacking == null && keys.events().hasChangedOldCollection()) {
      repacking = new Repacking(keys);
    }
    if (repacking != null) {
      repacking.afterCommand();
    }
    countGarbage();
    long used = keys.limit().used();
    keys.databases().deleteGarbageForWrites();
    keys.limit().endCommand(keys);
    deletedGarbage = used - keys.limit().used();
    keys.events().copyDrafts(false);
  }

  private void countGarbage() {
    CachedKeys cached = keys.cached();
    if (cached != null) {
      cached.countGarbage();
    }
  }

  /**
   * Evicts keys to make up for the last command. The evictions get their own version, so that a
   * client does not mistake them for changes of its command.
   */
  public void evictAsNeeded() {
    CachedKeys cached = keys.cached();
    if (cached == null) {
      return;
    }
    boolean hasOwnVersion = versions.taken() < MAX_OWN_VERSIONS;
    if (hasOwnVersion) {
      keys.useVersion(versions.next());
    }
    if (cached.evictAsNeeded(deletedGarbage, false) && hasOwnVersion) {
      versions.take();
    }
  }

  /** Whether the remaining commands have to wait until later slots have evicted more. */
  public boolean isBehind() {
    CachedKeys cached = keys.cached();
    return cached != null && cached.caches().isBehind();
  }

  /** The caches after the slot. */
  public Caches caches() {
    CachedKeys cached = keys.cached();
    return cached == null ? Caches.NONE : cached.caches().staged();
  }

  private Bytes answer(long session, Command command) {
    isDeferred = false;
    try {
      Optional<ScriptGrant> grant = ScriptGrant.in(command);
      return grant.isPresent()
          ? runWithin(grant.get(), session, command)
          : Calls.apply(session, command, keys);
    } catch (CommandError thrown) {
      Optional<Bytes> late = LateWrites.postpone(session, command, keys);
      if (late.isPresent()) {
        return late.get();
      }
      isDeferred = Calls.lacksHeap(thrown, keys) && shrinkCachesFor(RefusalCode.SMALL_HEAP);
      CommandError error = Calls.withEffectiveLimit(thrown, keys);
      error.refusal().ifPresent(keys.accounting()::refused);
      return AnswerCodec.refused(error.reply(keys.dialect()));
    } catch (LimitExceeded limit) {
      keys.accounting().refused(limit.refusal());
      isDeferred =
          (limit.isOfSlot() && versions.taken() > 1 && keys.rules().defersForMemory())
              || shrinkCachesFor(limit.refusal().code());
      return AnswerCodec.refused(keys.dialect().reply(limit.refusal()));
    }
  }

  /**
   * Runs a command within its grant, and postpones it if it exceeds the grant. Caches shrink only
   * before the script runs, and only for the heap that a trial has measured.
   */
  private Bytes runWithin(ScriptGrant grant, long session, Command command) {
    if (grant.isAnswered()) {
      return Grants.answer(command, grant, keys);
    }
    if (grant.heap() > keys.budget().maxBytes() && shrinkCachesFor(RefusalCode.SMALL_HEAP)) {
      isDeferred = true;
      return Bytes.EMPTY;
    }
    try {
      return Calls.apply(session, command, keys);
    } catch (CommandError error) {
      if (Calls.withEffectiveLimit(error, keys)
          .refusal()
          .filter(keys.accounting()::exceedsGrant)
          .isEmpty()) {
        throw error;
      }
    } catch (LimitExceeded limit) {
      if (!keys.accounting().exceedsGrant(limit.refusal())) {
        throw limit;
      }
    }
    return Grants.postpone(session, grant, keys);
  }

  private boolean shrinkCachesFor(RefusalCode limit) {
    CachedKeys cached = keys.cached();
    return cached != null && cached.shrinkFor(limit);
  }

  /**
   * Whether the last command lacked memory and is deferred. It has changed nothing, and may fit
   * into a later slot.
   */
  public boolean isDeferred() {
    return isDeferred;
  }

  /** Applies a command and then restores the tables. The slot cannot be used afterwards. */
  public Bytes dryRun(Command command) {
    Runnable restore = keys.tables().mark(table -> true);
    try {
      return apply(0, command);
    } finally {
      restore.run();
    }
  }

  /**
   * Runs the only command of a slot on a copy of the state. A refusal is thrown as an exception.
   */
  Bytes runAlone(Command command) {
    ClientOrders.unpauseCopy(keys);
    removeExpired(1);
    keys.useVersion(versions.take());
    return Calls.apply(0, command, keys);
  }

  /**
   * Writes all keys, and adds the new summary to {@code changes}, which holds the changed sessions.
   */
  public StateSummary finish(Changes changes) {
    removeEndedGrants();
    if (keys.side().hasLockWaiters() && keys.rules().handsOverAllLocks()) {
      locks().deferRest();
    }
    keys.events().copyDrafts(true);
    long digest = keys.databases().finish();
    long sessions = before.sessions() + changes.sessionDigestChange() + keys.side().digestChange();
    if (keys.side().hasImports() && keys.side().imports().hasEnded()) {
      expiry.rewind();
    }
    if (batch.endsEpoch()) {
      sessions += StoredEpoch.write(batch, before.applied() + 1, keys.tables());
      keys.limit().enter(Epoch.decode(batch.commands()));
    }
    sessions += keys.limit().write();
    sessions += locks == null ? 0 : locks.digestChange();
    CachedKeys cached = keys.cached();
    sessions += cached == null ? 0 : cached.caches().write();
    StateSummary after =
        before
            .next(batch, keys.databases().keys(), digest, sessions, versions.end())
            .withLastTime(keys.lastTime());
    after.stage(changes);
    return after;
  }
}
