package synod.commands.combine;

import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.Complexity.O_SMALLEST;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.MemoryLimit;
import synod.commands.Reals;
import synod.commands.Reply;
import synod.commands.WorkLimit;
import synod.commands.combine.Combination.Aggregate;
import synod.commands.combine.Combination.Input;
import synod.commands.types.SortedSetCommands;
import synod.commands.types.SortedSetCommands.Scored;
import synod.commands.usage.Category;
import synod.commands.usage.Complexity;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** Unions, intersections and differences of sorted sets, and the size of an intersection. */
public final class CombineCommands {
  private static final String WEIGHED =
      "numkeys key ... [WEIGHTS w ...] [AGGREGATE SUM|MIN|MAX|COUNT]";
  private static final String COUNTED = "numkeys key ... [LIMIT n]: the number of common members";

  public static final List<RedisCommand> ALL =
      Stream.of(
              reads(
                      "zunion",
                      -3,
                      Keys.COUNTED_FIRST,
                      O_N,
                      WEIGHED + " [WITHSCORES]: the members of any set",
                      answer(Operation.UNION))
                  .in(Category.SORTEDSET),
              reads(
                      "zinter",
                      -3,
                      Keys.COUNTED_FIRST,
                      O_SMALLEST,
                      WEIGHED + " [WITHSCORES]: the members of all sets",
                      answer(Operation.INTERSECTION))
                  .in(Category.SORTEDSET),
              reads(
                      "zdiff",
                      -3,
                      Keys.COUNTED_FIRST,
                      O_N,
                      "numkeys key ... [WITHSCORES]: the members of only the first",
                      answer(Operation.DIFFERENCE))
                  .in(Category.SORTEDSET),
              stores("zunionstore", O_N, WEIGHED + ": keeps a union", Operation.UNION),
              stores(
                  "zinterstore",
                  O_SMALLEST,
                  WEIGHED + ": keeps an intersection",
                  Operation.INTERSECTION),
              stores(
                  "zdiffstore", O_N, "numkeys key ...: keeps a difference", Operation.DIFFERENCE),
              reads(
                      "zintercard",
                      -3,
                      Keys.COUNTED_FIRST,
                      O_SMALLEST,
                      COUNTED,
                      CombineCommands::countInSortedSets)
                  .in(Category.SORTEDSET),
              reads(
                      "sintercard",
                      -3,
                      Keys.COUNTED_FIRST,
                      O_SMALLEST,
                      COUNTED,
                      CombineCommands::countInSets)
                  .in(Category.SET))
          .map(command -> command.since(Level.DATA_COMMANDS))
          .toList();

  private enum Operation {
    UNION,
    INTERSECTION,
    DIFFERENCE
  }

  private CombineCommands() {}

  private static RedisCommand.Function answer(Operation operation) {
    return (arguments, database) -> {
      Request request = new Request(operation, arguments, 1, database);
      MemoryLimit limit = MemoryLimit.ofReply(database);
      List<Reply> items = new ArrayList<>();
      for (Scored each : request.run(new WorkLimit(database), database)) {
        items.add(limit.bulk(each.member()));
        if (request.withScores) {
          items.add(new Reply.Real(each.score()));
        }
      }
      return request.withScores ? new Reply.Tuples(items) : new Reply.Array(items);
    };
  }

  private static RedisCommand stores(
      String name, Complexity complexity, String summary, Operation operation) {
    RedisCommand.Function store =
        (arguments, database) -> {
          Request request = new Request(operation, arguments, 2, database);
          List<Scored> members = request.run(WorkLimit.ofStoring(database), database);
          return SortedSetCommands.store(arguments.get(1), members, database);
        };
    return adds(name, -4, Keys.FIRST_AND_COUNTED, complexity, summary, store)
        .in(Category.SORTEDSET)
        .accesses(KeyAccess.STORES_IN_FIRST)
        .mayTakeLong();
  }

