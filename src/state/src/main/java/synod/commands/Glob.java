package synod.commands;

import java.util.Arrays;
import java.util.Optional;
import synod.base.Bytes;

/**
 * Patterns as in {@code KEYS}: {@code *} stands for any bytes, {@code ?} for one, {@code [a-c]} and
 * {@code [^a-c]} for one of a set, and a backslash takes away the meaning of the next byte.
 */
public final class Glob {
  /** How often a match may compare each byte of its text at any rate. Few patterns need more. */
  private static final int EACH = 64;

  /** A longer text counts as this long for {@link #EACH}, and gets one pass over the rest. */
  static final int LONG_TEXT = 1 << 20;

  /**
   * How many bytes all matches of one pattern may compare besides. Texts of many KB that nearly
   * match would keep a replica busy for minutes, and it does nothing else meanwhile.
   */
  public static final long MAX = 50_000_000;

  /** The bytes that begin an item with a meaning of its own. */
  private static final byte[] SPECIAL = {'*', '?', '[', '\\'};

  private final byte[] pattern;
  private final int longText;
  private long left;
  private long compared;

  /** The position of the first item that the last text did not get past. */
  private int reached;

  /** The least byte above that item's which the text has offered in its place, or else 0xff. */
  private int offered;

  public Glob(Bytes pattern) {
    this(pattern, MAX, LONG_TEXT);
  }

  /** With other bounds than {@link #MAX} and {@link #LONG_TEXT}. */
  public Glob(Bytes pattern, long most, int longText) {
    this.longText = longText;
    this.pattern = pattern.array();
    this.left = most;
  }

  /** For a command, which must call {@link #check} after the last match. */
  public static Glob of(Bytes pattern, Database database) {
    return database.dialect().glob(pattern, database);
  }

  /**
   * The bytes before the first special one. Each text that the pattern matches begins with them.
   */
  public static Bytes literalStart(Bytes pattern) {
    int end = 0;
    while (end < pattern.size() && "*?[\\".indexOf(pattern.array()[end]) < 0) {
      end++;
    }
    return Bytes.of(Arrays.copyOf(pattern.array(), end));
  }

  /** How many bytes all matches so far have compared. */
  public long compared() {
    return compared;
  }

  /** Refuses a command whose pattern has compared too much, since it may have missed matches. */
  public void check() {
    if (left <= 0) {
      throw RefusalCode.PATTERN_STEPS.error();
    }
  }

  /**
   * After a mismatch only the last {@code *} is tried again, one byte further: an earlier one would
   * find nothing more. So the time is bounded by the product of both lengths, and by {@link #MAX}.
   */
  public boolean matches(Bytes text) {
    byte[] bytes = text.array();
    int at = 0;
    int in = 0;
    int star = -1;
    int retry = 0;
    reached = -1;
    int often = Math.min(bytes.length, longText);
    long free = (long) EACH * often + (bytes.length - often);
    while (in < bytes.length) {
      int step = at < pattern.length && pattern[at] == '[' ? endOfSet(at) - at : 1;
      free -= step;
      compared += step;
      if (free < 0) {
        left += free;
        free = 0;
        if (left <= 0) {
          reached = pattern.length;
          return false;
        }
      }
      if (at < pattern.length && pattern[at] == '*') {
        star = at++;
        retry = in;
      } else if (at < pattern.length && matchesOne(at, bytes[in])) {
        at = after(at);
        in++;
      } else {
        stopsAt(at, bytes[in] & 0xff);
        if (star < 0) {
          return false;
        }
        at = star + 1;
        in = ++retry;
      }
    }
    while (at < pattern.length && pattern[at] == '*') {
      at++;
    }
    stopsAt(at, 0xff);
    return at == pattern.length;
  }

  private void stopsAt(int at, int value) {
    if (at > reached) {
      reached = at;
      offered = 0xff;
    }
    if (at == reached && at < pattern.length && value > (pattern[at] & 0xff)) {
      offered = Math.min(offered, value);
    }
  }

  /**
   * Tells a search through sorted patterns where to go on after {@link #matches}. No pattern
   * between this one and the result matches that text, since each fails at the same item. So {@code
   * news:1} is compared with only one of thousands of patterns such as {@code *:room:17}.
   *
   * @return greater than this pattern; empty if the very next one may match
   */
  public Optional<Bytes> nextCandidate() {
    if (reached >= pattern.length) {
      return Optional.empty();
    }
    boolean isLiteral = pattern[reached] != '[' && pattern[reached] != '\\';
    int end = after(reached);
    int last = pattern[end - 1] & 0xff;
    // A set or an escape that ends the pattern may be incomplete, and go on in a longer one.
    if (last == 0xff || (!isLiteral && end == pattern.length)) {
      return Optional.empty();
    }
    int next = isLiteral ? offered : last + 1;
    for (byte special : SPECIAL) {
      next = special > last ? Math.min(next, special) : next;
    }
    byte[] candidate = Arrays.copyOf(pattern, end);
    candidate[end - 1] = (byte) next;
    return Optional.of(Bytes.of(candidate));
  }

  /** The position after the item at this one. */
  private int after(int at) {
    if (pattern[at] == '\\' && at + 1 < pattern.length) {
      return at + 2;
    }
    return pattern[at] == '[' ? Math.min(pattern.length, endOfSet(at) + 1) : at + 1;
  }

  /** The position of the closing bracket, or the end of the pattern. */
  private int endOfSet(int at) {
    int end = at + 1;
    while (end < pattern.length && pattern[end] != ']') {
      end += pattern[end] == '\\' ? 2 : 1;
    }
    return Math.min(end, pattern.length);
  }

  private boolean matchesOne(int at, byte value) {
    return switch (pattern[at]) {
      case '?' -> true;
      case '[' -> isInSet(at, value & 0xff);
      case '\\' -> pattern[Math.min(at + 1, pattern.length - 1)] == value;
      default -> pattern[at] == value;
    };
  }

  private boolean isInSet(int at, int value) {
    int end = endOfSet(at);
    boolean inverted = at + 1 < end && pattern[at + 1] == '^';
    boolean found = false;
    for (int i = at + (inverted ? 2 : 1); i < end; i++) {
      if (pattern[i] == '\\' && i + 1 < end) {
        i++;
        found |= (pattern[i] & 0xff) == value;
      } else if (i + 2 < end && pattern[i + 1] == '-') {
        int low = Math.min(pattern[i] & 0xff, pattern[i + 2] & 0xff);
        int high = Math.max(pattern[i] & 0xff, pattern[i + 2] & 0xff);
        found |= value >= low && value <= high;
        i += 2;
      } else {
        found |= (pattern[i] & 0xff) == value;
      }
    }
    return found != inverted;
  }
}
