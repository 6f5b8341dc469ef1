package synod.store.keys;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.commands.CalledCommands;
import synod.commands.CommandError;
import synod.commands.CompiledScripts;
import synod.commands.Database;
import synod.commands.Database.Names;
import synod.commands.Imports;
import synod.commands.LockGrants;
import synod.commands.Reply;
import synod.commands.ScriptCredit;
import synod.commands.StringParts;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;
import synod.paxos.Batch;
import synod.store.caches.Caches;
import synod.store.caches.StagedCaches;
import synod.store.elements.ElementTables;
import synod.store.held.StoredPops;
import synod.store.locks.StoredLockQueues;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.ScriptGrant;
import synod.store.members.StoredSubscribers;
import synod.store.scripts.Credit;
import synod.store.scripts.ScriptAccounting;
import synod.store.scripts.TemporaryScripts;
import synod.store.tables.CommandClock;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.Hash64;
import synod.store.tables.LoggedTable;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * The keys as the commands of one slot see and change them. A command sees the changes of all
 * earlier commands in its slot. Elements go into the tables at once. The record of a key is written
 * only when the slot ends or something reads the keys from the tables: see {@link StagedKey}.
 */
public final class Keyspace extends CommandContext {
  /**
   * The link to the caches. It is null in a read, and in a slot until the state has a cache or a
   * command configures one.
   */
  private @Nullable CachedKeys cached;

  private final Helpers helpers;
  private boolean isFrozen;
  private StagedDatabases databases;
  private SideTables side;
  private final CallRights rights = new CallRights(this);
  private final ScriptAccounting accounting = new ScriptAccounting(this);

  /**
   * If this keyspace serves a read between two commands of a slot, the bytes of memory that this
   * slot holds. Otherwise 0.
   */
  private long takenBySlot;

  /** Null in a read. */
  private @Nullable SlotVersions versions;

  private long random;
  private long work;

  /**
   * The replica-local indexes and caches that outlive a slot. They save work, and change no result
   * of a slot.
   */
  public record Helpers(
      ExpiryIndex expiry,
      CompiledScripts compiled,
      TemporaryScripts temporaryScripts,
      ParsedUsers users,
      Cursors cursors,
      KnownCounts counts,
      Consumer<CalledCommands> ofReads) {
    public Helpers(ExpiryIndex expiry, CompiledScripts compiled, Cursors cursors) {
      this(
          expiry,
          compiled,
          new TemporaryScripts(),
          new ParsedUsers(),
          cursors,
          new KnownCounts(),
          called -> {});
    }
  }

  /** The keys for the commands of a batch. */
  Keyspace(Tables tables, Helpers helpers, StateSummary before, Batch batch) {
    this(
        tables,
        helpers,
        before,
        Rules.of(before.levelWith(batch)),
        CommandClock.forSlot(before, batch));
    this.versions = SlotVersions.after(before, this, batch.timeOfDay());
  }

  private Keyspace(
      Tables tables, Helpers helpers, StateSummary before, Rules rules, CommandClock time) {
    super(tables, before, rules, time);
    this.helpers = helpers;
    this.databases = new StagedDatabases(this, before.digest(), before.keys());
    this.side = new SideTables(this, helpers);
    this.random = before.chain();
  }

  /**
   * The parameters that differ between two reads of the same state.
   *
   * @param seed of random numbers
   * @param time of the log at which the read runs, unless the last slot has a later one
   * @param age how many ms ago the last slot was applied
   * @param isFrozen see {@link Database#isFrozen}
   */
  public record Reading(long seed, long time, LongSupplier age, boolean isFrozen) {}

  /** Returns a read-only view of the keys in {@code tables}, as of their last applied slot. */
  public static Keyspace readOnly(
      Tables tables, Helpers helpers, CallLimits limits, Reading reading) {
    StateSummary last = StateSummary.read(tables);
    // A log that has not begun will begin with the newest level.
    Rules rules = last.applied() == 0 ? Rules.NEWEST : last.rules();
    CommandClock time = CommandClock.forRead(last, reading.time(), reading.age());
    Keyspace keys = new Keyspace(tables, helpers, last, rules, time);
    keys.isFrozen = reading.isFrozen() && keys.rules.takesLargeCommands();
    keys.random = reading.seed();
    keys.begin(limits);
    return keys;
  }

