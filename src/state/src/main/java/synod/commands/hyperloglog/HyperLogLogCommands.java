package synod.commands.hyperloglog;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.StringParts;
import synod.commands.WorkLimit;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/**
 * The commands on HyperLogLogs. {@code PFCOUNT} is a read, so it leaves no count in the value: that
 * would cost a slot. Each replica {@linkplain StringParts#count remembers} its counts instead.
 */
public final class HyperLogLogCommands {
  public static final List<RedisCommand> ALL =
      Category.HYPERLOGLOG.since(
          Level.DATA_COMMANDS,
          adds(
                  "pfadd",
                  -2,
                  Keys.FIRST,
                  O_M,
                  "Adds elements to a HyperLogLog",
                  HyperLogLogCommands::add)
              .accumulates()
              .fast()
              .onlyWrites(),
          reads(
              "pfcount",
              -2,
              Keys.ALL,
              O_M,
              "About how many different elements were added to the keys",
              HyperLogLogCommands::count),
          adds(
                  "pfmerge",
                  -2,
                  Keys.ALL,
                  O_M,
                  "Adds the elements of the other keys to the first",
                  HyperLogLogCommands::merge)
              .accesses((place, arguments) ->
                  place == 0 ? EnumSet.allOf(KeyAccess.class) : EnumSet.of(KeyAccess.READ))
              .mayTakeLong()
              .notifies("pfadd"),
          adds(
                  "pfdebug",
                  3,
                  Keys.SECOND,
                  O_1,
                  "GETREG|DECODE|ENCODING|TODENSE key: the inside of a HyperLogLog",
                  HyperLogLogCommands::debug)
              .in(Category.ADMIN)
              .notifiesNothing(),
          reads(
                  "pfselftest",
                  1,
                  Keys.NONE,
                  O_1,
                  "Checks the registers and the error of HyperLogLog",
                  SelfTest::run)
              .in(Category.ADMIN));

  /** A request with more elements remembers what it has added, and searches no run for a repeat. */
  private static final int FEW_ELEMENTS = 16;

  private HyperLogLogCommands() {}

  private static Reply add(Arguments arguments, Database database) {
    HyperLogLog value = new HyperLogLog(database.string(arguments.get(1)), new WorkLimit(database));
    byte[] added = new byte[arguments.size() > FEW_ELEMENTS ? Observation.REGISTERS : 0];
    boolean isChanged = value.isNew();
    for (Bytes element : arguments.from(2)) {
      database.addWork(1 + element.size() / database.prices().steps().hashedBytesPerStep());
      Observation seen = Observation.of(element);
      if (added.length > 0) {
        if (added[seen.register()] >= seen.value()) {
          continue;
        }
        added[seen.register()] = (byte) seen.value();
      }
      isChanged |= value.raise(seen.register(), seen.value());
    }
    if (isChanged) {
      value.forgetCount();
      value.save(arguments.get(1), database);
    }
    return Reply.of(isChanged);
  }

  private static Reply count(Arguments arguments, Database database) {
    WorkLimit work = new WorkLimit(database);
    if (arguments.size() > 2) {
      Union union = new Union(arguments.from(1), database, work);
      return new Reply.Int(Estimate.of(Registers.histogram(union.values)));
    }
    StringParts string = database.string(arguments.get(1));
    return new Reply.Int(string.count(() -> new HyperLogLog(string, work).count()));
  }

  private static Reply merge(Arguments arguments, Database database) {
    WorkLimit work = new WorkLimit(database);
    Union union = new Union(arguments.from(1), database, work);
    HyperLogLog target = new HyperLogLog(database.string(arguments.get(1)), work);
    if (union.hasDense) {
      target.makeDense();
    }
    byte[] before = target.values();
    for (int register = 0; register < before.length; register++) {
      if (union.values[register] > before[register]) {
        target.raise(register, union.values[register]);
      }
    }
    target.forgetCount();
    target.save(arguments.get(1), database);
    return Reply.OK;
  }

  /** The greatest value of each register in several keys. */
  private static final class Union {
    private final byte[] values = new byte[Observation.REGISTERS];
    private boolean hasDense;

    Union(List<Bytes> keys, Database database, WorkLimit work) {
      // The user of a union visits all registers, even if no key exists.
      work.spend(work.prices().steps().registers());
      for (Bytes key : keys) {
        HyperLogLog each = new HyperLogLog(database.string(key), work);
        if (!each.isNew()) {
          hasDense |= each.isDense();
          Registers.raise(values, each.values());
        }
      }
    }
  }

  private static Reply debug(Arguments arguments, Database database) {
    Bytes key = arguments.get(2);
    HyperLogLog value = new HyperLogLog(database.string(key), new WorkLimit(database));
    if (value.isNew()) {
      throw CommandError.of("The specified key does not exist");
    }
    return switch (arguments.keyword(1)) {
      case "ENCODING" -> new Reply.Simple(value.isDense() ? "dense" : "sparse");
      case "DECODE" ->
          Reply.text(
              value
                  .describeRuns()
                  .orElseThrow(() -> CommandError.of("HLL encoding is not sparse")));
      case "TODENSE" -> Reply.of(saveDense(value, key, database));
      case "GETREG" -> {
        saveDense(value, key, database);
        byte[] values = value.values();
        yield new Reply.Array(
            IntStream.range(0, values.length)
                .<Reply>mapToObj(i -> new Reply.Int(values[i]))
                .toList());
      }
      default ->
          throw CommandError.of(
              "Unknown PFDEBUG subcommand '" + Arguments.quoted(arguments.get(1)) + "'");
    };
  }

  /** Returns whether the encoding was sparse. */
  private static boolean saveDense(HyperLogLog value, Bytes key, Database database) {
    boolean wasSparse = value.makeDense();
    if (wasSparse) {
      value.save(key, database);
    }
    return wasSparse;
  }
}
