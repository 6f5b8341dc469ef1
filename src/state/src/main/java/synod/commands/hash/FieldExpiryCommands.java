package synod.commands.hash;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.Expiry;
import synod.commands.HashFields;
import synod.commands.Lifetime;
import synod.commands.Reply;
import synod.commands.types.ExpiryCondition;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on the time that fields have left. Each answers a number for each field. */
public final class FieldExpiryCommands {
  private static final Reply NO_FIELD = new Reply.Int(-2);
  private static final Reply NO_EXPIRY = new Reply.Int(-1);
  private static final Reply UNCHANGED = new Reply.Int(0);
  private static final Reply CHANGED = new Reply.Int(1);
  private static final Reply REMOVED = new Reply.Int(2);

  public static final List<RedisCommand> ALL =
      Category.HASH.since(
          Level.FIELD_EXPIRY,
          expire("hexpire", "after seconds", Lifetime.Option.EX),
          expire("hpexpire", "after ms", Lifetime.Option.PX),
          expire("hexpireat", "at a time in seconds", Lifetime.Option.EXAT),
          expire("hpexpireat", "at a time in ms", Lifetime.Option.PXAT),
          removes(
                  "hpersist",
                  -5,
                  Keys.FIRST,
                  O_M,
                  "FIELDS count field...: removes their expiry",
                  FieldExpiryCommands::persist)
              .fast()
              .onlyWrites(),
          time("httl", "their remaining seconds", 1000, false),
          time("hpttl", "their remaining ms", 1, false),
          time("hexpiretime", "the second when each expires", 1000, true),
          time("hpexpiretime", "the ms when each expires", 1, true));

  private FieldExpiryCommands() {}

  // ---------------------------------------------------------------- changes

  private static RedisCommand expire(String name, String when, Lifetime.Option unit) {
    return removes(
            name,
            -6,
            Keys.FIRST,
            O_M,
            "time [NX|XX|GT|LT] FIELDS count field...: removes them " + when,
            (arguments, database) -> expire(arguments, unit, database))
        .fast()
        .onlyWrites()
        .notifies("hexpire");
  }

  private static Reply expire(Arguments arguments, Lifetime.Option unit, Database database) {
    FieldList.Among request = FieldList.Among.find(arguments, 3, 1);
    ExpiryCondition condition = ExpiryCondition.of(request.options());
    FieldList fields = request.list();
    Lifetime lifetime = ExpiryChange.lifetime(unit, arguments.get(2), arguments.name());
    ExpiryChange change = new ExpiryChange(database.key(arguments.get(1)), lifetime, database);
    change.makeRoomFor(fields.items());
    Reply reply = fields.answer(field -> expire(field, condition, change));
    change.end();
    return reply;
  }

  private static Reply expire(Bytes field, ExpiryCondition condition, ExpiryChange change) {
    if (change.hash().get(field).isEmpty()) {
      return NO_FIELD;
    }
    if (!change.meets(condition, field)) {
      return UNCHANGED;
    }
    change.apply(field);
    return change.hasPassed() ? REMOVED : CHANGED;
  }

  private static Reply persist(Arguments arguments, Database database) {
    FieldList fields = FieldList.afterKey(arguments);
    ExpiryChange change =
        new ExpiryChange(database.key(arguments.get(1)), new Lifetime.Unlimited(), database);
    Reply reply =
        fields.answer(field ->
            change.hash().get(field).isEmpty()
                ? NO_FIELD
                : change.apply(field) ? CHANGED : NO_EXPIRY);
    change.end();
    return reply;
  }

  // ---------------------------------------------------------------- reads

  private static RedisCommand time(String name, String what, int unitMs, boolean isTimeOfDay) {
    return reads(
            name,
            -5,
            Keys.FIRST,
            O_M,
            "FIELDS count field...: " + what,
            (arguments, database) -> times(arguments, unitMs, isTimeOfDay, database))
        .fast();
  }

  private static Reply times(
      Arguments arguments, int unitMs, boolean isTimeOfDay, Database database) {
    FieldList fields = FieldList.afterKey(arguments, "syntax error");
    HashFields hash = database.key(arguments.get(1)).fields();
    return fields.answer(field -> {
      if (hash.get(field).isEmpty()) {
        return NO_FIELD;
      }
      Expiry expiry = hash.expiry(field);
      if (expiry.isNever()) {
        return NO_EXPIRY;
      }
      long ms = isTimeOfDay ? expiry.timeOfDay(database) : expiry.left(database.now());
      return new Reply.Int(Expiry.rounded(ms, unitMs));
    });
  }
}
