package synod.store.tables;

import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database.DataType;
import synod.commands.Expiry;
import synod.commands.Lifetime;
import synod.commands.Slice;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.tables.ElementsInfo.FieldTimes;
import synod.store.tables.ElementsInfo.Form;

/**
 * The record of a key in {@link Table#DATA}.
 *
 * <pre>
 *   version     8 bytes   of the last change; the highest bit is set unless the value is a string
 *   expiry      8 bytes   time in the log in ms, 0 if the key does not expire; the highest bit is
 *                         set if a mark or a fencing token follows
 *   mark        1 byte    only with a time of day, a lock or a sum: 0x80, plus 1 if a token
 *                         follows, plus 2 for a lock, plus 4 if the digest has the {@link WordSum}
 *                         of the value. No token begins with such a byte
 *   time of day varint    only with a mark: of the expiry, in ms since 1970; 0 if there is none
 *   token       8 bytes   only if it is not the version
 *   value                 the bytes of a string, or else an {@link ElementsInfo}
 * </pre>
 *
 * <p>The version is that of the command, from the {@link VersionCounter}. The slot is not enough: a
 * client that learned its version could overwrite a later change of the same slot without having
 * seen it.
 *
 * <p>The fencing token is the version that wrote the string or the first of the elements. Later
 * changes of the expiry and of elements give the key a new version and keep the token.
 */
public final class StoredValue {
  /** Enough to number the commands of the largest batch. */
  public static final int POSITION_BITS = 20;

  private static final int HEADER = 2 * Long.BYTES;

  /** The most bytes before the value. */
  public static final int MAX_HEADER =
      HEADER + 1 + ByteWriter.varintSize(Long.MAX_VALUE) + Long.BYTES;

  private static final long NO_EXPIRY = 0;
  private static final int MARK = 0x80;
  private static final int MARK_OF_TOKEN = 1;
  private static final int MARK_OF_LOCK = 2;
  private static final int MARK_OF_SUM = 4;

  /** A shorter record has no fields that expire, so it need not be decoded to find that out. */
  private static final int MIN_WITH_FIELD_TIMES = HEADER + 1 + 2 * Long.BYTES + FieldTimes.BYTES;

  private StoredValue() {}

  /**
   * Begins a record with its header.
   *
   * @param version with the highest bit as in the record
   */
  private static ByteWriter begin(
      long version, Expiry expiry, long token, int marks, int valueBytes) {
    boolean hasToken = token != (version & Long.MAX_VALUE);
    int more = hasToken ? Long.BYTES : 0;
    boolean hasMark = marks != 0 || expiry.hasTimeOfDay();
    more += hasMark ? 1 + ByteWriter.varintSize(expiry.timeOfDay()) : 0;
    long at = expiry.isNever() ? NO_EXPIRY : expiry.at();
    ByteWriter record = new ByteWriter(HEADER + more + valueBytes);
    record.putLong(version).putLong(more > 0 ? at | Long.MIN_VALUE : at);
    if (hasMark) {
      record.putByte(MARK + (hasToken ? MARK_OF_TOKEN : 0) + marks);
      record.varint(expiry.timeOfDay());
    }
    return hasToken ? record.putLong(token) : record;
  }

  /** The mark of a record. Without one: {@link #MARK_OF_TOKEN} if a token follows, or else 0. */
  private static int marks(byte[] record) {
    boolean hasMore = record.length > Long.BYTES && record[Long.BYTES] < 0;
    if (record.length < HEADER + (hasMore ? 1 : 0)) {
      throw truncated(record);
    }
    if (!hasMore) {
      return 0;
    }
    return record[HEADER] < 0 ? record[HEADER] & 0xff : MARK_OF_TOKEN;
  }

  /** Skips the header without decoding it. A command reads single fields of it many times. */
  private static int startOfValue(byte[] record) {
    int marks = marks(record);
    int at = HEADER;
    if (marks >= MARK) {
      // The mark has its highest bit set, like each byte of the varint but the last.
      while (at < record.length && record[at] < 0) {
        at++;
      }
      at++;
    }
    at += (marks & MARK_OF_TOKEN) != 0 ? Long.BYTES : 0;
    if (at > record.length) {
      throw truncated(record);
    }
    return at;
  }

  private static ByteReader atValue(Bytes record) {
    byte[] array = record.array();
    return ByteReader.of(array, startOfValue(array), array.length);
  }

  private static MalformedException truncated(byte[] record) {
    return new MalformedException("the record of a key is truncated at byte " + record.length);
  }

  /** A version of an old level, or the id of some elements. Positions begin at 0. */
  public static long version(long slot, int position) {
    return (slot << POSITION_BITS) + position;
  }

