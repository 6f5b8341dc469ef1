package synod.acl;

import static synod.acl.UserRules.error;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.commands.usage.KeyAccess;

/** The rules of {@code ACL SETUSER} that change a {@link Selector}. */
final class SelectorRules {
  private static final Pattern KEYS = Pattern.compile("%([RWrw]{1,2})~(.*)", Pattern.DOTALL);
  private static final String NO_EFFECT =
      "Adding a pattern after the * pattern (or the 'all%1$s' flag) is not valid and does not have"
          + " any effect. Try 'reset%1$s' to start with an empty list of %2$s";

  private final String shown;
  private final Selector selector;

  private SelectorRules(String shown, Selector selector) {
    this.shown = shown;
    this.selector = selector;
  }

  /** {@code shown} is the argument that an error names: the rule, or its whole selector. */
  static Selector apply(String rule, String shown, Selector selector) {
    return new SelectorRules(shown, selector).apply(rule);
  }

  private Selector apply(String rule) {
    String lower = rule.toLowerCase(Locale.ROOT);
    return switch (lower) {
      case "" -> selector;
      case "allkeys" -> selector.withKeys(List.of(KeyPattern.ALL));
      case "resetkeys" -> selector.withKeys(List.of());
      case "allchannels" -> selector.withChannels(List.of(KeyPattern.ANY));
      case "resetchannels" -> selector.withChannels(List.of());
      case "allcommands" -> selector.with(CommandRules.ALL);
      case "nocommands" -> selector.with(CommandRules.NONE);
      case "alldbs" -> selector.with(DatabaseRule.ALL);
      case "resetdbs" -> selector.with(DatabaseRule.NONE);
      default ->
          lower.startsWith(DatabaseRule.PREFIX)
              ? selector.with(DatabaseRule.parse(rule, shown))
              : applyPrefixed(rule);
    };
  }

  private Selector applyPrefixed(String rule) {
    // The rules of a user are stored as one line, with blanks between them.
    if (rule.chars().anyMatch(each -> each <= ' ')) {
      throw error(shown, "Syntax error");
    }
    String rest = rule.substring(1);
    return switch (rule.charAt(0)) {
      case '+', '-' ->
          selector.with(
              selector.commands().with(rule.charAt(0) == '+', rest.toLowerCase(Locale.ROOT)));
      case '~' -> addKeys(new KeyPattern(rest, EnumSet.allOf(KeyAccess.class)));
      case '%' -> addKeys(limitedPattern(rule));
      case '&' -> addChannels(rest);
      default -> throw error(shown, "Syntax error");
    };
  }

  private KeyPattern limitedPattern(String rule) {
    Matcher parts = KEYS.matcher(rule);
    if (!parts.matches()) {
      throw error(shown, "Syntax error");
    }
    Set<KeyAccess> access = EnumSet.noneOf(KeyAccess.class);
    for (char letter : parts.group(1).toUpperCase(Locale.ROOT).toCharArray()) {
      if (!access.add(letter == 'R' ? KeyAccess.READ : KeyAccess.WRITE)) {
        throw error(shown, "Syntax error");
      }
    }
    return new KeyPattern(parts.group(2), access);
  }

  private Selector addKeys(KeyPattern pattern) {
    if (pattern.equals(KeyPattern.ALL)) {
      return selector.withKeys(List.of(pattern));
    }
    if (selector.hasAllKeys()) {
      throw error(shown, String.format(Locale.ROOT, NO_EFFECT, "keys", "patterns"));
    }
    return selector.withKeys(UserRules.added(selector.keys(), pattern));
  }

  private Selector addChannels(String glob) {
    if (glob.equals(KeyPattern.ANY)) {
      return selector.withChannels(List.of(glob));
    }
    if (selector.hasAllChannels()) {
      throw error(shown, String.format(Locale.ROOT, NO_EFFECT, "channels", "channels"));
    }
    return selector.withChannels(UserRules.added(selector.channels(), glob));
  }

  /**
   * Joins {@code %R~x} and {@code %W~x} to {@code ~x}, as Redis does. Only a change does so: stored
   * rules must keep their meaning for the scripts of the log.
   */
  static Selector withJoinedPatterns(Selector selector) {
    List<String> globs = selector.keys().stream().map(KeyPattern::glob).distinct().toList();
    List<KeyPattern> joined = new ArrayList<>();
    for (String glob : globs) {
      Set<KeyAccess> access = EnumSet.noneOf(KeyAccess.class);
      selector.keys().stream()
          .filter(pattern -> pattern.glob().equals(glob))
          .forEach(pattern -> access.addAll(pattern.access()));
      joined.add(new KeyPattern(glob, access));
    }
    return selector.withKeys(
        joined.contains(KeyPattern.ALL) ? List.of(KeyPattern.ALL) : List.copyOf(joined));
  }
}
