package synod.tools.transfer.follow;

import java.util.List;
import java.util.Optional;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * Which database of the source goes into which one of the store.
 *
 * @param only the one that is followed; empty if each goes into the one with its number
 * @param home the database into which the only one goes; else 0
 * @param databases how many the store has
 */
record DatabaseMapping(Optional<Integer> only, int home, int databases) {
  static final int NONE = -1;
  static final String ALL = "all";

  /** A key of the source, with the number that its database has there. */
  record SourceKey(int database, String name) {}

  /** {@code selected}: the database of the console, and of the connection. */
  static DatabaseMapping of(Optional<Integer> only, int selected, CommandSender store)
      throws ConsoleCommand.Failed {
    int known = 0;
    int beyond = Integer.MAX_VALUE;
    while (beyond - known > 1) {
      int middle = known + (beyond - known) / 2;
      List<List<String>> visit =
          List.of(List.of("SELECT", "" + middle), List.of("SELECT", "" + selected));
      if (store.call(visit).get(0) instanceof RespReply.Failure) {
        beyond = middle;
      } else {
        known = middle;
      }
    }
    return new DatabaseMapping(only, only.isPresent() ? selected : 0, beyond);
  }

  /** The database of the store for one of the source, or {@link #NONE}. */
  int target(int source) {
    if (only.isPresent()) {
      return only.get() == source ? home : NONE;
    }
    return source < databases ? source : NONE;
  }

  int source(int target) {
    return only.orElse(target);
  }

  /** Whether the store should have the keys of this database of the source, even if it cannot. */
  boolean covers(int source) {
    return isWhole() || source == only.orElseThrow();
  }

  boolean isWhole() {
    return only.isEmpty();
  }

  /** The databases of the source, as the notes have them. */
  String name() {
    return only.map(String::valueOf).orElse(ALL);
  }

  /** The name of the import in the store. */
  String importName() {
    return isWhole() ? ALL : "db" + home;
  }
}
