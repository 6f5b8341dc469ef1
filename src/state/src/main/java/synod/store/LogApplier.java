package synod.store;

import java.util.List;
import java.util.Optional;
import synod.base.Rules;
import synod.commands.CompiledScripts;
import synod.commands.Database.Cursors;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.KvStateMachine.Storage;
import synod.store.caches.Caches;
import synod.store.events.SlotEvents;
import synod.store.keys.Keyspace;
import synod.store.keys.KnownCounts;
import synod.store.keys.ParsedUsers;
import synod.store.keys.ReadView;
import synod.store.keys.StagedSlot;
import synod.store.legacy.SessionRecount;
import synod.store.locks.LocksInDowntime;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.store.members.StoredCapacities;
import synod.store.scripts.TemporaryScripts;
import synod.store.sessions.ExactlyOnce;
import synod.store.tables.Changes;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * Applies slots to the tables of a {@link KvStateMachine}. Between them it keeps what each would
 * otherwise decode again: the sessions, the capacities, the caches and the compiled scripts.
 */
final class LogApplier {
  /** A command takes about as long as so many steps of a script. */
  private static final int STEPS_OF_OPERATION = 200;

  private final Storage storage;
  private final Hooks hooks;
  private final TableReader reads;
  private final CompiledScripts compiled = new CompiledScripts();
  private final ParsedUsers users = new ParsedUsers();

  /** Empty between slots. */
  private Changes sessions;

  private ExactlyOnce exactlyOnce;
  private Keyspace.Helpers ofSlots;
  private volatile ReadView readView;
  private volatile ExpiryIndex expiry;
  private volatile StoredCapacities capacities;
  private volatile Caches caches;
  private volatile int clientSessions;
  private volatile boolean hasSessionBacklog;

  LogApplier(Storage storage, Hooks hooks, TableReader reads) {
    this.storage = storage;
    this.hooks = hooks;
    this.reads = reads;
    reload();
  }

  /** The storage has other tables, or something else than a slot has changed them. */
  final void reload() {
    exactlyOnce = ExactlyOnce.load(storage.tables());
    sessions = new Changes();
    clientSessions = exactlyOnce.clientSessions();
    expiry = new ExpiryIndex(storage.tables());
    ofSlots = helpers(Cursors.NONE);
    capacities = StoredCapacities.read(storage.tables());
    caches = Caches.read(storage.tables());
    readView = new ReadView(storage.tables(), helpers(reads.cursors()), this::capacities);
  }

  ExpiryIndex expiry() {
    return expiry;
  }

  StoredCapacities capacities() {
    return capacities;
  }

  Caches caches() {
    return caches;
  }

  int clientSessions() {
    return clientSessions;
  }

  boolean hasSessionBacklog() {
    return hasSessionBacklog;
  }

  long memoryOfScripts() {
    return compiled.memory();
  }

  /** Applies the slot that follows this summary. */
  Applied apply(StateSummary summary, Batch batch) {
    ApplyWatchdog watch =
        new ApplyWatchdog(storage, capacities.agreed().heap(), summary.rules(), hooks);
    if (Batch.isLarge(batch.commands().size())) {
      watch.takesLong();
    }
    try {
      return storage.tables().change(() -> applyNext(summary, batch, watch));
    } catch (HeapEstimate.NoRoom full) {
      throw tooSmall(summary, batch, watch);
    }
  }

  /** {@code operations}: see {@link Storage#applied}. */
  record Applied(
      List<CommandResult> results, StateSummary summary, SlotEvents events, long operations) {}

  private Applied applyNext(StateSummary summary, Batch batch, ApplyWatchdog watch) {
    List<Command.Numbered> commands = CommandCodec.decode(batch.commands());
    Tables tables = storage.tables();
    StateSummary before = postponeLocks(atLevelOf(summary, batch), batch, watch);
    StagedSlot slot = begin(before, batch, watch);
    long editsBefore = tables.edits();
    List<CommandResult> results = runWithinHeap(commands, slot, watch);
    exactlyOnce.stage(summary.applied() + 1, sessions);
    StateSummary after = slot.finish(sessions);
    tables.commit(sessions);
    sessions.clear();
    keep(slot.keys().limit().capacities(), slot.caches());
    long operations = Math.max(commands.size(), tables.edits() - editsBefore);
    operations += slot.keys().work() / STEPS_OF_OPERATION;
    return new Applied(results, after, slot.keys().events().all(), operations);
  }

