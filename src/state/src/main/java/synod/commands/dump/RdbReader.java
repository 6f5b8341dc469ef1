package synod.commands.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static synod.commands.dump.PayloadInput.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.dump.RdbError.Kind;

/**
 * Reads an RDB file of Redis or Valkey, record by record. Only a piece of one value is in memory.
 * The reader takes no byte after the checksum, so the source can be a connection of a replica.
 *
 * <pre>
 *   REDIS0012 or VALKEY080      the version
 *   code, content               any number of records; see {@link #next}
 *   255, checksum (8 bytes)     since version 5; 0 with "rdbchecksum no"
 * </pre>
 *
 * <p>A server raises the version when it gains a kind of record, and writes that version into every
 * file. So a newer file is read as long as its records are known.
 *
 * <p>Each method throws {@link RdbError}.
 */
public final class RdbReader {
  private static final int HEADER = 9;
  private static final int FIRST_WITH_CHECKSUM = 5;

  /** The version of Redis 8.12. */
  private static final int NEWEST_OF_REDIS = 17;

  private static final int NO_EVICTION = 241;
  private static final int HASH_TEMPLATE = 242;
  private static final int SLOT_IMPORT_OR_KEY_METADATA = 243;
  private static final int SLOT_SIZES = 244;
  private static final int LIBRARY = 245;
  private static final int MODULE_AUX = 247;
  private static final int IDLE_TIME = 248;
  private static final int FREQUENCY = 249;
  private static final int AUX = 250;
  private static final int DATABASE_SIZES = 251;
  private static final int EXPIRY_MS = 252;
  private static final int EXPIRY_SECONDS = 253;
  private static final int DATABASE = 254;
  private static final int END = 255;

  /** Gives the bytes of a file. */
  public interface Source {
    /** Reads at least one byte and at most {@code count}. Returns how many, or -1 at the end. */
    int read(byte[] into, int from, int count);
  }

  private final RdbInput in;
  private final ValueReader values;
  private final int version;
  private final boolean isOfValkey;
  private int database;
  private OptionalLong expiry = OptionalLong.empty();

  /** What the records before the next key have said about it. */
  private Optional<ForeignProperty> property = Optional.empty();

  /** The type of the value that comes next, or -1. */
  private int unread = -1;

  /**
   * Reads the header.
   *
   * @param maxElementBytes a longer string or element is {@link RdbItem.TooLong}; at most 512 MiB
   */
  public RdbReader(Source source, int maxElementBytes) {
    this.in = new RdbInput(source, maxElementBytes);
    String header = new String(in.readBytes(HEADER).array(), ISO_8859_1);
    if (!header.matches("REDIS[0-9]{4}|VALKEY[0-9]{3}")) {
      throw new RdbError(Kind.NO_RDB, 0, 0);
    }
    this.isOfValkey = header.startsWith("VALKEY");
    this.version = Integer.parseInt(header.substring(isOfValkey ? 6 : 5));
    this.values = new ValueReader(in, isOfValkey);
  }

  /** How many bytes were read. */
  public long offset() {
    return in.offset();
  }

  /** Returns the next record, until {@link RdbItem.End}. It checks a value that nobody has read. */
  public RdbItem next() {
    if (unread >= 0) {
      read(part -> {});
    }
    try {
      Optional<RdbItem> item = Optional.empty();
      while (item.isEmpty()) {
        item = record(in.readByte());
      }
      return item.get();
    } catch (CommandError malformed) {
      throw new RdbError(Kind.MALFORMED, in.offset(), 0);
    }
  }

  private Optional<RdbItem> record(int code) {
    switch (code) {
      case EXPIRY_MS -> expiry = OptionalLong.of(in.readSigned(Long.BYTES));
      case EXPIRY_SECONDS -> expiry = OptionalLong.of(1000 * in.readSigned(Integer.BYTES));
      case DATABASE -> select(in.length());
      case DATABASE_SIZES -> in.skipNumbers(2);
      case SLOT_SIZES -> in.skipNumbers(3);
      case IDLE_TIME -> in.skipNumbers(1);
      case FREQUENCY -> in.skip(1);
      case HASH_TEMPLATE -> readTemplate();
      case NO_EVICTION -> {
        requireRedis(code);
        property = Optional.of(ForeignProperty.NO_EVICTION);
      }
      case SLOT_IMPORT_OR_KEY_METADATA -> {
        return isOfValkey ? Optional.of(slotImport()) : keyMetadata();
      }
      default -> {
        return Optional.of(item(code));
      }
    }
    return Optional.empty();
  }

  private void readTemplate() {
    requireRedis(HASH_TEMPLATE);
    in.setIncomplete(false);
    values.templates().readTemplate();
  }

  private void requireRedis(int code) {
    if (isOfValkey) {
      throw unknown(code);
    }
  }

  private RdbError unknown(int code) {
    boolean isNewer = version > (isOfValkey ? Payload.OF_VALKEY : NEWEST_OF_REDIS);
    return new RdbError(isNewer ? Kind.NEWER_VERSION : Kind.UNKNOWN_RECORD, offset(), code);
  }

