package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.copy.Masters.Master;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.FunctionLibraries;

/** One import from a running Redis or Valkey, or from all masters of a Redis Cluster. */
final class LiveImport implements Leftovers.Source, AutoCloseable {
  private final ImportSource named;
  private final CommandSender store;
  private final Screen screen;
  private final Masters masters;
  private final Map<Master, ImportSource> servers = new LinkedHashMap<>();
  private final FencingTokens tokens;
  private final ImportTally tally = new ImportTally();

  LiveImport(ImportSource named, CommandSender store, Screen screen) throws ConsoleCommand.Failed {
    this.named = named;
    this.store = store;
    this.screen = screen;
    this.masters = Masters.of(named).complete();
    this.tokens = new FencingTokens(named, store, screen);
  }

  /** Connects to all servers, and checks their rights. Raises the fencing tokens. */
  void prepare(boolean deletes) throws ConsoleCommand.Failed {
    for (Master master : masters.all()) {
      ImportSource server = masters.isCluster() ? named.at(master) : named;
      servers.put(master, server);
      Preflight.checkSource(server, deletes);
      Preflight.eviction(server).ifPresent(screen::print);
    }
    tokens.follow();
  }

  /** Copies each database into the one with its number, or the only one into {@code selected}. */
  ImportTally copy(int selected) throws ConsoleCommand.Failed {
    for (ImportSource server : servers.values()) {
      copy(server, selected);
    }
    tokens.follow();
    for (Map.Entry<Master, ImportSource> server : servers.entrySet()) {
      if (!masters.isSteady(server.getKey(), server.getValue())) {
        screen.print(server.getKey().name() + " moves slots: import again when that is over");
        tally.lack("slots");
      }
    }
    return tally;
  }

  private void copy(ImportSource source, int selected) throws ConsoleCommand.Failed {
    String title = masters.isCluster() ? source.name() + ": " : "";
    Optional<Integer> only = source.onlyDatabase();
    if (only.isEmpty()) {
      list(copyDatabases(source, title), "databases");
    } else {
      String databases = "database " + only.get() + " into " + selected + ": ";
      copyKeys(source, title + (only.get() == selected ? "" : databases));
    }
    list(FunctionLibraries.copy(source, store, screen), "libraries of functions");
    source.otherDatabases().forEach(screen::print);
  }

  private void list(List<String> refusals, String things) {
    for (String refusal : refusals) {
      screen.print(refusal);
      tally.lack(things);
    }
  }

  /** Returns a line for each database that the store refuses. */
  private List<String> copyDatabases(ImportSource source, String title)
      throws ConsoleCommand.Failed {
    List<String> refused = new ArrayList<>();
    List<Integer> databases = source.databases();
    boolean hasOthers = databases.stream().anyMatch(database -> database != 0);
    for (int database : hasOthers ? databases : List.of(0)) {
      try {
        store.select(database);
      } catch (ConsoleCommand.Failed e) {
        refused.add("database " + database + " could not be copied: " + e.getMessage());
        continue;
      }
      source.select(database);
      copyKeys(source, title + (hasOthers ? "database " + database + ": " : ""));
    }
    return refused;
  }

  private void copyKeys(ImportSource source, String title) throws ConsoleCommand.Failed {
    KeyCopier copier = new KeyCopier(source, store, ExpiryTimes.between(source, store), tally);
    String all = source.callSure("DBSIZE").display();
    ImportProgress progress = new ImportProgress(screen);
    long[] read = {0};
    source.scan(
        "",
        names -> {
          tokens.follow();
          if (tokens.hasRaised()) {
            copier.rewriteEqualKeys();
          }
          copier.copy(names);
          read[0] += names.size();
          progress.show(() -> title + progress.rate(read[0]) + " of " + all);
        });
    progress.end();
    screen.print(title + progress.rate(read[0]));
  }

  /** A database that the source does not offer is left alone. */
  @Override
  public boolean covers(int database) throws ConsoleCommand.Failed {
    for (ImportSource server : servers.values()) {
      if (server.onlyDatabase().isEmpty() && !server.trySelect(database)) {
        return false;
      }
    }
    return true;
  }

  /** A key whose slot is moving gets an error, and stays. */
  @Override
  public List<String> missing(int database, List<String> names) throws ConsoleCommand.Failed {
    List<String> missing = new ArrayList<>();
    for (Map.Entry<Master, ImportSource> server : servers.entrySet()) {
      List<String> own =
          names.stream().filter(name -> masters.ownerOf(name).equals(server.getKey())).toList();
      List<RespReply> exist = server.getValue().callEach("EXISTS", own);
      for (int i = 0; i < own.size(); i++) {
        if (exist.get(i).equals(new RespReply.Whole(0))) {
          missing.add(own.get(i));
        }
      }
    }
    return missing;
  }

  @Override
  public void close() {
    servers.values().forEach(ImportSource::close);
  }
}
