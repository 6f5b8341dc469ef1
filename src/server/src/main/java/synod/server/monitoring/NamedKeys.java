package synod.server.monitoring;

import java.util.List;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Arguments;
import synod.commands.Decimal;
import synod.commands.table.ConditionalCommands;
import synod.commands.table.RedisCommands;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;

/** Finds the keys that a command of the log names, with their databases. It runs no script. */
final class NamedKeys {
  private final DatabaseKey sought;
  private final int databases;
  private int selected;
  private boolean isFound;

  private NamedKeys(DatabaseKey sought, CallLimits limits) {
    this.sought = sought;
    this.databases = limits.databases();
    this.selected = limits.database();
  }

  /** {@code SWAPDB} names all keys of its databases, since it gives them a new version. */
  static boolean include(DatabaseKey key, Command command) {
    if (command instanceof Command.Call call) {
      return include(key, List.of(call.arguments()), call.limits());
    }
    if (command instanceof Command.OfPops.Take take) {
      return include(key, take.call());
    }
    if (command instanceof Command.OldCall old) {
      return include(key, old.call());
    }
    if (command instanceof Command.Transaction transaction) {
      return include(key, transaction.calls(), transaction.limits());
    }
    return command instanceof SessionRequest.Execute execute
        && include(key, execute.numbered().command());
  }

  private static boolean include(DatabaseKey key, List<List<Bytes>> calls, CallLimits limits) {
    NamedKeys named = new NamedKeys(key, limits);
    ConditionalCommands.unfold(calls).forEach(call -> named.add(new Arguments(call)));
    return named.isFound;
  }

  private void add(Arguments call) {
    if (call.size() == 2 && call.is(0, "SELECT")) {
      selected = database(call.get(1));
    } else if (call.size() == 3 && call.is(0, "SWAPDB")) {
      call.from(1).forEach(number -> add(database(number), sought.name()));
    } else if (call.size() > 4 && call.is(0, "SYNOD") && call.is(1, "TAKE")) {
      add(new Arguments(call.from(4)));
    } else if (call.size() == 3 && call.is(0, "MOVE")) {
      add(selected, call.get(1));
      add(database(call.get(2)), call.get(1));
    } else if (call.size() >= 3 && call.is(0, "COPY")) {
      add(selected, call.get(1));
      add(targetOfCopy(call), call.get(2));
    } else {
      RedisCommands.find(call)
          .ifPresent(known -> known.usage().keys().of(call).forEach(key -> add(selected, key)));
    }
  }

  private void add(int database, Bytes name) {
    isFound |= database == sought.database() && name.equals(sought.name());
  }

  private int targetOfCopy(Arguments call) {
    int target = selected;
    for (int at = 3; at + 1 < call.size(); at++) {
      target = call.is(at, "DB") ? database(call.get(at + 1)) : target;
    }
    return target;
  }

  /**
   * The database that the argument names. If it names none, the command fails, so this returns the
   * selected database.
   */
  private int database(Bytes argument) {
    long number = Decimal.parse(argument).orElse(-1);
    return number >= 0 && number < databases ? (int) number : selected;
  }
}