  /**
   * Drops the records of a finished read. Returns false if it has changed a key or run a script, so
   * that no further read may use this object.
   */
  boolean recycle() {
    if (hasOutput() || accounting.usedCredit() != null) {
      return false;
    }
    databases.unloadAll();
    budget().releaseAll();
    side = new SideTables(this, helpers);
    accounting.reset();
    work = 0;
    return true;
  }

  /** Begins another read of the same state, after {@link #recycle}. */
  void beginRead(CallLimits limits, Reading reading) {
    time = CommandClock.forRead(before, reading.time(), reading.age());
    random = reading.seed();
    begin(limits);
  }

  /**
   * Brings the tables up to date with the commands so far. A read between two commands causes this
   * at one replica only, so no result of a slot may depend on it. Code of a slot therefore finds
   * keys through this class, or calls this method before it looks for them in the tables.
   */
  public void writeKeys() {
    databases.writeKeys();
  }

  /**
   * Returns a keyspace for one read of the {@linkplain #writeKeys written} keys, at the time of
   * this slot.
   */
  public Keyspace reader(Helpers ofReads, CallLimits limits, long seed) {
    Keyspace reader = reader(tables, ofReads);
    reader.isFrozen = isFrozen;
    reader.random = seed;
    reader.begin(limits);
    return reader;
  }

  /** Returns a frozen copy of the written keys, for later {@linkplain #reader readers}. */
  public Keyspace freeze() {
    Keyspace frozen = reader(tables.freeze(), helpers);
    frozen.isFrozen = rules.takesLargeCommands();
    return frozen;
  }

  private Keyspace reader(Tables state, Helpers ofReads) {
    Keyspace reader = new Keyspace(state, ofReads, before, rules, time.forInterimRead());
    reader.limit.begin(limit.capacities());
    reader.takenBySlot = takenBySlot + budget().needed();
    return reader;
  }

  /** Begins a command with these limits. */
  void begin(CallLimits limits) {
    long seed = limits.grant().isPresent() ? limits.grant().get().terms().seed() : 0;
    random = seed == 0 ? random : seed;
    rights.use(limits, limit.pressure());
    beginOutput();
    accounting.beginCommand();
    side.beginCommand();
    databases.select(limits.database());
  }

  /** Reports a successful call to the caches and the trace. */
  void ran(RedisCommand command, Arguments arguments) {
    if (cached != null) {
      cached.called(command.usage(), arguments);
    }
    addToTrace(arguments, databases.selected());
  }

  @Override
  public ScriptCredit credit() {
    return accounting.credit();
  }

  @Override
  public long maxSteps() {
    Credit credit = accounting.usedCredit();
    return credit == null ? limits().maxSteps() : credit.stepsOfCall();
  }

  @Override
  public boolean isInScript() {
    Credit credit = accounting.usedCredit();
    return credit != null && credit.isInScript();
  }

  @Override
  public long inParts(int count, int step, Part part) {
    return Checkpoints.run(this, count, step, () -> 0, part);
  }

  @Override
  public long deleteInParts(List<Bytes> keys, Part part) {
    return Checkpoints.run(this, keys.size(), 1, () -> databases.current().storedBytes(keys), part);
  }

  /** Writes all staged keys to the tables and drops them from the slot. See {@link Checkpoints}. */
  void checkpoint(boolean isFirst) {
    endPart();
    databases.deleteGarbageForWrites();
    StagedDatabases last = databases;
    long digest = last.finish();
    if (isFirst) {
      Runnable restore = tables.mark(Table::isOfKeys);
      undo.add(
          0,
          () -> {
            restore.run();
            databases = last;
          });
    }
    work += workOnElements();
    databases = new StagedDatabases(this, digest, last.keys());
    databases.select(last.selected());
  }

