package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.transfer.values.FunctionLibraries;

/**
 * Makes the store have the libraries of functions that the masters have. The notes of the import
 * name those that came from them, so that no other library is deleted.
 */
record LibraryCopier(Source source, Target target) {
  private static final String NOTE = ImportState.ABOUT + "library:";

  /** Returns a line for each library that stays different. */
  List<String> makeEqual() throws ConsoleCommand.Failed {
    Map<String, String> wanted = new TreeMap<>();
    for (Upstream server : source.links()) {
      if (FunctionLibraries.isDenied(server) || FunctionLibraries.isDenied(target.reader())) {
        return List.of();
      }
      wanted.putAll(FunctionLibraries.read(server));
    }
    Map<String, String> present = FunctionLibraries.read(target.reader());
    List<String> problems = new ArrayList<>();
    for (String note : target.state().notesWith(NOTE).keySet()) {
      String name = note.substring(NOTE.length());
      // The import of one database shares the libraries with others, so it only adds to them.
      if (!wanted.containsKey(name) && present.containsKey(name) && target.scope().isWhole()) {
        change(name, List.of("FUNCTION", "DELETE", name), problems);
      } else if (!wanted.containsKey(name)) {
        target.fence().note(note, "");
      }
    }
    for (Map.Entry<String, String> library : wanted.entrySet()) {
      target.fence().note(NOTE + library.getKey(), "1");
      if (!library.getValue().equals(present.get(library.getKey()))) {
        change(library.getKey(), FunctionLibraries.load(library.getValue()), problems);
      }
    }
    return List.copyOf(problems);
  }

  private void change(String name, List<String> command, List<String> problems)
      throws ConsoleCommand.Failed {
    Map<String, String> note = Map.of(NOTE + name, command.contains("DELETE") ? "" : "1");
    target
        .fence()
        .commit(List.of(new Write(target.scope().home(), command)), note)
        .ifPresent(no -> problems.add("library " + RawText.display(name) + ": " + no.display()));
  }
}
