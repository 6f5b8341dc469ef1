package synod.store;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.base.Level;
import synod.commands.CalledCommands;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.commands.Versions;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.StateMachine;
import synod.paxos.time.LogTime;
import synod.store.caches.CacheEntry;
import synod.store.caches.Caches;
import synod.store.events.ChangeHistory;
import synod.store.events.SlotEvents;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.events.SlotsOfVersions;
import synod.store.held.StoredPops;
import synod.store.keys.CallTrace;
import synod.store.keys.Query;
import synod.store.keys.ReadView;
import synod.store.keys.ScanCursors;
import synod.store.keys.ScriptTrial;
import synod.store.legacy.SessionRecount;
import synod.store.locks.DeferredLocks;
import synod.store.locks.StoredLockQueues;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.members.StoredCapacities;
import synod.store.members.StoredEpoch;
import synod.store.sessions.ClientSessions;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.SpaceDirectory;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.VersionCounter;

/**
 * The replicated state machine. One thread at a time may call {@link #apply} and {@link #install}.
 * All other methods are safe for any thread.
 *
 * <ol>
 *   <li>Slot s is applied directly after slot s - 1. No reader sees a part of its changes.
 *   <li>{@link #summary} is that of the last whole slot. A later read of the tables sees that slot
 *       or a newer one.
 *   <li>After a failed apply nothing more is applied, because the tables and the sessions in memory
 *       may hold a part of the slot.
 * </ol>
 */
public final class KvStateMachine implements StateMachine, StoreReader {
  private final Storage storage;
  private final StateSummary.History history;
  private final ScanCursors cursors = new ScanCursors();
  private final ChangeHistory changes;
  private final SlotsOfVersions slotsOfVersions = new SlotsOfVersions();
  private final TableReader reads = new TableReader(this, cursors, state -> 0);
  private final Hooks hooks = new Hooks();
  private final LogApplier applier;
  private volatile StateSummary summary;
  private volatile Optional<Epoch> epoch;

  private volatile long begun;

  /** Stays true after a failure, and then prevents every further apply. */
  private boolean isApplying;

  private KvStateMachine(Storage storage) {
    this.storage = storage;
    this.summary = StateSummary.read(storage.tables());
    Level.require(summary.level(), summary.applied());
    this.epoch = StoredEpoch.read(storage.tables());
    this.applier = new LogApplier(storage, hooks, reads);
    this.history = new StateSummary.History(summary);
    this.changes = new ChangeHistory(nextVersion());
  }

  /** Provides the initial state and keeps snapshots. */
  public interface Storage {
    /** The state, which the state machine changes. {@link #install} replaces the object. */
    Tables tables();

    Snapshots snapshots();

    /**
     * The first call replaces the state by one {@linkplain Tables#withoutKeys without keys}, and
     * begins to load the received snapshot. Returns whether it is loaded.
     */
    default boolean load() {
      return true;
    }

    /** Replaces the state by that of the received snapshot, which has been verified. */
    void install();

    /**
     * A slot was applied, with so many commands or changed records, whichever are more. Scripts and
     * scans add their steps, at the time that they take.
     */
    default void applied(long operations) {}

    /** The greatest size of the heap, in bytes. */
    default long heap() {
      return Long.MAX_VALUE;
    }

    /** Whether the heap has room for so many bytes more. It may collect garbage to find out. */
    default boolean hasHeapFor(long bytes) {
      return true;
    }

    /** The batch that the log holds for a slot, chosen or not. */
    default Optional<Batch> batch(long slot) {
      return Optional.empty();
    }
  }

  /**
   * Follows the events of the applied slots, in order, on the thread that applies them. It must be
   * fast, must not throw, and must not call the code of a client's connection.
   */
  public interface ApplyListener {
    /** A command has run, and its changes will have this version. Its slot is not applied yet. */
    default void ran(Command command, long version) {}

