package synod.store;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import synod.base.Bytes;
import synod.commands.CompiledScripts;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.store.caches.CacheEntry;
import synod.store.caches.Caches;
import synod.store.held.StoredPops;
import synod.store.keys.Keyspace;
import synod.store.keys.Query;
import synod.store.keys.ReadView;
import synod.store.keys.ScanCursors;
import synod.store.keys.ScriptTrial;
import synod.store.keys.StagedSlot;
import synod.store.keys.StoredUsers;
import synod.store.locks.StoredLockQueues;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Capacity;
import synod.store.members.StoredSubscribers;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.ReadNeedsSlot;
import synod.store.tables.SpaceDirectory;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.TooLongForLock;
import synod.store.tables.VersionCounter;

/** Reads the tables of a state machine between two of its commits. Safe for any thread. */
final class TableReader implements StoreReader {
  /**
   * A read may hold up the event loop for so many steps of a script: a few ms. A longer one starts
   * again on a {@link FrozenState}.
   */
  static final long ALLOWANCE = 150_000;

  private final KvStateMachine machine;
  private final ScanCursors cursors;
  private final ToLongFunction<StateSummary> age;
  private final LongSupplier ageOfLastSlot;

  /** {@code age}: how many ms have passed since a state. */
  TableReader(KvStateMachine machine, ScanCursors cursors, ToLongFunction<StateSummary> age) {
    this.machine = machine;
    this.cursors = cursors;
    this.age = age;
    this.ageOfLastSlot = () -> age.applyAsLong(machine.summary());
  }

  ScanCursors cursors() {
    return cursors;
  }

  @Override
  public Reply read(Query query, CallLimits limits, long time) {
    ReadView view = machine.readView();
    Tables tables = view.tables();
    if (tables.lacksKeys()) {
      return LOADING;
    }
    Keyspace.Reading reading = reading(time);
    try {
      return tables.readWithin(ALLOWANCE, () -> view.read(query, limits, reading));
    } catch (TooLongForLock tooLong) {
      return freeze(tables, reading).read(query, limits);
    }
  }

  @Override
  public Optional<FrozenState> freeze(long time) {
    Tables tables = machine.tables();
    return tables.lacksKeys() ? Optional.empty() : Optional.of(freeze(tables, reading(time)));
  }

  private FrozenState freeze(Tables tables, Keyspace.Reading begun) {
    ScriptTrial.Heap heap = heapOfFrozen();
    Tables frozen = tables.freeze();
    long ageNow = age.applyAsLong(StateSummary.read(frozen));
    return new FrozenState(
        (limits, inPages) ->
            keyspace(
                frozen,
                limits,
                new Keyspace.Reading(begun.seed(), begun.time(), () -> ageNow, inPages)),
        heap);
  }

  @Override
  public Optional<ScriptTrial> trial(Command command) {
    if (machine.isLoading()) {
      return Optional.empty();
    }
    Tables copy = machine.tables().freeze();
    StateSummary last = StateSummary.read(copy);
    Batch next = new Batch(last.level(), last.time(), last.timeOfDay(), Bytes.EMPTY);
    StagedSlot slot = new StagedSlot(copy, ownHelpers(copy), last, next);
    slot.keys().limit().begin(machine.capacities());
    slot.beginCaches(machine.caches());
    return Optional.of(ScriptTrial.ofWrite(command, slot, heapOfFrozen()));
  }

  /** A compiled script is for one thread, so a trial compiles its own. */
  private Keyspace.Helpers ownHelpers(Tables state) {
    return new Keyspace.Helpers(new ExpiryIndex(state), new CompiledScripts(), cursors);
  }

  private Keyspace.Helpers helpers(Tables state, CallLimits limits) {
    boolean isTrial = limits.grant().isPresent() && !limits.grant().get().isInitial();
    return isTrial ? ownHelpers(state) : machine.readView().helpers();
  }

  @Override
  public long bytesOfKeys(int database, Query query) {
    return SpaceDirectory.bytesOf(machine.tables(), database, query.keys());
  }

  @Override
  public <T> T inspect(int database, Function<Database, T> look) {
    return inspect(look, CallLimits.NONE.in(database), 0);
  }

