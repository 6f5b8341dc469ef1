package synod.store.keys;

import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Prices;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.commands.CommandLimits;
import synod.commands.Dialect;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.commands.legacy.ByLevel;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;
import synod.paxos.time.TimeOfDay;
import synod.store.legacy.StagingCharges;
import synod.store.scripts.ScriptHost;
import synod.store.tables.CommandClock;
import synod.store.tables.LastTime;
import synod.store.tables.LimitExceeded;
import synod.store.tables.MemoryBudget;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The part of a {@link Keyspace} that is independent of keys: the time, rules and limits of a slot,
 * its undo log, and the events of its calls. It is a superclass so that a slot or a read makes one
 * object.
 */
public abstract sealed class CommandContext implements ScriptHost permits Keyspace {
  /** The maximum number of collections that one slot can create, limited by the bits of an id. */
  private static final int MAX_ELEMENT_IDS = 1 << StoredValue.POSITION_BITS;

  final Tables tables;
  final StateSummary before;
  final Rules rules;
  final Undo undo;
  final AgreedLimit limit;
  CommandClock time;
  private final Prices prices;
  private final MemoryBudget budget;
  private final boolean isReadOnly;
  private int elementIds;
  private long version;

  /** Collects the slot's events. It is created on first use, since most reads have none. */
  private @Nullable EventCollector events;

  private @Nullable OutputMemory memory;
  private @Nullable CallTrace trace;
  private @Nullable RedisCommand running;
  private int notifiedBefore;
  private boolean isInParts;

  CommandContext(Tables tables, StateSummary before, Rules rules, CommandClock time) {
    this.tables = tables;
    this.before = before;
    this.rules = rules;
    this.prices = rules.prices();
    this.time = time;
    this.isReadOnly = time.isOfRead();
    this.undo = new Undo(rules, isReadOnly ? Undo.Tariff.READ_ONLY : tariffOf(rules));
    this.budget = undo.budget();
    this.limit = new AgreedLimit(tables, undo, rules);
  }

  private static Undo.Tariff tariffOf(Rules rules) {
    return rules.chargesForUndoLog() ? Undo.Tariff.OF_LOG : StagingCharges::new;
  }

  // ---------------------------------------------------------------- the slot

  @Override
  public long now() {
    return time.now();
  }

  CommandClock time() {
    return time;
  }

  @Override
  public Rules rules() {
    return rules;
  }

  @Override
  public Prices prices() {
    return prices;
  }

  @Override
  public Dialect dialect() {
    return ByLevel.dialect(rules);
  }

  @Override
  public long nextVersion() {
    return version;
  }

  @Override
  public OptionalLong timeOfDay() {
    long ms = time.ofDay();
    return ms == TimeOfDay.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(ms);
  }

  @Override
  public OptionalLong nextTime() {
    return time.next(rules);
  }

  LastTime lastTime() {
    return time.last();
  }

  @Override
  public Tables tables() {
    return tables;
  }

  @Override
  public boolean isReadOnly() {
    return isReadOnly;
  }

  @Override
  public Undo undo() {
    return undo;
  }

  public EventCollector events() {
    if (events == null) {
      events = new EventCollector(undo, memory());
    }
    return events;
  }

  /** Returns the counter of the memory that the slot's replies and events take. */
  OutputMemory memory() {
    if (memory == null) {
      memory = new OutputMemory(undo, rules);
    }
    return memory;
  }

  void beginOutput() {
    if (memory != null) {
      memory.beginCommand();
    }
  }

  /** Whether any events or replies were collected. Each change of a key is an event. */
  boolean hasOutput() {
    return memory != null;
  }

  public AgreedLimit limit() {
    return limit;
  }

  @Override
  public MemoryBudget budget() {
    return budget;
  }

  long nextElementId() {
    if (elementIds == MAX_ELEMENT_IDS) {
      throw LimitExceeded.ofSlot();
    }
    return StoredValue.version(before.applied() + 1, elementIds++);
  }

  @Override
  public long workingMemory() {
    return Math.min(limits().maxMemory(), budget().maxBytes());
  }

  @Override
  public CommandLimits limits() {
    return limit.commands();
  }

  @Override
  public void expectWork(long steps) {
    budget().expect(steps);
  }

  @Override
  public void publish(Topic channel, Bytes message) {
    events().publish(channel, message);
  }

  @Override
  public void log(String line) {
    events().log(line);
  }

  // ---------------------------------------------------------------- calls

  /** Sets the version that keys get when they are changed from now on. */
  void useVersion(long next) {
    version = next;
  }

  /** Begins a call, which may be nested in a script or a transaction. */
  void beginCall(RedisCommand command) {
    running = command;
    notifiedBefore = notified();
    isInParts = false;
  }

  private int notified() {
    return events == null ? 0 : events.notifications().all().size();
  }

  /** Adds the calls from now on to the trace, if there is one. */
  public void traceWith(@Nullable CallTrace calls) {
    trace = calls;
  }

  void addToTrace(Arguments arguments, int database) {
    if (trace != null) {
      trace.add(new CallTrace.Call(arguments, database));
    }
  }

  /** Ends a call, and records its changes and notifications. */
  void endCall(RedisCommand command) {
    if (events == null) {
      return;
    }
    events.end(version, command.usage().event());
    events.notifications().end(command);
    if (isInParts && command.usage().keys() == Keys.FIRST) {
      events.notifications().keepDistinctAfter(notifiedBefore);
    }
  }

  /** Records the events of one part of the current command. See {@link Checkpoints}. */
  void endPart() {
    isInParts = true;
    endCall(Objects.requireNonNull(running));
  }

  /** Runs an effect. If it throws, its changes and their notifications are undone. */
  <T> T undoable(Supplier<T> effect) {
    int notified = notified();
    int traced = trace == null ? 0 : trace.size();
    try {
      return undo.atomically(effect);
    } catch (RuntimeException failure) {
      events().notifications().keepFirst(notified);
      if (trace != null) {
        trace.keepFirst(traced);
      }
      throw failure;
    }
  }

  @Override
  public Reply atomically(Supplier<Reply> effect) {
    return undoable(effect);
  }
}
