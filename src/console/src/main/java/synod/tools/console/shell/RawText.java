package synod.tools.console.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import synod.base.Bytes;
import synod.base.UserText;
import synod.client.Endpoint;

/**
 * Converts between the text that a user types and reads, and the bytes of keys and values. These
 * bytes are held in strings with one char for each byte ("raw"), which can be compared and used in
 * records.
 */
public final class RawText {
  /** In place of a file: the standard input or output. */
  public static final String STANDARD_STREAM = "-";

  private RawText() {}

  public static String encode(String text) {
    return fromBytes(text.getBytes(UTF_8));
  }

  /** Decodes UTF-8, and replaces invalid bytes. */
  public static String decode(String raw) {
    return new String(toBytes(raw), UTF_8);
  }

  public static String fromBytes(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  public static String raw(Bytes bytes) {
    return fromBytes(bytes.array());
  }

  public static byte[] toBytes(String raw) {
    return raw.getBytes(ISO_8859_1);
  }

  // ---------------------------------------------------------------- output

  /** For a sentence or a pipe: {@link UserText#show(Bytes)}. Scripts rely on this form. */
  public static String display(String raw) {
    return UserText.show(Bytes.of(toBytes(raw)));
  }

  /** Like {@link #display}, with the quotes that every command needs to read it as one word. */
  static String displayAsWord(String raw) {
    String text = decode(raw);
    boolean needsEscapes =
        text.codePoints().anyMatch(c -> UserText.isHidden(c) || c == '\ufffd' || c == '\'')
            || text.endsWith("\\");
    if (!needsEscapes && (text.contains("\"") || text.contains("\\"))) {
      return "'" + text + "'";
    }
    boolean needsQuotes = needsEscapes || text.contains(" ") || text.startsWith("--");
    return needsQuotes ? UserText.inQuotes(Bytes.of(toBytes(raw))) : display(raw);
  }

  /** As an argument of a command: {@link UserText#quote(Bytes)}. */
  public static String quote(String raw) {
    return UserText.quote(Bytes.of(toBytes(raw)));
  }

  /** For {@link Json}: the text, or {@code {"base64": ...}} for bytes that are not UTF-8. */
  public static Object jsonValue(String raw) {
    byte[] bytes = toBytes(raw);
    return UserText.decode(Bytes.of(bytes))
        .map(Object.class::cast)
        .orElseGet(() -> Map.of("base64", Base64.getEncoder().encodeToString(bytes)));
  }

  // ---------------------------------------------------------------- input

  /**
   * Resolves a file name against the directory in which the console was started. A URL is refused:
   * as a path it loses a slash, and an error would no longer find the password in it.
   */
  public static Path absolutePath(String raw) throws ConsoleCommand.Failed {
    if (raw.isEmpty()) {
      throw new ConsoleCommand.Failed("the name of the file is empty");
    }
    if (raw.equals(STANDARD_STREAM)) {
      throw new ConsoleCommand.Failed(
          "here '-' cannot stand for the standard input or output: give the command to"
              + " run-cluster.sh itself, or write './-' for a file of that name");
    }
    if (Endpoint.isUrl(raw)) {
      throw new ConsoleCommand.Failed("this command needs the name of a file, not a URL");
    }
    try {
      return Path.of(decode(raw)).toAbsolutePath().normalize();
    } catch (InvalidPathException e) {
      throw new ConsoleCommand.Failed(
          "'" + decode(raw) + "' is not a valid path: " + e.getReason());
    }
  }
}
