package synod.replica.resources;

import java.util.Optional;
import synod.commands.Arguments;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;
import synod.store.StoreReader;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;

/** Predicts whether a single command makes the state grow, before it is submitted to the log. */
public final class Growth {
  private Growth() {}

  /** Returns whether the command may add data, judging only by its name. */
  static boolean mayAddData(Command command) {
    return callIn(command)
        .flatMap(call -> RedisCommands.find(new Arguments(call.arguments())))
        .filter(known -> known.usage().kind() == Usage.Kind.ADD)
        .isPresent();
  }

  /**
   * Returns whether this request {@linkplain RedisCommand#addsNothing adds no data}, although other
   * requests with the same command do. An example is a lock waiter that renews its entry.
   *
   * <p>The check reads the local state, which may be stale. At worst, the request then recreates an
   * entry that has since been removed.
   */
  public static boolean addsNothing(Command command, StoreReader state) {
    return callIn(command).filter(call -> passesTest(call, state)).isPresent();
  }

  private static boolean passesTest(Command.Call call, StoreReader state) {
    Arguments arguments = new Arguments(call.arguments());
    return RedisCommands.find(arguments)
        .filter(known -> known.usage().accepts(arguments.size()))
        .map(RedisCommand::addsNothing)
        .filter(test -> state.inspect(call.limits().database(), keys -> test.test(arguments, keys)))
        .isPresent();
  }

  private static Optional<Command.Call> callIn(Command command) {
    if (command instanceof SessionRequest.Execute execute) {
      return callIn(execute.numbered().command());
    }
    return command instanceof Command.Call call ? Optional.of(call) : Optional.empty();
  }
}
