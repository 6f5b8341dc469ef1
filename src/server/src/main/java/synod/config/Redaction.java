package synod.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes passwords out of the text that an error repeats. A mistake in the file can make a password
 * part of another key or value, so this goes by the words around it.
 */
final class Redaction {
  /** The names of our own passwords, and those of other systems. */
  private static final String SECRET = "(?i:pass|pwd|rescue|secret|auth)[\\w-]*";

  private static final String HIDDEN = "(hidden)";

  private static final Pattern AFTER_ITS_NAME =
      Pattern.compile("(?s)(" + SECRET + ")\"?[\\s=:\\\\].*");
  private static final Pattern IN_A_URL = Pattern.compile("(?s)[^\"\\[{:]*:.*@");
  private static final Pattern AFTER_A_KEY =
      Pattern.compile("(?s)([^\\s=:]*?" + SECRET + "|[^\\s=:]*+)[\\s=:.].*");

  private Redaction() {}

  static boolean namesASecret(String line) {
    return Pattern.compile(SECRET).matcher(line).find();
  }

  /** A value, without what follows the name of a password and without the log-in of a URL. */
  static String value(String value) {
    Matcher named = AFTER_ITS_NAME.matcher(value);
    Matcher url = IN_A_URL.matcher(value);
    if (named.find()) {
      return url.find() ? HIDDEN : named.replaceFirst("$1 " + HIDDEN);
    }
    return url.replaceFirst(HIDDEN + "@");
  }

  /**
   * An unknown key of this line. To HOCON, {@code requirepass a=b} is the key {@code requirepass
   * a}, and {@code requirepass = a,b=c} has the key {@code b}.
   */
  static String key(String key, String line) {
    String last = Pattern.quote(key.substring(key.lastIndexOf('.') + 1));
    if (Pattern.compile(SECRET + "\"?[\\s=:]+[^\\s\"=:][^\"]*,\\S*" + last).matcher(line).find()) {
      return "the text after the comma";
    }
    Matcher start = AFTER_A_KEY.matcher(key);
    return start.matches() ? start.group(1) + " " + HIDDEN : key;
  }
}
