package synod.store.tables;

import java.util.List;
import synod.commands.Database.DataType;
import synod.commands.Lifetime;
import synod.commands.Slice;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;

/**
 * What the record of a key holds of a value that is not a string, behind the header of {@link
 * StoredValue}.
 *
 * <pre>
 *   kind        1 byte    the position in {@link DataType}, plus 16 times that in {@link Form}
 *   in a packed form:
 *     id        varint    of its records in {@code ElementTables}; 0 if it has none
 *     size      varint
 *     packed              the rest of the record; its type defines it
 *   in the other forms:
 *     id        8 bytes
 *     size      8 bytes
 *     first     8 bytes   only for a list, as the next two: the place of the first item
 *     last      8 bytes   the place of the last item
 *     even      1 byte    1 if every two neighbours are equally far from each other
 *     count     8 bytes   only for a hash with fields that expire, as the next three: their number
 *     earliest  8 bytes   the first of their times
 *     latest    8 bytes   the last of their times
 *     checksum  8 bytes   of these fields with their times
 * </pre>
 *
 * @param size the number of elements. A stream counts its records in {@link Table#ELEMENTS}
 * @param list where the items of an unpacked list are; else {@link ListPlaces#NONE}
 * @param times when the fields of a hash expire; {@link FieldTimes#NONE} for other types
 * @param packed empty unless the form is packed
 */
public record ElementsInfo(
    DataType type, Form form, long id, long size, ListPlaces list, FieldTimes times, Slice packed) {
  /** The id of a value that has no records of its own. */
  public static final long NO_ID = 0;

  private static final List<DataType> TYPES = List.of(DataType.values());
  private static final List<Form> FORMS = List.of(Form.values());
  private static final int FORM_SHIFT = 4;
  private static final int FIRST_PACKED_KIND = FORMS.indexOf(Form.PACKED) << FORM_SHIFT;

  /** How the elements are stored. The order is a part of the format. */
  public enum Form {
    /** A record for each element, as all values have below level 14. */
    OLD,
    /** The same for a hash, set or sorted set that has exceeded the limits of the next two. */
    LARGE,
    /** All elements are in the record of the key. A list or stream has only its ends there. */
    PACKED,
    /** The same for a set of integers. */
    INTEGERS;

    public boolean isPacked() {
      return this == PACKED || this == INTEGERS;
    }
  }

  /**
   * The fields of a hash that expire: see {@code StoredFieldTimes}.
   *
   * @param checksum brings their times into the digest of the state
   */
  public record FieldTimes(long count, long earliest, long latest, long checksum) {
    public static final FieldTimes NONE = new FieldTimes(0, Lifetime.NEVER, 0, 0);

    static final int BYTES = 4 * Long.BYTES;
  }

  /** The places of the items of a list: see {@code StoredList}. */
  public record ListPlaces(long first, long last, boolean isEven) {
    public static final ListPlaces NONE = new ListPlaces(0, 0, true);

    public static final int BYTES = 2 * Long.BYTES + 1;

    public static ListPlaces read(ByteReader from) {
      return new ListPlaces(from.readLong(), from.readLong(), from.readByte() == 1);
    }

    public void write(ByteWriter to) {
      to.putLong(first).putLong(last).putByte(isEven ? 1 : 0);
    }
  }

  /** A value without elements. */
  public static ElementsInfo empty(DataType type, Form form) {
    return new ElementsInfo(type, form, NO_ID, 0, ListPlaces.NONE, FieldTimes.NONE, Slice.EMPTY);
  }

  public ElementsInfo with(long otherId, long otherSize) {
    return new ElementsInfo(type, form, otherId, otherSize, list, times, packed);
  }

  public ElementsInfo with(ListPlaces others) {
    return new ElementsInfo(type, form, id, size, others, times, packed);
  }

  public ElementsInfo with(FieldTimes others) {
    return new ElementsInfo(type, form, id, size, list, others, packed);
  }

  public ElementsInfo with(Form other, Slice otherPacked) {
    return new ElementsInfo(type, other, id, size, list, times, otherPacked);
  }

  // ---------------------------------------------------------------- bytes

  /** Whether a value that begins with this byte has a packed form. */
  static boolean isPacked(byte kind) {
    return kind >= FIRST_PACKED_KIND;
  }

  /** Whether it has the form {@link Form#OLD}. */
  static boolean isOld(byte kind) {
    return kind >> FORM_SHIFT == 0;
  }

  static DataType typeOf(int kind) {
    return oneOf(TYPES, kind % (1 << FORM_SHIFT));
  }

  private static <E> E oneOf(List<E> all, int position) {
    if (position >= all.size()) {
      throw new MalformedException("position " + position + " in a list of " + all.size());
    }
    return all.get(position);
  }

  static ElementsInfo read(ByteReader from) {
    int kind = from.readByte();
    DataType type = typeOf(kind);
    Form form = oneOf(FORMS, kind >> FORM_SHIFT);
    if (form.isPacked()) {
      long id = from.readVarint();
      long size = from.readVarint();
      return new ElementsInfo(
          type, form, id, size, ListPlaces.NONE, FieldTimes.NONE, from.readSlice(from.remaining()));
    }
    long id = from.readLong();
    long size = from.readLong();
    ListPlaces list = type == DataType.LIST ? ListPlaces.read(from) : ListPlaces.NONE;
    FieldTimes times =
        from.atEnd()
            ? FieldTimes.NONE
            : new FieldTimes(from.readLong(), from.readLong(), from.readLong(), from.readLong());
    return new ElementsInfo(type, form, id, size, list, times, Slice.EMPTY);
  }

  int bytesBeforePacked() {
    if (form.isPacked()) {
      return 1 + ByteWriter.varintSize(id) + ByteWriter.varintSize(size);
    }
    int more = type == DataType.LIST ? ListPlaces.BYTES : times.count() > 0 ? FieldTimes.BYTES : 0;
    return 1 + 2 * Long.BYTES + more;
  }

  @SuppressWarnings("EnumOrdinal") // both orders are a part of the format
  ByteWriter writeUpToPacked(ByteWriter to) {
    to.putByte(type.ordinal() + (form.ordinal() << FORM_SHIFT));
    if (form.isPacked()) {
      return to.varint(id).varint(size);
    }
    to.putLong(id).putLong(size);
    if (type == DataType.LIST) {
      list.write(to);
    } else if (times.count() > 0) {
      to.putLong(times.count()).putLong(times.earliest()).putLong(times.latest());
      to.putLong(times.checksum());
    }
    return to;
  }
}
