package synod.tools.console.shell;

import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.base.UserText;

/** Prints the output of commands: as lines, or as one JSON object for each command. */
public final class Screen {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

  private static final String NO_COLOUR = "\u001b[0m";
  private static final Pattern LINE_END_OR_COLOUR = Pattern.compile("\n|\u001b\\[\\d+m");

  private final int width;
  private final Style style;
  private PrintStream out;
  private boolean isUsed;
  private boolean hasPrintedAtOnce;
  private Optional<Json.Document> document = Optional.empty();

  /** Colours the output, or leaves it plain. */
  public enum Style {
    PLAIN("", "", ""),
    COLOUR("\u001b[32m", "\u001b[31m", "\u001b[2m");

    private final String good;
    private final String bad;
    private final String faint;

    Style(String good, String bad, String faint) {
      this.good = good;
      this.bad = bad;
      this.faint = faint;
    }

    public String good(String text) {
      return colour(good, text);
    }

    public String bad(String text) {
      return colour(bad, text);
    }

    public String faint(String text) {
      return colour(faint, text);
    }

    private static String colour(String colour, String text) {
      return colour.isEmpty() || text.isEmpty() ? text : colour + text + NO_COLOUR;
    }

    private String harmless(String text) {
      List<String> kept =
          this == PLAIN ? List.of("\n") : List.of("\n", good, bad, faint, NO_COLOUR);
      StringBuilder harmless = new StringBuilder();
      Matcher control = LINE_END_OR_COLOUR.matcher(text);
      int done = 0;
      while (control.find()) {
        if (kept.contains(control.group())) {
          harmless.append(UserText.inLine(text.substring(done, control.start())));
          harmless.append(control.group());
          done = control.end();
        }
      }
      return harmless + UserText.inLine(text.substring(done));
    }
  }

  /** {@code width}: the columns of the terminal; 0 for a file or a pipe. */
  public Screen(PrintStream out, int width, Style style) {
    this.out = out;
    this.width = width;
    this.style = style;
  }

  /** The time of day in the zone of this machine. */
  public static String time(long micros) {
    return TIME.format(Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(micros)));
  }

  public static String duration(long micros) {
    return micros < 10_000_000
        ? String.format(Locale.ROOT, "%.1f ms", micros / 1000.0)
        : TimeUnit.MICROSECONDS.toSeconds(micros) + " s";
  }

  /** The columns of the terminal; 0 if there is no limit. */
  public int width() {
    return document.isPresent() ? 0 : width;
  }

  public Style style() {
    return document.isPresent() ? Style.PLAIN : style;
  }

  // ---------------------------------------------------------------- JSON

  /** Collects the output in a JSON object until {@link #endJson}. */
  public void beginJson() {
    document = Optional.of(new Json.Document());
    hasPrintedAtOnce = false;
  }

  /** Prints the JSON object, if one was begun. */
  public void endJson() {
    Optional<Json.Document> complete = document;
    document = Optional.empty();
    complete
        .filter(json -> !(hasPrintedAtOnce && json.isEmpty()))
        .ifPresent(json -> print(json.text()));
  }

  public boolean isJson() {
    return document.isPresent();
  }

  // ---------------------------------------------------------------- output

  /**
   * Leaves the output to binary data: all further text goes to the standard error.
   *
   * @return false, and changes nothing, if the output is not empty any more
   */
  public boolean makeWayForData() {
    if (isUsed) {
      return false;
    }
    isUsed = true;
    out = System.err;
    return true;
  }

  /** Prints text, in which only line ends and the colours of the style reach the terminal. */
  public void print(String line) {
    if (document.isPresent()) {
      document.get().addLine(line);
    } else {
      write(line);
    }
  }

  /** Prints one message of a stream. In JSON it is an object of its own. */
  public void printAtOnce(String name, Object value, String line) {
    hasPrintedAtOnce = true;
    write(isJson() ? Json.write(Map.of(name, value)) : line);
  }

  private void write(String line) {
    isUsed = true;
    out.print(style.harmless(line) + "\n");
    out.flush();
  }

  /** Whether output fails, as it does after the reader of a pipe has ended. */
  public boolean isClosed() {
    return out.checkError();
  }

  /**
   * Formats a key or a value. As in {@code redis-cli}, a terminal gets quotes, so that the user can
   * type the text back, and a pipe gets ordinary text as it is.
   */
  public String display(String raw) {
    return isTerminal() ? RawText.displayAsWord(raw) : RawText.display(raw);
  }

  /** Prints a key on a line of its own. {@code raw}: as in {@link RawText}. */
  public void printKey(String raw) {
    if (document.isPresent()) {
      document.get().addLine(RawText.jsonValue(raw));
    } else {
      print(display(raw));
    }
  }

  /** Prints a single result: as a line, or as a named value in JSON. */
  public void print(String name, Object value, String line) {
    if (document.isPresent()) {
      document.get().put(name, value);
    } else {
      print(line);
    }
  }

  public void print(TextTable table) {
    if (document.isPresent()) {
      document.get().addTable(table);
    } else {
      List<String> lines = table.lines(width);
      print(style.faint(lines.get(0)));
      lines.stream().skip(1).forEach(this::print);
    }
  }

  public void printError(String message) {
    if (document.isPresent()) {
      document.get().put("error", message);
    } else {
      print(style.bad("error: ") + UserText.inLine(message));
    }
  }

  /** Whether {@link #overwrite} works. */
  public boolean isTerminal() {
    return width() > 0;
  }

  /** Replaces the last line that was printed this way. An empty line removes it. */
  public void overwrite(String line) {
    int room = Math.max(0, width - 1);
    String whole = UserText.inLine(line);
    String shown = whole.substring(0, Math.min(room, whole.length()));
    out.print("\r" + shown + " ".repeat(room - shown.length()) + (line.isEmpty() ? "\r" : ""));
    out.flush();
  }
}
