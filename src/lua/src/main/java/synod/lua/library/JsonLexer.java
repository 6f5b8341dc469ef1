package synod.lua.library;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.base.Bytes;
import synod.lua.ByteOutput;
import synod.lua.Lua;
import synod.lua.LuaRun;

/** Splits JSON into tokens. It reads numbers as C does, so also hexadecimal ones and "nan". */
final class JsonLexer {
  private static final Pattern NUMBER =
      Pattern.compile(
          "[+-]?(0x(\\p{XDigit}+\\.?\\p{XDigit}*|\\.\\p{XDigit}+)(p[+-]?\\d+)?"
              + "|infinity|inf|nan|(\\d+\\.?\\d*|\\.\\d+)(e[+-]?\\d+)?)",
          Pattern.CASE_INSENSITIVE);

  /** The characters of a number that are read at most. */
  private static final int MAX_NUMBER_LENGTH = 1000;

  private final LuaRun run;
  private final byte[] text;
  private int at;

  /**
   * A token.
   *
   * @param type the name as it appears in errors, or the problem if the text is no token
   * @param value the value that the token is; nil for brackets and the like
   */
  record Token(String type, Object value, int index) {
    boolean is(String other) {
      return type.equals(other);
    }
  }

  JsonLexer(LuaRun run, Bytes text) {
    this.run = run;
    this.text = text.array();
  }

  private int peek(int ahead) {
    return at + ahead < text.length ? text[at + ahead] & 0xff : 0;
  }

  Token next() {
    int before = at;
    while (peek(0) == ' ' || peek(0) == '\t' || peek(0) == '\n' || peek(0) == '\r') {
      at++;
    }
    run.charge((at - before) / 8);
    int start = at;
    int first = peek(0);
    run.step(1);
    return switch (first) {
      case '{' -> symbol("T_OBJ_BEGIN");
      case '}' -> symbol("T_OBJ_END");
      case '[' -> symbol("T_ARR_BEGIN");
      case ']' -> symbol("T_ARR_END");
      case ',' -> symbol("T_COMMA");
      case ':' -> symbol("T_COLON");
      case 0 -> new Token(at == text.length ? "T_END" : "invalid token", Lua.NIL, start);
      case '"' -> string(start);
      default -> {
        if (accept("true") || accept("false")) {
          yield new Token("T_BOOLEAN", first == 't', start);
        }
        if (accept("null")) {
          yield new Token("T_NULL", Lua.NULL, start);
        }
        boolean isNumber = first == '-' || (first >= '0' && first <= '9');
        boolean isUnusual = !isNumber && isUnusualNumber();
        if (isNumber && !JsonOptions.of(run).decodeInvalid && isUnusualNumber()) {
          yield error("invalid number");
        }
        yield isNumber || (isUnusual && JsonOptions.of(run).decodeInvalid)
            ? number()
            : error("invalid token");
      }
    };
  }

  private Token symbol(String type) {
    return new Token(type, Lua.NIL, at++);
  }

  private Token error(String problem) {
    return new Token(problem, Lua.NIL, at);
  }

  private boolean accept(String word) {
    boolean found = startsWith(word, 0);
    at += found ? word.length() : 0;
    return found;
  }

  private boolean startsWith(String word, int ahead) {
    for (int index = 0; index < word.length(); index++) {
      if (peek(ahead + index) != word.charAt(index)) {
        return false;
      }
    }
    return true;
  }

  /** Whether C reads a number here that JSON does not allow. */
  private boolean isUnusualNumber() {
    if (peek(0) == '+') {
      return true;
    }
    int ahead = peek(0) == '-' ? 1 : 0;
    int second = peek(ahead + 1);
    if (peek(ahead) == '0') {
      return (second | 0x20) == 'x' || (second >= '0' && second <= '9');
    }
    String word = slice(ahead, 3).toLowerCase(Locale.ROOT);
    return word.equals("inf") || word.equals("nan");
  }

  private String slice(int ahead, int length) {
    int start = Math.min(text.length, at + ahead);
    int count = Math.min(length, text.length - start);
    return new String(text, start, count, StandardCharsets.ISO_8859_1);
  }

  /** The length of a number without an exponent, or 0 if what follows is longer or unusual. */
  private int plainNumber() {
    int integer = digitsFrom(peek(0) == '-' ? 1 : 0);
    int length = peek(integer) == '.' ? digitsFrom(integer + 1) : integer;
    boolean ends = length < 16 && " \t\r\n,]}\0".indexOf(peek(length)) >= 0;
    return ends && CharacterClasses.isDigit(peek(length - 1)) ? length : 0;
  }

  private int digitsFrom(int ahead) {
    int end = ahead;
    while (end < 16 && CharacterClasses.isDigit(peek(end))) {
      end++;
    }
    return end;
  }

  private Token number() {
    int start = at;
    int length = plainNumber();
    if (length == 0) {
      run.charge(run.prices().scripts().unusualNumber());
      Matcher matcher = NUMBER.matcher(slice(0, MAX_NUMBER_LENGTH));
      if (!matcher.lookingAt()) {
        return error("invalid number");
      }
      length = matcher.end();
    }
    Double value = Lua.number(run, Bytes.utf8(slice(0, length)));
    at += length;
    return value == null ? error("invalid number") : new Token("T_NUMBER", value, start);
  }

  private Token string(int start) {
    ByteOutput content = new ByteOutput(run);
    at++;
    while (peek(0) != '"') {
      int next = peek(0);
      if (next == 0) {
        return error("unexpected end of string");
      }
      if (next == '\\') {
        int escape = "bfnrt\"/\\".indexOf(peek(1));
        if (peek(1) == 'u') {
          if (!unicode(content)) {
            return error("invalid unicode escape code");
          }
          continue;
        }
        if (escape < 0 || peek(1) == 0) {
          return error("invalid escape code");
        }
        next = "\b\f\n\r\t\"/\\".charAt(escape);
        at++;
      }
      content.write(next);
      at++;
    }
    at++;
    run.step(content.size() / 8);
    return new Token("T_STRING", content.toBytes(), start);
  }

  /** Reads one escape, or two that form a pair of surrogates. */
  private boolean unicode(ByteOutput content) {
    int code = hexadecimal(2);
    int length = 6;
    if (code < 0 || Character.isLowSurrogate((char) code)) {
      return false;
    }
    if (Character.isHighSurrogate((char) code)) {
      int low = startsWith("\\u", 6) ? hexadecimal(8) : -1;
      if (low < 0 || !Character.isLowSurrogate((char) low)) {
        return false;
      }
      code = Character.toCodePoint((char) code, (char) low);
      length = 12;
    }
    content.write(Bytes.utf8(Character.toString(code)));
    at += length;
    return true;
  }

  private int hexadecimal(int ahead) {
    int code = 0;
    for (int index = 0; index < 4; index++) {
      int character = peek(ahead + index);
      int digit = character < 128 ? Character.digit(character, 16) : -1;
      if (digit < 0) {
        return -1;
      }
      code = 16 * code + digit;
    }
    return code;
  }
}
