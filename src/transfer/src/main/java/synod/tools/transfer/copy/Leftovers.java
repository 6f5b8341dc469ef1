package synod.tools.transfer.copy;

import java.util.List;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.FoundKeys;
import synod.tools.console.keys.KeyText;
import synod.tools.console.keys.Sink;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;

/** Deletes the keys of the store that the source of an import does not have. */
public record Leftovers(CommandSender store, Screen screen, Question question) {
  /** The keys of a source. Databases have their numbers in the store. */
  public interface Source {
    /** Other databases of the store are left alone. It is asked before their keys are. */
    boolean covers(int database) throws ConsoleCommand.Failed;

    /** Those of these keys that the source does not have. */
    List<String> missing(int database, List<String> names) throws ConsoleCommand.Failed;
  }

  /** Counts the keys and asks first, unless the deletion is confirmed. */
  void delete(Source source, List<Integer> databases, boolean isConfirmed)
      throws ConsoleCommand.Failed {
    FoundKeys found = pages -> scan(source, databases, pages);
    long count = found.count();
    if (count == 0) {
      return;
    }
    String keys = KeyText.counted(count) + " that the source does not have";
    if (!isConfirmed && !question.ask("delete " + keys)) {
      screen.print("kept " + keys);
      return;
    }
    long deleted = found.delete(store, isConfirmed ? Long.MAX_VALUE : count);
    screen.print("deleted", deleted, "deleted: " + deleted);
  }

  private void scan(Source source, List<Integer> databases, Sink<List<String>> found)
      throws ConsoleCommand.Failed {
    for (int database : databases) {
      if (source.covers(database)) {
        store.select(database);
        store.scan("", names -> pass(source.missing(database, names), found));
      }
    }
  }

  /** Another import may be gathering a value. */
  private static void pass(List<String> missing, Sink<List<String>> found)
      throws ConsoleCommand.Failed {
    List<String> names =
        missing.stream().filter(name -> !name.startsWith(KeyCopier.UNFINISHED)).toList();
    if (!names.isEmpty()) {
      found.accept(names);
    }
  }
}