  // ---------------------------------------------------------------- keys

  ExpiryIndex expiry() {
    return helpers.expiry();
  }

  KnownCounts counts() {
    return helpers.counts();
  }

  ElementTables elements() {
    return databases.elements();
  }

  @Override
  public StagedDatabases databases() {
    return databases;
  }

  @Override
  public Imports imports() {
    return side.imports();
  }

  SlotVersions versions() {
    return Objects.requireNonNull(versions);
  }

  @Override
  public void raiseVersionsAbove(long token) {
    versions().raiseAbove(token);
  }

  @Override
  public StoredPops heldPops() {
    return side.pops();
  }

  @Override
  public StoredLockQueues lockQueues() {
    return side.lockQueues();
  }

  @Override
  public LockGrants lockGrants() {
    return side.grants();
  }

  @Override
  public boolean hasLockWaiters() {
    return side.hasLockWaiters();
  }

  @Override
  public boolean isImporting() {
    return side.isImporting(databases.selected());
  }

  @Override
  public StagedKey key(Bytes name) {
    return databases.current().key(name);
  }

  @Override
  public boolean exists(Bytes name) {
    return databases.current().versionOf(name) > 0;
  }

  @Override
  public boolean isLock(Bytes name) {
    return databases.current().peek(name).isLock();
  }

  @Override
  public StringParts string(Bytes name) {
    return databases.current().string(name);
  }

  /** Returns the version of a key in any database. See {@link StagedSpace#versionOf}. */
  public long versionOf(int database, Bytes name) {
    return databases.of(database).versionOf(name);
  }

  /**
   * Counts the keys of the selected database. If a key of any database has expired since the last
   * slot, a read must run again after the next slot, since the expiry index cannot quickly tell
   * which database the key is in.
   */
  @Override
  public long count() {
    time.requireSlotIf(now() > time.ofSlot() && ExpiryIndex.next(tables()) < now());
    return databases.current().count();
  }

  @Override
  public void scan(Bytes from, Predicate<Key> visitor) {
    databases.current().scan(from, visitor);
  }

  @Override
  public Names names() {
    return databases.current().order();
  }

  /** Charges the work of copying a value, and returns the value. */
  Bytes copied(Bytes value) {
    copied(value.size());
    return value;
  }

  void copied(int bytes) {
    if (bytes > 0 && rules.chargesForCopies()) {
      addWork(bytes / prices().steps().copiedBytesPerStep());
    }
  }

  @Override
  public long work() {
    return work + workOnElements();
  }

  /** A call gets no more than the script or transaction around it. */
  @Override
  public long maxStepsToStore() {
    return maxSteps() * (undo().isNested() ? 1 : prices().steps().limitsToStore());
  }

  long workOnElements() {
    ElementTables elements = databases.usedElements();
    if (elements == null) {
      return 0;
    }
    return rules.chargesForCopies() ? elements.work() : elements.visited();
  }

  @Override
  public void addWork(long steps) {
    work += steps;
    budget().worked(steps);
  }

  /** Deletes all keys of the selected database, at a cost that does not depend on their number. */
  @Override
  public void clear() {
    databases.clearSelected();
  }

  @Override
  public int random(int bound) {
    random = Hash64.mix(random, bound);
    return (int) Long.remainderUnsigned(random, bound);
  }

  /** Sets the seed from which a read draws its next random numbers. */
  void useSeed(long seed) {
    random = seed;
  }

  @Override
  public Bytes randomPlace() {
    return databases.current().randomPlace();
  }

  @Override
  public Cursors cursors() {
    return rules.scansAlwaysEnd() ? side.cursors(helpers.cursors()) : helpers.cursors();
  }

  // ---------------------------------------------------------------- caches

  /**
   * Connects this slot to the caches, so that it reports its reads and changes to them and they can
   * evict keys. {@code stored} is the state of the caches before the slot.
   */
  void beginCaches(Caches stored) {
    cached = new CachedKeys(this, stored, before.chain());
  }

