package synod.tools.transfer.follow;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.copy.ImportSource;
import synod.tools.transfer.copy.Masters;
import synod.tools.transfer.copy.Masters.Master;
import synod.tools.transfer.copy.Preflight;
import synod.tools.transfer.copy.SpoolFile;
import synod.tools.transfer.values.FunctionLibraries;

/** The Redis or Redis Cluster that is followed. */
final class Source implements AutoCloseable {
  private static final long RECONNECT_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final ImportSource named;
  private final ImportReport report;

  /** By the id of the master. */
  private final Map<String, Upstream> links = new LinkedHashMap<>();

  private final Map<String, String> libraries;
  private Masters masters;
  private String problem = "";
  private long connectAt = System.nanoTime();

  /** See {@link ImportSource#open}. */
  Source(String address, Map<String, String> environment, ImportReport report)
      throws ConsoleCommand.Failed {
    this.report = report;
    try (ImportSource first = ImportSource.open(address, environment)) {
      if (first.isSynod()) {
        throw new ConsoleCommand.Failed("the source is a Synod, which has no replication stream");
      }
      this.named = first;
      this.libraries = FunctionLibraries.readIfAllowed(first);
      this.masters = Masters.of(first).complete();
    }
  }

  /** The libraries of functions that the source had at first. */
  Map<String, String> libraries() {
    return libraries;
  }

  /** The address without a password. */
  String name() {
    return named.name();
  }

  String nameOf(Upstream server) {
    return masters.isCluster() ? server.master().name() : name();
  }

  Optional<Integer> onlyDatabase() {
    return named.onlyDatabase();
  }

  Masters masters() {
    return masters;
  }

  /** Checks the rights at all masters, and returns the databases in which they have keys. */
  SortedSet<Integer> inspect() throws ConsoleCommand.Failed {
    SortedSet<Integer> used = new TreeSet<>();
    for (Master master : masters.all()) {
      try (ImportSource server = named.at(master)) {
        Preflight.checkFollowed(server);
        Preflight.eviction(server).ifPresent(report::event);
        used.addAll(onlyDatabase().isPresent() ? List.of() : server.databases());
      }
    }
    return used;
  }

  /** Asks a cluster for its masters again. Returns whether they or their slots have changed. */
  boolean refresh() {
    for (Master asked : masters.isCluster() ? masters.all() : List.<Master>of()) {
      try (ImportSource node = named.at(asked)) {
        Masters now = Masters.of(node).complete();
        boolean hasChanged = now.isCluster() && !now.equals(masters);
        if (hasChanged) {
          masters = now;
          links().stream().filter(this::hasLeft).forEach(this::remove);
        }
        return hasChanged;
      } catch (ConsoleCommand.Failed unreachable) {
        // The next one may know which replica has taken its place.
      }
    }
    return false;
  }

  /** See {@link Masters#isSteady}. */
  boolean isSteady() {
    for (Master master : masters.isCluster() ? masters.all() : List.<Master>of()) {
      try (ImportSource node = named.at(master)) {
        if (!masters.isSteady(master, node)) {
          return false;
        }
      } catch (ConsoleCommand.Failed unreachable) {
        return false;
      }
    }
    return true;
  }

  private boolean hasLeft(Upstream server) {
    Master was = server.master();
    return masters.all().stream()
        .noneMatch(now -> now.id().equals(was.id()) && now.name().equals(was.name()));
  }

  // ---------------------------------------------------------------- links

  /** Opens the links that are missing, unless that has just failed. */
  void connect(CommandSender store, List<StreamPosition> known) throws ConsoleCommand.Failed {
    if (System.nanoTime() - connectAt < 0) {
      return;
    }
    for (Master master : masters.all()) {
      try {
        if (!links.containsKey(master.id())) {
          links.put(master.id(), new Upstream(named, master, store, known));
        }
      } catch (IOException e) {
        failed(e);
      }
    }
  }

  /** A link has broken. The next one begins at the position that the store has. */
  void drop(Upstream server, IOException cause) throws ConsoleCommand.Failed {
    remove(server);
    failed(cause);
  }

  private void remove(Upstream server) {
    links.remove(server.master().id());
    server.close();
  }

  private void failed(IOException cause) throws ConsoleCommand.Failed {
    Interruption.check();
    String reason = String.valueOf(cause.getMessage());
    if (cause instanceof ReplicationLink.Refused || cause instanceof SpoolFile.Unusable) {
      throw new ConsoleCommand.Failed(reason);
    }
    if (!reason.equals(problem)) {
      report.event("no link to the source, trying again: " + reason);
    }
    problem = reason;
    connectAt = System.nanoTime() + RECONNECT_NS;
  }

  /** A copy, so that a link can be dropped meanwhile. */
  Collection<Upstream> links() {
    return new ArrayList<>(links.values());
  }

  /** Whether the store gets the changes of all masters. */
  boolean isStreaming() {
    boolean isStreaming =
        links.size() == masters.all().size()
            && links.values().stream().allMatch(Upstream::isStreaming);
    problem = isStreaming ? "" : problem;
    return isStreaming;
  }

  /** Whether the store has all that the masters had at this time, in ns. */
  boolean isReachedAsOf(long time) {
    return isStreaming() && links.values().stream().allMatch(it -> it.lag().hasAllAsOf(time));
  }

  /** Whether a key is in the slots that a server has now. */
  boolean owns(Upstream server, String key) {
    return masters.ownerOf(key).id().equals(server.master().id());
  }

  @Override
  public void close() {
    links().forEach(this::remove);
  }
}
