package synod.store.tables;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database.DataType;
import synod.commands.Lifetime;

/**
 * The record of a key in {@link Table#DATA}.
 *
 * <pre>
 *   version     8 bytes   of the last change; the highest bit is set unless the value is a string
 *   expiry      8 bytes   time in the log in ms, 0 if the key does not expire; the highest bit is
 *                         set if a fencing token follows
 *   token       8 bytes   only if it is not the version
 *   value                 of a string; otherwise
 *     type      1 byte    position in {@link DataType}
 *     id        8 bytes   of its elements in {@code ElementTables}
 *     size      8 bytes   their number
 *     first     8 bytes   only for a list, as the next two: the place of the first item
 *     last      8 bytes   the place of the last item
 *     even      1 byte    1 if every two neighbours are equally far from each other
 *     count     8 bytes   only for a hash with fields that expire, as the next three: their number
 *     earliest  8 bytes   the first of their times
 *     latest    8 bytes   the last of their times
 *     checksum  8 bytes   of these fields with their times
 * </pre>
 *
 * <p>A version is the slot of the change times 2^20, plus the position of the command in its slot.
 * The slot alone is not enough: a client that learned its version could overwrite a later change of
 * the same slot without having seen it.
 *
 * <p>The fencing token is the version that wrote the string or the first of the elements. Later
 * changes of the expiry and of elements give the key a new version and keep the token.
 */
public final class StoredValue {
  /** Enough to number the commands of the largest batch. */
  public static final int POSITION_BITS = 20;

  private static final int HEADER = 2 * Long.BYTES;

  /** The most bytes before the value. */
  public static final int MAX_HEADER = HEADER + Long.BYTES;

  private static final long NO_EXPIRY = 0;
  private static final List<DataType> TYPES = List.of(DataType.values());

  private StoredValue() {}

  /**
   * The elements of a value that is not a string.
   *
   * @param list where the items of a list are; {@link ListPlaces#NONE} for other types
   * @param times when the fields of a hash expire; {@link FieldTimes#NONE} for other types
   */
  public record ElementsInfo(DataType type, long id, long size, ListPlaces list, FieldTimes times) {
    public ElementsInfo(DataType type, long id, long size, ListPlaces list) {
      this(type, id, size, list, FieldTimes.NONE);
    }

    public ElementsInfo(DataType type, long id, long size) {
      this(type, id, size, ListPlaces.NONE);
    }

    public ElementsInfo with(FieldTimes others) {
      return new ElementsInfo(type, id, size, list, others);
    }
  }

  /**
   * The fields of a hash that expire: see {@code StoredFieldTimes}.
   *
   * @param checksum brings their times into the digest of the state
   */
  public record FieldTimes(long count, long earliest, long latest, long checksum) {
    public static final FieldTimes NONE = new FieldTimes(0, Lifetime.NEVER, 0, 0);

    private static final int BYTES = 4 * Long.BYTES;

    /** A shorter record has no such fields, so it need not be decoded to find that out. */
    private static final int LEAST_RECORD = HEADER + 1 + 2 * Long.BYTES + BYTES;
  }

  /** The places of the items of a list: see {@code StoredList}. */
  public record ListPlaces(long first, long last, boolean isEven) {
    public static final ListPlaces NONE = new ListPlaces(0, 0, true);

    private static final int BYTES = 2 * Long.BYTES + 1;
  }

  /** The version that a command writes. Positions begin at 0. */
  public static long version(long slot, int position) {
    return (slot << POSITION_BITS) + position;
  }

  /** The slot in which a version was given. */
  public static long slotOf(long version) {
    return version >> POSITION_BITS;
  }

  /** The version of changes between a slot and the one before it. No command has it. */
  public static long versionBefore(long slot) {
    return version(slot, 0) - 1;
  }

  /** Encodes a string. {@code expiresAt} may be {@link Lifetime#NEVER}. */
  public static Bytes encode(long version, long expiresAt, Bytes value) {
    return encode(version, expiresAt, version, value);
  }

  public static Bytes encode(long version, long expiresAt, long token, ElementsInfo elements) {
    boolean isList = elements.type() == DataType.LIST;
    FieldTimes times = elements.times();
    int more = isList ? ListPlaces.BYTES : times.count() > 0 ? FieldTimes.BYTES : 0;
    ByteWriter value = new ByteWriter(1 + 2 * Long.BYTES + more);
    value.putByte(TYPES.indexOf(elements.type())).putLong(elements.id()).putLong(elements.size());
    if (isList) {
      ListPlaces list = elements.list();
      value.putLong(list.first()).putLong(list.last()).putByte(list.isEven() ? 1 : 0);
    } else if (times.count() > 0) {
      value.putLong(times.count()).putLong(times.earliest()).putLong(times.latest());
      value.putLong(times.checksum());
    }
    return encode(version | Long.MIN_VALUE, expiresAt, token, value.done());
  }

  private static Bytes encode(long version, long expiresAt, long token, Bytes value) {
    boolean hasToken = token != (version & Long.MAX_VALUE);
    ByteWriter record =
        new ByteWriter(HEADER + (hasToken ? Long.BYTES : 0) + value.size()).putLong(version);
    long expiry = expiresAt == Lifetime.NEVER ? NO_EXPIRY : expiresAt;
    if (hasToken) {
      record.putLong(expiry | Long.MIN_VALUE).putLong(token);
    } else {
      record.putLong(expiry);
    }
    return record.raw(value).done();
  }

