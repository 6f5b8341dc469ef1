package synod.store.legacy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Decimal;
import synod.store.encoding.ByteReader;
import synod.store.encoding.MalformedException;

/**
 * The codes 1 to 8 of logs below {@link synod.base.Level#ARGUMENTS}, as the arguments that mean the
 * same. Their layout never changes.
 *
 * <pre>
 *   1 put              entries           5 increment        key, amount (8 bytes)
 *   2 delete           keys              6 append           key, suffix, longest value (varint)
 *   3 put if absent    entries           7 get and delete   key
 *   4 set              entry, condition, lifetime, answer
 *   8 expire           key, lifetime, condition
 *
 *   entry                 key, value
 *   condition of set      0 always, 1 key exists, 2 version is: then the version (varint),
 *                         3 value is, 4 value is not: then the value
 *   lifetime              0 unlimited, 1 unchanged, 2 for: then the ms (8 bytes),
 *                         3 until: then the time of day (8 bytes)
 *   answer                0 was set, 1 old value, 2 version
 *   condition of expire   0 always, 1 NX, 2 XX, 3 GT, 4 LT, 5 XX LT
 * </pre>
 *
 * A key or value is its length (varint) and its bytes. A list begins with its length.
 */
public final class OldCommands {
  public static final int LAST_CODE = 8;

  private static final List<List<String>> EXPIRE_CONDITIONS =
      List.of(
          List.of(),
          List.of("NX"),
          List.of("XX"),
          List.of("GT"),
          List.of("LT"),
          List.of("XX", "LT"));

  /** The commands that had codes of their own. */
  public static final Set<String> NAMES =
      new TreeSet<>(
          List.of(
              ("append,decr,decrby,del,expire,expireat,getdel,getset,incr,incrby,mset,msetnx"
                      + ",persist,pexpire,pexpireat,psetex,set,setex,setnx,synod cas,unlink")
                  .split(",")));

  private OldCommands() {}

  /** Reads the fields of a command. */
  public static OldCommand decode(int code, ByteReader from) {
    Bytes fields = from.readRest();
    ByteReader reader = ByteReader.of(fields);
    OldCommand command =
        switch (code) {
          case 1 -> call(code, fields, OldAnswer.DONE, arguments("mset", entries(reader)));
          case 2 -> call(code, fields, OldAnswer.AMOUNT, arguments("del", keys(reader)));
          case 3 -> call(code, fields, OldAnswer.AMOUNT, arguments("msetnx", entries(reader)));
          case 4 -> set(fields, reader);
          case 5 -> {
            List<Bytes> parts = List.of(reader.readBytes(), Decimal.write(reader.readLong()));
            yield call(code, fields, OldAnswer.AMOUNT, arguments("incrby", parts));
          }
          case OldCommand.APPEND -> append(fields, reader);
          case 7 ->
              call(code, fields, OldAnswer.VALUE, arguments("getdel", List.of(reader.readBytes())));
          default -> call(code, fields, OldAnswer.AMOUNT, expire(reader));
        };
    reader.expectEnd();
    return command;
  }

  private static OldCommand call(int code, Bytes fields, OldAnswer form, List<Bytes> arguments) {
    return new OldCommand(code, fields, arguments, Integer.MAX_VALUE, form);
  }

  private static List<Bytes> arguments(String name, List<Bytes> arguments) {
    return Stream.concat(Stream.of(Bytes.utf8(name)), arguments.stream()).toList();
  }

  private static List<Bytes> keys(ByteReader from) {
    return from.readList(1, ByteReader::readBytes);
  }

  private static List<Bytes> entries(ByteReader from) {
    List<Bytes> flat = new ArrayList<>();
    from.readList(2, entry -> flat.addAll(List.of(entry.readBytes(), entry.readBytes())));
    return flat;
  }

  private static OldCommand append(Bytes fields, ByteReader from) {
    List<Bytes> arguments = arguments("append", List.of(from.readBytes(), from.readBytes()));
    int longest = (int) Math.min(from.readVarint(), Integer.MAX_VALUE);
    return new OldCommand(OldCommand.APPEND, fields, arguments, longest, OldAnswer.AMOUNT);
  }

  // ---------------------------------------------------------------- options

  private static OldCommand set(Bytes fields, ByteReader from) {
    Bytes key = from.readBytes();
    Bytes value = from.readBytes();
    int condition = from.readByte();
    Bytes operand =
        switch (condition) {
          case 0, 1 -> Bytes.EMPTY;
          case 2 -> Decimal.write(from.readVarint());
          case 3, 4 -> from.readBytes();
          default -> throw new MalformedException("unknown condition code " + condition);
        };
    List<Bytes> lifetime = lifetime(from, List.of("KEEPTTL"), "PX", "PXAT");
    OldAnswer form = from.readOneOf(List.of(OldAnswer.WAS_SET, OldAnswer.VALUE, OldAnswer.VERSION));
    if (form == OldAnswer.VERSION) {
      List<Bytes> arguments = arguments("synod", List.of(Bytes.utf8("cas"), key, operand, value));
      return call(4, fields, form, joined(arguments, lifetime));
    }
    List<Bytes> arguments = new ArrayList<>(arguments("set", List.of(key, value)));
    switch (condition) {
      case 1 -> arguments.add(Bytes.utf8("XX"));
      // No server has asked for another version than that of a missing key.
      case 2 -> arguments.add(Bytes.utf8("NX"));
      case 3 -> arguments.addAll(List.of(Bytes.utf8("IFEQ"), operand));
      case 4 -> arguments.addAll(List.of(Bytes.utf8("IFNE"), operand));
      default -> {}
    }
    if (form == OldAnswer.VALUE) {
      arguments.add(Bytes.utf8("GET"));
    }
    return call(4, fields, form, joined(arguments, lifetime));
  }

  private static List<Bytes> expire(ByteReader from) {
    Bytes key = from.readBytes();
    List<Bytes> lifetime = lifetime(from, List.of(), "pexpire", "pexpireat");
    List<String> condition = from.readOneOf(EXPIRE_CONDITIONS);
    if (lifetime.isEmpty()) {
      return arguments("persist", List.of(key));
    }
    return joined(
        List.of(lifetime.get(0), key, lifetime.get(1)),
        condition.stream().map(Bytes::utf8).toList());
  }

  /** The arguments for a lifetime: none if it has no end. */
  private static List<Bytes> lifetime(
      ByteReader from, List<String> unchanged, String duration, String until) {
    int code = from.readByte();
    return switch (code) {
      case 0 -> List.of();
      case 1 -> unchanged.stream().map(Bytes::utf8).toList();
      case 2 -> List.of(Bytes.utf8(duration), Decimal.write(from.readLong()));
      case 3 -> List.of(Bytes.utf8(until), Decimal.write(from.readLong()));
      default -> throw new MalformedException("unknown lifetime code " + code);
    };
  }

  private static List<Bytes> joined(List<Bytes> first, List<Bytes> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
