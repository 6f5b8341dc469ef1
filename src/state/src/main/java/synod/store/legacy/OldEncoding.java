package synod.store.legacy;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Lifetime;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.ByteWriter;

/**
 * Encodes a call as a log below {@link synod.base.Level#ARGUMENTS} had it: the reverse of {@link
 * OldCommands}. A session that has saved an answer there knows only a hash of that encoding, and a
 * client may repeat the command later.
 *
 * <p>The arguments are those of a command that was valid once. For others the result means nothing,
 * and equals no hash.
 */
public final class OldEncoding {
  private static final int ALWAYS = 0;
  private static final int EXISTS = 1;
  private static final int VERSION_IS = 2;

  private final Arguments arguments;
  private final int maxValueBytes;
  private final ByteSink to;

  private OldEncoding(List<Bytes> command, int maxValueBytes, ByteSink to) {
    this.arguments = new Arguments(command);
    this.maxValueBytes = maxValueBytes;
    this.to = to;
  }

  /** Empty if the command had no code of its own. */
  public static Optional<OldCommand> of(List<Bytes> command, int maxValueBytes) {
    if (!OldCommands.NAMES.contains(new Arguments(command).name())) {
      return Optional.empty();
    }
    try {
      ByteSink.Counter size = new ByteSink.Counter();
      new OldEncoding(command, maxValueBytes, size).encode();
      ByteWriter fields = new ByteWriter(size.size());
      int code = new OldEncoding(command, maxValueBytes, fields).encode();
      return Optional.of(OldCommands.decode(code, ByteReader.of(fields.done())));
    } catch (RuntimeException invalid) {
      return Optional.empty();
    }
  }

  /** Writes the fields and returns the code. */
  private int encode() {
    return switch (arguments.name()) {
      case "set" -> arguments.size() == 3 ? entries(1) : set();
      case "setnx" -> {
        condition(VERSION_IS).varint(0);
        yield endless(0);
      }
      case "getset" -> {
        condition(ALWAYS);
        yield endless(1);
      }
      case "setex", "psetex" -> {
        to.bytes(arguments.get(1)).bytes(arguments.get(3)).putByte(ALWAYS);
        lifetime(arguments.name().equals("setex") ? Lifetime.Option.EX : Lifetime.Option.PX, 2);
        to.putByte(0);
        yield 4;
      }
      case "synod cas" -> {
        to.bytes(arguments.get(2))
            .bytes(arguments.get(4))
            .putByte(VERSION_IS)
            .varint(arguments.integer(3));
        lifetimeFrom(5);
        to.putByte(2);
        yield 4;
      }
      case "mset" -> entries(1);
      case "msetnx" -> entries(3);
      case "del", "unlink" -> {
        to.list(arguments.from(1), (key, sink) -> sink.bytes(key));
        yield 2;
      }
      case "incr", "decr" -> increment(arguments.name().equals("incr") ? 1 : -1);
      case "incrby" -> increment(arguments.integer(2));
      case "decrby" -> increment(-arguments.integer(2));
      case "append" -> {
        to.bytes(arguments.get(1)).bytes(arguments.get(2)).varint(maxValueBytes);
        yield 6;
      }
      case "getdel" -> {
        to.bytes(arguments.get(1));
        yield 7;
      }
      default -> expire();
    };
  }

  private int entries(int code) {
    to.varint((arguments.size() - 1) / 2);
    arguments.from(1).forEach(to::bytes);
    return code;
  }

  private int increment(long amount) {
    to.bytes(arguments.get(1)).putLong(amount);
    return 5;
  }

  private ByteSink condition(int code) {
    return to.bytes(arguments.get(1)).bytes(arguments.get(2)).putByte(code);
  }

  private int endless(int answer) {
    to.putByte(0).putByte(answer);
    return 4;
  }

  private int set() {
    condition(code(find(3, "NX", "XX", "IFEQ", "IFNE")));
    int option = find(3, "NX", "XX", "IFEQ", "IFNE");
    if (option > 0 && arguments.is(option, "NX")) {
      to.varint(0);
    } else if (option > 0 && !arguments.is(option, "XX")) {
      to.bytes(arguments.get(option + 1));
    }
    lifetimeFrom(3);
    to.putByte(find(3, "GET") > 0 ? 1 : 0);
    return 4;
  }

  private int code(int option) {
    if (option == 0) {
      return ALWAYS;
    }
    return switch (arguments.keyword(option)) {
      case "NX" -> VERSION_IS;
      case "XX" -> EXISTS;
      case "IFEQ" -> 3;
      default -> 4;
    };
  }

  /** The place of the last of these options, 0 if none is there. */
  private int find(int from, String... options) {
    int found = 0;
    for (int i = from; i < arguments.size(); i++) {
      String option = arguments.keyword(i);
      found = List.of(options).contains(option) ? i : found;
      i += List.of("IFEQ", "IFNE", "EX", "PX", "EXAT", "PXAT").contains(option) ? 1 : 0;
    }
    return found;
  }

  private void lifetimeFrom(int from) {
    int option = find(from, "KEEPTTL", "EX", "PX", "EXAT", "PXAT");
    if (option == 0 || arguments.is(option, "KEEPTTL")) {
      to.putByte(option == 0 ? 0 : 1);
    } else {
      lifetime(Lifetime.Option.valueOf(arguments.keyword(option)), option + 1);
    }
  }

  private void lifetime(Lifetime.Option unit, int at) {
    Bytes time = arguments.get(at);
    if (unit.read(time, "") instanceof Lifetime.For duration) {
      to.putByte(2).putLong(duration.ms());
    } else if (unit.read(time, "") instanceof Lifetime.Until until) {
      to.putByte(3).putLong(Math.min(until.timeOfDay(), Lifetime.NEVER - 1));
    }
  }

  private int expire() {
    to.bytes(arguments.get(1));
    if (arguments.name().equals("persist")) {
      to.putByte(0).putByte(2);
      return 8;
    }
    lifetime(
        switch (arguments.name()) {
          case "expire" -> Lifetime.Option.EX;
          case "pexpire" -> Lifetime.Option.PX;
          case "expireat" -> Lifetime.Option.EXAT;
          default -> Lifetime.Option.PXAT;
        },
        2);
    TreeSet<String> options = new TreeSet<>();
    for (int i = 3; i < arguments.size(); i++) {
      options.add(arguments.keyword(i));
    }
    to.putByte(
        switch (String.join(" ", options)) {
          case "NX" -> 1;
          case "XX" -> 2;
          case "GT", "GT XX" -> 3;
          case "LT" -> 4;
          case "LT XX" -> 5;
          default -> 0;
        });
    return 8;
  }
}
