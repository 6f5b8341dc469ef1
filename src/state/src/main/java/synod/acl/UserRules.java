package synod.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.CommandError;

/** The rules of {@code ACL SETUSER}, with the errors of Redis. */
public final class UserRules {
  /**
   * A salted hash of a password after {@code #} (add) or {@code !} (remove): the iterations, the
   * salt and the hash.
   */
  public static final String HASH = "[1-9][0-9]{0,8}:[0-9a-f]{32}:[0-9a-f]{64}";

  private UserRules() {}

  /** The error of {@code ACL SETUSER} for a rule. */
  public static CommandError error(String rule, String reason) {
    return CommandError.of("Error in ACL SETUSER modifier '" + rule + "': " + reason);
  }

  /** Joins the arguments from an opening parenthesis to the closing one into one rule. */
  public static List<Bytes> withWholeSelectors(List<Bytes> arguments) {
    List<String> texts = arguments.stream().map(Bytes::utf8).toList();
    List<Bytes> rules = new ArrayList<>();
    for (int at = 0; at < texts.size(); at++) {
      int first = at;
      while (texts.get(first).startsWith("(") && !texts.get(at).endsWith(")")) {
        if (++at == texts.size()) {
          throw CommandError.of(
              "Unmatched parenthesis in acl selector starting at '" + texts.get(first) + "'.");
        }
      }
      // A password keeps its bytes.
      rules.add(
          at == first
              ? arguments.get(at)
              : Bytes.utf8(String.join(" ", texts.subList(first, at + 1))));
    }
    return rules;
  }

  /** The rules within a selector, or else the rule itself. */
  static List<String> partsOf(String rule) {
    return isSelector(rule)
        ? List.of(rule.substring(1, rule.length() - 1).split(" ", -1))
        : List.of(rule);
  }

  private static boolean isSelector(String rule) {
    return rule.startsWith("(") && rule.endsWith(")");
  }

  static User apply(String rule, User user) {
    User.Login login = user.login();
    Rights rights = user.rights();
    return switch (rule.toLowerCase(Locale.ROOT)) {
      // RESTORE always checks its whole payload.
      case "", "sanitize-payload", "skip-sanitize-payload" -> user;
      case "on" -> user.with(new User.Login(true, login.needsNoPassword(), login.passwords()));
      case "off" -> user.with(new User.Login(false, login.needsNoPassword(), login.passwords()));
      case "nopass" -> user.with(new User.Login(login.isOn(), true, List.of()));
      case "resetpass" -> user.with(new User.Login(login.isOn(), false, List.of()));
      case "clearselectors" -> user.with(new Rights(rights.main(), List.of()));
      case "reset" -> User.create(user.name());
      default -> applyPrefixed(rule, user);
    };
  }

  private static User applyPrefixed(String rule, User user) {
    Rights rights = user.rights();
    if (isSelector(rule)) {
      List<Selector> others =
          Stream.concat(rights.others().stream(), Stream.of(selector(rule))).toList();
      return user.with(new Rights(rights.main(), others));
    }
    return switch (rule.charAt(0)) {
      case '#' -> addPassword(rule, rule.substring(1), user);
      case '!' -> removePassword(rule, rule.substring(1), user);
      default ->
          user.with(new Rights(SelectorRules.apply(rule, rule, rights.main()), rights.others()));
    };
  }

  private static Selector selector(String rule) {
    Selector selector = Selector.NONE;
    for (String part : partsOf(rule)) {
      // In the stored line it would end the selector, and the rest would apply to the main one.
      if (part.endsWith(")")) {
        throw error(rule, "Syntax error");
      }
      selector = SelectorRules.apply(part, rule, selector);
    }
    return selector;
  }

  static <T> List<T> added(List<T> all, T one) {
    return all.contains(one) ? all : Stream.concat(all.stream(), Stream.of(one)).toList();
  }

  // ---------------------------------------------------------------- passwords

  private static User addPassword(String rule, String hash, User user) {
    checkHash(rule, hash);
    User.Login login = user.login();
    return user.with(new User.Login(login.isOn(), false, added(login.passwords(), hash)));
  }

  private static User removePassword(String rule, String hash, User user) {
    checkHash(rule, hash);
    User.Login login = user.login();
    List<String> rest = new ArrayList<>(login.passwords());
    if (!rest.remove(hash)) {
      throw error(rule, "The password you are trying to remove from the user does not exist");
    }
    return user.with(new User.Login(login.isOn(), login.needsNoPassword(), List.copyOf(rest)));
  }

  private static void checkHash(String rule, String hash) {
    if (!hash.matches(HASH)) {
      throw error(
          rule,
          "The password hash must be exactly 64 characters and contain only lowercase hexadecimal"
              + " characters");
    }
  }
}
