package synod.server.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import synod.base.Level;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Databases;
import synod.commands.Reply;
import synod.commands.legacy.ByLevel;
import synod.commands.table.RedisCommands;
import synod.commands.table.Wait;
import synod.commands.table.WaitingCommands;
import synod.commands.usage.Category;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.heap.HeapPlan;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.ClientTracker;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;
import synod.server.call.RequestLimits;
import synod.server.call.ServerSettings;
import synod.server.call.Subcommands;
import synod.server.scripts.ScriptWrites;
import synod.store.StoreReader;
import synod.store.keys.ClientOrders;
import synod.store.keys.Query;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Outcome;

/** Runs the commands of the replicated store. */
public final class StoreAccess {

  private final ReplicatedStore replica;
  private final AccessControl access;
  private final ServerSettings.Limits limits;
  private final RequestLimits requestLimits;
  private final StoreRead.Starter reads;
  private final DatabaseSelection databases;
  private final BlockedClients blocked;
  private final ScriptWrites writes;

  public StoreAccess(
      ReplicatedStore replica,
      AccessControl access,
      ServerSettings.Limits limits,
      StoreRead.Starter reads,
      DatabaseSelection databases,
      BlockedClients blocked,
      ScriptWrites writes) {
    this.writes = writes;
    this.blocked = blocked;
    this.databases = databases;
    this.replica = replica;
    this.access = access;
    this.limits = limits;
    this.requestLimits = RequestLimits.of(limits, this::heapScale);
    this.reads = reads;
  }

  AccessControl access() {
    return access;
  }

  // ---------------------------------------------------------------- commands

  /**
   * All commands of {@link synod.commands.table.RedisCommands} but the subcommands of {@code
   * SYNOD}.
   */
  public List<CommandSpec> specs() {
    List<CommandSpec> all = new ArrayList<>();
    for (RedisCommand command : RedisCommands.all()) {
      if (!command.usage().name().contains(" ")) {
        all.add(spec(command.usage(), command));
      }
    }
    all.add(parent("script", Category.SCRIPTING, "Scripts in Lua"));
    all.add(parent("function", Category.SCRIPTING, "Libraries of functions in Lua"));
    all.add(parent("object", Category.KEYSPACE, "About a value"));
    all.add(parent("memory", Category.SLOW, "The memory of a key"));
    all.add(parent("xgroup", Category.STREAM, "Consumer groups"));
    all.add(parent("xinfo", Category.STREAM, "About a stream"));
    return all;
  }

  private CommandSpec parent(String name, Category ofHelp, String summary) {
    return new Subcommands(name, ofHelp, specsBelow(name)).spec(summary);
  }

  public List<CommandSpec> specsBelow(String parent) {
    String prefix = parent + " ";
    List<CommandSpec> all = new ArrayList<>();
    for (RedisCommand command : RedisCommands.all()) {
      Usage usage = command.usage();
      if (usage.name().startsWith(prefix) && !command.equals(WaitingCommands.TAKE)) {
        Usage below = usage.named(usage.name().substring(prefix.length()));
        all.add(spec(below, command));
      }
    }
    return all;
  }

  private CommandSpec spec(Usage usage, RedisCommand command) {
    CommandSpec spec = new CommandSpec(usage, call -> execute(call, command));
    return usage.kind() == Usage.Kind.READ ? spec.with(Trait.RIDES) : spec;
  }

  private void execute(Call call, RedisCommand command) {
    Usage usage = command.usage();
    int level = replica.level();
    if (level != 0 && level != Level.NEWEST) {
      requireLevel(command);
      requireLevelOfOptions(call, level);
    }
    usage.check(new Arguments(call.arguments()), limits.maxKeyBytes());
    boolean isRead = usage.kind() == Usage.Kind.READ;
    CallLimits limits = databases.limitsOf(usage, limits(call, isRead));
    if (call.kind() == Usage.Kind.EXCLUSIVE) {
      Wait wait = Wait.of(usage, call.arguments(), call.database()).orElseThrow();
      if (wait.onlyReads()) { // it reads the state in the step that writes its reply
        call.client()
            .tracker()
            .filter(ClientTracker::tracksReads)
            .ifPresent(tracker -> call.afterAnswer(() -> tracker.track(wait.keys())));
      }
      BooleanSupplier isPaused = wait.onlyReads() ? () -> false : this::isPaused;
      blocked.begin(call, new BlockedCall(call, access, () -> limits(call), isPaused), wait);
    } else if (isRead) {
      reads.begin(call, Query.of(call.arguments()), limits);
    } else {
      write(call, new Command.Call(call.arguments(), limits), reply -> reply);
    }
  }

