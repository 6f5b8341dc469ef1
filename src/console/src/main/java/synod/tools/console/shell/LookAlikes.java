package synod.tools.console.shell;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the characters that come with a line pasted from a web page or a word processor: those that
 * are invisible, or look like a blank, a quote or a dash. They are valid in keys and values, so the
 * console names them and does not replace them. Text in quotes is skipped, as are apostrophes,
 * dashes and joiners within a word.
 */
public final class LookAlikes {
  /** By the categories of Unicode, which has the low quotes and the minus sign in other ones. */
  private static final Pattern FOUND =
      Pattern.compile(
          """
          (?x) "(?:[^"\\\\]++|\\\\.)*+" | '(?:[^'\\\\]++|\\\\.)*+'
          | (?<blank> [\\p{Z}&&\\P{ASCII}])
          | (?<invisible> (?!\\s) (?!(?<=\\P{ASCII}).\\P{ASCII}) [\\p{Cc}\\p{Cf}])
          | (?<!\\S) (?<quote> [\\p{Pi}\\p{Pf}\\u201a\\u201e])
          | (?<!\\S) (?<dash> [\\p{Pd}\\u2212&&\\P{ASCII}])
          """,
          Pattern.DOTALL);

  private static final Map<String, String> REMEDIES =
      Map.of(
          "blank", "does not separate words: type a blank",
          "invisible", "is invisible: delete it",
          "quote", "does not quote: type ' or \"",
          "dash", "begins no option or number: type - or --");

  private LookAlikes() {}

  /** A sentence that names the first such character and its column, and gives a remedy. */
  public static Optional<String> describeFirst(String text) {
    Matcher found = FOUND.matcher(text.stripLeading().startsWith("#") ? "" : text);
    while (found.find()) {
      for (Map.Entry<String, String> kind : REMEDIES.entrySet()) {
        if (found.group(kind.getKey()) != null) {
          return Optional.of(describe(text, found.start()) + ", which " + kind.getValue());
        }
      }
    }
    return Optional.empty();
  }

  private static String describe(String text, int at) {
    int c = text.codePointAt(at);
    String name = String.valueOf(Character.getName(c)).toLowerCase(Locale.ROOT);
    return String.format(
        Locale.ROOT, "column %d has U+%04X (%s)", text.codePointCount(0, at) + 1, c, name);
  }
}
