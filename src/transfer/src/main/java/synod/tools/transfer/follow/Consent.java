package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.KeyText;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.transfer.values.FunctionLibraries;

/**
 * The keys of the store that the user has given up with {@code --delete}. That holds for the source
 * as it is when the command begins, and not for what becomes of it later.
 */
final class Consent {
  /** By database: how many keys the user was shown. */
  private final Map<Integer, Long> shown = new TreeMap<>();

  /** The ids of the masters that have had a link. */
  private final Set<String> linked = new HashSet<>();

  private final boolean isYes;
  private boolean deletes;

  /** {@code isYes}: a script has answered the question in advance. */
  Consent(boolean deletes, boolean isYes) {
    this.deletes = deletes;
    this.isYes = isYes;
  }

  /**
   * Fails unless the user gives up all keys that would be lost.
   *
   * @param wanted the databases that the import needs
   * @param own those that it has filled itself
   */
  void ask(CommandSender store, Collection<Integer> wanted, Set<Integer> own, Question question)
      throws ConsoleCommand.Failed {
    List<Integer> databases = new ArrayList<>(wanted);
    databases.removeAll(own);
    databases.addAll(deletes ? own : List.of());
    for (int database : databases) {
      long keys = count(store, database);
      if (keys > 0) {
        shown.put(database, keys);
      }
    }
    if (!shown.isEmpty() && !deletes) {
      throw occupied(shown);
    }
    if (!shown.isEmpty() && !isYes && !question.ask("replace the " + describe(shown))) {
      throw new ConsoleCommand.Failed("nothing was imported");
    }
  }

  /** Libraries belong to no database, so an import into an empty one can replace them too. */
  void askForLibraries(CommandSender store, Map<String, String> wanted, Question question)
      throws ConsoleCommand.Failed {
    List<String> names =
        FunctionLibraries.readIfAllowed(store).entrySet().stream()
            .filter(it -> !it.getValue().equals(wanted.getOrDefault(it.getKey(), it.getValue())))
            .map(Map.Entry::getKey)
            .toList();
    String replace = "replace the libraries of functions " + String.join(", ", names);
    if (!names.isEmpty() && !isYes && !question.ask(replace)) {
      throw new ConsoleCommand.Failed("nothing was imported");
    }
  }

  private static long count(CommandSender store, int database) throws ConsoleCommand.Failed {
    store.select(database);
    return store.callSure("DBSIZE").number();
  }

  private static String describe(Map<Integer, Long> keys) {
    return keys.entrySet().stream()
        .map(each -> KeyText.counted(each.getValue()) + " in database " + each.getKey())
        .collect(Collectors.joining(" and "));
  }

  private static ConsoleCommand.Failed occupied(Map<Integer, Long> keys) {
    return new ConsoleCommand.Failed(
        "the store has "
            + describe(keys)
            + ", which --follow would make equal to the source. Add --delete, or follow one"
            + " database into an empty one: exec 'select EMPTY' 'import HOST:PORT/0 --follow'");
  }

  /** The databases in which the user has given up keys. */
  Set<Integer> databases() {
    return deletes ? shown.keySet() : Set.of();
  }

  /** Makes the import hold a database, and deletes the keys that others have written to it. */
  void take(int database, FencedStore fence, CommandSender store) throws ConsoleCommand.Failed {
    if (!fence.state().databases().contains(database)) {
      long most = !deletes ? 0 : isYes ? Long.MAX_VALUE : shown.getOrDefault(database, 0L);
      long keys = count(store, database);
      if (keys > most) {
        throw occupied(Map.of(database, keys));
      }
      fence.hold(database, most, most > 0);
    }
  }

  /** Whether this server may replace the keys that the import has. Only its first link may. */
  boolean allowsCopyOf(Upstream server) {
    return deletes && !linked.contains(server.master().id());
  }

  void useFor(Upstream server) {
    linked.add(server.master().id());
  }

  /** The store has become a copy of the source. */
  void end() {
    deletes = false;
  }
}
