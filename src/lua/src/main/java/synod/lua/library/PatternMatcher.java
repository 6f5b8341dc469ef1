package synod.lua.library;

import java.util.Arrays;
import synod.base.Bytes;
import synod.lua.LuaException;
import synod.lua.LuaRun;

/** Matches one string against one pattern of Lua, by backtracking. */
final class PatternMatcher {
  private static final int MAX_CAPTURES = 32;

  /** Lengths of captures that are not strings. */
  private static final int OPEN = -1;

  private static final int POSITION = -2;

  /** Frames of Java for each level of backtracking. */
  private static final int FRAMES = 2;

  private final LuaRun run;
  private final byte[] source;
  private final byte[] pattern;
  private final int[] starts = new int[MAX_CAPTURES];
  private final int[] lengths = new int[MAX_CAPTURES];
  private int captures;

  private final CharacterClasses classes;
  private final boolean isAnchored;

  /** A {@code ^} at the start of the pattern is an anchor only if the caller allows it. */
  PatternMatcher(LuaRun run, Bytes source, Bytes pattern, boolean allowsAnchor) {
    run.charge(run.prices().scripts().match() + pattern.size() / 16);
    this.run = run;
    this.source = source.array();
    this.pattern = pattern.array();
    this.classes = new CharacterClasses(run, pattern.array());
    this.isAnchored = allowsAnchor && pattern.size() > 0 && pattern.array()[0] == '^';
  }

  boolean isAnchored() {
    return isAnchored;
  }

  /** The end of the match that begins here, or -1 if there is none. */
  int match(int start) {
    run.charge(1);
    captures = 0;
    return match(start, isAnchored ? 1 : 0);
  }

  private int match(int start, int from) {
    run.enter(FRAMES);
    try {
      int at = start;
      int item = from;
      while (item < pattern.length) {
        run.step(1);
        int next = item + 1 < pattern.length ? pattern[item + 1] : 0;
        if (pattern[item] == '(') {
          return openCapture(at, item + 1);
        } else if (pattern[item] == ')') {
          return closeCapture(at, item + 1);
        } else if (pattern[item] == '$' && item + 1 == pattern.length) {
          return at == source.length ? at : -1;
        } else if (pattern[item] == '%'
            && (next == 'b' || next == 'f' || CharacterClasses.isDigit(next))) {
          int end = matchSpecial(at, item + 1);
          if (end < 0) {
            return -1;
          }
          at = end;
          item = next == 'b' ? item + 4 : next == 'f' ? classes.end(item + 2) : item + 2;
          continue;
        }
        int end = classes.end(item);
        boolean matches = matches(at, item, end);
        switch (end < pattern.length ? pattern[end] : 0) {
          case '?' -> {
            int rest = matches ? match(at + 1, end + 1) : -1;
            if (rest >= 0) {
              return rest;
            }
            item = end + 1;
          }
          case '*' -> {
            return matchMost(at, item, end);
          }
          case '+' -> {
            return matches ? matchMost(at + 1, item, end) : -1;
          }
          case '-' -> {
            return matchLeast(at, item, end);
          }
          default -> {
            if (!matches) {
              return -1;
            }
            at++;
            item = end;
          }
        }
      }
      return at;
    } finally {
      run.leave(FRAMES);
    }
  }

  private int matchMost(int start, int item, int end) {
    int at = start;
    while (matches(at, item, end)) {
      at++;
    }
    run.step(at - start);
    for (; at >= start; at--) {
      int result = match(at, end + 1);
      if (result >= 0) {
        return result;
      }
    }
    return -1;
  }

  private int matchLeast(int start, int item, int end) {
    for (int at = start; ; at++) {
      int result = match(at, end + 1);
      if (result >= 0) {
        return result;
      }
      if (!matches(at, item, end)) {
        return -1;
      }
    }
  }

  private int openCapture(int at, int item) {
    if (captures == MAX_CAPTURES) {
      throw LuaException.message("too many captures");
    }
    boolean isPosition = item < pattern.length && pattern[item] == ')';
    starts[captures] = at;
    lengths[captures] = isPosition ? POSITION : OPEN;
    captures++;
    int result = match(at, isPosition ? item + 1 : item);
    captures -= result < 0 ? 1 : 0;
    return result;
  }

  private int closeCapture(int at, int item) {
    int capture = captures - 1;
    while (capture >= 0 && lengths[capture] != OPEN) {
      capture--;
    }
    if (capture < 0) {
      throw LuaException.message("invalid pattern capture");
    }
    lengths[capture] = at - starts[capture];
    int result = match(at, item);
    if (result < 0) {
      lengths[capture] = OPEN;
    }
    return result;
  }

  /** Matches {@code %b()}, {@code %f[set]} or {@code %1}; returns where the match ends. */
  private int matchSpecial(int at, int letter) {
    if (pattern[letter] == 'b') {
      return matchBalanced(at, letter + 1);
    }
    if (pattern[letter] != 'f') {
      return matchCapture(at, pattern[letter] - '1');
    }
    if (letter + 1 >= pattern.length || pattern[letter + 1] != '[') {
      throw LuaException.message("missing '[' after '%f' in pattern");
    }
    int end = classes.end(letter + 1);
    int before = at == 0 ? 0 : source[at - 1] & 0xff;
    int after = at == source.length ? 0 : source[at] & 0xff;
    boolean isFrontier =
        !classes.isInSet(before, letter + 1, end) && classes.isInSet(after, letter + 1, end);
    return isFrontier ? at : -1;
  }

  private int matchBalanced(int start, int item) {
    if (item + 1 >= pattern.length) {
      throw LuaException.message("unbalanced pattern");
    }
    if (start == source.length || source[start] != pattern[item]) {
      return -1;
    }
    int depth = 1;
    for (int at = start + 1; at < source.length; at++) {
      run.step(1);
      if (source[at] == pattern[item + 1]) {
        depth--;
        if (depth == 0) {
          return at + 1;
        }
      } else if (source[at] == pattern[item]) {
        depth++;
      }
    }
    return -1;
  }

  private int matchCapture(int at, int capture) {
    if (capture < 0 || capture >= captures || lengths[capture] == OPEN) {
      throw LuaException.message("invalid capture index");
    }
    int length = Math.max(0, lengths[capture]);
    run.step(length);
    boolean isSame =
        source.length - at >= length
            && Arrays.equals(
                source, starts[capture], starts[capture] + length, source, at, at + length);
    return isSame ? at + length : -1;
  }

  private boolean matches(int at, int item, int end) {
    return at < source.length && classes.contains(source[at] & 0xff, item, end);
  }

  int captures() {
    return captures;
  }

  /** The capture, or the whole match if the pattern has no captures and the number is 0. */
  Object capture(int number, int start, int end) {
    if (number >= captures) {
      if (number > 0) {
        throw LuaException.message("invalid capture index");
      }
      return text(start, end);
    }
    if (lengths[number] == OPEN) {
      throw LuaException.message("unfinished capture");
    }
    return lengths[number] == POSITION
        ? (Object) (starts[number] + 1.0)
        : text(starts[number], starts[number] + lengths[number]);
  }

  private Bytes text(int start, int end) {
    return StringLibrary.slice(run, source, start, end);
  }

  /** All captures, or the whole match if there are none. */
  Object[] captures(int start, int end) {
    Object[] values = new Object[Math.max(1, captures)];
    for (int number = 0; number < values.length; number++) {
      values[number] = capture(number, start, end);
    }
    return values;
  }
}
