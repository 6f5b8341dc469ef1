package synod.server.net;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.table.ConditionalCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Transaction;
import synod.server.data.DoCommand;
import synod.store.log.Command;

/**
 * Tells {@link DepartedWrites} which writes of one departed client a later write could overtake:
 * those that have not started, and those that may be sent to the log again, as a long script is.
 */
final class UnfinishedWrites {
  private final Connection connection;
  private final ConnectionReader input;
  private final RequestQueue requests;
  private final Dispatcher executor;
  private final DepartedWrites.Claims claims;
  private final boolean hasTimedOut;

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
    this.claims =
        shared
            .departedWrites()
            .leaves(connection.client().memory(), all -> collect(), this::firstUnsent);
  }

  /** The commands that a request which has not started yet would run at once. */
  static List<List<Bytes>> commandsOf(Call call) {
    Transaction open = call.client().transaction();
    if (!open.isOpen()) {
      return DoCommand.commandsIn(call.arguments());
    }
    return call.has(Trait.RUNS_QUEUED) || DoCommand.carriesExec(call) ? open.calls() : List.of();
  }

  private void collect() {
    long number = requests.finished();
    for (Call call : requests.started().toList()) {
      if (!isInOrder(call)) {
        List<List<Bytes>> commands =
            call.profile()
                .written()
                .map(Command::calls)
                .orElseGet(() -> DoCommand.commandsIn(call.arguments()));
        claim(number, commands);
      }
      number++;
    }
    List<List<Bytes>> unstarted = new ArrayList<>();
    requests.next().ifPresent(call -> unstarted.add(call.arguments()));
    unstarted.addAll(input.lookAhead());
    collectUnstarted(number, unstarted);
  }

  /** The requests before this one are in order, unless a script turns out to be long. */
  private long firstUnsent() {
    Predicate<Call> isSent = call -> isInOrder(call) || call.profile().isInFirstAttempt();
    return hasTimedOut ? 0 : requests.finished() + requests.started().takeWhile(isSent).count();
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
    for (List<Bytes> command : ConditionalCommands.unfold(commands)) {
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
    }
  }

  void close() {
    claims.close();
  }
}
