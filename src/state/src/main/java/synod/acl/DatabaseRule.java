package synod.acl;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import synod.acl.Denial.Reason;
import synod.acl.Selector.Denied;
import synod.base.Bytes;
import synod.commands.Decimal;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.NamedDatabases;
import synod.commands.usage.Usage;

/** The databases of a selector, as in Valkey: {@code alldbs}, {@code resetdbs}, {@code db=0,2}. */
record DatabaseRule(boolean allowsAll, List<Long> numbers) {
  static final DatabaseRule ALL = new DatabaseRule(true, List.of());
  static final DatabaseRule NONE = new DatabaseRule(false, List.of());
  static final String PREFIX = "db=";

  static DatabaseRule parse(String rule, String shown) {
    SortedSet<Long> numbers = new TreeSet<>();
    for (String text : rule.substring(PREFIX.length()).split(",", -1)) {
      long number =
          Decimal.parse(Bytes.utf8(text)).orElseThrow(() -> UserRules.error(shown, "Syntax error"));
      if (number < 0 || number > Integer.MAX_VALUE) {
        throw UserRules.error(shown, "The provided database ID is out of range");
      }
      numbers.add(number);
    }
    return new DatabaseRule(false, List.copyOf(numbers));
  }

  boolean allows(long database) {
    return allowsAll || numbers.contains(database);
  }

  boolean includes(DatabaseRule other) {
    return allowsAll || (!other.allowsAll && numbers.containsAll(other.numbers));
  }

  Optional<Denied> check(User.Request request) {
    if (allowsAll) {
      return Optional.empty();
    }
    NamedDatabases named = request.usage().rights().databases();
    for (long database : named.of(request.arguments())) {
      if (!allows(database)) {
        return Optional.of(new Denied(Reason.DATABASE, Long.toString(database), 0));
      }
    }
    boolean isDenied =
        named == NamedDatabases.EVERY
            || (usesSelected(request.usage()) && !allows(request.database()));
    return isDenied
        ? Optional.of(new Denied(Reason.DATABASE, request.command(), 0))
        : Optional.empty();
  }

  private static boolean usesSelected(Usage usage) {
    return usage.rights().databases() != NamedDatabases.ARGUMENTS
        && (usage.keys() != Keys.NONE
            || usage.isIn(Category.KEYSPACE)
            || usage.isIn(Category.READ)
            || usage.isIn(Category.WRITE));
  }

  /** Empty for all, so that the rules of such a user are those of Redis. */
  @Override
  public String toString() {
    if (numbers.isEmpty()) {
      return allowsAll ? "" : "resetdbs";
    }
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(",", PREFIX, ""));
  }
}