  /** The keys and options of an operation. */
  private static final class Request {
    private final Operation operation;
    private final List<Input> inputs;
    private Aggregate aggregate = Aggregate.SUM;
    private boolean withScores;

    /** {@code index} is that of the number of keys: 1, or 2 after the key for the result. */
    Request(Operation operation, Arguments arguments, int index, Database database) {
      this.operation = operation;
      this.inputs = inputs(keys(arguments, index), Operand::of, database);
      boolean isWeighed = operation != Operation.DIFFERENCE;
      for (int at = index + 1 + inputs.size(); at < arguments.size(); at++) {
        if (isWeighed && arguments.is(at, "WEIGHTS") && at + inputs.size() < arguments.size()) {
          for (int i = 0; i < inputs.size(); i++) {
            inputs.set(i, new Input(inputs.get(i).operand(), weight(arguments.get(++at))));
          }
        } else if (isWeighed && arguments.isOption(at, "AGGREGATE")) {
          aggregate = arguments.choice(++at, Aggregate.values()).orElseThrow(CommandError::syntax);
        } else if (index == 1 && arguments.is(at, "WITHSCORES")) {
          withScores = true;
        } else {
          throw CommandError.syntax();
        }
      }
    }

    private static double weight(Bytes argument) {
      return Reals.parse(argument)
          .orElseThrow(() -> CommandError.of("weight value is not a float"));
    }

    List<Scored> run(WorkLimit work, Database database) {
      Combination combination = new Combination(inputs, aggregate, work, database);
      return switch (operation) {
        case UNION -> combination.union();
        case INTERSECTION -> combination.intersection();
        case DIFFERENCE -> combination.difference();
      };
    }
  }

  private static List<Bytes> keys(Arguments arguments, int index) {
    long count = arguments.integer(index);
    if (count < 1) {
      throw CommandError.of(
          "at least 1 input key is needed for '" + arguments.name() + "' command");
    }
    if (count >= arguments.size() - index) {
      throw CommandError.syntax();
    }
    return arguments.from(index + 1).subList(0, (int) count);
  }

  private static List<Input> inputs(
      List<Bytes> keys, Function<Database.Key, Operand> open, Database database) {
    List<Input> inputs = new ArrayList<>(keys.size());
    keys.forEach(key -> inputs.add(new Input(open.apply(database.key(key)), 1)));
    return inputs;
  }

  // ---------------------------------------------------------------- sizes

  private static Reply countInSortedSets(Arguments arguments, Database database) {
    List<Input> inputs = inputs(keys(arguments, 1), Operand::of, database);
    return count(inputs, limit(arguments, 2 + inputs.size()), database);
  }

  private static Reply countInSets(Arguments arguments, Database database) {
    long count = Decimal.parse(arguments.get(1)).orElse(0);
    if (count < 1) {
      throw CommandError.of("numkeys should be greater than 0");
    }
    if (count > arguments.size() - 2) {
      throw CommandError.of("Number of keys can't be greater than number of args");
    }
    long limit = limit(arguments, 2 + (int) count);
    return count(inputs(keys(arguments, 1), Operand::ofSet, database), limit, database);
  }

  private static Reply count(List<Input> inputs, long limit, Database database) {
    WorkLimit work = new WorkLimit(database);
    return new Reply.Int(new Combination(inputs, Aggregate.SUM, work, database).countCommon(limit));
  }

  /** Reads the options from this index on. {@code LIMIT 0} is no limit. */
  private static long limit(Arguments arguments, int index) {
    long limit = 0;
    for (int at = index; at < arguments.size(); at += 2) {
      if (!arguments.isOption(at, "LIMIT")) {
        throw CommandError.syntax();
      }
      limit = Decimal.parse(arguments.get(at + 1)).orElse(-1);
      if (limit < 0) {
        throw CommandError.of("LIMIT can't be negative");
      }
    }
    return limit == 0 ? Long.MAX_VALUE : limit;
  }
}
