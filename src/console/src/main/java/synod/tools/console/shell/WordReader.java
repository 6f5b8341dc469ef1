package synod.tools.console.shell;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import synod.tools.console.shell.Quoting.Remark;

/** Reads the words of one raw line. A subclass has the rules for a single word. */
abstract sealed class WordReader permits StoreWordReader, ConsoleWordReader {
  private static final String LETTERS = "nrtab";
  private static final String CONTROLS = "\n\r\t\007\b";

  final String line;
  int at;

  /** Where the first word begins that looks like JSON, or -1. */
  private int json = -1;

  private Optional<Remark> note = Optional.empty();
  private Optional<Remark> error = Optional.empty();

  WordReader(String line) {
    this.line = line;
  }

  /** Reads the word that begins at {@link #at}, and moves behind it. */
  abstract String readWord();

  final Quoting.Line readAll() {
    List<String> words = new ArrayList<>();
    while (at < line.length() && error.isEmpty()) {
      if (isSkipped(at)) {
        at++;
      } else {
        json = json < 0 && isOneOf(at, "{[") && isOneOf(at + 1, "\"{[ ") ? at : json;
        String word = readWord();
        if (error.isEmpty()) {
          words.add(word);
        }
      }
    }
    return new Quoting.Line(words, note, error);
  }

  /** Whether this position is the end of the line, or lies between two words. */
  boolean isSkipped(int index) {
    return endsWord(index);
  }

  final boolean endsWord(int index) {
    return index >= line.length() || isOneOf(index, " \t\r\n");
  }

  final boolean isOneOf(int index, String characters) {
    return index < line.length() && characters.indexOf(line.charAt(index)) >= 0;
  }

  final boolean isQuote(int index) {
    return isOneOf(index, "'\"");
  }

  /** The control character or the {@code \xHH} for which the backslash here stands, or -1. */
  final int byteOfEscape(int index) {
    if (isOneOf(index + 1, LETTERS)) {
      return CONTROLS.charAt(LETTERS.indexOf(line.charAt(index + 1)));
    }
    return isHexEscape(index) ? HexFormat.fromHexDigits(line, index + 2, index + 4) : -1;
  }

  final int lengthOfEscape(int index) {
    return isHexEscape(index) ? 4 : 2;
  }

  final boolean isHexEscape(int index) {
    return index + 3 < line.length()
        && line.charAt(index + 1) == 'x'
        && HexFormat.isHexDigit(line.charAt(index + 2))
        && HexFormat.isHexDigit(line.charAt(index + 3));
  }

  final void note(String reason, String asTyped) {
    note = note.or(() -> Optional.of(new Remark(reason, asTyped)));
  }

  /** Ends the line with an error. Returns a word that is not used. */
  final String refuse(String reason, String asTyped) {
    int end = Math.max(line.lastIndexOf('}'), line.lastIndexOf(']')) + 1;
    boolean isWithinJson = json >= 0 && end > at;
    error = Optional.of(new Remark(reason, isWithinJson ? line.substring(json, end) : asTyped));
    return "";
  }

  final String refuseOpenQuote(int opened, int wordStart) {
    String rest = line.substring(wordStart);
    boolean endsInBackslash = opened == wordStart && rest.endsWith("\\" + line.charAt(opened));
    return refuse(
        "the quote " + line.charAt(opened) + " at column " + column(opened) + " is not closed",
        endsInBackslash
            ? rest.substring(1, rest.length() - 1)
            : withinOuterQuotes(wordStart).orElse(rest));
  }

  /**
   * For advice: the text of a quoted word whose inner quotes lack their escapes, as in {@code 'it's
   * fine'}. It ends at the first quote that ends a word and leaves the later quotes in pairs.
   */
  final Optional<String> withinOuterQuotes(int wordStart) {
    if (!isQuote(wordStart)) {
      return Optional.empty();
    }
    char quote = line.charAt(wordStart);
    int[] quotes =
        IntStream.range(wordStart + 1, line.length())
            .filter(i -> line.charAt(i) == quote)
            .toArray();
    return IntStream.range(1, quotes.length)
        .filter(n -> endsWord(quotes[n] + 1) && (quotes.length - 1 - n) % 2 == 0)
        .mapToObj(n -> line.substring(wordStart + 1, quotes[n]))
        .findFirst();
  }

  final int column(int index) {
    return RawText.decode(line.substring(0, index)).length() + 1;
  }
}
