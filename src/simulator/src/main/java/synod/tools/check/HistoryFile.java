package synod.tools.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.base.UserText;
import synod.system.TextLines;

/**
 * Reads and writes histories as text, with one operation on each line, in any order:
 *
 * <pre>
 *   called returned client status answer command
 *   1200 1950 c3 ok :7 INCR counter-3
 *   1300 - c4 unknown - SET a hello%20world
 *   1300 1400 c5 not-done - SET a other
 * </pre>
 *
 * Commands that one client sent at the same time stand in the order in which it sent them. Times
 * are nanoseconds of one monotonic clock. One space separates two words. Words are in UTF-8;
 * spaces, percent signs and bytes that are not printable ASCII are written as a percent sign and
 * two hexadecimal digits. A single percent sign is the empty word. Lines that begin with {@code #}
 * are comments.
 */
public final class HistoryFile {
  private static final String HEADER = "# called returned client status answer command\n";
  private static final int FIELDS = 6;

  private HistoryFile() {}

  /** Reports an invalid line. */
  public static final class BadHistory extends Exception {
    private static final long serialVersionUID = 1;

    BadHistory(Path file, int line, String why) {
      super(UserText.inLine(file + ":" + line + ": " + why));
    }
  }

  /** Writes the head of a file. The lines of {@link #line} follow. */
  public static void begin(Writer out) throws IOException {
    out.write(HEADER);
  }

  /** Formats an operation as a line with its end. */
  public static String line(Operation operation) {
    StringBuilder line = new StringBuilder();
    line.append(operation.called()).append(' ');
    line.append(operation.isKnown() ? Long.toString(operation.returned()) : "-").append(' ');
    line.append(escape(operation.client())).append(' ');
    line.append(operation.isKnown() ? "ok" : "unknown").append(' ');
    line.append(operation.answer().map(HistoryFile::escape).orElse("-"));
    operation.arguments().forEach(word -> line.append(' ').append(escape(word)));
    return line.append('\n').toString();
  }

  /** Reads all operations except those that certainly had no effect. */
  public static List<Operation> read(Path file, Model<?> model) throws IOException, BadHistory {
    List<Operation> operations = new ArrayList<>();
    int number = 1;
    try (InputStream in = Files.newInputStream(file)) {
      TextLines text = new TextLines(in);
      for (Optional<String> read = text.next(); read.isPresent(); read = text.next()) {
        String line = read.get().strip();
        if (!line.isEmpty() && !line.startsWith("#")) {
          parse(number, line, model).ifPresent(operations::add);
        }
        number++;
      }
    } catch (IllegalArgumentException e) {
      throw new BadHistory(file, number, String.valueOf(e.getMessage()));
    } catch (TextLines.NotText e) {
      throw new BadHistory(file, number, "in this line or a later one, " + e.getMessage());
    }
    return operations;
  }

  private static Optional<Operation> parse(int id, String line, Model<?> model) {
    List<String> fields = Arrays.asList(line.split(" ", -1));
    if (fields.size() < FIELDS) {
      throw new IllegalArgumentException(
          "too few fields, expected: called returned client status answer command");
    }
    long called = Long.parseLong(fields.get(0));
    List<String> words =
        fields.subList(FIELDS - 1, fields.size()).stream().map(HistoryFile::unescape).toList();
    Optional<String> objection = model.objectionTo(words);
    if (objection.isPresent()) {
      throw new IllegalArgumentException(objection.get());
    }
    String client = unescape(fields.get(2));
    return switch (fields.get(3)) {
      case "ok" ->
          Optional.of(
              new Operation(
                  id,
                  client,
                  words,
                  called,
                  Optional.of(unescape(fields.get(4))),
                  Long.parseLong(fields.get(1))));
      case "unknown" ->
          Optional.of(new Operation(id, client, words, called, Optional.empty(), Operation.NEVER));
      case "not-done" -> Optional.empty();
      default -> throw new IllegalArgumentException("unknown status: " + fields.get(3));
    };
  }

  private static String escape(String word) {
    if (word.isEmpty()) {
      return "%";
    }
    StringBuilder escaped = new StringBuilder();
    for (byte b : word.getBytes(UTF_8)) {
      if (b > ' ' && b < 127 && b != '%') {
        escaped.append((char) b);
      } else {
        escaped.append(String.format(Locale.ROOT, "%%%02x", b));
      }
    }
    return escaped.toString();
  }

  private static String unescape(String word) {
    if (word.equals("%")) {
      return "";
    }
    byte[] bytes = word.getBytes(UTF_8);
    int size = 0;
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '%') {
        if (i + 3 > bytes.length) {
          throw new IllegalArgumentException(
              "a percent sign without two hexadecimal digits: " + word);
        }
        byte escaped = (byte) Integer.parseInt(new String(bytes, i + 1, 2, UTF_8), 16);
        bytes[size++] = escaped;
        i += 2;
      } else {
        bytes[size++] = bytes[i];
      }
    }
    return new String(bytes, 0, size, UTF_8);
  }
}
