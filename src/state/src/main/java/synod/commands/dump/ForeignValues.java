package synod.commands.dump;

import java.util.List;
import java.util.stream.Gatherers;
import synod.base.Bytes;

/** Finds the end of values that Synod has no type for, and of what modules keep with a key. */
final class ForeignValues {
  /** The type of a value of a module. Its id comes first. */
  static final int MODULE = 7;

  /** The same in previews of Redis 4. Only the module can find the end of such a value. */
  static final int OLD_MODULE = 6;

  /** The type of an array of Redis 8.8. */
  static final int ARRAY = 28;

  /** The types of Redis 8.12: a compressed bitmap, and two sets whose members can expire. */
  static final int BITMAP = 33;

  static final int PACKED_SET_WITH_TIMES = 34;
  static final int SET_WITH_TIMES = 35;

  /** Stands before the type of a key of Redis for which modules keep data. */
  static final int KEY_METADATA = 243;

  private static final String ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  private static final int BITS_PER_LETTER = 6;
  private static final int VERSION_BITS = 10;

  private ForeignValues() {}

  /** An id has nine letters, which {@code TYPE} shows, and a version. */
  static String moduleName(long id) {
    StringBuilder name = new StringBuilder();
    for (int at = Long.SIZE - BITS_PER_LETTER; at >= VERSION_BITS; at -= BITS_PER_LETTER) {
      name.append(ALPHABET.charAt((int) (id >>> at) & 0x3f));
    }
    return name.toString();
  }

  /**
   * The number of elements; 1 and the place of the last insertion, or 0; and for each element its
   * place, its kind and its content. Kinds 1 and 2 are numbers.
   */
  static void skipArray(RdbInput in) {
    long count = in.length();
    long hasInserted = in.length();
    PayloadInput.check(hasInserted <= 1);
    in.skipNumbers((int) hasInserted);
    for (long left = count; left > 0; left--) {
      in.skipNumbers(1);
      long kind = in.length();
      PayloadInput.check(kind <= 3);
      if (kind == 1 || kind == 2) {
        in.skip(Long.BYTES);
      } else {
        in.skipString();
      }
    }
  }

  /** Its length in bytes, and a string with the bits. */
  static void skipBitmap(RdbInput in) {
    in.skipNumbers(1);
    in.skipString();
  }

  static boolean isSetWithTimes(int type) {
    return type == PACKED_SET_WITH_TIMES || type == SET_WITH_TIMES;
  }

  /**
   * Both types begin with the earliest time. A listpack has each member before its time, or before
   * 0, and keeps its type when no time is left. The other type has a time before each member, and
   * at least one member expires.
   */
  static <E extends Exception> void readSetWithTimes(RdbInput in, int type, RdbItem.Parts<E> parts)
      throws E {
    RdbItem.Part expiring = new RdbItem.Foreign(ForeignProperty.EXPIRING_MEMBERS);
    in.skip(Long.BYTES);
    if (type == SET_WITH_TIMES) {
      for (long left = in.length(); left > 0; left--) {
        in.skipNumbers(1);
        in.skipString();
      }
      parts.accept(expiring);
      return;
    }
    List<List<Bytes>> pairs =
        in.unpacked(Packed::listpack).stream().gather(Gatherers.windowFixed(2)).toList();
    PayloadInput.check(pairs.isEmpty() || pairs.getLast().size() == 2);
    if (pairs.stream().anyMatch(pair -> !pair.getLast().utf8().equals("0"))) {
      parts.accept(expiring);
      return;
    }
    Pieces<E> set = new Pieces<>(in, parts);
    set.addMembers(pairs.stream().map(List::getFirst).toList());
    set.flush();
  }

  /**
   * For each class of metadata four bytes, and values as of a module. With the lowest bit of the
   * first byte, the module lets a server ignore the class. Returns whether all classes allow that.
   */
  static boolean skipMetadata(ValueInput in) {
    boolean isOptional = true;
    for (long left = in.length(); left > 0; left--) {
      isOptional &= (in.readSigned(Integer.BYTES) & 1) == 1;
      skipOfModule(in);
    }
    return isOptional;
  }

  /** Each number or string of a module has its kind before it, and 0 ends them. */
  static void skipOfModule(ValueInput in) {
    for (long kind = in.length(); kind != 0; kind = in.length()) {
      if (kind == 1 || kind == 2) {
        in.skipNumbers(1);
      } else if (kind == 3 || kind == 4) {
        in.skip(kind == 3 ? Float.BYTES : Double.BYTES);
      } else {
        PayloadInput.check(kind == 5);
        in.skipString();
      }
    }
  }
}