  /** Encodes the same value with another version and expiry. */
  public static Bytes withExpiry(Bytes record, long version, long expiresAt) {
    return encode(record, version, expiresAt, token(record));
  }

  /** Encodes a string that is that of {@code record}, if any, with a part replaced. */
  public static Bytes overwritten(Optional<Bytes> record, long version, int offset, byte[] part) {
    Bytes old = record.orElseGet(() -> encode(version, Lifetime.NEVER, Bytes.EMPTY));
    int start = startOfString(old);
    int length = old.size() - start;
    byte[] next = new byte[HEADER + Math.max(length, offset + part.length)];
    System.arraycopy(encode(version, expiresAt(old), Bytes.EMPTY).array(), 0, next, 0, HEADER);
    System.arraycopy(old.array(), start, next, HEADER, length);
    System.arraycopy(part, 0, next, HEADER + offset, part.length);
    return Bytes.of(next);
  }

  /** Where the value of a string begins. The first {@link #MAX_HEADER} bytes of the record tell. */
  public static int startOfString(Bytes record) {
    ByteReader from = ByteReader.of(record);
    if (from.readLong() < 0) {
      throw CommandError.wrongType();
    }
    return from.readLong() < 0 ? MAX_HEADER : HEADER;
  }

  /** Encodes the same value for another key. Its token is greater than all that the key had. */
  public static Bytes renamed(Bytes record, long version) {
    return encode(record, version, expiresAt(record), version);
  }

  /** Encodes a copy of a value that is not a string. Its elements have another id. */
  public static Bytes copied(Bytes record, long version, long id) {
    ElementsInfo of = elements(record).orElseThrow();
    ElementsInfo copy = new ElementsInfo(of.type(), id, of.size(), of.list(), of.times());
    return encode(version, expiresAt(record), version, copy);
  }

  private static Bytes encode(Bytes record, long version, long expiresAt, long token) {
    return elements(record)
        .map(elements -> encode(version, expiresAt, token, elements))
        .orElseGet(() -> encode(version, expiresAt, token, value(record)));
  }

  /** Grows with every new value of a key. */
  public static long token(Bytes record) {
    ByteReader from = ByteReader.of(record);
    long version = from.readLong() & Long.MAX_VALUE;
    return from.readLong() < 0 ? from.readLong() : version;
  }

  public static long version(Bytes record) {
    return ByteReader.of(record).readLong() & Long.MAX_VALUE;
  }

  public static boolean isString(Bytes record) {
    return ByteReader.of(record).readLong() >= 0;
  }

  public static DataType type(Bytes record) {
    return elements(record).map(ElementsInfo::type).orElse(DataType.STRING);
  }

  /** Empty if the value is a string. */
  public static Optional<ElementsInfo> elements(Bytes record) {
    ByteReader from = ByteReader.of(record);
    if (from.readLong() >= 0) {
      return Optional.empty();
    }
    skipExpiry(from);
    DataType type = from.readOneOf(TYPES);
    long id = from.readLong();
    long size = from.readLong();
    ListPlaces list =
        type == DataType.LIST
            ? new ListPlaces(from.readLong(), from.readLong(), from.readByte() == 1)
            : ListPlaces.NONE;
    FieldTimes times =
        from.atEnd()
            ? FieldTimes.NONE
            : new FieldTimes(from.readLong(), from.readLong(), from.readLong(), from.readLong());
    return Optional.of(new ElementsInfo(type, id, size, list, times));
  }

  /** When the first field of a hash expires; {@link Lifetime#NEVER} for all other values. */
  public static long firstFieldExpiry(Bytes record) {
    return hasFieldTimes(record)
        ? elements(record).orElseThrow().times().earliest()
        : Lifetime.NEVER;
  }

  private static boolean hasFieldTimes(Bytes record) {
    return record.size() >= FieldTimes.LEAST_RECORD && !isString(record);
  }

  /** Whether the value is a hash whose fields have all expired. */
  private static boolean hasLostAllFields(Bytes record, long now) {
    if (!hasFieldTimes(record)) {
      return false;
    }
    ElementsInfo hash = elements(record).orElseThrow();
    return hash.times().count() == hash.size() && hash.times().latest() < now;
  }

  public static long expiresAt(Bytes record) {
    ByteReader from = ByteReader.of(record);
    from.readLong();
    long expiresAt = from.readLong() & Long.MAX_VALUE;
    return expiresAt == NO_EXPIRY ? Lifetime.NEVER : expiresAt;
  }

  /** The value of a string. */
  public static Bytes value(Bytes record) {
    ByteReader from = ByteReader.of(record);
    if (from.readLong() < 0) {
      throw CommandError.wrongType();
    }
    skipExpiry(from);
    return from.readRest();
  }

  private static void skipExpiry(ByteReader from) {
    if (from.readLong() < 0) {
      from.readLong();
    }
  }

  /**
   * Returns whether the key exists at this time in the log. It still exists in the ms of its
   * expiry: times are rounded down, so its time to live may not be over yet.
   */
  public static boolean isAlive(Bytes record, long now) {
    return expiresAt(record) >= now && !hasLostAllFields(record, now);
  }

  /**
   * The share of one key in the digest of the state. The digest is the sum of all shares, so it
   * does not depend on the order of keys, and a share can be subtracted again.
   */
  public static long digest(Bytes key, Bytes record) {
    return Hash64.mix(Hash64.mix(0, key), record);
  }
}
