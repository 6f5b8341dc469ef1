package synod.commands.hash;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.HashFields;
import synod.commands.Lifetime;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands that set or get values, and change how long their fields live. */
public final class FieldValueCommands {
  public static final List<RedisCommand> ALL =
      Category.HASH.since(
          Level.FIELD_EXPIRY,
          adds(
                  "hsetex",
                  -6,
                  Keys.FIRST,
                  O_M,
                  "[NX|XX] [FNX|FXX] [EX s|PX ms|EXAT s|PXAT ms|KEEPTTL] FIELDS count field"
                      + " value...: sets all of them, or none",
                  FieldValueCommands::set)
              .fast()
              .onlyWrites()
              .notifies("hset"),
          removes(
                  "hgetex",
                  -5,
                  Keys.FIRST,
                  O_M,
                  "[EX s|PX ms|EXAT s|PXAT ms|PERSIST] FIELDS count field...: their values",
                  FieldValueCommands::get)
              .returningData()
              .fast()
              .notifies("hexpire"),
          removes(
                  "hgetdel",
                  -5,
                  Keys.FIRST,
                  O_M,
                  "FIELDS count field...: removes them, and answers their values",
                  FieldValueCommands::take)
              .returningData()
              .fast()
              .notifies("hdel"));

  private FieldValueCommands() {}

  private static Reply set(Arguments arguments, Database database) {
    FieldOptions options = FieldOptions.ofSet(arguments);
    List<Bytes> items = options.fields().items();
    Database.Key key = database.key(arguments.get(1));
    HashFields hash = key.fields();
    if (options.has(hash.size() > 0 ? "NX" : "XX")) {
      return Reply.of(false);
    }
    Optional<Lifetime> lifetime = options.lifetime();
    List<Bytes> fields =
        IntStream.range(0, items.size() / 2).mapToObj(i -> items.get(2 * i)).toList();
    if (!isAllowed(options, hash, fields)) {
      return Reply.of(false);
    }
    for (int i = 0; i < items.size(); i += 2) {
      if (options.has("KEEPTTL") || lifetime.isPresent()) {
        hash.update(items.get(i), items.get(i + 1));
      } else {
        hash.put(items.get(i), items.get(i + 1));
      }
    }
    key.emit("hset");
    if (lifetime.isPresent()) {
      ExpiryChange change = new ExpiryChange(key, lifetime.get(), database);
      change.makeRoomFor(items);
      expire(fields, change);
    }
    return Reply.of(true);
  }

  private static boolean isAllowed(FieldOptions options, HashFields hash, List<Bytes> fields) {
    Predicate<Bytes> exists = field -> hash.get(field).isPresent();
    return !(options.has("FNX") && fields.stream().anyMatch(exists))
        && !(options.has("FXX") && !fields.stream().allMatch(exists));
  }

  /** A field may be named twice, and be gone by the second time. */
  private static void expire(List<Bytes> fields, ExpiryChange change) {
    for (Bytes field : fields) {
      if (!change.hasPassed() || change.hash().get(field).isPresent()) {
        change.apply(field);
      }
    }
    change.end();
  }

  private static Reply get(Arguments arguments, Database database) {
    FieldOptions options = FieldOptions.ofGet(arguments);
    FieldList fields = options.fields();
    Database.Key key = database.key(arguments.get(1));
    HashFields hash = key.fields();
    Optional<Lifetime> lifetime =
        options.has("PERSIST") ? Optional.of(new Lifetime.Unlimited()) : options.lifetime();
    MemoryLimit limit = MemoryLimit.ofReply(database);
    if (lifetime.isEmpty()) {
      return fields.answer(field -> hash.get(field).map(limit::bulk).orElse(Reply.NIL));
    }
    ExpiryChange change = new ExpiryChange(key, lifetime.get(), database);
    change.makeRoomFor(fields.items());
    Reply reply =
        fields.answer(field -> {
          Optional<Bytes> value = change.hash().get(field);
          value.ifPresent(found -> change.apply(field));
          return value.map(limit::bulk).orElse(Reply.NIL);
        });
    change.end();
    return reply;
  }

  private static Reply take(Arguments arguments, Database database) {
    FieldList fields = FieldList.afterKey(arguments);
    HashFields hash = database.key(arguments.get(1)).fields();
    MemoryLimit limit = MemoryLimit.ofReply(database);
    return fields.answer(field -> hash.remove(field).map(limit::bulk).orElse(Reply.NIL));
  }
}
