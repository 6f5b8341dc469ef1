package synod.replica;

import java.nio.file.Path;
import java.util.Optional;
import synod.backup.writer.BackupThread;
import synod.backup.writer.Schedule;
import synod.backup.writer.SourceReplica;
import synod.config.Settings;
import synod.paxos.JournalView;
import synod.paxos.time.LogClock;
import synod.replica.resources.DiskGuard;
import synod.storage.Backups;
import synod.store.KvStateMachine;

/** Connects the writer of the backup directory to a replica. */
final class ScheduledBackups implements SourceReplica {
  /**
   * Backups leave this many times the disk reserve free, because the alarm for a full disk fires at
   * 1.5 times.
   */
  private static final int RESERVES_LEFT = 2;

  private final ReplicaParts parts;
  private final DiskGuard space;
  private final Backups backups;

  private ScheduledBackups(ReplicaParts parts, DiskGuard space, Backups backups) {
    this.parts = parts;
    this.space = space;
    this.backups = backups;
  }

  /** Starts the backup thread. Returns empty if the replica has no backup directory or no disk. */
  static Optional<BackupThread> start(ReplicaParts parts, DiskGuard space) {
    Settings.Backup settings = parts.settings().backup();
    Schedule schedule =
        new Schedule(settings.snapshotInterval(), settings.keep(), settings.maxBytes());
    Optional<SourceReplica> source =
        parts.storage().disk().backups().map(disk -> new ScheduledBackups(parts, space, disk));
    return settings
        .directory()
        .flatMap(directory -> source.map(from -> BackupThread.start(directory, schedule, from)));
  }

  @Override
  public int replica() {
    return parts.self().number();
  }

  @Override
  public int rank() {
    return (int) parts.membership().others().stream().filter(id -> id.number() < replica()).count();
  }

  @Override
  public String cluster() {
    return parts.settings().cluster();
  }

  @Override
  public long clusterId() {
    return parts.checks().clusterId();
  }

  @Override
  public boolean isDiverged() {
    return parts.checks().isDiverged();
  }

  @Override
  public JournalView journal() {
    return parts.storage().journal();
  }

  @Override
  public KvStateMachine machine() {
    return parts.storage().machine();
  }

  @Override
  public Backups backups() {
    return backups;
  }

  @Override
  public LogClock clock() {
    return parts.storage().clock();
  }

  @Override
  public Path data() {
    return parts.settings().dataOf(parts.self());
  }

  @Override
  public long spareBytes() {
    return space.free().orElse(Long.MAX_VALUE) - RESERVES_LEFT * space.reserve();
  }
}