  /** Few slots change them, and a volatile write waits for all earlier ones. */
  @SuppressWarnings("ReferenceEquality")
  private void keep(StoredCapacities nextCapacities, Caches nextCaches) {
    if (nextCapacities != capacities || nextCaches != caches) {
      capacities = nextCapacities;
      caches = nextCaches;
    }
    if (hasSessionBacklog != exactlyOnce.hasBacklog()) {
      hasSessionBacklog = exactlyOnce.hasBacklog();
    }
    if (clientSessions != exactlyOnce.clientSessions()) {
      clientSessions = exactlyOnce.clientSessions();
    }
  }

  /** The estimate of a larger heap needs the state before the slot, and the room of its changes. */
  private List<CommandResult> runWithinHeap(
      List<Command.Numbered> commands, StagedSlot slot, ApplyWatchdog watch) {
    if (!watch.isNeeded()) {
      return run(commands, slot);
    }
    Runnable restore = storage.tables().mark(table -> true);
    try {
      List<CommandResult> results = run(commands, slot);
      watch.requireHeap(slot.keys().budget());
      return results;
    } catch (HeapEstimate.NoRoom full) {
      restore.run();
      throw full;
    }
  }

  private List<CommandResult> run(List<Command.Numbered> commands, StagedSlot slot) {
    Keyspace keys = slot.keys();
    if (hooks.wantNotifications()) {
      keys.events().collectNotifications();
    }
    keys.traceWith(hooks.trace);
    slot.beginCaches(caches);
    slot.removeExpired(commands.size());
    slot.handOverLocks();
    exactlyOnce.limitTo(capacities.agreed(), storage.tables().footprint());
    exactlyOnce.beginSlot(keys.now(), keys.rules());
    List<CommandResult> results = new CommandLoop(slot, hooks, reads).runAll(commands, exactlyOnce);
    slot.cleanUpForWrites();
    slot.endOrphans(exactlyOnce::isSuperseded);
    return results;
  }

  private StagedSlot begin(StateSummary before, Batch batch, ApplyWatchdog watch) {
    StagedSlot slot = new StagedSlot(storage.tables(), ofSlots, before, batch);
    slot.keys().limit().begin(capacities);
    slot.keys().budget().watchWith(watch);
    return slot;
  }

  private HeapTooSmall tooSmall(StateSummary summary, Batch batch, ApplyWatchdog watch) {
    long slot = summary.applied() + 1;
    var estimate = new HeapEstimate(next -> begin(summary, next, watch), reads.memory());
    Optional<Batch> next = Optional.of(batch);
    for (long at = slot; next.isPresent(); next = storage.batch(++at)) {
      estimate.add(next.get());
    }
    return new HeapTooSmall(slot, storage.heap(), estimate);
  }

  /** The state before the slot, ready for the level of this batch. */
  private StateSummary atLevelOf(StateSummary summary, Batch batch) {
    StateSummary before = summary;
    int next = before.levelWith(batch);
    if (!before.rules().endsExpiredSessions() && Rules.of(next).endsExpiredSessions()) {
      long time = before.timeWith(batch).time();
      before = SessionRecount.run(before, storage.tables(), time);
      exactlyOnce = ExactlyOnce.load(storage.tables());
    }
    return before;
  }

  /** The state before the slot, in which the downtime of this batch shortens no lock. */
  private StateSummary postponeLocks(StateSummary before, Batch batch, ApplyWatchdog watch) {
    long ms = before.logTime().downtimeOf(batch);
    if (ms == 0 || !Rules.of(before.levelWith(batch)).shieldsLocksFromWallClocks()) {
      return before;
    }
    watch.works(true);
    return new LocksInDowntime(storage.tables(), expiry, ms, () -> watch.works(false))
        .postpone(before);
  }

  ReadView readView() {
    return readView;
  }

  private Keyspace.Helpers helpers(Cursors ofScans) {
    return new Keyspace.Helpers(
        expiry, compiled, new TemporaryScripts(), users, ofScans, new KnownCounts(), hooks.ofReads);
  }
}
