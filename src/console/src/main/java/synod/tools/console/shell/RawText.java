package synod.tools.console.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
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

  /** For a person: {@link UserText#show(Bytes)}. {@link #parseWords} reads what it quotes. */
  public static String display(String raw) {
    return UserText.show(Bytes.of(toBytes(raw)));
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
   * Splits a line into raw arguments. Blanks separate them, except in quotes. Outside single
   * quotes, {@code \n \r \t \0 \xHH} are bytes, and a backslash before any other character stands
   * for that character. A blank line and a comment, which begins with {@code #}, have none.
   *
   * @throws ConsoleCommand.Failed if a quote is not closed or an escape is invalid
   */
  public static List<String> parseWords(String line) throws ConsoleCommand.Failed {
    return line.stripLeading().startsWith("#") ? List.of() : new Parser(line).arguments();
  }

  /** Parses one line. State: the position. */
  private static final class Parser {
    private final byte[] line;
    private int at;

    private Parser(String line) {
      this.line = line.getBytes(UTF_8);
    }

    private List<String> arguments() throws ConsoleCommand.Failed {
      List<String> arguments = new ArrayList<>();
      while (true) {
        while (at < line.length && isBlank(line[at])) {
          at++;
        }
        if (at == line.length) {
          return arguments;
        }
        arguments.add(argument());
      }
    }

    private String argument() throws ConsoleCommand.Failed {
      ByteArrayOutputStream argument = new ByteArrayOutputStream();
      while (at < line.length && !isBlank(line[at])) {
        switch (line[at]) {
          case '\'', '"' -> quotation(argument);
          case '\\' -> escape(argument);
          default -> argument.write(line[at++]);
        }
      }
      return fromBytes(argument.toByteArray());
    }

    private void quotation(ByteArrayOutputStream argument) throws ConsoleCommand.Failed {
      int opened = at;
      byte quote = line[at++];
      while (at < line.length && line[at] != quote) {
        if (quote == '"' && line[at] == '\\') {
          escape(argument);
        } else {
          argument.write(line[at++]);
        }
      }
      if (at == line.length) {
        throw new ConsoleCommand.Failed(
            "the quote " + (char) quote + " at column " + (opened + 1) + " is not closed");
      }
      at++;
    }

    private void escape(ByteArrayOutputStream argument) throws ConsoleCommand.Failed {
      if (at + 1 == line.length) {
        throw new ConsoleCommand.Failed(
            "the line ends within an escape: write \\\\ for a backslash");
      }
      char kind = (char) line[at + 1];
      at += 2;
      switch (kind) {
        case 'n' -> argument.write('\n');
        case 'r' -> argument.write('\r');
        case 't' -> argument.write('\t');
        case '0' -> argument.write(0);
        case 'x' -> argument.write(hexByte());
        default -> argument.write(kind);
      }
    }

    private int hexByte() throws ConsoleCommand.Failed {
      int high = at < line.length ? Character.digit(line[at], 16) : -1;
      int low = at + 1 < line.length ? Character.digit(line[at + 1], 16) : -1;
      if (high < 0 || low < 0) {
        throw new ConsoleCommand.Failed("after \\x come two hexadecimal digits, such as \\x0a");
      }
      at += 2;
      return high * 16 + low;
    }

    private static boolean isBlank(byte b) {
      return b == ' ' || b == '\t' || b == '\r' || b == '\n';
    }
  }

  /**
   * Resolves a file name against the directory in which the console was started. A URL is refused:
   * as a path it loses a slash, and an error would no longer find the password in it.
   */
  public static Path absolutePath(String raw) throws ConsoleCommand.Failed {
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
