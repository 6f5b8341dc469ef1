package synod.store.keys;

import java.util.SortedMap;
import java.util.TreeMap;
import synod.acl.User;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.store.log.Command;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * The access rules of each user, stored by name in {@link Table#USERS}. The server validates and
 * composes the rules. The state machine reads them when a command names its user: see {@link
 * CallRights}.
 */
public final class StoredUsers {
  private StoredUsers() {}

  static Reply change(Command.ChangeUser change, Keyspace keys) {
    LoggedTable users = keys.side().users();
    boolean isUnchanged = users.get(change.name()).equals(change.before());
    if (isUnchanged) {
      change
          .after()
          .ifPresentOrElse(
              rules -> users.put(change.name(), rules), () -> users.delete(change.name()));
      keys.events().userChanged();
    }
    return Reply.of(isUnchanged);
  }

  static User find(Bytes name, LoggedTable users) {
    return users
        .get(name)
        .map(rules -> User.parse(name.utf8(), rules.utf8()))
        .orElseThrow(() -> new CommandError("NOPERM the user " + name.utf8() + " is gone"));
  }

  /** The rules of all users, by name. */
  public static SortedMap<String, Bytes> all(Tables tables) {
    SortedMap<String, Bytes> all = new TreeMap<>();
    tables.scan(
        Table.USERS,
        Bytes.EMPTY,
        (name, rules) -> {
          all.put(name.utf8(), rules);
          return true;
        });
    return all;
  }
}
