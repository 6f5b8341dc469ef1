package synod.commands.legacy;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;

/**
 * How some commands differ below a level from what they are at that level. A line reads like this:
 *
 * <pre>
 *   below(Level.EDGE_CASES, "lindex").checks(OldLists::checkIndex)
 * </pre>
 */
record Difference(int level, List<String> names, UnaryOperator<RedisCommand> toOld) {
  static Difference below(int level, String... names) {
    return new Difference(level, List.of(names), UnaryOperator.identity());
  }

  /** They have another function. It also replaces the checks and translations of later levels. */
  Difference runs(RedisCommand.Function old) {
    return wraps(later -> old);
  }

  /** They do what the later function does with the translated request. */
  Difference translates(UnaryOperator<Arguments> request) {
    return wraps(later -> (arguments, database) -> later.run(request.apply(arguments), database));
  }

  /** They throw errors that the later function finds after others, or not at all. */
  Difference checks(BiConsumer<Arguments, Database> check) {
    return wraps(later ->
        (arguments, database) -> {
          check.accept(arguments, database);
          return later.run(arguments, database);
        });
  }

  /** Their function is made from the later one. */
  Difference wraps(UnaryOperator<RedisCommand.Function> old) {
    return then(command -> command.running(old.apply(command.function())));
  }

  /** They have another arity or other rights. Calls of scripts are checked within the slot. */
  Difference hasUsage(UnaryOperator<Usage> old) {
    return then(command -> command.with(old.apply(command.usage())));
  }

  /** A full store refuses all their requests. */
  Difference alwaysAdds() {
    return then(command -> command.addsNothingIf((arguments, database) -> false));
  }

  private Difference then(UnaryOperator<RedisCommand> step) {
    return new Difference(level, names, command -> step.apply(toOld.apply(command)));
  }
}
