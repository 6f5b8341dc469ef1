package synod.tools.transfer.copy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.copy.Masters.Master;
import synod.tools.transfer.values.ExpiryTimes;
import synod.tools.transfer.values.FunctionLibraries;

/** One import from a running Redis or Valkey, or from all masters of a Redis Cluster. */
final class LiveImport implements SourcePass, Leftovers.Source, AutoCloseable {
  private final ImportSource named;
  private final CommandSender store;
  private final Screen screen;
  private final Masters masters;
  private final Map<Master, ImportSource> servers = new LinkedHashMap<>();
  private final FencingTokens tokens;
  private final int selected;

  /** {@code selected}: the database of the store for a source that names only one. */
  LiveImport(ImportSource named, CommandSender store, Screen screen, int selected)
      throws ConsoleCommand.Failed {
    this.selected = selected;
    this.named = named;
    this.store = store;
    this.screen = screen;
    this.masters = Masters.of(named).complete();
    this.tokens = new FencingTokens(named, store, screen);
  }

  /** Connects to all servers, and checks their rights. Raises the fencing tokens. */
  void prepare(boolean deletes, Question question) throws ConsoleCommand.Failed {
    for (Master master : masters.all()) {
      ImportSource server = masters.isCluster() ? named.at(master) : named;
      servers.put(master, server);
      Preflight.checkSource(server, deletes);
      Preflight.eviction(server).ifPresent(screen::print);
    }
    if (!named.isSynod()
        && !new SourceChanges(named, false).isKnown()
        && !question.ask(
            "import from "
                + named.name()
                + ", which does not tell by INFO (+info) if it is written")) {
      throw new ConsoleCommand.Failed("nothing was imported");
    }
    tokens.follow();
  }

  @Override
  public boolean canRepeat() {
    return true;
  }

  @Override
  public boolean rewritesEqualKeys() {
    return tokens.hasRaised();
  }

  @Override
  public Result read(Destination to, Consumer<String> lines) throws ConsoleCommand.Failed {
    Reading reading = new Reading(to, lines);
    Optional<String> unsteady = reading.toEnd();
    return new Result(
        this, unsteady, reading.changes.values().stream().anyMatch(SourceChanges::mayHaveDeleted));
  }

  /** One pass over all servers. */
  private final class Reading {
    private final Destination to;
    private final Consumer<String> lines;
    private final Map<String, SourceChanges> changes = new LinkedHashMap<>();
    private final Set<String> libraries = new HashSet<>();

    private Reading(Destination to, Consumer<String> lines) {
      this.to = to;
      this.lines = lines;
    }

    /** Returns the name of a server that was written meanwhile. */
    private Optional<String> toEnd() throws ConsoleCommand.Failed {
      for (ImportSource server : servers.values()) {
        changes.put(server.name(), new SourceChanges(server, server.isSynod()));
      }
      for (ImportSource server : servers.values()) {
        copy(server);
      }
      tokens.follow();
      for (Map.Entry<Master, ImportSource> server : servers.entrySet()) {
        if (!masters.isSteady(server.getKey(), server.getValue())) {
          lack("slots", server.getKey().name() + " moves slots: import again when that is over");
        }
      }
      for (Map.Entry<String, SourceChanges> server : changes.entrySet()) {
        SourceChanges its = server.getValue();
        if (its.hasChanged() || its.holdsJobs()) {
          if (its.isReplica()) {
            lines.accept(
                "a replica counts the expiry of a hash field as a write: its master does not");
          }
          return Optional.of(server.getKey());
        }
      }
      return Optional.empty();
    }

    private void copy(ImportSource source) throws ConsoleCommand.Failed {
      String title = masters.isCluster() ? source.name() + ": " : "";
      Optional<Integer> only = source.onlyDatabase();
      if (only.isEmpty()) {
        copyDatabases(source, title);
      } else {
        String databases = "database " + only.get() + " into " + selected + ": ";
        store.select(selected);
        copyKeys(source, title + (only.get() == selected ? "" : databases));
      }
      copyLibraries(source);
      source.otherDatabases().forEach(lines);
    }

    private void lack(String things, String line) {
      lines.accept(line);
      to.tally().lack(things);
    }

    private void copyLibraries(ImportSource source) throws ConsoleCommand.Failed {
      if (FunctionLibraries.isDenied(source)) {
        lines.accept("not read: libraries of functions, since the source refuses FUNCTION LIST");
        // The INFO of a Synod does not count its libraries.
        if (source.isSynod()
            || !source.info("memory").getOrDefault("number_of_libraries", "0").equals("0")) {
          to.tally().lack("libraries of functions");
        }
        return;
      }
      for (Map.Entry<String, String> library : FunctionLibraries.read(source).entrySet()) {
        // Each master of a cluster has the same libraries.
        if (libraries.add(library.getValue())) {
          to.load(library.getValue())
              .ifPresent(no ->
                  lines.accept("library " + library.getKey() + " could not be copied: " + no));
        }
      }
    }

    private void copyDatabases(ImportSource source, String title) throws ConsoleCommand.Failed {
      List<Integer> databases = source.databases();
      boolean hasOthers = databases.stream().anyMatch(database -> database != 0);
      for (int database : hasOthers ? databases : List.of(0)) {
        try {
          store.select(database);
        } catch (ConsoleCommand.Failed e) {
          lack("databases", "database " + database + " could not be copied: " + e.getMessage());
          continue;
        }
        source.select(database);
        copyKeys(source, title + (hasOthers ? "database " + database + ": " : ""));
      }
    }

    private void copyKeys(ImportSource source, String title) throws ConsoleCommand.Failed {
      CommandSender keys =
          source.isSynod()
              ? CorrectedExpiries.ofRunning(source, (long) ExpiryTimes.timeOfDay(source))
              : source;
      KeyCopier copier = new KeyCopier(keys, ExpiryTimes.between(source, store), to);
      String all = source.callSure("DBSIZE").display();
      String phase = (to.isSurvey() ? "comparing: " : "") + title;
      ImportProgress progress = new ImportProgress(screen);
      long[] read = {0};
      source.scan(
          "",
          names -> {
            tokens.follow();
            if (tokens.hasRaised() && !to.isSurvey()) {
              copier.rewriteEqualKeys();
            }
            // The versions of another Synod mean nothing here.
            copier.copy(names.stream().filter(name -> !name.equals(ImportJournal.KEY)).toList());
            for (SourceChanges server : changes.values()) {
              server.poll();
            }
            read[0] += names.size();
            progress.show(() -> phase + progress.rate(read[0]) + " of " + all);
          });
      progress.end();
      lines.accept(title + progress.rate(read[0]));
    }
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