  /** At the time of the state, or at a later one. */
  private Keyspace.Reading reading(long time) {
    return new Keyspace.Reading(cursors.nextSeed(), time, ageOfLastSlot, false);
  }

  private <T> T inspect(Function<? super Keyspace, T> look, CallLimits limits, long time) {
    Keyspace.Reading reading = reading(time);
    return machine.tables().readAtomically(state -> look.apply(keyspace(state, limits, reading)));
  }

  private Keyspace keyspace(Tables state, CallLimits limits, Keyspace.Reading reading) {
    Keyspace keys = Keyspace.readOnly(state, helpers(state, limits), limits, reading);
    keys.limit().begin(machine.capacities());
    return keys;
  }

  long begun() {
    return machine.begun();
  }

  Keyspace readerOf(Keyspace slot, CallLimits limits) {
    return slot.reader(helpers(slot.tables(), limits), limits, cursors.nextSeed());
  }

  /** For a state that is frozen now. */
  ScriptTrial.Heap heapOfFrozen() {
    return new ScriptTrial.Heap(frozenBytes(), machine::hasHeapFor);
  }

  private LongSupplier frozenBytes() {
    Tables tables = machine.tables();
    long unshared = tables.unshared();
    long all = tables.memory();
    return () -> tables == machine.tables() ? Math.min(all, tables.unshared() - unshared) : all;
  }

  @Override
  public Caches caches() {
    return machine.caches();
  }

  @Override
  public Optional<CacheEntry> cacheEntry(long place) {
    return CacheEntry.at(place, machine.tables());
  }

  @Override
  public List<StoredPops.Holding> holdings() {
    return StoredPops.holdings(machine.tables());
  }

  @Override
  public long clientSessions() {
    return machine.clientSessions();
  }

  @Override
  public long lockWaiters() {
    return StoredLockQueues.count(machine.tables());
  }

  @Override
  public long scripts() {
    return machine.tables().size(Table.SCRIPTS);
  }

  @Override
  public long time() {
    StateSummary now = machine.summary();
    return now.time() + age.applyAsLong(now);
  }

  @Override
  public List<Long> versions(int database, List<Bytes> names) {
    return versions(database, names, 0);
  }

  private List<Long> versions(int database, List<Bytes> names, long time) {
    return inspect(
        keys -> names.stream().map(name -> keys.versionOf(database, name)).toList(),
        CallLimits.NONE,
        time);
  }

  @Override
  public boolean hasDueKey(int database, List<Bytes> names, long time) {
    try {
      if (machine.nextExpiry() < time) {
        versions(database, names, time);
      }
      return machine.isLoading();
    } catch (ReadNeedsSlot due) {
      return true;
    }
  }

  @Override
  public long memory() {
    return machine.memory();
  }

  @Override
  public long memoryOfScripts() {
    return machine.memoryOfScripts();
  }

  @Override
  public long footprint() {
    return machine.footprint();
  }

  @Override
  public boolean hasGarbage() {
    return machine.hasGarbage();
  }

  @Override
  public Capacity capacity() {
    return machine.capacities().agreed();
  }

  @Override
  public List<SpaceDirectory.Size> databases() {
    return machine.tables().readAtomically(SpaceDirectory::sizes);
  }

  @Override
  public Optional<Bytes> setting(Bytes name) {
    Tables tables = machine.tables();
    return tables.size(Table.SETTINGS) == 0 ? Optional.empty() : tables.get(Table.SETTINGS, name);
  }

  @Override
  public OptionalLong slotOf(long version) {
    return machine.slotOf(version);
  }

  @Override
  public long tokenBound() {
    return machine.tables().readAtomically(VersionCounter::highest);
  }

  @Override
  public SortedMap<ReplicaId, Long> registrations() {
    return StoredSubscribers.registrations(machine.tables());
  }

  @Override
  public long subscribers(Topic channel, Predicate<Bytes> patterns) {
    return StoredSubscribers.of(machine.tables(), channel, patterns);
  }

  @Override
  public SortedMap<String, Bytes> users() {
    return StoredUsers.all(machine.tables());
  }
}
