package synod.commands.dump;

/** Finds the end of values in an RDB file that Synod has no type for. */
final class ForeignValues {
  /** The type of a value of a module. Its id comes first. */
  static final int MODULE = 7;

  /** The same in previews of Redis 4. Only the module can find the end of such a value. */
  static final int OLD_MODULE = 6;

  /** The type of an array of Redis 8.8. */
  static final int ARRAY = 28;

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

  /** Each number or string of a module has its kind before it, and 0 ends them. */
  static void skipOfModule(RdbInput in) {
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