  @Nullable CachedKeys cached() {
    return cached;
  }

  /** Reports to the caches that the elements with this id no longer belong to a key. */
  void discarded(long id) {
    if (cached != null) {
      cached.discarded(id);
    }
  }

  /** Returns the staged caches, and creates them if the command may be adding the first cache. */
  StagedCaches openCaches() {
    if (!rules.evicts()) {
      throw CommandError.of("caches are new in this version: 'upgrade finish' permits them");
    }
    if (cached == null) {
      beginCaches(Caches.NONE);
    }
    return Objects.requireNonNull(cached).caches();
  }

  @Override
  public String evictionPolicy() {
    return Caches.read(tables()).policyOf(databases.selected()).text();
  }

  @Override
  public Optional<Use> useOf(Bytes name) {
    DatabaseKey key = new DatabaseKey(databases.selected(), name);
    Optional<Use> use = Caches.useOf(tables(), key, now());
    return use.isEmpty() && rules.tellsAllFrequencies() && Caches.countsUses(tables(), key)
        ? Optional.of(new Use(0, OptionalInt.of(0)))
        : use;
  }

  // ---------------------------------------------------------------- calls

  /** Returns the limits and rights of the current command. */
  CallRights rights() {
    return rights;
  }

  ParsedUsers users() {
    return helpers.users();
  }

  /**
   * Returns and resets the statistics of the calls that scripts have made. Null if no script has
   * run.
   */
  public @Nullable CalledCommands takeCalled() {
    return accounting.takeCalled();
  }

  /** Reports the script statistics of a read that has its final reply. */
  void endRead() {
    CalledCommands called = takeCalled();
    if (called != null) {
      helpers.ofReads().accept(called);
    }
  }

  SideTables side() {
    return side;
  }

  @Override
  public Optional<Boolean> mayCall(List<Bytes> arguments) {
    return rights.mayCall(arguments, rules);
  }

  @Override
  public boolean mayRead(Bytes key) {
    return rights.mayRead(key);
  }

  @Override
  public Predicate<Bytes> listableKeys() {
    return rights.listableKeys();
  }

  @Override
  public boolean mayReadAll() {
    return rights.mayReadAll();
  }

  @Override
  public boolean isOverfull() {
    return rights.pressure() == Command.SpacePressure.OVERFULL;
  }

  @Override
  public boolean isFrozen() {
    return isFrozen;
  }

  @Override
  public int maxKeyBytes() {
    return rights.limits().maxKeyBytes();
  }

  @Override
  public int maxValueBytes() {
    return rights.limits().maxValueBytes();
  }

  @Override
  public Reply call(List<Bytes> arguments, boolean readOnly) {
    return NestedCalls.run(arguments, readOnly, this);
  }

  @Override
  public Reply callAll(List<List<Bytes>> commands) {
    return Transactions.runAll(commands, true, this);
  }

  @Override
  public void checkCall(List<Bytes> arguments) {
    NestedCalls.checkForm(new Arguments(arguments), this);
  }

  @Override
  public StoredSubscribers subscribers() {
    return side.subscribers();
  }

  LoggedTable settings() {
    return side.settings();
  }

  @Override
  public void missed(long replica, Bytes key) {
    events().missed(replica, new DatabaseKey(databases.selected(), key));
  }

  // ---------------------------------------------------------------- scripts

  @Override
  public Scripts scripts() {
    return side.scripts();
  }

  @Override
  public ScriptAccounting accounting() {
    return accounting;
  }

  @Override
  public Optional<ScriptGrant> grant() {
    return rights.limits().grant();
  }

  @Override
  public boolean mayGrow() {
    return rights.mayGrow();
  }

  @Override
  public void checkRights(Usage usage, Arguments arguments) {
    rights.check(usage, arguments);
  }

  @Override
  public long usedMemory() {
    return limit.used();
  }

  @Override
  public boolean isHeapKnown() {
    return limit.isHeapKnown();
  }

  @Override
  public long takenBySlot() {
    return takenBySlot;
  }
}
