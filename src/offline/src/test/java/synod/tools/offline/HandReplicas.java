package synod.tools.offline;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.backup.BackupDirectory;
import synod.backup.SlotReader;
import synod.backup.WrittenHistory;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.StoreException;
import synod.config.Settings;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;
import synod.storage.InitialAddresses;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.tools.offline.directories.BackupReader;

/**
 * Three replicas with real data directories and backups, whose protocol is played by hand: three
 * new directories begin a cluster, and two of its voters acknowledge a write.
 */
public final class HandReplicas implements RunningReplicas, AutoCloseable {
  public static final List<Integer> ALL = List.of(1, 2, 3);

  private static final Members MEMBERS = Members.of(ALL.stream().map(ReplicaId::new).toList());
  private static final Ballot BALLOT = new Ballot(1, new ReplicaId(1));

  private static final Epoch LOCATED =
      Epoch.of(MEMBERS)
          .next(Level.FIRST, ALL.stream().map(HandReplicas::member).toList(), MEMBERS.quorums());

  private final Path root;
  private boolean hasPassword;
  private final Map<Integer, DataDirectory> running = new TreeMap<>();
  private final Map<Long, Cluster> clusters = new TreeMap<>();
  private final List<String> written = new ArrayList<>();
  private int level = Level.NEWEST;

  /**
   * A cluster that has served.
   *
   * @param keys those that it began with, and those that it has acknowledged
   */
  public record Cluster(long id, WrittenHistory backups, Map<Long, Batch> log, Set<String> keys) {}

  HandReplicas(Path root) {
    this.root = root;
  }

  private static Epoch.Member member(int id) {
    var address = new Epoch.Address("127.0.0.1", 2550 + id, 2560 + id, 7000 + id);
    return new Epoch.Member(new ReplicaId(id), address, 0, true, Optional.empty());
  }

  /** From now on, no replica tells a tool whether it serves. */
  public void requirePassword() {
    hasPassword = true;
  }

  /** The clusters that begin from now on have this level. */
  public void beginAt(int other) {
    level = other;
  }

  public Path data(int id) {
    return root.resolve("data/" + id);
  }

  public boolean runs(int id) {
    return running.containsKey(id);
  }

  public Optional<Cluster> cluster(long id) {
    return Optional.ofNullable(clusters.get(id));
  }

  /**
   * Starts a replica unless it runs.
   *
   * @throws StoreException if it refuses its directory
   */
  void start(int id, Instant now) throws IOException {
    var owner = new DataDirectory.Owner("synod", new ReplicaId(id), MEMBERS);
    if (!runs(id)) {
      running.put(id, DataDirectory.open(data(id), owner));
      InitialAddresses.write(data(id), LOCATED);
    }
    endMoved();
    List<DataDirectory> fresh = running.values().stream().filter(data -> !votes(data)).toList();
    if (fresh.size() == ALL.size()
        && fresh.stream().map(DataDirectory::clusterId).distinct().count() == 1) {
      begin(now);
    }
  }

  private static boolean votes(DataDirectory data) {
    return !data.journal().diskStatus().is(DiskStatus.Kind.FRESH);
  }

  private void begin(Instant now) throws IOException {
    long id = running.get(1).clusterId().orElse(clusters.size() + 1);
    assertFalse(clusters.containsKey(id), "a second history has the id " + Long.toHexString(id));
    Tables state;
    try (Stream<Path> snapshots = Files.list(data(1).resolve("snapshots"))) {
      state = snapshots.findAny().map(BackupReader::load).orElseGet(Tables::new);
    }
    var backups = new WrittenHistory(root.resolve("backups"), id, now, state).atLevel(level);
    Cluster cluster = new Cluster(id, backups, new TreeMap<>(), keys(1));
    clusters.put(id, cluster);
    for (DataDirectory data : running.values()) {
      data.setClusterId(id);
      data.journal().setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
    }
    StateSummary restored = StateSummary.read(state);
    if (restored.applied() > 0) {
      backups.snapshotOf(Instant.ofEpochMilli(restored.timeOfDay()));
    }
    long first = backups.slot();
    backups.snapshot();
    replicate(cluster, first);
  }

  /** The cluster of which a quorum runs. */
  public Optional<Cluster> serving() {
    return clusters.values().stream().filter(one -> voters(one).size() > 1).findAny();
  }

  /** Those that run. */
  public List<Integer> voters(Cluster cluster) {
    return running.keySet().stream()
        .filter(id -> votes(running.get(id)))
        .filter(id -> running.get(id).clusterId().orElse(0) == cluster.id())
        .toList();
  }

  /** Sets a new key if a quorum runs. */
  public void write() throws IOException {
    endMoved();
    Optional<Cluster> cluster = serving();
    if (cluster.isPresent()) {
      String key = "k" + (written.size() + 1);
      written.add(key);
      replicate(cluster.get(), cluster.get().backups().slot("set " + key + " value"));
      cluster.get().keys().add(key);
    }
  }

  /** Applies a request in the cluster that serves. Returns its highest version afterwards. */
  public long apply(String request) throws IOException {
    Cluster cluster = serving().orElseThrow();
    replicate(cluster, cluster.backups().slot(request));
    return running.get(voters(cluster).get(0)).machine().tokenBound();
  }

  /** Ends the replicas whose next sync fails. */
  private void endMoved() {
    for (int id : List.copyOf(running.keySet())) {
      try {
        running.get(id).journal().sync();
      } catch (StoreException moved) {
        stop(id);
      }
    }
  }

  private void replicate(Cluster cluster, long last) {
    try (SlotReader slots =
        BackupDirectory.histories(cluster.backups().folder()).get(0).slotsAfter(last - 1)) {
      cluster.log().put(last, slots.next().orElseThrow().batch());
    }
    for (int id : voters(cluster)) {
      DataDirectory data = running.get(id);
      for (long slot = data.machine().applied() + 1; slot <= last; slot++) {
        data.journal().accept(new Acceptance(slot, BALLOT, cluster.log().get(slot)));
        data.journal().apply(slot);
        data.machine().apply(slot, cluster.log().get(slot));
      }
      data.journal().sync();
    }
  }

  /** The keys of a replica that runs. */
  public Set<String> keys(int id) {
    return written.stream()
        .filter(key -> running.get(id).machine().versions(List.of(Bytes.utf8(key))).get(0) > 0)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  public void stop(int id) {
    try {
      Optional.ofNullable(running.remove(id)).ifPresent(DataDirectory::close);
    } catch (StoreException moved) {
      // It has ended all the same.
    }
  }

  @Override
  public Map<ReplicaId, Presence> ask(Settings settings, List<ReplicaId> here) {
    List<Integer> quorum = serving().map(this::voters).orElse(List.of());
    Map<ReplicaId, Presence> found = new LinkedHashMap<>();
    for (ReplicaId id : settings.members().replicas()) {
      Presence presence = runs(id.number()) ? Presence.RUNS : Presence.ABSENT;
      found.put(id, quorum.contains(id.number()) && !hasPassword ? Presence.SERVES : presence);
    }
    return found;
  }

  /** Stops all. */
  @Override
  public void close() {
    ALL.forEach(this::stop);
  }
}
