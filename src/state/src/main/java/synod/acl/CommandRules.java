package synod.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.usage.Category;
import synod.commands.usage.Usage;

/**
 * The commands that a user may run, such as {@code +@all -@dangerous +config|get}. The last rule
 * that names a command decides.
 *
 * @param all whether a command may run that no rule names
 */
record CommandRules(boolean all, List<Rule> rules) {
  static final CommandRules ALL = new CommandRules(true, List.of());
  static final CommandRules NONE = new CommandRules(false, List.of());

  /**
   * One rule.
   *
   * @param name of a command, a subcommand or a category: {@code config}, {@code config|get},
   *     {@code @read}; or of a command with its first argument: {@code select|0}
   */
  record Rule(boolean allows, String name, Optional<Category> category) {
    static Rule of(boolean allows, String name) {
      return new Rule(
          allows, name, name.startsWith("@") ? Category.find(name.substring(1)) : Optional.empty());
    }

    boolean matches(String command, Set<Category> categories) {
      return category.isPresent()
          ? categories.contains(category.get())
          : isOrContains(name, command);
    }

    boolean matchesFirstArgument(User.Request request) {
      int bar = request.command().length();
      return name.length() > bar
          && name.startsWith(request.command())
          && name.charAt(bar) == '|'
          && request.arguments().size() > 1
          && Arguments.lowerCase(request.arguments().get(1))
              .equals(Bytes.utf8(name.substring(bar + 1)));
    }

    @Override
    public String toString() {
      return (allows ? "+" : "-") + name;
    }
  }

  /** Whether the names are the same, or the second one is a subcommand of the first. */
  private static boolean isOrContains(String name, String command) {
    return command.startsWith(name)
        && (command.length() == name.length() || command.charAt(name.length()) == '|');
  }

  boolean allow(User.Request request) {
    Set<Category> categories = request.usage().rights().categories();
    return allow(
        rule -> rule.matches(request.command(), categories) || rule.matchesFirstArgument(request));
  }

  /** Whether they allow a command with any arguments. */
  boolean allow(Usage command) {
    String name = command.name().replace(' ', '|');
    return allow(rule -> rule.matches(name, command.rights().categories()));
  }

  /** True only if they allow each request for these commands that the other rules allow. */
  boolean include(CommandRules other, List<Usage> commands) {
    return equals(other)
        || commands.stream().allMatch(command -> allow(command) || !other.mayAllow(command));
  }

  /** Whether they allow a command with some first argument. */
  private boolean mayAllow(Usage command) {
    String name = command.name().replace(' ', '|');
    return allow(command)
        || rules.stream().anyMatch(rule -> rule.allows() && isOrContains(name, rule.name()));
  }

  private boolean allow(Predicate<Rule> decides) {
    for (int i = rules.size() - 1; i >= 0; i--) {
      if (decides.test(rules.get(i))) {
        return rules.get(i).allows();
      }
    }
    return all;
  }

  /** Adds a rule. It replaces those that it makes void. */
  CommandRules with(boolean allows, String name) {
    if (name.equals("@all")) {
      return allows ? ALL : NONE;
    }
    List<Rule> next = new ArrayList<>(rules);
    next.removeIf(rule -> isOrContains(name, rule.name()));
    next.add(Rule.of(allows, name));
    return new CommandRules(all, List.copyOf(next));
  }

  @Override
  public String toString() {
    String start = all ? "+@all" : "-@all";
    return rules.isEmpty()
        ? start
        : start + " " + rules.stream().map(Rule::toString).collect(Collectors.joining(" "));
  }
}
