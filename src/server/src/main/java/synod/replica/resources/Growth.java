package synod.replica.resources;

import java.util.Optional;
import synod.commands.Arguments;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;
import synod.store.StoreReader;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;

/** Tells before the log whether a single command, numbered or not, makes the state grow. */
public final class Growth {
  private Growth() {}

  /** By the name of the command alone. */
  static boolean mayAddData(Command command) {
    return callIn(command)
        .flatMap(call -> RedisCommands.find(new Arguments(call.arguments())))
        .filter(known -> known.usage().kind() == Usage.Kind.ADD)
        .isPresent();
  }

  /**
   * Whether this request is {@linkplain RedisCommand#addsNothing an exception}, such as the renewal
   * of a waiter. If the state is stale, the request adds at most an entry that the state still had.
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
