package synod.lua.library;

import static synod.lua.library.Library.add;

import java.util.Arrays;
import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** The table {@code string}, without {@code dump}. */
final class StringLibrary {
  private StringLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    add(library, "byte", StringLibrary::bytes);
    add(library, "char", StringLibrary::characters);
    add(library, "find", (run, arguments) -> find(run, arguments, true));
    add(library, "format", StringFormat::format);
    add(library, "gfind", StringLibrary::matches);
    add(library, "gmatch", StringLibrary::matches);
    add(library, "gsub", Substitution::substitute);
    add(library, "len", (run, values) -> (double) LuaArguments.string(run, values, 1).size());
    add(library, "lower", (run, arguments) -> shift(run, arguments, 'A', 'Z'));
    add(library, "match", (run, arguments) -> find(run, arguments, false));
    add(library, "rep", StringLibrary::repeat);
    add(library, "reverse", StringLibrary::reverse);
    add(library, "sub", StringLibrary::sub);
    add(library, "upper", (run, arguments) -> shift(run, arguments, 'a', 'z'));
    return library;
  }

  /** A copy of a part of the bytes, which is charged to the run. */
  static Bytes slice(LuaRun run, byte[] source, int start, int end) {
    run.allocate(run.prices().scripts().stringBytes() + (long) end - start);
    return Bytes.of(Arrays.copyOfRange(source, start, end));
  }

  /** Converts a negative position, which counts from the end, to one that counts from the start. */
  private static long position(long position, int size) {
    return position >= 0 ? position : Math.max(0, size + position + 1);
  }

  private static Object sub(LuaRun run, Object[] arguments) {
    Bytes text = LuaArguments.string(run, arguments, 1);
    int size = text.size();
    long first = Math.max(1, position(LuaArguments.integer(run, arguments, 2), size));
    long last = Math.min(size, position(LuaArguments.integer(run, arguments, 3, -1), size));
    return first > last ? Bytes.EMPTY : slice(run, text.array(), (int) first - 1, (int) last);
  }

  private static Object bytes(LuaRun run, Object[] arguments) {
    Bytes text = LuaArguments.string(run, arguments, 1);
    long first = position(LuaArguments.integer(run, arguments, 2, 1), text.size());
    long last = position(LuaArguments.integer(run, arguments, 3, first), text.size());
    int start = (int) Math.min(text.size(), Math.max(1, first) - 1);
    int end = (int) Math.max(start, Math.min(text.size(), last));
    run.allocate(16L * (end - start));
    Object[] values = new Object[end - start];
    for (int index = 0; index < values.length; index++) {
      values[index] = (double) (text.array()[start + index] & 0xff);
    }
    return values;
  }

  private static Object characters(LuaRun run, Object[] arguments) {
    byte[] bytes = new byte[arguments.length];
    for (int index = 0; index < bytes.length; index++) {
      int code = (int) LuaArguments.integer(run, arguments, index + 1);
      if (code < 0 || code > 255) {
        throw LuaException.argument(index + 1, "invalid value");
      }
      bytes[index] = (byte) code;
    }
    return slice(run, bytes, 0, bytes.length);
  }

  private static Object repeat(LuaRun run, Object[] arguments) {
    Bytes text = LuaArguments.string(run, arguments, 1);
    long count = Math.max(0, (int) LuaArguments.integer(run, arguments, 2));
    long size = text.size() * count;
    run.allocate(run.prices().scripts().stringBytes() + size);
    run.step(size / run.prices().scripts().stringBytesPerStep());
    byte[] bytes = new byte[(int) size];
    int done = Math.min(text.size(), bytes.length);
    System.arraycopy(text.array(), 0, bytes, 0, done);
    while (done < bytes.length) {
      int more = Math.min(done, bytes.length - done);
      System.arraycopy(bytes, 0, bytes, done, more);
      done += more;
    }
    return Bytes.of(bytes);
  }

  private static Object reverse(LuaRun run, Object[] arguments) {
    byte[] text = LuaArguments.string(run, arguments, 1).array();
    run.step(text.length / run.prices().scripts().stringBytesPerStep());
    byte[] reversed = slice(run, text, 0, text.length).array();
    for (int index = 0; index < text.length; index++) {
      reversed[index] = text[text.length - 1 - index];
    }
    return Bytes.of(reversed);
  }

  /** Exchanges lower and upper case for the letters from first to last. */
  private static Object shift(LuaRun run, Object[] arguments, char first, char last) {
    byte[] text = LuaArguments.string(run, arguments, 1).array();
    run.step(text.length / run.prices().scripts().stringBytesPerStep());
    byte[] shifted = slice(run, text, 0, text.length).array();
    for (int index = 0; index < text.length; index++) {
      if (first <= text[index] && text[index] <= last) {
        shifted[index] ^= 0x20;
      }
    }
    return Bytes.of(shifted);
  }

  /** The functions {@code find} and {@code match}, which differ in what they return. */
  private static Object find(LuaRun run, Object[] arguments, boolean returnsPosition) {
    Bytes text = LuaArguments.string(run, arguments, 1);
    Bytes pattern = LuaArguments.string(run, arguments, 2);
    long first = Math.max(1, position(LuaArguments.integer(run, arguments, 3, 1), text.size()));
    int start = (int) Math.min(text.size(), first - 1);
    run.step(pattern.size() / run.prices().scripts().stringBytesPerStep());
    run.charge(pattern.size() / 4);
    if (returnsPosition && (Lua.isTrue(LuaArguments.get(arguments, 4)) || isPlain(pattern))) {
      int found = indexOf(run, text.array(), pattern.array(), start);
      return found < 0 ? Lua.NIL : new Object[] {found + 1.0, (double) found + pattern.size()};
    }
    PatternMatcher matcher = new PatternMatcher(run, text, pattern, true);
    do {
      int end = matcher.match(start);
      if (end >= 0) {
        return returnsPosition ? positions(matcher, start, end) : matcher.captures(start, end);
      }
      start++;
    } while (start <= text.size() && !matcher.isAnchored());
    return Lua.NIL;
  }

  private static Object positions(PatternMatcher matcher, int start, int end) {
    Object[] values = new Object[2 + matcher.captures()];
    values[0] = start + 1.0;
    values[1] = (double) end;
    for (int number = 0; number < matcher.captures(); number++) {
      values[2 + number] = matcher.capture(number, start, end);
    }
    return values;
  }

  private static boolean isPlain(Bytes pattern) {
    for (byte character : pattern.array()) {
      switch (character) {
        case '^', '$', '*', '+', '?', '.', '(', '[', '%', '-' -> {
          return false;
        }
        default -> {}
      }
    }
    return true;
  }

  private static int indexOf(LuaRun run, byte[] text, byte[] searched, int start) {
    for (int at = start; at <= text.length - searched.length; at++) {
      int same = Arrays.mismatch(text, at, at + searched.length, searched, 0, searched.length);
      if (same < 0) {
        return at;
      }
      run.step(1 + same / run.prices().scripts().stringBytesPerStep());
    }
    return -1;
  }

  private static Object matches(LuaRun run, Object[] arguments) {
    Bytes text = LuaArguments.string(run, arguments, 1);
    Bytes pattern = LuaArguments.string(run, arguments, 2);
    return new Matches(text, pattern);
  }

  /** The iterator that {@code gmatch} returns. A leading ^ is an ordinary character here. */
  private static final class Matches implements LuaFunction {
    private final Bytes text;
    private final Bytes pattern;
    private int next;

    Matches(Bytes text, Bytes pattern) {
      this.text = text;
      this.pattern = pattern;
    }

    @Override
    public long keptBytes() {
      return (long) text.size() + pattern.size();
    }

    @Override
    public Object call(LuaRun run, Object[] arguments) {
      PatternMatcher matcher = new PatternMatcher(run, text, pattern, false);
      for (int start = next; start <= text.size(); start++) {
        int end = matcher.match(start);
        if (end >= 0) {
          next = end == start ? end + 1 : end;
          return matcher.captures(start, end);
        }
      }
      next = text.size() + 1;
      return Lua.NIL;
    }
  }
}
