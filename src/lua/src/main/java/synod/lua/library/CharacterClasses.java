package synod.lua.library;

import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.Numerals;

/** The items of a pattern that stand for one character: {@code x}, {@code .}, %a and [a-z]. */
final class CharacterClasses {
  private final LuaRun run;
  private final byte[] pattern;

  CharacterClasses(LuaRun run, byte[] pattern) {
    this.run = run;
    this.pattern = pattern;
  }

  /** Where the item that begins here ends. */
  int end(int item) {
    int at = item + 1;
    if (pattern[item] == '%') {
      if (at == pattern.length) {
        throw LuaException.message("malformed pattern (ends with '%')");
      }
      return at + 1;
    }
    if (pattern[item] != '[') {
      return at;
    }
    at += at < pattern.length && pattern[at] == '^' ? 1 : 0;
    do {
      if (at >= pattern.length) {
        throw LuaException.message("malformed pattern (missing ']')");
      }
      at += pattern[at] == '%' && at + 1 < pattern.length ? 2 : 1;
    } while (at >= pattern.length || pattern[at] != ']');
    return at + 1;
  }

  /** Whether the item from one place of the pattern to another one stands for the character. */
  boolean contains(int character, int item, int end) {
    return switch (pattern[item]) {
      case '.' -> true;
      case '%' -> isInClass(character, pattern[item + 1] & 0xff);
      case '[' -> isInSet(character, item, end);
      default -> (pattern[item] & 0xff) == character;
    };
  }

  boolean isInSet(int character, int item, int end) {
    boolean isNegated = pattern[item + 1] == '^';
    int last = end - 1;
    int at = isNegated ? item + 2 : item + 1;
    run.step((last - at) / 8);
    run.charge(1 + (last - at) / 8);
    while (at < last) {
      int first = pattern[at] & 0xff;
      if (first == '%' && at + 1 < last) {
        if (isInClass(character, pattern[at + 1] & 0xff)) {
          return !isNegated;
        }
        at += 2;
      } else if (at + 2 < last && pattern[at + 1] == '-') {
        if (first <= character && character <= (pattern[at + 2] & 0xff)) {
          return !isNegated;
        }
        at += 3;
      } else {
        if (first == character) {
          return !isNegated;
        }
        at++;
      }
    }
    return isNegated;
  }

  private static boolean isInClass(int character, int letter) {
    boolean isLower = character >= 'a' && character <= 'z';
    boolean isUpper = character >= 'A' && character <= 'Z';
    boolean isAlphanumeric = isLower || isUpper || isDigit(character);
    boolean isIn =
        switch (letter | 0x20) {
          case 'a' -> isLower || isUpper;
          case 'c' -> character < ' ' || character == 127;
          case 'd' -> isDigit(character);
          case 'l' -> isLower;
          case 'p' -> character > ' ' && character < 127 && !isAlphanumeric;
          case 's' -> Numerals.isBlank(character);
          case 'u' -> isUpper;
          case 'w' -> isAlphanumeric;
          case 'x' -> Character.digit(character, 16) >= 0 && character < 128;
          case 'z' -> character == 0;
          default -> letter == character;
        };
    boolean isClass = "acdlpsuwxz".indexOf(letter | 0x20) >= 0;
    return (isClass && letter < 'a') ? !isIn : isIn;
  }

  static boolean isDigit(int character) {
    return character >= '0' && character <= '9';
  }
}
