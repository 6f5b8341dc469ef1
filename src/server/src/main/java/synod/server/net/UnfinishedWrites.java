package synod.server.net;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.table.ConditionalCommands;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Guards.Guard;
import synod.server.call.Outcomes;
import synod.server.call.Transaction;
import synod.server.call.WaitReason;
import synod.server.data.DoCommand;
import synod.store.log.Command;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * Tells {@link DepartedWrites} which writes of one departed client a later write could overtake:
 * those that have not started, and those that may be sent to the log again, as a long script is.
 */
final class UnfinishedWrites implements DepartedWrites.Writer {
  /**
   * A client is stalled while it has a script in a trial, from this time after its first one began.
   * Most trials end sooner, and then no write is dropped or runs late.
   */
  private static final long SHORT_TRIAL_NANOS = Duration.ofMillis(500).toNanos();

  private static final Reply OVERTAKEN = Outcomes.notDone(NotDone.of(Cause.SCRIPT_DROPPED));

  private final Connection connection;
  private final ConnectionReader input;
  private final RequestQueue requests;
  private final Dispatcher executor;
  private final DepartedWrites.Claims claims;
  private final boolean hasTimedOut;
  private final Set<Integer> databases = new HashSet<>();
  private boolean mayUseAllDatabases;
  private OptionalLong firstTrialAt = OptionalLong.empty();

  UnfinishedWrites(
      Connection connection,
      ConnectionReader input,
      RequestQueue requests,
      Shared shared,
      boolean hasTimedOut) {
    this.hasTimedOut = hasTimedOut;
    this.connection = connection;
    this.input = input;
    this.requests = requests;
    this.executor = shared.executor();
    this.claims = shared.departedWrites().leaves(connection.client().memory(), this);
  }

  /** The commands that a request which has not started yet would run at once. */
  static List<List<Bytes>> commandsOf(Call call) {
    Transaction open = call.client().transaction();
    if (!open.isOpen()) {
      return DoCommand.commandsIn(call.arguments());
    }
    return call.has(Trait.RUNS_QUEUED) || DoCommand.carriesExec(call) ? open.calls() : List.of();
  }

  @Override
  public void collect() {
    long number = requests.finished();
    for (Call call : requests.started().toList()) {
      if (!isInOrder(call)) {
        List<List<Bytes>> commands =
            call.profile()
                .written()
                .map(Command::calls)
                .orElseGet(() -> DoCommand.commandsIn(call.arguments()));
        databases.add(call.database());
        claim(number, commands);
      }
      number++;
    }
    databases.add(connection.client().database());
    List<List<Bytes>> unstarted = new ArrayList<>();
    requests.next().ifPresent(call -> unstarted.add(call.arguments()));
    unstarted.addAll(input.lookAhead());
    collectUnstarted(number, unstarted);
  }

  @Override
  public boolean uses(int database) {
    return mayUseAllDatabases || databases.contains(database);
  }

  /** The requests before this one are in order, unless a script turns out to be long. */
  @Override
  public long firstUnsent() {
    Predicate<Call> isSent = call -> isInOrder(call) || call.profile().isInFirstAttempt();
    return hasTimedOut ? 0 : requests.finished() + requests.started().takeWhile(isSent).count();
  }

  @Override
  public OptionalLong stalledSince() {
    Optional<Call> tried = inTrial();
    if (tried.isEmpty()) {
      return OptionalLong.empty();
    }
    firstTrialAt = firstTrialAt.isPresent() ? firstTrialAt : tried.get().profile().inTrialSince();
    boolean isLong = connection.loop().now() - firstTrialAt.getAsLong() >= SHORT_TRIAL_NANOS;
    return isLong ? firstTrialAt : OptionalLong.empty();
  }

  private Optional<Call> inTrial() {
    return requests.all().filter(call -> call.profile().inTrialSince().isPresent()).findFirst();
  }