    /** Whether the next slot must call {@link #ran}. */
    default boolean wantsCommands() {
      return false;
    }

    /** Whether the events of the next slot must have its keyspace notifications. */
    default boolean wantsNotifications() {
      return false;
    }

    /** Called for each slot that has events. */
    default void applied(SlotEvents events) {}

    /** The slot that is being applied may take long. Called at most once for it. */
    default void takesLong() {}

    /** A slot has worked for about a millisecond, for the first time or again. */
    default void works(boolean isFirst) {}

    /** Scripts have called commands: for the gateway of this session, or in a read without one. */
    default void scriptsCalled(OptionalLong session, CalledCommands called) {}

    /** Scripts have written these lines to the log. */
    default void logged(List<String> lines) {}

    /** A snapshot was installed, and the events before it are unknown. */
    void skipped();
  }

  /**
   * Measures the time that commands take, on the thread that applies them. The state machine has no
   * clock, and depends on nothing that a meter does.
   */
  public interface Meter {
    /** The first command of a slot begins. */
    default void begins() {}

    /** The command was applied, and the next one begins. */
    default void applied(Command.Numbered command) {}
  }

  /** Continues from the state in the storage. */
  public static KvStateMachine open(Storage storage) {
    return new KvStateMachine(storage);
  }

  // ---------------------------------------------------------------- the log

  @Override
  public List<CommandResult> apply(long slot, Batch batch) {
    long applied = summary.applied();
    Invariant.check(!isApplying, "an earlier apply failed after slot %s", applied);
    Invariant.check(!isLoading(), "I6: %s applied to a state without keys", slot);
    Invariant.check(slot == applied + 1, "%s applied after %s", slot, applied);
    Level.require(summary.levelWith(batch), slot);
    isApplying = true;
    begun = slot;
    boolean wasCounting = summary.versions().isCounting();
    LogApplier.Applied done = applier.apply(summary, batch);
    summary = done.summary();
    history.add(summary);
    storage.applied(done.operations());
    if (batch.endsEpoch()) {
      epoch = StoredEpoch.read(storage.tables());
    }
    isApplying = false;
    if (!wasCounting && summary.versions().isCounting()) {
      beginCounting(done.events().changes());
    }
    tellFollowers(done.events());
    return done.results();
  }

  /**
   * No watch can resume from a version before the first counted one if that is of another store, or
   * if it looks like a rounded one.
   */
  private void beginCounting(List<KeyChange> ofSlot) {
    long first = ofSlot.isEmpty() ? nextVersion() : ofSlot.getFirst().version();
    if (applied() == 1 || first >= Versions.FIRST_INEXACT) {
      changes.forgetBefore(first);
    }
  }

  private long nextVersion() {
    return VersionCounter.highest(storage.tables()) + 1;
  }

  ReadView readView() {
    return applier.readView();
  }

  private void tellFollowers(SlotEvents events) {
    changes.add(events.changes(), nextVersion());
    slotsOfVersions.add(applied(), events.changes());
    hooks.applied(events);
  }

  @Override
  public long applied() {
    return summary.applied();
  }

  /** The slot that is being applied, or else the last applied one. No read has seen a later one. */
  public long begun() {
    return Math.max(begun, applied());
  }

  @Override
  public long time() {
    return summary.time();
  }

  @Override
  public LogTime logTime() {
    return summary.logTime();
  }

  @Override
  public int level() {
    StateSummary now = summary;
    return now.applied() == 0 ? 0 : now.level();
  }

  @Override
  public Optional<Epoch> epoch() {
    return epoch;
  }

  /** When the next key or waiter expires, by the time of the log. Any thread may ask. */
  public long nextExpiry() {
    Tables tables = storage.tables();
    return Math.min(ExpiryIndex.next(tables), StoredLockQueues.nextExpiry(tables));
  }