  /**
   * Blocks a call until the result is run, which answers it with {@code OK}. Otherwise it ends as a
   * wait for a key does, such as with a nil array at its timeout. It is never answered at once.
   *
   * @param timeoutMs 0 for ever
   */
  public Runnable park(Call call, long timeoutMs) {
    var client = new BlockedCall(call, access, () -> limits(call), () -> false);
    return blocked.park(call, client, timeoutMs);
  }

  /**
   * A client has begun to wait for the write of another, as for the hand-over of a lock. The leader
   * announces slots in batches, except to replicas that have read lately. So this replica reads, at
   * most once a second.
   */
  public void expectChange() {
    blocked.expectChange();
  }

  private boolean isPaused() {
    StoreReader state = replica.state();
    return new ClientOrders(state::setting).pauseAt(state.time()).isPresent();
  }

  /**
   * Refuses a command above the cluster's level: a rollback to the old version could not apply it.
   */
  void requireLevel(RedisCommand command) {
    int level = replica.level();
    if (level > 0 && level < command.level()) {
      throw CommandError.formatted(
          "'%s' is new in this version: 'upgrade finish' in the console permits it",
          command.usage().name());
    }
  }

  /** Refuses options above the cluster's level, for which apply would only report a wrong arity. */
  private void requireLevelOfOptions(Call call, int level) {
    Optional<Usage> old =
        ByLevel.command(new Arguments(call.arguments()), Rules.of(level)).map(RedisCommand::usage);
    if (old.isPresent() && old.get().arity() > 0 && call.size() > old.get().arity()) {
      throw CommandError.formatted(
          "the options of '%s' are new in this version: 'upgrade finish' in the console permits them",
          old.get().name());
    }
  }

  /** The limits that the log remembers with a command. */
  public CallLimits limits(Call call) {
    return limits(call, false);
  }

  /** The limits of a read. The user's rights may be restricted before the read runs. */
  CallLimits limitsOfRead(Call call) {
    return limits(call, true);
  }

  private CallLimits limits(Call call, boolean isRead) {
    Client client = call.client();
    return new CallLimits(
        limits.maxKeyBytes(),
        requestLimits.maxValue(),
        replica.pressure(),
        isRead ? access.userOfRead(client) : access.userOfWrite(client),
        call.database(),
        Databases.DEFAULT_COUNT);
  }

  public RequestLimits requestLimits() {
    return requestLimits;
  }

  private long heapScale() {
    long heap = Math.min(replica.heap(), replica.state().capacity().heap());
    return new HeapPlan(heap, replica.state().memory()).scale();
  }

  public DatabaseSelection databases() {
    return databases;
  }

  // ---------------------------------------------------------------- reads and writes

  /** Answers the call with a linearizable read. */
  public void read(Call call, Query query) {
    read(call, query, limitsOfRead(call));
  }

  void read(Call call, Query query, CallLimits limits) {
    reads.begin(call, query, limits);
  }

  /** Has a quorum confirm that the state here is recent, and reads nothing. */
  public void confirm(Consumer<Outcome> then) {
    replica.read(then);
  }

  /** {@code done} converts the reply of the command. */
  public void write(Call call, Command command, UnaryOperator<Reply> done) {
    write(call, command, Runnable::run, done);
  }

  /** A step before a write goes to the log. It runs the write, or answers the call instead. */
  interface Prelude {
    void precede(Runnable write);
  }

  /** No later request of the connection may start during the prelude. */
  void write(Call call, Command command, Prelude prelude, UnaryOperator<Reply> done) {
    UnaryOperator<Reply> held = reply -> done.apply(call.reservation().keep(reply));
    call.profile().writes(command);
    if (call.client().tracker().isPresent()) {
      call.client().tracker().get().writes(call, command);
    }
    prelude.precede(() -> send(call, command, held));
  }

  private void send(Call call, Command command, UnaryOperator<Reply> held) {
    if (call.commandId().isPresent()) {
      new NumberedCommand(replica, access, call, held).execute(command, writes);
    } else {
      writes.write(call, command, Outcomes.to(call, held));
    }
  }
}
