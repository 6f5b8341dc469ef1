package synod.tools.transfer.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;

/**
 * An unfinished import, as the store has it.
 *
 * @param step names the run that owns the import, and its last transaction
 * @param notes raw text
 */
record ImportState(
    String name, String step, SortedSet<Integer> databases, SortedMap<String, String> notes) {
  /** How the names of all notes begin, except those for {@link UnverifiedKeys}. */
  static final String ABOUT = "=";

  /** The address from which the keys were copied. */
  static final String SOURCE = ABOUT + "source";

  /** See {@link DatabaseMapping#name}. */
  static final String SCOPE = ABOUT + "scope";

  /** With the notes whose names have this prefix. */
  static List<ImportState> all(CommandSender store, String prefix) throws ConsoleCommand.Failed {
    List<ImportState> all = new ArrayList<>();
    for (RespReply each : store.callSure("SYNOD", "IMPORTS", prefix).array()) {
      List<RespReply> parts = each.array();
      ImportState state = empty(parts.get(0).raw(), parts.get(1).raw());
      parts.get(2).array().forEach(one -> state.databases.add((int) one.number()));
      List<RespReply> notes = parts.get(3).array();
      for (int i = 0; i < notes.size(); i += 2) {
        state.notes.put(notes.get(i).raw(), notes.get(i + 1).raw());
      }
      all.add(state);
    }
    return all;
  }

  /** With all of its notes. */
  static Optional<ImportState> find(CommandSender store, String name) throws ConsoleCommand.Failed {
    return all(store, "").stream().filter(state -> state.name.equals(name)).findFirst();
  }

  private static ImportState empty(String name, String step) {
    return new ImportState(name, step, new TreeSet<>(), new TreeMap<>());
  }

  /** Empty text if there is none. */
  String note(String noteName) {
    return notes.getOrDefault(noteName, "");
  }

  /** A copy of the notes whose names begin like this. */
  Map<String, String> notesWith(String prefix) {
    return new TreeMap<>(notes.subMap(prefix, prefix + Character.MAX_VALUE));
  }

  /** One for each server that is or was followed. */
  List<StreamPosition> positions() {
    return notesWith(StreamPosition.NOTE).entrySet().stream().map(StreamPosition::of).toList();
  }
}
