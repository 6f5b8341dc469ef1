package synod.commands.dump;

import java.util.Collection;
import java.util.function.LongConsumer;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.RefusalCode;

/**
 * Turns values into payloads of {@code DUMP}, and back.
 *
 * <p>Every replica reads the payload of a {@code RESTORE} in the log. So what is a value here may
 * change only with a new {@link synod.base.Level}.
 */
public final class Payload {
  /** Redis 4 was the first to read it. Each version reads older formats. */
  private static final int WRITTEN = 8;

  /** Redis 7.0 was the first to keep the counters of a stream. */
  private static final int WRITTEN_FOR_STREAMS = 10;

  /**
   * The newest formats that level 7 of the log knows. Redis 8.8 writes 14, and Valkey from 9 on
   * begins again with 80.
   */
  static final int NEWEST_OF_REDIS = 14;

  static final int OF_VALKEY = 80;

  private static final int CHECKSUM = Long.BYTES;
  private static final int FOOTER = Short.BYTES + CHECKSUM;

  private Payload() {}

  /**
   * Reads a value.
   *
   * @param maxValueBytes of each string in it
   * @throws CommandError with the text of Redis if the payload is damaged
   */
  public static Dumped read(Bytes payload, int maxValueBytes) {
    return read(payload, maxValueBytes, work -> {});
  }

  /** {@code work} gets what it costs, in steps of a script, before it is done. */
  public static Dumped read(Bytes payload, int maxValueBytes, LongConsumer work) {
    return read(payload, new Input.Budget(maxValueBytes, work), Rules.NEWEST);
  }

  /** Reads a value within the limits of a command, which pays for it. */
  static Dumped read(Bytes payload, Database database) {
    return read(payload, Input.Budget.of(database), database.rules());
  }

  private static Dumped read(Bytes payload, Input.Budget budget, Rules rules) {
    Input in = open(payload, budget);
    Dumped value =
        rules.expiresFields() && ExpiringFields.isType(in.peek())
            ? new ExpiringFields(in).read(versionOf(payload.array()) == OF_VALKEY)
            : new ValueReader(in).read();
    Input.check(in.isAtEnd());
    return value;
  }

  /** Checks the version and the checksum, and returns what comes before them. */
  static Input open(Bytes payload, Input.Budget budget) {
    byte[] bytes = payload.array();
    int end = bytes.length - FOOTER;
    if (end < 0 || !isKnown(versionOf(bytes)) || !isWhole(bytes)) {
      throw RefusalCode.DUMP_VERSION.error();
    }
    return new Input(bytes, end, budget);
  }

  private static long versionOf(byte[] payload) {
    return number(payload, payload.length - FOOTER, Short.BYTES);
  }

  private static boolean isKnown(long version) {
    return version <= NEWEST_OF_REDIS || version == OF_VALKEY;
  }

  private static boolean isWhole(byte[] bytes) {
    int end = bytes.length - CHECKSUM;
    return Crc64.of(bytes, end) == number(bytes, end, CHECKSUM);
  }

  private static long number(byte[] bytes, int at, int size) {
    long number = 0;
    for (int i = 0; i < size; i++) {
      number |= (bytes[at + i] & 0xffL) << (i * Byte.SIZE);
    }
    return number;
  }

  // ---------------------------------------------------------------- writing

  public static Bytes write(Dumped value) {
    Output out = new Output();
    if (value instanceof Dumped.Fields hash && !hash.expiries().isEmpty()) {
      ExpiringFields.write(hash, out);
      return close(out, ExpiringFields.VERSION);
    }
    if (value instanceof Dumped.Text text) {
      out.putByte(0);
      out.putString(text.value());
    } else if (value instanceof Dumped.Items list) {
      putAll(1, list.items(), out);
    } else if (value instanceof Dumped.Members set) {
      putAll(2, set.names(), out);
    } else if (value instanceof Dumped.Fields hash) {
      out.putByte(4);
      out.putLength(hash.values().size());
      hash.values()
          .forEach(
              (name, field) -> {
                out.putString(name);
                out.putString(field);
              });
    } else if (value instanceof Dumped.Scores sorted) {
      out.putByte(5);
      out.putLength(sorted.scores().size());
      sorted
          .scores()
          .forEach(
              (member, score) -> {
                out.putString(member);
                out.putNumber(Double.doubleToLongBits(score), Long.BYTES);
              });
    } else if (value instanceof DumpedStream stream) {
      new StreamWriter(out).write(stream);
    }
    return close(out, value instanceof DumpedStream ? WRITTEN_FOR_STREAMS : WRITTEN);
  }

  /** Adds the version of the format, and the checksum. */
  static Bytes close(Output out, int version) {
    out.putNumber(version, Short.BYTES);
    byte[] whole = out.bytes(CHECKSUM);
    long checksum = Crc64.of(whole, whole.length - CHECKSUM);
    for (int i = 0; i < CHECKSUM; i++) {
      whole[whole.length - CHECKSUM + i] = (byte) (checksum >>> (i * Byte.SIZE));
    }
    return Bytes.of(whole);
  }

  private static void putAll(int type, Collection<Bytes> elements, Output out) {
    out.putByte(type);
    out.putLength(elements.size());
    elements.forEach(out::putString);
  }
}
