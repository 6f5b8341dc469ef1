package synod.backup.writer;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import synod.paxos.Batch;
import synod.paxos.JournalView;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogClock;
import synod.storage.Backups;
import synod.storage.DataDirectory;
import synod.store.KvStateMachine;

/** A replica with a real data directory, whose slots, clocks and free space a test sets. */
final class BackedUpReplica implements SourceReplica, AutoCloseable {
  static final Instant BEGINNING = Instant.parse("2026-03-01T12:00:00Z");

  long clusterId = 0xc1;
  long spareBytes = Long.MAX_VALUE;
  boolean isDiverged;
  long clockAhead;
  volatile long elapsed;

  private final int replica;
  private final Path path;
  private final DataDirectory data;
  private final LogClock clock =
      new LogClock(
          new LogClock.Source() {
            @Override
            public long elapsed() {
              return elapsed;
            }

            @Override
            public long timeOfDay() {
              return BEGINNING.toEpochMilli() + elapsed + clockAhead;
            }
          });

  BackedUpReplica(int replica, Path path) {
    this.replica = replica;
    this.path = path;
    ReplicaId id = new ReplicaId(replica);
    var owner = new DataDirectory.Owner("synod", id, Members.of(List.of(id)));
    this.data = DataDirectory.open(path, owner);
  }

  void apply(Batch batch) {
    long slot = machine().applied() + 1;
    data.journal().learn(slot, batch);
    data.journal().apply(slot);
    machine().apply(slot, batch);
  }

  void truncateAll() {
    data.journal().truncate(machine().applied());
  }

  /** Returns when the snapshots that were asked for are made. */
  void awaitSnapshots() {
    CompletableFuture<Boolean> reached = new CompletableFuture<>();
    backups().read(0, 0, none -> reached.complete(true));
    reached.join();
  }

  @Override
  public int replica() {
    return replica;
  }

  @Override
  public int rank() {
    return replica - 1;
  }

  @Override
  public String cluster() {
    return "shop";
  }

  @Override
  public long clusterId() {
    return clusterId;
  }

  @Override
  public boolean isDiverged() {
    return isDiverged;
  }

  @Override
  public JournalView journal() {
    return data.journal();
  }

  @Override
  public KvStateMachine machine() {
    return data.machine();
  }

  @Override
  public Backups backups() {
    return data.backups();
  }

  @Override
  public LogClock clock() {
    return clock;
  }

  @Override
  public Path data() {
    return path;
  }

  @Override
  public long spareBytes() {
    return spareBytes;
  }

  @Override
  public void close() {
    data.close();
  }
}
