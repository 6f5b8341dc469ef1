package synod.store.keys;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.acl.User;
import synod.acl.UserId;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * Finds the user of a command without parsing its rules each time. Safe for use by several threads.
 *
 * <p>Invariant: a result depends on the given tables alone. Each search reads the stored rules, and
 * charges nothing. A cached entry is used only if it was parsed from the same rules.
 */
public final class ParsedUsers {
  private static final Bytes DEFAULT_NAME = Bytes.utf8(User.DEFAULT);
  private static final Parsed DEFAULT =
      new Parsed(
          Bytes.EMPTY, Optional.of(User.unlimited(User.DEFAULT, Optional.empty())), DEFAULT_NAME);
  private static final Parsed MISSING = new Parsed(Bytes.EMPTY, Optional.empty(), Bytes.EMPTY);

  /** The cached users. The cache is cleared when it has outgrown the number of stored users. */
  private final Map<Bytes, Parsed> byName = new TreeMap<>();

  private record Parsed(Bytes rules, Optional<User> user, Bytes id) {}

  /**
   * Finds a user by its {@link UserId}. The result is empty if the user has been deleted or
   * disabled since it had this id.
   */
  Optional<User> findEnabled(Bytes id, Tables tables) {
    Parsed found = find(UserId.name(id), tables);
    return found.id().equals(id) ? found.user() : Optional.empty();
  }

  /**
   * Returns the default user, or empty if it is disabled. Without a stored record it has all
   * rights.
   */
  Optional<User> findDefault(Tables tables) {
    return find(DEFAULT_NAME, tables).user();
  }

  private Parsed find(Bytes name, Tables tables) {
    long stored = tables.size(Table.USERS);
    Optional<Bytes> rules = stored == 0 ? Optional.empty() : tables.get(Table.USERS, name);
    if (rules.isEmpty()) {
      return name.equals(DEFAULT_NAME) ? DEFAULT : MISSING;
    }
    return parsed(name, rules.get(), stored);
  }

  private synchronized Parsed parsed(Bytes name, Bytes rules, long stored) {
    Parsed known = byName.get(name);
    if (known == null || !known.rules().equals(rules)) {
      if (byName.size() > stored) {
        byName.clear();
      }
      Optional<User> user = parse(name, rules);
      known = new Parsed(rules, user, user.map(UserId::of).orElse(name));
      byName.put(name, known);
    }
    return known;
  }

  /**
   * Parses a user's stored rules. Returns empty if the user is disabled. A user whose rules this
   * version does not understand counts as disabled, as it does at the server.
   */
  private static Optional<User> parse(Bytes name, Bytes rules) {
    try {
      return Optional.of(User.parse(name.utf8(), rules.utf8())).filter(user -> user.login().isOn());
    } catch (CommandError unknown) {
      return Optional.empty();
    }
  }
}
