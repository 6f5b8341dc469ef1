package synod.lua;

import java.nio.charset.StandardCharsets;
import synod.base.Bytes;
import synod.base.Prices;
import synod.lua.Node.Position;

/** Splits the text of a program into tokens. */
final class Lexer {
  static final String NAME = "<name>";
  static final String NUMBER = "<number>";
  static final String STRING = "<string>";
  static final String END = "<eof>";

  private static final int END_OF_TEXT = -1;

  /**
   * A token and the line on which it ends.
   *
   * @param kind the keyword or symbol itself, or one of the constants above
   * @param value the name, number or string
   * @param text the token as it is written, for messages
   */
  record Token(String kind, Object value, String text, int line) {
    boolean is(String other) {
      return kind.equals(other);
    }
  }

  private final byte[] source;
  private final String chunk;
  private final Budget budget;
  private int at;
  private int line = 1;

  Lexer(Bytes source, String chunk, Budget budget) {
    this.budget = budget;
    this.source = source.array();
    this.chunk = chunk;
  }

  Token next() {
    int before = at;
    Token token = read();
    Prices.Scripts prices = budget.prices().scripts();
    budget.charge(prices.token() + (at - before) / prices.tokenBytesPerStep());
    return token;
  }

  private Token read() {
    skipBlanks();
    int start = at;
    int first = peek(0);
    if (first == END_OF_TEXT) {
      return new Token(END, Lua.NIL, END, line);
    }
    if (first == '"' || first == '\'') {
      return new Token(STRING, quoted(), text(start), line);
    }
    if (first == '[' && (peek(1) == '[' || peek(1) == '=')) {
      return new Token(STRING, bracketed("string"), text(start), line);
    }
    if (isDigit(first) || (first == '.' && isDigit(peek(1)))) {
      return number();
    }
    return isLetter(first) ? word() : symbol();
  }

  LuaException error(String message, String near) {
    return LuaException.in(new Position(chunk, line), message + " near '" + near + "'");
  }

  private int peek(int ahead) {
    return at + ahead < source.length ? source[at + ahead] & 0xff : END_OF_TEXT;
  }

  private String text(int start) {
    return new String(source, start, at - start, StandardCharsets.UTF_8);
  }

  private void skipBlanks() {
    while (true) {
      int next = peek(0);
      if (next == '\n' || next == '\r') {
        skipLineEnd();
      } else if (next == ' ' || (next >= '\t' && next <= '\r')) {
        at++;
      } else if (next == '-' && peek(1) == '-') {
        skipComment();
      } else {
        return;
      }
    }
  }

  /** Skips one end of a line, which may be two characters. */
  private void skipLineEnd() {
    int first = peek(0);
    int second = peek(1);
    at += (second == '\n' || second == '\r') && second != first ? 2 : 1;
    line++;
  }

  private void skipComment() {
    at += 2;
    if (peek(0) == '[' && level() >= 0) {
      bracketed("comment");
      return;
    }
    while (peek(0) != '\n' && peek(0) != '\r' && peek(0) != END_OF_TEXT) {
      at++;
    }
  }

  /** The number of equals signs in an opening long bracket, or -1 if it is none. */
  private int level() {
    int signs = 0;
    while (peek(1 + signs) == '=') {
      signs++;
    }
    return peek(1 + signs) == '[' ? signs : -1;
  }

  private Bytes bracketed(String what) {
    int start = at;
    int level = level();
    if (level < 0) {
      at += 2;
      throw error("invalid long string delimiter", text(start));
    }
    String close = "]" + "=".repeat(level) + "]";
    at += close.length();
    if (peek(0) == '\n' || peek(0) == '\r') {
      skipLineEnd();
    }
    ByteOutput content = new ByteOutput();
    while (!startsWith(close)) {
      int next = peek(0);
      if (next == END_OF_TEXT) {
        throw error("unfinished long " + what, END);
      }
      if (level == 0 && startsWith("[[")) {
        throw error("nesting of [[...]] is deprecated", "[");
      }
      if (next == '\n' || next == '\r') {
        skipLineEnd();
        next = '\n';
      } else {
        at++;
      }
      content.write(next);
    }
    at += close.length();
    return content.toBytes();
  }

  private Bytes quoted() {
    int start = at;
    int quote = source[at++];
    ByteOutput content = new ByteOutput();
    while (peek(0) != quote) {
      int next = peek(0);
      if (next == END_OF_TEXT) {
        throw error("unfinished string", END);
      }
      if (next == '\n' || next == '\r') {
        throw error("unfinished string", text(start));
      }
      if (next == '\\') {
        at++;
        escape(content, start);
      } else {
        content.write(next);
        at++;
      }
    }
    at++;
    return content.toBytes();
  }

  private void escape(ByteOutput content, int start) {
    int next = peek(0);
    int special = "abfnrtv".indexOf(next);
    if (next == END_OF_TEXT) {
      return; // the caller finds the end of the text
    }
    if (next == '\n' || next == '\r') {
      skipLineEnd();
      content.write('\n');
    } else if (isDigit(next)) {
      int code = 0;
      for (int digits = 0; digits < 3 && isDigit(peek(0)); digits++) {
        code = 10 * code + source[at++] - '0';
      }
      if (code > 255) {
        throw error("escape sequence too large", text(start));
      }
      content.write(code);
    } else {
      at++;
      content.write(special < 0 ? next : "\7\b\f\n\r\t\13".charAt(special));
    }
  }

  private Token number() {
    int start = at;
    while (isDigit(peek(0)) || peek(0) == '.') {
      at++;
    }
    if ((peek(0) | 0x20) == 'e') {
      at += peek(1) == '+' || peek(1) == '-' ? 2 : 1;
    }
    while (isDigit(peek(0)) || isLetter(peek(0))) {
      at++;
    }
    String text = text(start);
    Double value = Numerals.parse(Bytes.utf8(text));
    if (value == null) {
      throw error("malformed number", text);
    }
    return new Token(NUMBER, value, text, line);
  }

  private Token word() {
    int start = at;
    while (isDigit(peek(0)) || isLetter(peek(0))) {
      at++;
    }
    String text = text(start);
    return isKeyword(text)
        ? new Token(text, Lua.NIL, text, line)
        : new Token(NAME, Bytes.utf8(text), text, line);
  }

  private static boolean isKeyword(String word) {
    return switch (word) {
      case "and", "or", "not", "nil", "true", "false", "function", "local", "return" -> true;
      case "if", "then", "elseif", "else", "end" -> true;
      case "for", "in", "while", "do", "repeat", "until", "break" -> true;
      default -> false;
    };
  }

  /** An unknown character is a token too, which the parser refuses. */
  private Token symbol() {
    int start = at;
    int first = peek(0);
    at +=
        switch (first) {
          case '.' -> startsWith("...") ? 3 : startsWith("..") ? 2 : 1;
          case '=', '~', '<', '>' -> peek(1) == '=' ? 2 : 1;
          default -> 1;
        };
    String text = first < ' ' ? "char(" + first + ")" : text(start);
    return new Token(text, Lua.NIL, text, line);
  }

  private boolean startsWith(String expected) {
    for (int index = 0; index < expected.length(); index++) {
      if (peek(index) != expected.charAt(index)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isDigit(int character) {
    return character >= '0' && character <= '9';
  }

  private static boolean isLetter(int character) {
    int lower = character | 0x20;
    return (lower >= 'a' && lower <= 'z') || character == '_';
  }
}