  /** Whether a slot at this time of the log would find a holder of pops that is due. */
  public boolean hasDueHolder(long time) {
    return holdings().stream().anyMatch(each -> each.pops() > 0 && each.holder().until() < time);
  }

  /**
   * Whether the last slot has left the removal of keys, elements or sessions, or hand-overs, to
   * later ones.
   */
  public boolean hasBacklog() {
    return hasGarbage()
        || nextExpiry() < time()
        || hasDueHolder(time())
        || DeferredLocks.existIn(storage.tables())
        || applier.hasSessionBacklog()
        || caches().hasBacklog()
        || (storage.tables().size(Table.IMPORTS) > 0 && applier.expiry().hasBacklog());
  }

  @Override
  public boolean hasGarbage() {
    return storage.tables().size(Table.GARBAGE) > 0 || SpaceDirectory.hasDropped(storage.tables());
  }

  // ---------------------------------------------------------------- snapshots

  @Override
  public Snapshots snapshots() {
    return storage.snapshots();
  }

  @Override
  public boolean load() {
    boolean isFirst = !isLoading();
    boolean isLoaded = storage.load();
    if (isFirst) {
      applier.reload(); // it refers to the old tables
    }
    return isLoaded;
  }

  @Override
  public boolean isLoading() {
    return storage.tables().lacksKeys();
  }

  /** Concurrent reads see the old state or the new one. The summary follows shortly after. */
  @Override
  public void install() {
    isApplying = true;
    hooks.observer.beforeSnapshot();
    storage.install();
    reload();
    isApplying = false;
    hooks.skipped();
  }

  /**
   * Does the same as {@link StateRepair#recount} with this state, after a log was applied that
   * makes its checksums wrong. No slot may be applied at the same time.
   */
  public void countAnew() {
    StateRepair.recount(storage.tables());
    reload();
  }

  private void reload() {
    applier.reload();
    summary = StateSummary.read(storage.tables());
    epoch = StoredEpoch.read(storage.tables());
    history.add(summary);
    changes.restart(nextVersion());
    slotsOfVersions.clear();
  }

  /** Whether the state has checksums over sessions that the next {@link Level} counts anew. */
  public boolean hasWrongChecksums() {
    return SessionRecount.isNeeded(summary, storage.tables());
  }

  // ---------------------------------------------------------------- events

  public void follow(ApplyListener follower) {
    hooks.follow(follower);
  }

  public void unfollow(ApplyListener follower) {
    hooks.unfollow(follower);
  }

  /** Replaces the meter. */
  public void measureWith(Meter other) {
    hooks.meter = other;
  }

  /** Adds the calls of each command to the trace, before {@link ApplyListener#ran} is called. */
  public void traceWith(CallTrace trace) {
    hooks.trace = trace;
  }

  /** Replaces the observer. */
  public void observeWith(InterimState.Observer other) {
    hooks.observer = other;
  }

  /** Each result passes these functions before {@link #apply} returns it. The state does not. */
  public void handOverWith(UnaryOperator<CommandResult> other) {
    UnaryOperator<CommandResult> before = hooks.handOver;
    hooks.handOver = result -> other.apply(before.apply(result));
  }

  @Override
  public OptionalLong slotOf(long version) {
    return slotsOfVersions.slotOf(version);
  }

  /** The last changes of keys. */
  public ChangeHistory changes() {
    return changes;
  }

  // ---------------------------------------------------------------- reads

  /**
   * Reads this state for clients that ask for the time now.
   *
   * @param age how many ms have passed since a state
   */
  public StoreReader reader(ToLongFunction<StateSummary> age) {
    return new TableReader(this, cursors, age);
  }

  Tables tables() {
    return storage.tables();
  }

  @Override
  public Reply read(Query query, CallLimits limits, long time) {
    return reads.read(query, limits, time);
  }

  @Override
  public Optional<FrozenState> freeze(long time) {
    return reads.freeze(time);
  }

