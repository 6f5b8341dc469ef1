package synod.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * Shows text that users have chosen, such as keys and names, and quotes it for commands. No result
 * has a character that ends a line, steers a terminal or cannot be seen.
 *
 * <p>The escapes are those that the console reads: {@code \n}, {@code \r}, {@code \t}, and {@code
 * \xHH} for each byte of any other character. The results depend on the Unicode tables of the JDK,
 * so they must not become part of the replicated state.
 */
public final class UserText {
  /** Has no meaning to the console or to a shell. */
  private static final String PLAIN_PUNCTUATION = "_-+.,:/@%=";

  private static final String IN_DOUBLE_QUOTES = "\"\\$`";

  /** Java puts it in the place of bytes that are no text, so the console does not take it. */
  private static final String NOT_DECODED = "\ufffd";

  private UserText() {}

  /**
   * Shows a name or a value: as it is if that is unambiguous, otherwise in quotes. Quotes also mark
   * a text that looks quoted, or like {@code (none)}.
   */
  public static String show(Bytes name) {
    return decode(name).filter(UserText::isUnambiguous).orElseGet(() -> inQuotes(name));
  }

  /** Like {@link #show(Bytes)}. */
  public static String show(String name) {
    return show(Bytes.utf8(name));
  }

  /** Shows a name or a value in double quotes, with the escapes that the console reads. */
  public static String inQuotes(Bytes name) {
    return '"' + escape(name, "\"\\").replace(NOT_DECODED, hex(NOT_DECODED.getBytes(UTF_8))) + '"';
  }

  /** Shows a sentence that may contain users' text, on one line and without quotes. */
  public static String inLine(Bytes sentence) {
    return escape(sentence, "");
  }

  /** Like {@link #inLine(Bytes)}. */
  public static String inLine(String sentence) {
    return isVisible(sentence) ? sentence : inLine(Bytes.utf8(sentence));
  }

  /**
   * Writes one argument of a console command. A name that looks like an option gets quotes too.
   *
   * <p>The result has no single quote, so that a command stays intact within {@code exec '...'}. A
   * shell that gets it by mistake substitutes nothing in it.
   */
  public static String quote(Bytes name) {
    return decode(name)
        .filter(text -> isPlain(text) && !text.startsWith("-"))
        .orElseGet(() -> '"' + escape(name, IN_DOUBLE_QUOTES) + '"')
        .replace("'", "\\x27")
        .replace(NOT_DECODED, hex(NOT_DECODED.getBytes(UTF_8)));
  }

  /** Like {@link #quote(Bytes)}. */
  public static String quote(String name) {
    return quote(Bytes.utf8(name));
  }

  /**
   * Writes one argument of a shell command. Characters that are not visible need {@code $'...'}
   * (POSIX.1-2024, Shell Command Language, 2.2.4).
   */
  public static String quoteForShell(String name) {
    if (isVisible(name)) {
      return isPlain(name) ? name : "'" + name.replace("'", "'\\''") + "'";
    }
    StringBuilder quoted = new StringBuilder("$'");
    for (byte b : name.getBytes(UTF_8)) {
      boolean isPlain = b >= ' ' && b <= '~' && b != '\'' && b != '\\';
      quoted.append(
          isPlain ? Character.toString(b) : String.format(Locale.ROOT, "\\%03o", b & 0xff));
    }
    return quoted.append('\'').toString();
  }

  /** At most so many bytes from the start. A character in UTF-8 is not cut in two. */
  public static Bytes start(Bytes text, int maxBytes) {
    if (text.size() <= maxBytes) {
      return text;
    }
    int end = maxBytes;
    while (end > Math.max(0, maxBytes - 3) && (text.array()[end] & 0xc0) == 0x80) {
      end--;
    }
    return Bytes.of(Arrays.copyOf(text.array(), end));
  }

  /** Whether a terminal acts on this character, or shows nothing for it. */
  public static boolean isHidden(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      default -> false;
    };
  }

  /**
   * A value from a file or the environment, without what editors and secret stores put around it: a
   * byte order mark, and the ends of lines.
   */
  public static String withoutLineEnd(String value) {
    return value.replaceAll("^\ufeff|[\\r\\n]+\\z", "");
  }

  /** The text of these bytes; empty if they are not UTF-8. */
  public static Optional<String> decode(Bytes bytes) {
    try {
      return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.array())).toString());
    } catch (CharacterCodingException binary) {
      return Optional.empty();
    }
  }

  private static boolean isVisible(String text) {
    return text.codePoints().noneMatch(UserText::isHidden);
  }

  private static boolean isUnambiguous(String text) {
    return !text.isEmpty()
        && "\"'(".indexOf(text.charAt(0)) < 0
        && isVisible(text)
        && text.strip().equals(text);
  }

  private static boolean isPlain(String text) {
    return !text.isEmpty()
        && text.codePoints()
            .allMatch(c -> Character.isLetterOrDigit(c) || PLAIN_PUNCTUATION.indexOf(c) >= 0);
  }

  /** Escapes what is hidden, and {@code special}. Of binary data, only ASCII is shown as text. */
  private static String escape(Bytes bytes, String special) {
    Optional<String> text = decode(bytes);
    String content = text.orElseGet(() -> new String(bytes.array(), ISO_8859_1));
    StringBuilder escaped = new StringBuilder();
    for (int c : content.codePoints().toArray()) {
      if (special.indexOf(c) >= 0) {
        escaped.append('\\').append((char) c);
      } else if (text.isEmpty() && c > '~') {
        escaped.append(hex((byte) c));
      } else if (isHidden(c)) {
        escaped.append(escapeHidden(c));
      } else {
        escaped.appendCodePoint(c);
      }
    }
    return escaped.toString();
  }

  private static String escapeHidden(int codePoint) {
    return switch (codePoint) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> hex(Character.toString(codePoint).getBytes(UTF_8));
    };
  }

  private static String hex(byte... bytes) {
    return HexFormat.of().withPrefix("\\x").formatHex(bytes);
  }
}
