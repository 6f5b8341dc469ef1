package synod.replica;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.backup.writer.BackupThread;
import synod.diagnostics.BackupState;
import synod.diagnostics.Bottleneck;
import synod.diagnostics.BottleneckLog;
import synod.diagnostics.CertificateExpiry;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.LeaderlessWarning;
import synod.diagnostics.Pauses;
import synod.diagnostics.Status;
import synod.diagnostics.Upkeep;
import synod.paxos.Figures;
import synod.replica.peers.Membership;
import synod.replica.platform.Disk;
import synod.replica.resources.BackupLog;
import synod.replica.resources.DiskGuard;
import synod.replica.resources.LargeWriteQuota;
import synod.replica.resources.RefusalLog;
import synod.replica.resources.StateMemory;
import synod.replica.resources.UpgradeReminder;
import synod.storage.Backups;
import synod.transport.EventLoop;

/** Watches the memory, disk, pauses, bottleneck and leader of a replica, for log and status. */
final class ReplicaHealth {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaHealth.class);

  private final Disk disk;
  private final FlightRecorder recorder;
  private final Membership membership;
  private final Supplier<Optional<Instant>> linkCertificate;
  private final StateMemory memory;
  private final DiskGuard space;
  private final LargeWriteQuota largeWrites;
  private final RefusalLog refusals = new RefusalLog(ReplicaHealth::log);
  private final EventLoop loop;
  private final Pauses pauses;
  private final LeaderlessWarning leaderless;
  private final Optional<BackupThread> backupThread;
  private final CertificateExpiry certificate = new CertificateExpiry(LOG::warn);
  private final BackupLog backupLog = new BackupLog(ReplicaHealth::log);
  private final BottleneckLog bottleneckLog = new BottleneckLog(ReplicaHealth::log);
  private final UpgradeReminder upgrade = new UpgradeReminder(ReplicaHealth::log);
  private final IntSupplier level;
  private Optional<Supplier<Instant>> clientCertificate = Optional.empty();
  private volatile Optional<Bottleneck> bottleneck = Optional.empty();

  /**
   * Creates the health checks, and starts any scheduled backups. {@code linkCertificate} supplies
   * the expiry time of the links' certificate: see {@link Upkeep}.
   */
  ReplicaHealth(
      ReplicaParts parts, FlightRecorder recorder, Supplier<Optional<Instant>> linkCertificate) {
    this.loop = parts.loop();
    this.disk = parts.storage().disk();
    this.recorder = recorder;
    this.level = parts.storage().machine()::level;
    this.membership = parts.membership();
    this.linkCertificate = linkCertificate;
    this.memory = new StateMemory(parts.storage().machine(), parts.capacities());
    this.space = new DiskGuard(memory::used, disk);
    this.largeWrites = new LargeWriteQuota(memory::isFull);
    this.leaderless =
        new LeaderlessWarning(parts.settings().liveness().suspect(), loop.nowMs(), LOG::warn);
    this.pauses =
        new Pauses(
            parts.settings().liveness().suspect().toMillis() / 2, loop.nowMs(), ReplicaHealth::log);
    this.backupThread = ScheduledBackups.start(parts, space);
  }

  DiskGuard guard() {
    return space;
  }

  LargeWriteQuota largeWrites() {
    return largeWrites;
  }

  void watchClientCertificate(Supplier<Instant> expiry) {
    clientCertificate = Optional.of(expiry);
  }

  /** The first expiry among the certificates in use. The links of a sole replica use none. */
  private Optional<Instant> certificateEnds() {
    Optional<Instant> ofClients = clientCertificate.map(Supplier::get);
    if (ofClients.isPresent() && membership.others().isEmpty()) {
      return ofClients;
    }
    return Stream.concat(ofClients.stream(), linkCertificate.get().stream())
        .min(Comparator.naturalOrder());
  }

  void checkResources() {
    space.check();
    largeWrites.refill();
    certificateEnds().ifPresent(end -> certificate.check(end, loop.timeOfDay()));
    refusals.check(
        memory
            .shortage()
            .or(() -> space.describeShortage().map(why -> "its disk is almost full: " + why)),
        loop.nowMs());
    backupState().ifPresent(state -> backupLog.check(state, loop.nowMs()));
    upgrade.check(level.getAsInt(), loop.nowMs());
  }

  Optional<BackupState> backupState() {
    return backupThread.map(BackupThread::state);
  }

  /** Stops the backup thread. It must be called before the storage is closed. */
  void endBackups() {
    backupThread.ifPresent(BackupThread::close);
  }

  /** For how long a role has been waiting for the disk. */
  long waitsForDiskMs() {
    return TimeUnit.MICROSECONDS.toMillis(recorder.waitsForDisk());
  }

  void appliesLongSlot() {
    pauses.appliesLongSlot();
  }

  /** Detects and logs pauses of the event loop. It runs on each tick. */
  void checkPauses() {
    pauses.check(loop.nowMs(), loop.cpuTime());
  }

  /** It runs whenever the figures are new. */
  void checkBottleneck(Figures figures, boolean isOverloaded) {
    bottleneck = Bottleneck.of(figures, isOverloaded);
    bottleneckLog.check(bottleneck, loop.nowMs());
  }

  Optional<Bottleneck> bottleneck() {
    return bottleneck;
  }

  /** Warns if no leader has been known for too long. It runs on each tick. */
  void checkLeader(boolean lacksLeader, BooleanSupplier tooManyHaveEnded) {
    leaderless.check(loop.nowMs(), lacksLeader, tooManyHaveEnded);
  }

  private static void log(boolean begin, String text) {
    if (begin) {
      LOG.warn("{}", text);
    } else {
      LOG.info("{}", text);
    }
  }

  Status.Resources resources() {
    return new Status.Resources(
        memory.used(),
        memory.limit(),
        diskHealth(),
        memory.isFull() ? "memory" : space.isShort() ? "disk" : "",
        pauses.describe(loop.nowMs()),
        certificateEnds().map(end -> CertificateExpiry.describe(end, loop.timeOfDay())).orElse(""));
  }

  /** Returns the word {@code right} for a healthy disk, or else a description of the problem. */
  private String diskHealth() {
    long waits = TimeUnit.MICROSECONDS.toSeconds(recorder.waitsForDisk());
    return waits > 0
        ? "has not answered for " + waits + " s"
        : space.describeShortage().orElse("right");
  }

  Upkeep upkeep() {
    Optional<Backups> backups = disk.backups();
    return new Upkeep(
        space.free(),
        space.reserve(),
        backups.flatMap(Backups::lastSnapshot),
        backups.flatMap(Backups::lastBackup),
        certificateEnds(),
        disk.progress());
  }
}