  @Override
  public Optional<ScriptTrial> trial(Command command) {
    return reads.trial(command);
  }

  boolean hasHeapFor(long bytes) {
    return storage.hasHeapFor(bytes);
  }

  @Override
  public <T> T inspect(int database, Function<Database, T> look) {
    return reads.inspect(database, look);
  }

  @Override
  public boolean hasDueKey(int database, List<Bytes> keys, long time) {
    return reads.hasDueKey(database, keys, time);
  }

  @Override
  public long bytesOfKeys(int database, Query query) {
    return reads.bytesOfKeys(database, query);
  }

  @Override
  public Command.Capacity capacity() {
    return reads.capacity();
  }

  @Override
  public List<SpaceDirectory.Size> databases() {
    return reads.databases();
  }

  @Override
  public List<Long> versions(int database, List<Bytes> keys) {
    return reads.versions(database, keys);
  }

  @Override
  public Optional<Bytes> setting(Bytes name) {
    return reads.setting(name);
  }

  @Override
  public long tokenBound() {
    return reads.tokenBound();
  }

  @Override
  public SortedMap<ReplicaId, Long> registrations() {
    return reads.registrations();
  }

  @Override
  public long subscribers(Topic channel, Predicate<Bytes> patterns) {
    return reads.subscribers(channel, patterns);
  }

  @Override
  public SortedMap<String, Bytes> users() {
    return reads.users();
  }

  @Override
  public List<StoredPops.Holding> holdings() {
    return reads.holdings();
  }

  @Override
  public long clientSessions() {
    return applier.clientSessions();
  }

  @Override
  public long lockWaiters() {
    return reads.lockWaiters();
  }

  @Override
  public long scripts() {
    return reads.scripts();
  }

  @Override
  public Caches caches() {
    return applier.caches();
  }

  @Override
  public Optional<CacheEntry> cacheEntry(long place) {
    return reads.cacheEntry(place);
  }

  /**
   * Answers the repeat of a numbered command from the last applied slot. The first answer is final,
   * so it does not matter how old this state is. Empty if the state has none.
   */
  public Optional<Answer> firstAnswer(Command command) {
    return command instanceof SessionRequest.Execute execute
        ? ClientSessions.firstAnswer(execute, storage.tables())
        : Optional.empty();
  }

  /**
   * The heap memory that the state takes, in bytes: as all replicas count it, unless this one needs
   * more, for its compiled scripts or for free space in its leaves.
   */
  @Override
  public long memory() {
    Tables tables = storage.tables();
    return Math.max(tables.footprint(), tables.memory() + memoryOfScripts());
  }

  @Override
  public long memoryOfScripts() {
    return applier.memoryOfScripts();
  }

  /** The part of {@link #footprint} that eviction cannot free. Only this makes a store full. */
  public long fixedMemory() {
    return Math.max(0, footprint() - caches().spareBytes());
  }

  @Override
  public long footprint() {
    return storage.tables().footprint();
  }

  /** What the members have announced that they can hold. */
  public StoredCapacities capacities() {
    return applier.capacities();
  }

  /** The summary after the last applied slot. */
  public StateSummary summary() {
    return summary;
  }

  /**
   * Returns up to {@code count} summaries from that slot on. The state machine remembers the last
   * 8,192 slots that this process has applied.
   */
  public List<StateSummary> summaries(long from, int count) {
    return history.from(from, count);
  }

  /** The summary after this slot; empty if it is not among the {@link #summaries}. */
  public Optional<StateSummary> summary(long slot) {
    return history.from(slot, 1).stream().filter(found -> found.applied() == slot).findFirst();
  }

  /** Verifies the state while it changes. Reads every record. */
  public Audit audit() {
    return auditLater().get();
  }

  /** The same for another thread. It audits this state, even if a snapshot replaces it first. */
  public Supplier<Audit> auditLater() {
    Tables tables = storage.tables();
    return () -> Audit.of(tables);
  }
}
