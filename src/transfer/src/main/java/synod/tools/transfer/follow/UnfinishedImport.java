package synod.tools.transfer.follow;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.keys.DatabaseSizes;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.Screen;

/**
 * An import that runs or was interrupted, as {@code status} shows it. Neither command that it
 * offers replaces a write of another client.
 */
public final class UnfinishedImport {
  private static final int TIMEOUT_MS = 1000;

  /** Raw text. */
  private final String source;

  private final boolean isWhole;
  private final List<Integer> databases;
  private final boolean isOld;

  private UnfinishedImport(String source, boolean isWhole, List<Integer> databases, boolean isOld) {
    this.source = source;
    this.isWhole = isWhole;
    this.databases = databases;
    this.isOld = isOld;
  }

  /**
   * Prints a line for each that this user may read. A replica that is slow or refuses has none.
   *
   * @return whether one of them holds a database
   */
  public static boolean printAll(Address replica, Screen screen) {
    List<UnfinishedImport> found = find(replica);
    if (!found.isEmpty()) {
      screen.print(
          "unfinished_imports",
          found.stream().map(UnfinishedImport::fields).toList(),
          String.join("\n", found.stream().map(UnfinishedImport::line).toList()));
    }
    return found.stream().anyMatch(one -> !one.isOld);
  }

  private static List<UnfinishedImport> find(Address replica) {
    List<UnfinishedImport> found = new ArrayList<>();
    try (RespConnection connection = new RespConnection(replica, TIMEOUT_MS)) {
      CommandSender store = commands -> call(connection, commands);
      if (!store.callOne("SYNOD", "IMPORTS").isError()) {
        addPresent(store, found);
      }
      addOld(store, found);
    } catch (IOException | ConsoleCommand.Failed unknown) {
      // What was found before is still true.
    }
    return found;
  }

  private static List<RespReply> call(RespConnection connection, List<List<String>> commands)
      throws ConsoleCommand.Failed {
    try {
      return connection.callAll(commands);
    } catch (IOException e) {
      throw new ConsoleCommand.Failed(String.valueOf(e.getMessage()));
    }
  }

  private static void addPresent(CommandSender store, List<UnfinishedImport> found)
      throws ConsoleCommand.Failed {
    for (ImportState state : ImportState.all(store, ImportState.SOURCE)) {
      if (!state.databases().isEmpty()) {
        boolean isWhole = state.name().equals(DatabaseMapping.ALL);
        List<Integer> held = List.copyOf(state.databases());
        found.add(new UnfinishedImport(state.note(ImportState.SOURCE), isWhole, held, false));
      }
    }
  }

  private static void addOld(CommandSender store, List<UnfinishedImport> found)
      throws ConsoleCommand.Failed {
    for (int database :
        DatabaseSizes.fromInfo(store)
            .map(sizes -> List.copyOf(sizes.keySet()))
            .orElse(List.of(0))) {
      if (found.stream().noneMatch(other -> other.databases.contains(database))) {
        OldImport.in(store, database)
            .map(it ->
                new UnfinishedImport(
                    RawText.encode(it.source()), it.isWhole(), List.of(database), true))
            .ifPresent(found::add);
      }
    }
  }

  private Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("source", RawText.decode(source));
    fields.put("database", isWhole ? DatabaseMapping.ALL : databases.get(0));
    return fields;
  }

  private String line() {
    String select = isWhole ? "" : "'select " + databases.get(0) + "', then ";
    String finish = "'import " + RawText.quote(source) + " --follow --finish'";
    String abandon = "'import --follow --abandon'";
    if (isOld) {
      return "unfinished import of version 0.2.0: its keys do not expire until " + select + abandon;
    }
    return "unfinished import: "
        + (databases.size() == 1 ? "database " : "databases ")
        + databases.stream().map(String::valueOf).collect(Collectors.joining(", "))
        + (databases.size() == 1 ? " takes" : " take")
        + " no writes, and nothing expires there, until "
        + select
        + finish
        + " or "
        + abandon;
  }
}