  /** The slot in which an old level has given a version. */
  public static long slotOf(long version) {
    return version >> POSITION_BITS;
  }

  /** The version of changes between a slot and the one before it. No command has it. */
  public static long versionBefore(long slot) {
    return version(slot, 0) - 1;
  }

  /** Encodes a string. */
  public static Bytes encode(long version, Expiry expiry, Bytes value) {
    return encode(version, expiry, version, value);
  }

  /** Encodes a collection. {@code packed} has the parts of its {@link ElementsInfo#packed}. */
  public static Bytes encode(
      long version, Expiry expiry, long token, ElementsInfo elements, Slice... packed) {
    int bytes = elements.bytesBeforePacked() + Slice.sizeOf(packed);
    return elements
        .writeUpToPacked(begin(version | Long.MIN_VALUE, expiry, token, 0, bytes))
        .raw(packed)
        .done();
  }

  /** Encodes other elements with the expiry and the token of a record. */
  public static Bytes withElements(
      Bytes record, long version, ElementsInfo elements, Slice... packed) {
    return encode(version, expiry(record), token(record), elements, packed);
  }

  private static Bytes encode(long version, Expiry expiry, long token, Bytes value) {
    return begin(version, expiry, token, 0, value.size()).raw(value).done();
  }

  /** Encodes the same value with another version and expiry. */
  public static Bytes withExpiry(Bytes record, long version, Expiry expiry) {
    return withHeader(record, version, expiry, token(record), marks(record.array()) & MARK_OF_LOCK);
  }

  /** Encodes the same record with an expiry that is so many ms later. */
  public static Bytes postponed(Bytes record, long ms) {
    int marks = marks(record.array()) & (MARK_OF_LOCK | MARK_OF_SUM);
    return withHeader(record, version(record), expiry(record).plus(ms), token(record), marks);
  }

  /** Encodes a lock: a string that is never evicted, until it gets another value or name. */
  public static Bytes lock(long version, Expiry expiry, long token, Bytes owner) {
    return begin(version, expiry, token, MARK_OF_LOCK, owner.size()).raw(owner).done();
  }

  public static boolean isLock(Bytes record) {
    return (marks(record.array()) & MARK_OF_LOCK) != 0;
  }

  /** Encodes the string of a record with a part replaced. */
  static Bytes overwritten(Bytes old, long version, int offset, byte[] part) {
    int start = startOfString(old);
    int length = old.size() - start;
    Bytes header = encode(version, expiry(old), Bytes.EMPTY);
    byte[] next =
        Arrays.copyOf(header.array(), header.size() + Math.max(length, offset + part.length));
    System.arraycopy(old.array(), start, next, header.size(), length);
    System.arraycopy(part, 0, next, header.size() + offset, part.length);
    return Bytes.of(next);
  }

  /** The record of a string up to its value. */
  public static Bytes header(long version, Expiry expiry, long token) {
    return encode(version, expiry, token, Bytes.EMPTY);
  }

  /**
   * Marks the header of a long string as hashed by its {@link WordSum}. Each record tells how it is
   * hashed, so an upgrade need not stop all replicas to hash their long strings again.
   *
   * <p>The first change of a string that was written before level 11 hashes the whole string.
   */
  public static Bytes summed(Bytes header) {
    int marks = MARK_OF_SUM + (isLock(header) ? MARK_OF_LOCK : 0);
    return begin(version(header), expiry(header), token(header), marks, 0).done();
  }

  /** Whether the record of a long string that begins at this index has that mark. */
  static boolean isSummed(byte[] array, int from) {
    return array[from] >= 0
        && array[from + Long.BYTES] < 0
        && (array[from + HEADER] & (MARK | MARK_OF_SUM)) == (MARK | MARK_OF_SUM);
  }

  /** The header of the record in a range of an array, if it is a long string with that mark. */
  static Optional<Bytes> summedHeader(byte[] array, int from, int to) {
    if (to - from <= LongValue.PAGE || !isSummed(array, from)) {
      return Optional.empty();
    }
    byte[] first = Arrays.copyOfRange(array, from, from + MAX_HEADER);
    return Optional.of(Bytes.of(Arrays.copyOf(first, startOfValue(first))));
  }

  /** Where the value of a string begins. It needs only the first {@link #MAX_HEADER} bytes. */
  public static int startOfString(Bytes record) {
    if (!isString(record)) {
      throw CommandError.wrongType();
    }
    return startOfValue(record.array());
  }

  /** Encodes the same value for another key. Its token is greater than all that the key had. */
  public static Bytes renamed(Bytes record, long version) {
    return withHeader(record, version, expiry(record), version, 0);
  }

