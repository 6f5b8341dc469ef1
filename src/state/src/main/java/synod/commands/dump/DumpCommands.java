package synod.commands.dump;

import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.Items;
import synod.commands.Database.Items.End;
import synod.commands.Database.SortedSet;
import synod.commands.Expiry;
import synod.commands.HashFields;
import synod.commands.Lifetime;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** {@code DUMP} and {@code RESTORE}: values in the format of Redis. */
public final class DumpCommands {
  public static final List<RedisCommand> ALL =
      Category.KEYSPACE.of(
          reads("dump", 2, Keys.FIRST, O_N, "A value in the format of RESTORE", DumpCommands::dump)
              .since(Level.LISTS),
          adds(
                  "restore",
                  -4,
                  Keys.FIRST,
                  O_N,
                  "ttl value [REPLACE] [ABSTTL] [IDLETIME s] [FREQ n]: stores what DUMP has given",
                  restore(DumpCommands::payload))
              .since(Level.LISTS)
              .in(Category.DANGEROUS)
              .onlyWrites()
              .takesPayload()
              .mayTakeLong());

  private DumpCommands() {}

  // ---------------------------------------------------------------- DUMP

  private static Reply dump(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(1));
    return key.type()
        .<Reply>map(type -> new Reply.Bulk(Payload.write(value(key, type, database))))
        .orElse(Reply.NIL);
  }

  private static Dumped value(Database.Key key, DataType type, Database database) {
    MemoryLimit limit = MemoryLimit.ofReply(database);
    return switch (type) {
      case STRING -> new Dumped.Text(key.string().orElseThrow());
      case HASH -> fields(key.fields(), limit, database);
      case SET -> members(key.members(), limit);
      case SORTED_SET -> scores(key.sortedSet(), limit);
      case LIST -> items(key.items(), limit);
      case STREAM -> new StreamDump(database, key.name()).read();
    };
  }

  private static Dumped fields(HashFields hash, MemoryLimit limit, Database database) {
    Map<Bytes, Bytes> values = new LinkedHashMap<>();
    Map<Bytes, Long> expiries = new LinkedHashMap<>();
    hash.scan(
        Bytes.EMPTY,
        (field, value) -> {
          Bytes name = field.bytes();
          values.put(name, value.bytes());
          Expiry expiry = hash.expiry(name);
          if (!expiry.isNever()) {
            expiries.put(name, expiry.timeOfDay(database));
          }
          return limit.add(name) && limit.add(value.size());
        });
    return new Dumped.Fields(values, expiries);
  }

  private static Dumped members(Elements set, MemoryLimit limit) {
    Set<Bytes> names = new LinkedHashSet<>();
    set.scanNames(Bytes.EMPTY, name -> names.add(name) && limit.add(name));
    return new Dumped.Members(names);
  }

  private static Dumped scores(SortedSet set, MemoryLimit limit) {
    Map<Bytes, Double> scores = new LinkedHashMap<>();
    set.scanUp(
        Double.NEGATIVE_INFINITY,
        (member, score) -> {
          scores.put(member, score);
          return limit.add(member) && limit.add(Double.BYTES);
        });
    return new Dumped.Scores(scores);
  }

  private static Dumped items(Items list, MemoryLimit limit) {
    List<Bytes> items = new ArrayList<>();
    list.scan(End.FIRST, 0, (place, item) -> items.add(item.bytes()) && limit.add(item.size()));
    return new Dumped.Items(items);
  }

  // ---------------------------------------------------------------- RESTORE

  public static RedisCommand.Function restore(BiFunction<Arguments, Database, Dumped> payloads) {
    return (arguments, database) -> {
      Options options = Options.read(arguments);
      Database.Key key = database.key(arguments.get(1));
      if (!options.replaces() && key.type().isPresent()) {
        throw new CommandError("BUSYKEY Target key name already exists.");
      }
      if (arguments.integer(2) < 0) {
        throw CommandError.of("Invalid TTL value, must be >= 0");
      }
      // Redis finds fault with the payload before a time that is too far away.
      Dumped value = payloads.apply(arguments, database);
      Lifetime lifetime = options.lifetime(arguments, database);
      key.delete();
      store(value, key, database);
      if (!(lifetime instanceof Lifetime.Unlimited)) {
        key.expire(lifetime);
      }
      return Reply.OK;
    };
  }

  private static Dumped payload(Arguments arguments, Database database) {
    return Payload.read(arguments.get(3), database, PayloadFilter.NONE);
  }

  /**
   * The options. How long a key was idle and how often it was read is accepted, and means nothing
   * here.
   */
  public record Options(boolean replaces, boolean isAbsolute) {
    public static Options read(Arguments arguments) {
      boolean replaces = false;
      boolean isAbsolute = false;
      boolean isIdle = false;
      boolean isCounted = false;
      for (int i = 4; i < arguments.size(); i++) {
        boolean hasNumber = i + 1 < arguments.size();
        if (arguments.is(i, "REPLACE")) {
          replaces = true;
        } else if (arguments.is(i, "ABSTTL")) {
          isAbsolute = true;
        } else if (arguments.is(i, "IDLETIME") && hasNumber && !isCounted) {
          isIdle = true;
          check(arguments.integer(++i) >= 0, "Invalid IDLETIME value, must be >= 0");
        } else if (arguments.is(i, "FREQ") && hasNumber && !isIdle) {
          isCounted = true;
          long count = arguments.integer(++i);
          check(count >= 0 && count <= 255, "Invalid FREQ value, must be >= 0 and <= 255");
        } else {
          throw CommandError.syntax();
        }
      }
      return new Options(replaces, isAbsolute);
    }

    public Lifetime lifetime(Arguments arguments, Database database) {
      if (arguments.integer(2) == 0) {
        return new Lifetime.Unlimited();
      }
      Lifetime.Option unit = isAbsolute ? Lifetime.Option.PXAT : Lifetime.Option.PX;
      Lifetime lifetime = unit.read(arguments.get(2), "restore");
      lifetime.checkTimeOfDay(database.timeOfDay());
      return lifetime;
    }

    private static void check(boolean isValid, String problem) {
      if (!isValid) {
        throw CommandError.of(problem);
      }
    }
  }

  private static void store(Dumped value, Database.Key key, Database database) {
    switch (value) {
      case Dumped.Text text -> key.set(text.value());
      case Dumped.Fields hash -> store(hash, key, database);
      case Dumped.Members set -> {
        pay(set.names().size(), database);
        key.members().fill(set.names());
      }
      case Dumped.Scores sorted -> {
        pay(sorted.scores().size(), database);
        double[] scores = sorted.scores().values().stream().mapToDouble(score -> score).toArray();
        key.sortedSet().fill(List.copyOf(sorted.scores().keySet()), scores, () -> {});
      }
      case Dumped.Items list -> {
        pay(list.items().size(), database);
        key.items().addAll(End.LAST, list.items());
      }
      case DumpedStream stream -> {
        payForEach(stream.entries().size(), database);
        new StreamDump(database, key.name()).store(stream);
      }
    }
  }

  /** A field whose time has passed is left out. */
  private static void store(Dumped.Fields hash, Database.Key key, Database database) {
    if (hash.expiries().isEmpty()) {
      pay(hash.values().size(), database);
      key.fields().fill(hash.values());
      return;
    }
    payForEach(hash.values().size() + hash.expiries().size(), database);
    HashFields fields = key.fields();
    fields.expect(hash.values().size());
    for (Map.Entry<Bytes, Bytes> field : hash.values().entrySet()) {
      Long time = hash.expiries().get(field.getKey());
      Lifetime lifetime = time == null ? new Lifetime.Unlimited() : new Lifetime.Until(time);
      Expiry expiry = lifetime.expiry(Expiry.NONE, database);
      if (expiry.at() >= database.now() || database.isImporting()) {
        fields.put(field.getKey(), field.getValue());
        if (time != null) {
          fields.expire(field.getKey(), expiry);
        }
      }
    }
  }

  /** For elements that are stored one after the other. */
  private static void payForEach(int elements, Database database) {
    database.addWork((long) database.prices().steps().restoredAlone() * elements);
  }

  private static void pay(int elements, Database database) {
    database.addWork((long) database.prices().steps().restoredElement() * elements);
  }
}
