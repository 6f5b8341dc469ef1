package synod.tools.console.keys;

/** Keys in patterns and in sentences. */
public final class KeyText {
  private KeyText() {}

  /** A prefix as a pattern that matches nothing else. */
  public static String escaped(String prefix) {
    return prefix.replaceAll("([*?\\[\\]\\\\^])", "\\\\$1");
  }

  /** Returns "1 key", "2 keys", and so on. */
  public static String counted(long keys) {
    return keys + (keys == 1 ? " key" : " keys");
  }
}
