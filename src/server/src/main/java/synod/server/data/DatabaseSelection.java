package synod.server.data;

import java.util.List;
import java.util.OptionalInt;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Databases;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.types.DatabaseCommands;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.store.log.Command.CallLimits;

/**
 * {@code SELECT}: the database of a connection. It costs no slot, since each command carries its
 * database into the log.
 */
public final class DatabaseSelection {
  private static final Usage SELECT = DatabaseCommands.SELECT.usage();

  private final int count;

  public DatabaseSelection(int count) {
    this.count = count;
  }

  public CommandSpec spec() {
    return CommandSpec.local(SELECT.name(), SELECT.arity(), SELECT.summary(), this::select)
        .with(Trait.OF_CONNECTION)
        .uses(SELECT.rights().databases())
        .in(Category.FAST, Category.CONNECTION);
  }

  private void select(Call call) {
    call.client().setDatabase(Databases.parse(call.argument(1), count));
    call.answer(Reply.OK);
  }

  // ---------------------------------------------------------------- commands of the log

  /** Adds the number of databases if this command can depend on it. */
  CallLimits limitsOf(Usage usage, CallLimits limits) {
    boolean needsCount =
        count != Databases.DEFAULT_COUNT
            && (usage.rights().databases().areArguments() || usage.has(Trait.RUNS_SCRIPT));
    return needsCount ? limits.withDatabases(count) : limits;
  }

  /** The same for a transaction. */
  CallLimits limitsOf(List<List<Bytes>> calls, CallLimits limits) {
    CallLimits all = limits;
    for (int i = 0; i < calls.size() && all.databases() != count; i++) {
      all = limitsOf(RedisCommands.find(new Arguments(calls.get(i))).orElseThrow().usage(), limits);
    }
    return all;
  }

  // ---------------------------------------------------------------- transactions

  /** The database that a queued command will select. */
  OptionalInt selectedBy(List<Bytes> call) {
    long number = isSelect(call) ? Decimal.parse(call.get(1)).orElse(-1) : -1;
    return number >= 0 && number < count ? OptionalInt.of((int) number) : OptionalInt.empty();
  }

  /** The connection stays in the database in which its transaction has ended. */
  static void follow(Call exec, List<List<Bytes>> calls, List<Reply> replies) {
    for (int i = 0; i < calls.size(); i++) {
      if (isSelect(calls.get(i)) && replies.get(i).equals(Reply.OK)) {
        exec.client().setDatabase((int) Arguments.integer(calls.get(i).get(1)));
      }
    }
  }

  /**
   * Closes the connection after a transaction with {@code SELECT} whose replies are unknown. Its
   * client could not tell in which database the next command would run.
   */
  static void closeIfUnsure(Call exec, List<List<Bytes>> calls) {
    boolean isUnsure =
        exec.failure()
            .filter(failure -> failure.hasCode("UNKNOWN") || failure.hasCode("ANSWERLOST"))
            .isPresent();
    if (isUnsure && calls.stream().anyMatch(DatabaseSelection::isSelect)) {
      exec.connection().endInput().run();
    }
  }

  private static boolean isSelect(List<Bytes> call) {
    return call.size() == 2 && new Arguments(call).is(0, "SELECT");
  }
}
