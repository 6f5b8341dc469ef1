package synod.tools.console.shell;

import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The rules of the console's own commands. They resemble those of a shell, and released scripts
 * rely on that. But a word is decoded only if it needs its quotes and backslashes:
 *
 * <pre>
 *   'a b'   "a\nb"   a\ b   key:"a b"       decoded
 *   App\Models\User   {"a":1}   O'Neil      taken as typed
 *   key:"a"   "a\n\d"   App\Models\ x       refused, since both readings are likely
 * </pre>
 */
final class ConsoleWordReader extends WordReader {
  private static final Pattern DRIVE =
      Pattern.compile("\"?[A-Za-z]:\\\\[^\\\\'\" ].*", Pattern.DOTALL);

  /** What a word contains. */
  private enum Part {
    TEXT_OUTSIDE_QUOTES,
    /** A bracket outside quotes, as in JSON, XML or a call. */
    BRACKET,
    QUOTES,
    /** Two quotes in a row, as in SQL's {@code 'it''s'}. */
    DOUBLED_QUOTE,
    /** Quotes around a text that would mean the same without them. */
    NEEDLESS_QUOTES,
    /** An escaped blank or quote, which decides where the word ends. */
    ESCAPED_DELIMITER,
    /** Any other escape within double quotes. */
    QUOTED_ESCAPE,
    /** An escape such as {@code \n} outside quotes. */
    UNQUOTED_CONTROL,
    /**
     * A doubled backslash or a {@code \xHH} outside quotes, which the store's commands take as
     * text.
     */
    UNQUOTED_ESCAPE,
    /** A backslash that begins no escape. */
    PLAIN_BACKSLASH
  }

  private final boolean takesFiles;
  private final Set<Part> parts = EnumSet.noneOf(Part.class);
  private final StringBuilder decoded = new StringBuilder();

  ConsoleWordReader(String line, boolean takesFiles) {
    super(line);
    this.takesFiles = takesFiles;
  }

  @Override
  String readWord() {
    int start = at;
    parts.clear();
    decoded.setLength(0);
    StringBuilder withBackslashes = new StringBuilder();
    while (!endsWord(at)) {
      int from = at;
      int closing = isQuote(at) ? closingQuote() : -1;
      if (closing >= 0) {
        readQuoted(closing);
        withBackslashes.append(line, from + 1, closing);
      } else if (isQuote(at) && isQuote(start)) {
        return refuseOpenQuote(at, start);
      } else {
        readUnquoted();
        withBackslashes.append(line, from, at);
      }
    }
    return choose(start, withBackslashes.toString());
  }

  private String choose(int start, String withBackslashes) {
    String typed = line.substring(start, at);
    if (parts.contains(Part.QUOTES) && parts.contains(Part.TEXT_OUTSIDE_QUOTES)) {
      if (parts.contains(Part.BRACKET)) {
        return typed;
      }
      String meant = withinOuterQuotes(start).orElse(typed);
      if (parts.contains(Part.NEEDLESS_QUOTES)) {
        return refuse("quotes belong around a whole word", meant);
      }
      note("the quotes within a word are dropped", meant);
    }
    if (parts.contains(Part.DOUBLED_QUOTE)) {
      note("a doubled quote is dropped", typed.substring(1, typed.length() - 1));
    }
    boolean isPath = DRIVE.matcher(typed).matches();
    if (parts.contains(Part.PLAIN_BACKSLASH) || (isPath && takesFiles)) {
      boolean isMixed =
          parts.contains(Part.ESCAPED_DELIMITER)
              || (parts.contains(Part.QUOTED_ESCAPE) && !takesFiles);
      return isMixed
          ? refuse("only some backslashes of a word are escapes", withBackslashes)
          : withBackslashes;
    }
    if (parts.contains(Part.UNQUOTED_CONTROL)) {
      if (isPath) {
        return refuse(
            "a word may be a path, or have escapes that belong in double quotes", withBackslashes);
      }
      note("a backslash outside quotes stands for a control character", withBackslashes);
    }
    if (parts.contains(Part.UNQUOTED_ESCAPE) && !takesFiles) {
      note("a backslash outside quotes is read as an escape", withBackslashes);
    }
    if (isPath && parts.contains(Part.QUOTED_ESCAPE)) {
      note("the backslashes in double quotes are read as escapes", withBackslashes);
    }
    return decoded.toString();
  }

  /** The position of the quote that closes the one here, or -1. */
  private int closingQuote() {
    char quote = line.charAt(at);
    for (int i = at + 1; i < line.length(); i += isEscapeWithin(quote, i) ? 2 : 1) {
      if (line.charAt(i) == quote) {
        return i;
      }
    }
    return -1;
  }

  /** {@code 'it\'s'} has an escape, and {@code 'C:\'} has none. */
  private boolean isEscapeWithin(char quote, int index) {
    return line.charAt(index) == '\\'
        && (quote == '"' || (isOneOf(index + 1, "'") && !endsWord(index + 2)));
  }

  private void readQuoted(int closing) {
    char quote = line.charAt(at++);
    if (!parts.add(Part.QUOTES)
        && line.charAt(at - 2) == quote
        && !parts.contains(Part.ESCAPED_DELIMITER)) {
      parts.add(Part.DOUBLED_QUOTE);
    }
    if (IntStream.range(at, closing).noneMatch(i -> endsWord(i) || isOneOf(i, "'\"\\"))) {
      parts.add(Part.NEEDLESS_QUOTES);
    }
    while (at < closing) {
      if (isEscapeWithin(quote, at)) {
        readQuotedEscape();
      } else {
        decoded.append(line.charAt(at++));
      }
    }
    at++;
  }

  private void readQuotedEscape() {
    if (isQuote(at + 1)) {
      readEscape(Part.ESCAPED_DELIMITER);
    } else if (byteOfEscape(at) >= 0 || isOneOf(at + 1, "0\\$`")) {
      readEscape(Part.QUOTED_ESCAPE);
    } else {
      readText(Part.PLAIN_BACKSLASH);
    }
  }

  private void readUnquoted() {
    if (line.charAt(at) != '\\') {
      parts.add(Part.TEXT_OUTSIDE_QUOTES);
      readText(isOneOf(at, "{}[]()<>") ? Part.BRACKET : Part.TEXT_OUTSIDE_QUOTES);
    } else if (isOneOf(at + 1, " \t\r\n'\"")) {
      readEscape(Part.ESCAPED_DELIMITER);
    } else if (isOneOf(at + 1, "\\") || (isHexEscape(at) && !takesFiles)) {
      parts.add(Part.TEXT_OUTSIDE_QUOTES);
      readEscape(Part.UNQUOTED_ESCAPE);
    } else if (isOneOf(at + 1, "nrt0") && !takesFiles) {
      readEscape(Part.UNQUOTED_CONTROL);
    } else {
      readText(Part.PLAIN_BACKSLASH);
    }
  }

  private void readText(Part part) {
    parts.add(part);
    decoded.append(line.charAt(at++));
  }

  private void readEscape(Part part) {
    int named = isOneOf(at + 1, "0") ? 0 : byteOfEscape(at);
    parts.add(part);
    decoded.append(named < 0 ? line.charAt(at + 1) : (char) named);
    at += lengthOfEscape(at);
  }
}
