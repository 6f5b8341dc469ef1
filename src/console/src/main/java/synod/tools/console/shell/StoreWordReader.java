package synod.tools.console.shell;

/**
 * The rules of {@code redis-cli}. Outside quotes a backslash is text. A quote may open within a
 * word, and closes at its end. Double quotes have escapes; single quotes have only {@code \'}.
 */
final class StoreWordReader extends WordReader {
  /** The console itself escapes these, so their backslash is not meant as text. */
  private static final String PUNCTUATION = "\\\"'$`";

  StoreWordReader(String line) {
    super(line);
  }

  @Override
  boolean isSkipped(int index) {
    return endsWord(index) || isOneOf(index, "\013\f");
  }

  @Override
  String readWord() {
    int start = at;
    while (!endsWord(at) && !isQuote(at)) {
      at++;
    }
    return isQuote(at) ? readQuoted(start) : line.substring(start, at);
  }

  private String readQuoted(int start) {
    int opened = at++;
    char quote = line.charAt(opened);
    StringBuilder word = new StringBuilder(line.substring(start, opened));
    boolean dropsBackslash = false;
    while (at < line.length() && line.charAt(at) != quote) {
      if (isEscape(quote)) {
        int named = byteOfEscape(at);
        dropsBackslash |= named < 0 && !isOneOf(at + 1, PUNCTUATION);
        word.append(named < 0 ? line.charAt(at + 1) : (char) named);
        at += lengthOfEscape(at);
      } else {
        word.append(line.charAt(at++));
      }
    }
    if (at == line.length()) {
      return refuseOpenQuote(opened, start);
    }
    if (!isSkipped(++at)) {
      return refuse(
          "the quote at column " + column(at - 1) + " ends a word, so a blank must follow",
          withinOuterQuotes(start).orElseGet(() -> likelyValue(start)));
    }
    if (opened > start) {
      note("as in redis-cli, the quotes within a word are dropped", line.substring(start, at));
    } else if (dropsBackslash) {
      note(
          "as in redis-cli, a backslash in double quotes is dropped",
          line.substring(opened + 1, at - 1));
    }
    return word.toString();
  }

  private boolean isEscape(char quote) {
    return line.charAt(at) == '\\'
        && at + 1 < line.length()
        && (quote == '"' || line.charAt(at + 1) == quote);
  }

  /**
   * For advice: up to the first blank outside double quotes and brackets, which is the end of JSON.
   */
  private String likelyValue(int start) {
    int depth = 0;
    boolean isInString = false;
    int end = start;
    for (; end < line.length() && (end < at || isInString || depth > 0 || !endsWord(end)); end++) {
      if (isOneOf(end, "\"")) {
        isInString ^= end == start || !isOneOf(end - 1, "\\");
      } else if (!isInString && isOneOf(end, "{[]}")) {
        depth += isOneOf(end, "{[") ? 1 : -1;
      }
    }
    return line.substring(start, end);
  }
}