  @Override
  public boolean awaitsScriptOf(List<List<Bytes>> commands) {
    List<List<Bytes>> own =
        inTrial()
            .map(call -> call.profile().written().map(Command::calls).orElse(commandsOf(call)))
            .orElse(List.of());
    return !Collections.disjoint(scriptsOf(own), scriptsOf(commands));
  }

  /** The text or hash of each script, and the name of each function. */
  private static List<Bytes> scriptsOf(List<List<Bytes>> commands) {
    return ConditionalCommands.unfold(commands).stream()
        .filter(command -> command.size() > 1 && runsScript(command))
        .map(command -> command.get(1))
        .toList();
  }

  private static boolean runsScript(List<Bytes> command) {
    return RedisCommands.find(new Arguments(command))
        .filter(known -> known.usage().has(Trait.RUNS_SCRIPT))
        .isPresent();
  }

  /** The requests that have not started can be dropped only together. */
  @Override
  public void drop(long request) {
    Optional<Call> started =
        requests.started().skip(Math.max(0, request - requests.finished())).findFirst();
    if (started.isPresent()) {
      started.get().profile().overtake();
    } else if (!connection.state().isClosing()) {
      connection.guarded(Guard.SCRIPT);
      input.clear();
      requests.dropWaiting();
      input.endAfter(OVERTAKEN);
      update();
      connection.wake();
    }
  }

  /** Lets the clients that wait for this one go ahead, if it is stalled. */
  void wakeIfStalled() {
    if (!claims.isEmpty() && stalledSince().isPresent()) {
      claims.wakeAll();
    }
  }

  /** Whether a request that has started precedes all writes that start from now on. */
  private static boolean isInOrder(Call call) {
    return call.answered()
        || call.profile().hasPlaceInLog()
        || call.kind() == Usage.Kind.READ
        || (call.kind() == Usage.Kind.LOCAL && call.profile().written().isEmpty());
  }

  /** The commands of a transaction run with its {@code EXEC}. */
  private void collectUnstarted(long first, List<List<Bytes>> unstarted) {
    Transaction open = connection.client().transaction();
    List<List<Bytes>> queued = open.isOpen() ? new ArrayList<>(open.calls()) : null;
    long number = first;
    for (List<Bytes> request : unstarted) {
      List<List<Bytes>> commands = DoCommand.commandsIn(request);
      mayUseAllDatabases |= is(commands, "RESET");
      if (is(commands, "MULTI") && queued == null) {
        queued = new ArrayList<>();
      } else if (is(commands, "DISCARD") || is(commands, "RESET")) {
        queued = null;
      } else if (queued == null) {
        claim(number, commands);
      } else if (is(commands, "EXEC")) {
        claim(number, queued);
        queued = null;
      } else {
        queued.addAll(commands);
      }
      number++;
    }
  }

  private static boolean is(List<List<Bytes>> commands, String name) {
    return commands.size() == 1 && new Arguments(commands.get(0)).is(0, name);
  }

  private void claim(long request, List<List<Bytes>> commands) {
    List<List<Bytes>> unfolded = ConditionalCommands.unfold(commands);
    mayUseAllDatabases |= DepartedWrites.nameDatabases(unfolded);
    for (List<Bytes> command : unfolded) {
      if (executor.mayRun(connection.client(), command)) {
        claims.add(request, command);
      }
    }
  }

  /** Ends the claims of the writes that can no longer be overtaken, or were dropped. */
  void update() {
    if (!claims.isEmpty()) {
      long first =
          requests.finished() + requests.started().takeWhile(UnfinishedWrites::isInOrder).count();
      claims.keepOnly(
          first, input.isEmpty() ? requests.finished() + requests.size() : Long.MAX_VALUE);
      claims.wakeBehindSent();
      if (requests.reason() == WaitReason.DEPARTED_CLIENT) {
        wakeIfStalled();
      }
    }
  }

  void close() {
    claims.close();
  }
}
