package synod.store;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.paxos.ReplicaId;
import synod.store.keys.Calls;
import synod.store.keys.Keyspace;
import synod.store.keys.ScanCursors;
import synod.store.keys.SpaceDirectory;
import synod.store.keys.StoredSubscribers;
import synod.store.keys.StoredUsers;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Capacity;
import synod.store.tables.SlotNeeded;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.TooLongForLock;

/** Reads the tables of a state machine between two of its commits. Safe for any thread. */
final class TableReader implements StoreReader {
  private final KvStateMachine machine;
  private final ScanCursors cursors;
  private final ToLongFunction<StateSummary> age;

  /** {@code age}: how many ms have passed since a state. */
  TableReader(KvStateMachine machine, ScanCursors cursors, ToLongFunction<StateSummary> age) {
    this.machine = machine;
    this.cursors = cursors;
    this.age = age;
  }

  @Override
  public Reply read(List<Bytes> arguments, CallLimits limits) {
    return read(new Arguments(arguments), limits, 0);
  }

  private Reply read(Arguments request, CallLimits limits, long time) {
    return inspect(keys -> Calls.read(request, keys), limits, time);
  }

  @Override
  public <T> T inspect(int database, Function<Database, T> look) {
    return inspect(look, CallLimits.NONE.in(database), 0);
  }

  /** At the time of the state, or at a later one. */
  private Keyspace.Reading reading(long time) {
    LongSupplier ageNow = () -> age.applyAsLong(machine.summary());
    return new Keyspace.Reading(cursors.nextSeed(), time, ageNow, false);
  }

  private <T> T inspect(Function<? super Keyspace, T> look, CallLimits limits, long time) {
    Keyspace.Reading reading = reading(time);
    return machine.tables().readAtomically(state -> look.apply(keyspace(state, limits, reading)));
  }

  private Keyspace keyspace(Tables state, CallLimits limits, Keyspace.Reading reading) {
    Keyspace keys = Keyspace.readOnly(state, machine.helpers(cursors), limits, reading);
    keys.limit().begin(machine.capacities());
    return keys;
  }

  @Override
  public Reply readBriefly(List<Bytes> arguments, CallLimits limits, long time) {
    Arguments request = new Arguments(arguments);
    Keyspace.Reading reading = reading(time);
    Tables tables = machine.tables();
    try {
      return tables.readBriefly(state -> Calls.read(request, keyspace(state, limits, reading)));
    } catch (TooLongForLock tooLong) {
      return isScript(request) ? read(request, limits, time) : slow(request, limits, tables, time);
    }
  }

  /** A script is never slow: it has its limit of steps, and its compiled form is for one thread. */
  static boolean isScript(Arguments request) {
    return RedisCommands.find(request).orElseThrow().usage().has(Trait.RUNS_SCRIPT);
  }

  @Override
  public Optional<MeasuredRead> measure(List<Bytes> arguments, CallLimits limits, long steps) {
    Keyspace.Reading reading = reading(0);
    Arguments request = new Arguments(arguments);
    return machine
        .tables()
        .readAtomically(
            state -> MeasuredRead.of(request, keyspace(state, limits, reading), state, steps));
  }

  /** The same between two commands of a slot, on the thread that applies it. */
  Optional<MeasuredRead> readWithin(
      Keyspace slot, List<Bytes> arguments, CallLimits limits, long steps) {
    Keyspace keys = viewOf(slot, limits);
    return MeasuredRead.of(new Arguments(arguments), keys, keys.tables(), steps);
  }

  Keyspace viewOf(Keyspace slot, CallLimits limits) {
    return slot.view(machine.helpers(cursors), limits, cursors.nextSeed());
  }

  /** Tells later whether a state that is frozen now keeps too much memory. */
  BooleanSupplier outdating() {
    Tables tables = machine.tables();
    long unshared = tables.unshared();
    return () -> isOutdated(tables, unshared);
  }

  private Reply slow(Arguments request, CallLimits limits, Tables tables, long time) {
    long unshared = tables.unshared();
    Tables frozen = tables.freeze();
    long ageNow = age.applyAsLong(StateSummary.read(frozen));
    var reading = new Keyspace.Reading(cursors.nextSeed(), time, () -> ageNow, true);
    Keyspace keys = keyspace(frozen, limits, reading);
    return new Reply.Slow(() -> Calls.read(request, keys), () -> isOutdated(tables, unshared));
  }

  /** Frozen states may keep an eighth of the heap, and what the state leaves of a half. */
  private boolean isOutdated(Tables tables, long unsharedBefore) {
    long room = machine.heap() / 8 + Math.max(0, machine.heap() / 2 - tables.memory());
    return tables != machine.tables() || tables.unshared() - unsharedBefore > room;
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
      return false;
    } catch (SlotNeeded due) {
      return true;
    }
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
  public SortedMap<ReplicaId, Long> registrations() {
    return StoredSubscribers.registrations(machine.tables());
  }

  @Override
  public SortedMap<String, Bytes> users() {
    return StoredUsers.all(machine.tables());
  }
}
