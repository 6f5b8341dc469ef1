package synod.tools.console.shell;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import synod.base.UserText;

/**
 * Finds the characters that come with a line pasted from a web page or a word processor: those that
 * are invisible, or look like a blank, a quote, a dash or a letter of the command. They are valid
 * in keys and values, so the console names them and does not replace them. Text in quotes is
 * skipped, as are apostrophes, dashes and joiners within a word.
 */
public final class LookAlikes {
  /** Besides the initial and final quotes of Unicode: low quotes, primes, full-width forms. */
  private static final String QUOTES = "\u201a\u201e\u2032\u2033\u00b4\uff02\uff07";

  /** Unicode counts these as letters or symbols, but they show as nothing. */
  private static final String FILLERS = "\u115f\u1160\u2800\u3164\uffa0";

  private static final String BLANKS = " \t\r\n";
  private static final int MINUS_SIGN = 0x2212;
  private static final int LAST_ASCII = 0x7f;

  private final int[] line;

  private LookAlikes(String text) {
    this.line = text.codePoints().toArray();
  }

  /** A sentence that names the first such character and its column, and gives a remedy. */
  public static Optional<String> describeFirst(String text) {
    return text.stripLeading().startsWith("#") ? Optional.empty() : new LookAlikes(text).first();
  }

  private Optional<String> first() {
    boolean isInName = true;
    for (int at = 0; at < line.length; at = endOfQuoted(at) + 1) {
      if (isBlank(at)) {
        isInName &= isBlank(at - 1); // Blanks may precede the name.
      } else {
        Optional<String> remedy = remedy(at, isInName);
        if (remedy.isPresent()) {
          return Optional.of(describe(at) + remedy.get());
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> remedy(int at, boolean isInName) {
    int c = line[at];
    if (Character.isSpaceChar(c)) {
      return Optional.of(", which does not separate words: type a blank");
    } else if ((UserText.isHidden(c) || FILLERS.indexOf(c) >= 0)
        && (isAscii(at - 1) || isAscii(at + 1))) {
      return Optional.of(", which is invisible: delete it");
    } else if (c <= LAST_ASCII) {
      return Optional.empty();
    } else if (isBlank(at - 1) && isQuote(c)) {
      return Optional.of(", which does not quote: type ' or \"");
    } else if (isBlank(at - 1) && isDash(c)) {
      return Optional.of(", which begins no option or number: type - or --");
    } else if (isInName && mayPassForAscii(c)) {
      return Optional.of(": the name of a command is in ASCII");
    }
    return Optional.empty();
  }

  private String describe(int at) {
    String name = Objects.requireNonNullElse(Character.getName(line[at]), "unassigned");
    return String.format(
        Locale.ROOT, "column %d has U+%04X (%s)", at + 1, line[at], name.toLowerCase(Locale.ROOT));
  }

  /** The position of the closing quote; {@code at} if no quoted text begins there. */
  private int endOfQuoted(int at) {
    if (line[at] == '\'' || line[at] == '"') {
      for (int i = at + 1; i < line.length; i += line[i] == '\\' ? 2 : 1) {
        if (line[i] == line[at]) {
          return i;
        }
      }
    }
    return at;
  }

  private boolean isBlank(int at) {
    return at < 0 || BLANKS.indexOf(line[at]) >= 0;
  }

  /** The ends of the line count as ASCII. */
  private boolean isAscii(int at) {
    return at < 0 || at >= line.length || line[at] <= LAST_ASCII;
  }

  private static boolean isQuote(int c) {
    return Character.getType(c) == Character.INITIAL_QUOTE_PUNCTUATION
        || Character.getType(c) == Character.FINAL_QUOTE_PUNCTUATION
        || QUOTES.indexOf(c) >= 0;
  }

  private static boolean isDash(int c) {
    return Character.getType(c) == Character.DASH_PUNCTUATION || c == MINUS_SIGN;
  }

  /** A Latin letter with an accent shows its difference. A ligature or a Cyrillic one may not. */
  private static boolean mayPassForAscii(int c) {
    return Character.UnicodeScript.of(c) != Character.UnicodeScript.LATIN
        || !Normalizer.isNormalized(Character.toString(c), Normalizer.Form.NFKC);
  }
}
