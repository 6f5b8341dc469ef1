package synod.tools.transfer.copy;

import java.util.List;
import synod.tools.console.keys.FoundKeys;
import synod.tools.console.keys.KeyText;
import synod.tools.console.keys.Sink;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;

/** Deletes the keys of the store that the source of an import does not have. */
record Leftovers(GuardedStore store, Screen screen, Question question, ImportTally tally) {
  /** The keys of a source. Databases have their numbers in the store. */
  interface Source {
    /** Other databases of the store are left alone. It is asked before their keys are. */
    boolean covers(int database) throws ConsoleCommand.Failed;

    /** Those of these keys that the source does not have. */
    List<String> missing(int database, List<String> names) throws ConsoleCommand.Failed;
  }

  /** Counts the keys and asks first, unless they are at most {@code agreed}. */
  void delete(Source source, List<Integer> databases, long agreed) throws ConsoleCommand.Failed {
    FoundKeys found = pages -> scan(source, databases, pages);
    long count = found.count();
    if (count == 0) {
      return;
    }
    String keys = KeyText.counted(count) + " that the source does not have";
    if (count > agreed && !question.ask("delete " + keys)) {
      screen.print("kept " + keys);
      return;
    }
    long[] kept = {0};
    Sink<List<String>> deletion =
        names -> {
          for (String name : store.deleteUnchanged(names)) {
            tally.keep(true, name);
            kept[0]++;
          }
        };
    long deleted = found.delete(deletion, Math.max(agreed, count)) - kept[0];
    screen.print("deleted", deleted, "deleted: " + deleted);
  }

  /**
   * The part of a source that concerns the keys which its import has written, if the source may
   * have lost some of them: since an interruption, or during the pass.
   */
  Source ofImported(SourcePass.Result pass) {
    Source source = pass.keys();
    return new Source() {
      @Override
      public boolean covers(int database) throws ConsoleCommand.Failed {
        store.select(database);
        return (pass.mayHaveDeleted() || store.journal().resumes()) && source.covers(database);
      }

      @Override
      public List<String> missing(int database, List<String> names) throws ConsoleCommand.Failed {
        return store.ofSource(source.missing(database, names));
      }
    };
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