  /** Encodes a copy of a value that is not a string. Its elements have another id. */
  public static Bytes copied(Bytes record, long version, long id) {
    ElementsInfo of = elements(record).orElseThrow();
    return encode(version, expiry(record), version, of.with(id, of.size()), of.packed());
  }

  private static Bytes withHeader(
      Bytes record, long version, Expiry expiry, long token, int marks) {
    Bytes value = atValue(record).readRest();
    long withType = isString(record) ? version : version | Long.MIN_VALUE;
    return begin(withType, expiry, token, marks, value.size()).raw(value).done();
  }

  /** Grows with every new value of a key. */
  public static long token(Bytes record) {
    byte[] array = record.array();
    return (marks(array) & MARK_OF_TOKEN) == 0
        ? version(record)
        : ByteReader.longAt(record, startOfValue(array) - Long.BYTES);
  }

  public static long version(Bytes record) {
    return ByteReader.longAt(record, 0) & Long.MAX_VALUE;
  }

  public static boolean isString(Bytes record) {
    byte[] array = record.array();
    if (array.length < Long.BYTES) {
      throw truncated(array);
    }
    return array[0] >= 0;
  }

  public static DataType type(Bytes record) {
    return isString(record) ? DataType.STRING : ElementsInfo.typeOf(kind(record) & 0xff);
  }

  /** Empty if the value is a string. */
  public static Optional<ElementsInfo> elements(Bytes record) {
    return isString(record) ? Optional.empty() : Optional.of(ElementsInfo.read(atValue(record)));
  }

  /** The id of a collection that has records of its own. */
  public static OptionalLong idOfRecords(Bytes record) {
    long id = elements(record).map(ElementsInfo::id).orElse(ElementsInfo.NO_ID);
    return id == ElementsInfo.NO_ID ? OptionalLong.empty() : OptionalLong.of(id);
  }

  /** Whether the value is a collection in a {@linkplain Form#isPacked packed form}. */
  static boolean isPacked(Bytes record) {
    return !isString(record) && ElementsInfo.isPacked(kind(record));
  }

  /** The same for the record in a range of an array. It must be longer than any header. */
  static boolean isPacked(byte[] array, int from) {
    return array[from] < 0
        && isPacked(Bytes.of(Arrays.copyOfRange(array, from, from + MAX_HEADER + 1)));
  }

  /** Whether the value is a collection in the form {@link Form#OLD}. */
  public static boolean isOldCollection(Bytes record) {
    return !isString(record) && ElementsInfo.isOld(kind(record));
  }

  private static byte kind(Bytes collection) {
    byte[] array = collection.array();
    int at = startOfValue(array);
    if (at == array.length) {
      throw truncated(array);
    }
    return array[at];
  }

  /** The record of a collection up to its type. */
  static Bytes upToType(Bytes record) {
    return Bytes.of(Arrays.copyOf(record.array(), startOfValue(record.array()) + 1));
  }

  /** When the first field of a hash expires; {@link Lifetime#NEVER} for all other values. */
  public static long firstFieldExpiry(Bytes record) {
    return mayHaveFieldTimes(record)
        ? elements(record).orElseThrow().times().earliest()
        : Lifetime.NEVER;
  }

  /** False if the value certainly has no fields that expire. */
  static boolean mayHaveFieldTimes(Bytes record) {
    return record.size() >= MIN_WITH_FIELD_TIMES && !isString(record) && !isPacked(record);
  }

  /** Whether the value is a hash whose fields have all expired. */
  private static boolean hasLostAllFields(Bytes record, long now) {
    if (!mayHaveFieldTimes(record)) {
      return false;
    }
    ElementsInfo hash = elements(record).orElseThrow();
    return hash.times().count() == hash.size() && hash.times().latest() < now;
  }

  public static Expiry expiry(Bytes record) {
    byte[] array = record.array();
    long at = expiresAt(record);
    if (marks(array) >= MARK) {
      return new Expiry(at, ByteReader.of(array, HEADER + 1, array.length).readVarint());
    }
    return at == Lifetime.NEVER ? Expiry.NONE : Expiry.inLog(at);
  }

  /** The time in the log of {@link #expiry}. */
  public static long expiresAt(Bytes record) {
    long at = ByteReader.longAt(record, Long.BYTES) & Long.MAX_VALUE;
    return at == NO_EXPIRY ? Lifetime.NEVER : at;
  }

  /** The value of a string. */
  public static Bytes value(Bytes record) {
    return Bytes.of(Arrays.copyOfRange(record.array(), startOfString(record), record.size()));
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
    return Hash64.mixRecord(Hash64.mix(0, key), record.array(), 0, record.size());
  }
}