  private void select(long number) {
    check(number <= Integer.MAX_VALUE);
    database = (int) number;
  }

  private RdbItem item(int code) {
    return switch (code) {
      case AUX -> new RdbItem.Aux(text(), text());
      case LIBRARY -> new RdbItem.Library(text());
      case MODULE_AUX -> moduleData();
      case END -> end();
      default -> key(code);
    };
  }

  private Bytes text() {
    return in.block().orElse(Bytes.EMPTY);
  }

  private RdbItem moduleData() {
    String module = ForeignValues.moduleName(in.unsigned());
    ForeignValues.skipOfModule(in);
    return new RdbItem.Skipped("data of the module type " + module);
  }

  /** The name of a job, and its ranges of slots. */
  private RdbItem slotImport() {
    in.skipString();
    for (long left = in.length(); left > 0; left--) {
      in.skipNumbers(2);
    }
    return new RdbItem.Skipped("the state of an unfinished migration of slots");
  }

  private Optional<RdbItem> keyMetadata() {
    if (ForeignValues.skipMetadata(in)) {
      return Optional.of(new RdbItem.Skipped("optional metadata that modules keep with keys"));
    }
    property = Optional.of(ForeignProperty.MODULE_METADATA);
    return Optional.empty();
  }

  private RdbItem end() {
    long expected = in.checksum();
    long found = version < FIRST_WITH_CHECKSUM ? 0 : in.readSigned(Long.BYTES);
    if (found != 0 && found != expected) {
      throw new RdbError(Kind.WRONG_CHECKSUM, in.offset(), 0);
    }
    return new RdbItem.End(found != 0);
  }

  private RdbItem key(int type) {
    String typeName = typeName(type).orElseThrow(() -> unknown(type));
    in.setIncomplete(false);
    Bytes name = text();
    OptionalLong expiresAt = expiry;
    expiry = OptionalLong.empty();
    unread = type;
    if (type == ForeignValues.MODULE) {
      typeName = ForeignValues.moduleName(in.unsigned());
    }
    return new RdbItem.Key(database, name, typeName, expiresAt);
  }

  /** Empty if the end of such a value cannot be found. */
  private Optional<String> typeName(int type) {
    if (type == ForeignValues.MODULE) {
      return Optional.of("module");
    }
    if (isOfValkey) {
      return values.typeName(type);
    }
    return switch (type) {
      case ForeignValues.ARRAY -> Optional.of("array");
      case ForeignValues.BITMAP -> Optional.of("bitmap");
      case ForeignValues.PACKED_SET_WITH_TIMES, ForeignValues.SET_WITH_TIMES -> Optional.of("set");
      default -> values.typeName(type);
    };
  }

  /**
   * Reads the value of the key that {@link #next} has just returned. A type that Synod does not
   * have gives no parts.
   *
   * @return the value as a payload for {@code RESTORE}, if it has at most 256 KiB in the file
   */
  public <E extends Exception> Optional<Bytes> readValue(RdbItem.Parts<E> parts) throws E {
    int type = unread;
    if (HashTemplates.isType(type) || ForeignValues.isSetWithTimes(type)) {
      return readAndRewrite(parts);
    }
    in.beginCopy();
    read(parts);
    return in.endCopy()
        .map(value -> {
          Output out = new Output();
          out.putByte(type);
          out.putBytes(value);
          return Payload.close(
              out, isOfValkey ? Payload.OF_VALKEY : Math.min(version, Payload.NEWEST_OF_REDIS));
        });
  }

  /** {@code RESTORE} cannot take the bytes of such a value. Only one piece makes a payload. */
  private <E extends Exception> Optional<Bytes> readAndRewrite(RdbItem.Parts<E> parts) throws E {
    List<RdbItem.Part> firstTwo = new ArrayList<>();
    this.<E>read(part -> {
      if (firstTwo.size() < 2) {
        firstTwo.add(part);
      }
      parts.accept(part);
    });
    return firstTwo.size() == 1 && firstTwo.get(0) instanceof RdbItem.Elements all
        ? Optional.of(Payload.write(all.piece()))
        : Optional.empty();
  }

  private <E extends Exception> void read(RdbItem.Parts<E> parts) throws E {
    int type = unread;
    unread = -1;
    if (property.isPresent()) {
      parts.accept(new RdbItem.Foreign(property.get()));
      property = Optional.empty();
    }
    try {
      switch (type) {
        case ForeignValues.MODULE -> ForeignValues.skipOfModule(in);
        case ForeignValues.ARRAY -> ForeignValues.skipArray(in);
        case ForeignValues.BITMAP -> ForeignValues.skipBitmap(in);
        case ForeignValues.PACKED_SET_WITH_TIMES, ForeignValues.SET_WITH_TIMES ->
            ForeignValues.readSetWithTimes(in, type, parts);
        default -> values.read(type, new AscendingIds<>(parts));
      }
      if (in.isIncomplete()) {
        parts.accept(new RdbItem.TooLong());
      }
    } catch (CommandError malformed) {
      throw new RdbError(Kind.MALFORMED, in.offset(), 0);
    }
  }
}
