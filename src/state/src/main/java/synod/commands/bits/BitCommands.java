package synod.commands.bits;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.StringParts;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on bitmaps, without those of {@link BitfieldCommands}. */
public final class BitCommands {
  public static final List<RedisCommand> ALL =
      Category.BITMAP.since(
          Level.DATA_COMMANDS,
          reads("getbit", 3, Keys.FIRST, O_1, "offset: a bit of a string", BitCommands::get).fast(),
          adds(
              "setbit",
              4,
              Keys.FIRST,
              O_1,
              "offset 0|1: sets a bit, answers its old value",
              BitCommands::set),
          reads(
              "bitcount",
              -2,
              Keys.FIRST,
              O_M,
              "[start [end [BYTE|BIT]]]: the number of bits that are 1",
              BitCommands::count),
          reads(
              "bitpos",
              -3,
              Keys.FIRST,
              O_M,
              "0|1 [start [end [BYTE|BIT]]]: the offset of the first such bit",
              BitCommands::find),
          adds(
                  "bitop",
                  -4,
                  Keys.FROM_SECOND,
                  O_M,
                  "AND|OR|XOR|NOT|DIFF|DIFF1|ANDOR|ONE target key ...: combines strings bit by bit",
                  BitCommands::combine)
              .accesses(KeyAccess.STORES_IN_FIRST)
              .mayTakeLong()
              .notifies("set"));

  private BitCommands() {}

  private static Reply get(Arguments arguments, Database database) {
    long offset = Bits.offset(arguments.get(2), 1);
    return new Reply.Int(
        Bits.of(database.string(arguments.get(1)), offset, offset + 1).get(offset, 1));
  }

  private static Reply set(Arguments arguments, Database database) {
    long offset = Bits.offset(arguments.get(2), 1);
    long bit = Decimal.parse(arguments.get(3)).orElse(-1);
    if (bit != 0 && bit != 1) {
      throw CommandError.of("bit is not an integer or out of range");
    }
    Bits bits = Bits.toChange(database.string(arguments.get(1)), offset, offset + 1, database);
    long before = bits.get(offset, 1);
    bits.set(offset, 1, bit);
    bits.save(arguments.get(1), database);
    return new Reply.Int(before);
  }

  private static Reply count(Arguments arguments, Database database) {
    BitRange.Request request = BitRange.Request.parse(arguments, 2);
    BitRange range = request.in(database.string(arguments.get(1)));
    return new Reply.Int(request.isReversed() ? 0 : range.count());
  }

  /** Zeros follow the string, unless the request names an end. */
  private static Reply find(Arguments arguments, Database database) {
    long bit = arguments.integer(2);
    if (bit != 0 && bit != 1) {
      throw CommandError.of("The bit argument must be 1 or 0.");
    }
    BitRange.Request request = BitRange.Request.parse(arguments, 3);
    StringParts string = database.string(arguments.get(1));
    if (!string.exists()) {
      return new Reply.Int(bit == 0 ? 0 : -1);
    }
    BitRange range = request.in(string);
    boolean goesOn = bit == 0 && request.end().isEmpty() && !range.isEmpty();
    return new Reply.Int(range.find(bit == 1).orElse(goesOn ? range.last() + 1 : -1));
  }

  private static Reply combine(Arguments arguments, Database database) {
    BitOperation operation = BitOperation.read(arguments);
    byte[] result = operation.of(arguments.map(3, database::string), database);
    return store(result, database.key(arguments.get(2)));
  }

  /** Stores the result of {@code BITOP}, and answers its length. */
  public static Reply store(byte[] result, Database.Key target) {
    if (result.length == 0) {
      target.delete();
    } else {
      target.set(Bytes.of(result));
    }
    return new Reply.Int(result.length);
  }
}
