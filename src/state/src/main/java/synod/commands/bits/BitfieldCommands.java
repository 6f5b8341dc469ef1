package synod.commands.bits;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.StringParts;
import synod.commands.bits.BitField.Overflow;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** {@code BITFIELD} and {@code BITFIELD_RO}: integers of any width in a string. */
public final class BitfieldCommands {
  public static final List<RedisCommand> ALL =
      Category.BITMAP.since(
          Level.DATA_COMMANDS,
          adds(
                  "bitfield",
                  -2,
                  Keys.FIRST,
                  O_M,
                  "[GET type offset|SET type offset n|INCRBY type offset n|OVERFLOW WRAP|SAT|FAIL ...]: reads and changes integers",
                  (arguments, database) -> run(arguments.get(1), parse(arguments), database))
              .accesses(BitfieldCommands::access)
              .notifiesNothing(),
          reads(
                  "bitfield_ro",
                  -2,
                  Keys.FIRST,
                  O_M,
                  "[GET type offset ...]: reads integers",
                  BitfieldCommands::read)
              .fast());

  private enum Verb {
    GET,
    SET,
    INCRBY
  }

  private record Operation(Verb verb, BitField field, long number, Overflow overflow) {
    boolean writes() {
      return verb != Verb.GET;
    }

    Bits bitsIn(StringParts string) {
      return Bits.of(string, field.offset(), field.end());
    }

    /** {@code SET} answers the old value, and {@code INCRBY} the new one. */
    Reply apply(Bits bits) {
      long before = field.get(bits);
      if (!writes()) {
        return new Reply.Int(before);
      }
      OptionalLong after =
          verb == Verb.SET ? field.fit(number, overflow) : field.fitSum(before, number, overflow);
      if (after.isEmpty()) {
        return Reply.NIL;
      }
      bits.set(field.offset(), field.width(), after.getAsLong());
      return new Reply.Int(verb == Verb.SET ? before : after.getAsLong());
    }
  }

  private BitfieldCommands() {}

  /** No other argument of a valid request can have the name of a verb. */
  private static Set<KeyAccess> access(int place, Arguments arguments) {
    boolean writes =
        IntStream.range(2, arguments.size())
            .anyMatch(at -> arguments.is(at, "SET") || arguments.is(at, "INCRBY"));
    return writes ? EnumSet.allOf(KeyAccess.class) : EnumSet.of(KeyAccess.READ);
  }

  private static List<Operation> parse(Arguments arguments) {
    List<Operation> operations = new ArrayList<>();
    Overflow overflow = Overflow.WRAP;
    for (int at = 2; at < arguments.size(); at++) {
      if (arguments.isOption(at, "OVERFLOW")) {
        overflow =
            arguments
                .choice(++at, Overflow.values())
                .orElseThrow(() -> CommandError.of("Invalid OVERFLOW type specified"));
        continue;
      }
      Verb verb = arguments.choice(at, Verb.values()).orElseThrow(CommandError::syntax);
      if (at + (verb == Verb.GET ? 2 : 3) >= arguments.size()) {
        throw CommandError.syntax();
      }
      BitField field = BitField.parse(arguments.get(++at), arguments.get(++at));
      operations.add(
          new Operation(verb, field, verb == Verb.GET ? 0 : arguments.integer(++at), overflow));
    }
    return operations;
  }

  private static Reply read(Arguments arguments, Database database) {
    List<Operation> operations = parse(arguments);
    if (operations.stream().anyMatch(Operation::writes)) {
      throw CommandError.of("BITFIELD_RO only supports the GET subcommand");
    }
    return run(arguments.get(1), operations, database);
  }

  private static Reply run(Bytes key, List<Operation> operations, Database database) {
    database.addWork((long) database.prices().steps().bitfield() * operations.size());
    if (operations.stream().anyMatch(Operation::writes)) {
      return write(key, operations, database);
    }
    StringParts string = database.string(key);
    return new Reply.Array(
        operations.stream().map(each -> each.apply(each.bitsIn(string))).toList());
  }

  /** As in Redis, the string first grows to hold all fields that may be written. */
  private static Reply write(Bytes key, List<Operation> operations, Database database) {
    long from = operations.stream().mapToLong(each -> each.field().offset()).min().orElseThrow();
    long to =
        operations.stream()
            .filter(Operation::writes)
            .mapToLong(each -> each.field().end())
            .max()
            .orElseThrow();
    boolean areFarApart = to - from > database.prices().quotas().nearBits() * operations.size();
    Bits shared = Bits.toChange(database.string(key), areFarApart ? to - 1 : from, to, database);
    if (areFarApart) {
      shared.save(key, database);
    }
    List<Reply> replies = new ArrayList<>();
    boolean isChanged = shared.isChanged();
    boolean notifies = false;
    for (Operation each : operations) {
      Bits bits = areFarApart ? each.bitsIn(database.string(key)) : shared;
      Reply reply = each.apply(bits);
      isChanged |= bits.isChanged();
      notifies |= each.writes() && !reply.equals(Reply.NIL) && isChanged;
      replies.add(reply);
      if (areFarApart) {
        bits.save(key, database);
      }
    }
    if (!areFarApart) {
      shared.save(key, database);
    }
    if (notifies) {
      database.key(key).emit("setbit");
    }
    return new Reply.Array(replies);
  }
}
