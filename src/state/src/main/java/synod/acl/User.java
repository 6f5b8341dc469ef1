package synod.acl;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.usage.Usage;

/**
 * A user of the server: how it logs in, and what it may do.
 *
 * @param generation changes when the user is created or turned on. A replica that learns several
 *     changes at once can thus tell that the user was deleted or off between them
 */
public record User(String name, Login login, Rights rights, long generation) {
  /** Precedes the generation in a stored record. No rule begins with it. */
  private static final String GENERATION = "generation:";

  /** The user of clients that do not log in. It always exists. */
  public static final String DEFAULT = "default";

  /**
   * How a user logs in.
   *
   * @param isOn whether it can
   * @param needsNoPassword whether any password will do
   * @param passwords salted hashes, in the form of {@link UserRules#HASH}
   */
  public record Login(boolean isOn, boolean needsNoPassword, List<String> passwords) {}

  /**
   * What a user asks for.
   *
   * @param command its name in lower case, with the subcommand: {@code config|get}
   * @param database the selected one
   */
  public record Request(String command, Usage usage, Arguments arguments, int database) {}

  /** A new user, which may do nothing. */
  public static User create(String name) {
    return new User(name, new Login(false, false, List.of()), Rights.NONE, 0);
  }

  /** A user that may do everything, with one password, or without any. */
  public static User unlimited(String name, Optional<String> password) {
    return new User(
        name, new Login(true, password.isEmpty(), password.stream().toList()), Rights.ALL, 0);
  }

  /** Reads the text of {@link #rules} or {@link #stored}. */
  public static User parse(String name, String rules) {
    if (rules.startsWith(GENERATION)) {
      int end = rules.indexOf(' ');
      return parse(name, rules.substring(end + 1))
          .withGeneration(Long.parseLong(rules.substring(GENERATION.length(), end)));
    }
    User user = create(name);
    List<Bytes> arguments = Arrays.stream(rules.split(" ", -1)).map(Bytes::utf8).toList();
    for (Bytes rule : UserRules.withWholeSelectors(arguments)) {
      user = UserRules.apply(rule.utf8(), user);
    }
    return user;
  }

  /**
   * Applies a rule of {@code ACL SETUSER}. Throws a {@link synod.commands.CommandError}.
   *
   * @param commands the names of all commands, with subcommands as {@code config|get}
   */
  public User with(String rule, Set<String> commands) {
    UserRules.partsOf(rule).forEach(part -> new RuleNames(commands).check(part, rule));
    User next = UserRules.apply(rule, this);
    return next.with(
        new Rights(
            SelectorRules.withJoinedPatterns(next.rights().main()),
            next.rights().others().stream().map(SelectorRules::withJoinedPatterns).toList()));
  }

  User with(Login other) {
    return new User(name, other, rights, generation);
  }

  User with(Rights other) {
    return new User(name, login, other, generation);
  }

  /** Returns the reason why the user may not make a request. */
  public Optional<Denial> check(Request request) {
    return rights.check(request).map(denied -> new Denial(denied.reason(), name, denied.object()));
  }

  /** All rules, as {@code ACL LIST} shows them. */
  public String rules() {
    List<String> rules = new ArrayList<>(flags());
    login.passwords().forEach(hash -> rules.add("#" + hash));
    rules.add(rights.toString());
    return String.join(" ", rules);
  }

  /** The record of this user in the state. */
  public String stored() {
    return generation == 0 ? rules() : GENERATION + generation + " " + rules();
  }

  public User withGeneration(long other) {
    return new User(name, login, rights, other);
  }

  /** The flags of {@code ACL GETUSER}. */
  public List<String> flags() {
    String state = login.isOn() ? "on" : "off";
    return login.needsNoPassword() ? List.of(state, "nopass") : List.of(state);
  }
}
