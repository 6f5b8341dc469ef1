package synod.tools.console.shell;

import java.util.List;
import java.util.Optional;
import synod.base.UserText;

/**
 * The rules by which a typed line becomes words. Words are raw, as in {@link RawText}.
 *
 * <p>No quote or backslash is dropped silently. Where one may have been meant as text, the word is
 * taken as typed, or the line is refused, or the result has a note.
 */
public enum Quoting {
  /** The rules of {@code redis-cli}, for the commands of the store. */
  STORE,
  /** For the console's own commands, which also have escapes outside quotes. */
  CONSOLE,
  /** For its commands that take a file, whose name may be a path of Windows. */
  FILES;

  /**
   * A note or an error about one word.
   *
   * @param asTyped the raw text that the user may have meant
   */
  public record Remark(String reason, String asTyped) {
    private static final int MAX_SHOWN = 200;

    /** The reason, and how to quote the word. This repeats the word, which may be a password. */
    public String withExample() {
      String shown = UserText.inLine(RawText.decode(asTyped));
      boolean fitsInSingleQuotes =
          RawText.encode(shown).equals(asTyped) && !shown.contains("'") && !shown.endsWith("\\");
      return asTyped.length() > MAX_SHOWN
          ? withoutExample()
          : reason
              + "; to keep the text as typed, write "
              + (fitsInSingleQuotes ? "'" + shown + "'" : inDoubleQuotes());
    }

    private String inDoubleQuotes() {
      String quoted = RawText.quote(asTyped);
      return asTyped.contains("\\x27") ? quoted : quoted.replace("\\x27", "'");
    }

    public String withoutExample() {
      return reason + "; to keep the text as typed, put it in single quotes";
    }
  }

  /** If there is an error, the words end before it. */
  public record Line(List<String> words, Optional<Remark> note, Optional<Remark> error) {}

  /** A blank line and a comment, which begins with {@code #}, have no words. */
  public Line split(String text) {
    String raw = text.stripLeading().startsWith("#") ? "" : RawText.encode(text);
    return (this == STORE ? new StoreWordReader(raw) : new ConsoleWordReader(raw, this == FILES))
        .readAll();
  }

  /** The words of a line, without its note. */
  public List<String> words(String text) throws ConsoleCommand.Failed {
    Line line = split(text);
    if (line.error().isPresent()) {
      throw new ConsoleCommand.Failed(line.error().get().withExample());
    }
    return line.words();
  }
}
