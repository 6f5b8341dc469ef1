package synod.base;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads text as editors, shells and secret stores write it: UTF-8, UTF-16 or UTF-32, with or
 * without a byte order mark, with the line ends of any system. It never guesses another encoding,
 * and never replaces a character. Only a comment, a line that begins with {@code #}, may have any
 * bytes.
 */
public final class TextInput {
  /** The encoding can be told from so many bytes. */
  public static final int START_BYTES = 4;

  private static final String MARK = "\ufeff";

  /** Stands for bytes that cannot be decoded. No text has half of a surrogate pair. */
  private static final int INVALID = Character.MIN_LOW_SURROGATE;

  private static final Pattern AROUND_A_VALUE = Pattern.compile("^" + MARK + "|[\\r\\n]+\\z");

  private TextInput() {}

  /** Reports bytes that are not text. The message has the line and the remedy, and no content. */
  public static final class NotText extends Exception {
    private static final long serialVersionUID = 1;

    private NotText(long line, String problem) {
      super("line " + line + " " + problem + ": save the text as UTF-8");
    }

    @Override
    public String getMessage() {
      return String.valueOf(super.getMessage());
    }
  }

  /** The lines of a whole file, without their ends and without byte order marks. */
  public static List<String> lines(byte[] file) throws NotText {
    CharBuffer text = CharBuffer.allocate(file.length);
    decoder(file).decode(ByteBuffer.wrap(file), text, true);
    List<String> lines = new ArrayList<>();
    for (String line : text.flip().toString().lines().toList()) {
      lines.add(checked(line, lines.size() + 1L));
    }
    return lines;
  }

  /** Decodes a stream that has this start. Each of its lines must pass {@link #checked}. */
  public static CharsetDecoder decoder(byte[] start) {
    return encodingOf(start)
        .newDecoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .replaceWith(Character.toString(INVALID));
  }

  /** Follows a byte order mark, or else the zeros of a first character in ASCII (RFC 4627, 3). */
  private static Charset encodingOf(byte[] start) {
    if (start.length < 2) {
      return UTF_8;
    }
    int first = (start[0] & 0xff) << 8 | (start[1] & 0xff);
    if (first == 0xfffe || (start[0] != 0 && start[1] == 0)) {
      boolean isWide = start.length >= START_BYTES && start[2] == 0 && start[3] == 0;
      return isWide ? Charset.forName("UTF-32LE") : UTF_16LE;
    }
    if (first == 0) {
      return Charset.forName("UTF-32BE");
    }
    return first == 0xfeff || start[0] == 0 ? UTF_16BE : UTF_8;
  }

  /**
   * A line from a {@link #decoder}, without a byte order mark. Files that were joined have one at
   * the start of each part.
   */
  public static String checked(String decoded, long number) throws NotText {
    String line = decoded.startsWith(MARK) ? decoded.substring(1) : decoded;
    if (line.indexOf('\0') >= 0) {
      throw new NotText(number, "has a zero byte, as binary data or a part in UTF-16 has");
    }
    if (!line.stripLeading().startsWith("#") && line.codePoints().anyMatch(c -> c == INVALID)) {
      throw new NotText(number, "has a letter in another encoding, such as Latin-1");
    }
    return line;
  }

  /**
   * A value from a file or the environment, without what editors and secret stores put around it: a
   * byte order mark, and the ends of lines.
   */
  public static String withoutLineEnd(String value) {
    return AROUND_A_VALUE.matcher(value).replaceAll("");
  }
}
