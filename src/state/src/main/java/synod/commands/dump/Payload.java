package synod.commands.dump;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongConsumer;
import synod.base.Bytes;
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
   * begins again with 80. From level 9 on, only the type of a value has to be known.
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
    return read(payload, new PayloadInput.Budget(maxValueBytes, work));
  }

  /** Reads a value within the limits of a command, which pays for it. */
  public static Dumped read(Bytes payload, Database database, PayloadFilter filter) {
    return read(payload, new PayloadInput.Budget(database, filter));
  }

  private static Dumped read(Bytes payload, PayloadInput.Budget budget) {
    PayloadInput in = open(payload, budget);
    long version = versionOf(payload.array());
    int type = in.readByte();
    ValueReader reader = new ValueReader(in, version >= OF_VALKEY);
    if (!isKnown(version) && reader.typeName(type).isEmpty()) {
      throw RefusalCode.DUMP_VERSION.error();
    }
    if (type == ForeignValues.OLD_MODULE || type == ForeignValues.MODULE) {
      throw RefusalCode.UNKNOWN_KIND.error("types of modules");
    }
    in.filter().checkType(type, version >= OF_VALKEY);
    List<Dumped> whole = new ArrayList<>();
    if (StreamReader.isType(type)) {
      WholeStream stream = new WholeStream(budget);
      reader.read(type, stream);
      whole.add(stream.value());
    } else {
      reader.read(type, part -> whole.add(((RdbItem.Elements) part).piece()));
    }
    PayloadInput.check(whole.size() == 1 && in.isAtEnd());
    return whole.get(0);
  }

  /** Checks the version and the checksum, and returns what comes before them. */
  static PayloadInput open(Bytes payload, PayloadInput.Budget budget) {
    byte[] bytes = payload.array();
    PayloadInput in = new PayloadInput(bytes, bytes.length - FOOTER, budget);
    if (in.size() < 0 || !isWhole(bytes)) {
      throw RefusalCode.DUMP_VERSION.error();
    }
    return in;
  }

  private static long versionOf(byte[] payload) {
    return number(payload, payload.length - FOOTER, Short.BYTES);
  }

  /** Whether the payload ends with the version of a format whose types are all known. */
  public static boolean hasKnownVersion(Bytes payload) {
    return payload.size() >= FOOTER && isKnown(versionOf(payload.array()));
  }

  static boolean isOfValkey(Bytes payload) {
    return payload.size() >= FOOTER && versionOf(payload.array()) >= OF_VALKEY;
  }

  private static boolean isKnown(long version) {
    return version <= NEWEST_OF_REDIS || version == OF_VALKEY;
  }

  /** Redis 8.10 sends its replicas some payloads with 0 in place of the checksum. */
  private static boolean isWhole(byte[] bytes) {
    int end = bytes.length - CHECKSUM;
    long checksum = number(bytes, end, CHECKSUM);
    boolean isOmitted =
        checksum == 0 && versionOf(bytes) > NEWEST_OF_REDIS && versionOf(bytes) < OF_VALKEY;
    return isOmitted || Crc64.of(bytes, end) == checksum;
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
    switch (value) {
      case Dumped.Text text -> {
        out.putByte(0);
        out.putString(text.value());
      }
      case Dumped.Items list -> putAll(1, list.items(), out);
      case Dumped.Members set -> putAll(2, set.names(), out);
      case Dumped.Fields hash -> {
        out.putByte(4);
        out.putLength(hash.values().size());
        hash.values()
            .forEach((name, field) -> {
              out.putString(name);
              out.putString(field);
            });
      }
      case Dumped.Scores sorted -> {
        out.putByte(5);
        out.putLength(sorted.scores().size());
        sorted
            .scores()
            .forEach((member, score) -> {
              out.putString(member);
              out.putNumber(Double.doubleToLongBits(score), Long.BYTES);
            });
      }
      case DumpedStream stream -> {
        new StreamWriter(out, stream.hasReleased()).write(stream);
        return close(out, stream.hasReleased() ? NEWEST_OF_REDIS : WRITTEN_FOR_STREAMS);
      }
    }
    return close(out, WRITTEN);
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
