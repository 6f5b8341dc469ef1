package synod.replica.platform;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.StoreException;
import synod.config.Settings;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.storage.Backups;
import synod.storage.DataDirectory;
import synod.storage.InitialAddresses;
import synod.storage.OtherMembersException;
import synod.storage.files.OtherFiles;
import synod.storage.files.Syncs;
import synod.system.Disks;
import synod.system.LinkKey;
import synod.transport.Clock;

/**
 * Owns the data directory of a replica, and the thread for all disk work that is not the
 * acceptor's: it syncs ballots, and reads old slots and snapshots for peers. While the disk hangs,
 * only this thread and the acceptor's wait for it.
 */
public final class DiskThread implements Disk {
  private static final Logger LOG = LoggerFactory.getLogger(DiskThread.class);
  private static final int RESERVE_MEBIBYTES = 16;
  private static final String JOIN_INSTEAD =
      ". If other members still have the data, start with " + Settings.JOIN + "=true";

  /** How long a replica waits for a data directory that was moved away. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The replicas that share the disk are recounted once in this many calls of {@link #free}. */
  private static final int FREE_PER_COUNT = 50;

  private final DataDirectory directory;
  private final Neighbours neighbours;
  private final Consumer<String> fatal;
  private final ExecutorService thread;

  /**
   * The number of replicas that share the disk. Only the disk thread uses this field and the next.
   */
  private long sharers = 1;

  private long asked;

  private Optional<OtherMembersException> otherMembers = Optional.empty();
  private boolean awaitsEarlierCluster;

  /** Leaves a trace of the cluster outside the directory. */
  private Runnable remember = () -> {};

  /**
   * This replica's own data directory if one is configured, or else the directory that holds the
   * data of all replicas on this machine.
   */
  private final Path root;

  private DiskThread(
      DataDirectory directory, Path root, Neighbours neighbours, Consumer<String> fatal) {
    this.directory = directory;
    this.root = root;
    this.neighbours = neighbours;
    this.fatal = fatal;
    this.thread =
        Executors.newSingleThreadExecutor(task -> {
          Thread thread = new Thread(task, "synod-disk");
          thread.setDaemon(true);
          return thread;
        });
  }

  /**
   * The replicas on this machine that use the same disk. Each has a part of its free space: if all
   * counted the whole, they would fill it together.
   */
  private record Neighbours(Path own, List<Path> all) {
    static Neighbours of(Settings settings, ReplicaId self) {
      return new Neighbours(
          settings.dataOf(self),
          settings.replicas().stream()
              .map(member -> settings.dataOf(member.id()))
              .distinct()
              .toList());
    }

    /** Counts the replicas on this disk, including this one. */
    long count() {
      Optional<Object> disk = disk(own);
      return Math.max(
          1, all.stream().filter(data -> disk.isPresent() && disk(data).equals(disk)).count());
    }

    /** Identifies the disk that holds a directory; empty if the directory does not exist. */
    private static Optional<Object> disk(Path data) {
      try {
        return Optional.of(Disks.of(data));
      } catch (IOException unknown) {
        return Optional.empty();
      }
    }
  }

  /**
   * Opens the data directory of a replica.
   *
   * @param fatal is called with the reason when the disk fails
   */
  public static ReplicaStorage open(Settings settings, ReplicaId self, Consumer<String> fatal) {
    EarlierCluster earlier = new EarlierCluster(settings);
    Optional<String> refusal = earlier.refusal(self);
    if (refusal.isPresent() && earlier.areOthersLost(self)) {
      throw new StoreException(refusal.get() + JOIN_INSTEAD);
    }
    requireBootstrap(settings, self);
    DataDirectory directory;
    Optional<OtherMembersException> otherMembers = Optional.empty();
    try {
      directory = openDirectory(settings, self, settings.members(), fatal);
    } catch (OtherMembersException e) {
      directory = openDirectory(settings, self, e.initial(), fatal);
      otherMembers = Optional.of(e);
    }
    directory.notes().forEach(note -> LOG.warn("{}", note));
    if (!directory.canReadDirectly()) {
      LOG.info(
          "verifies snapshots through the page cache, since {} has no direct I/O",
          settings.dataOf(self));
    }
    DiskThread disk =
        new DiskThread(
            directory,
            settings.store().own().orElse(settings.store().data()).toAbsolutePath().normalize(),
            Neighbours.of(settings, self),
            fatal);
    disk.otherMembers = otherMembers;
    disk.awaitsEarlierCluster = refusal.isPresent();
    disk.remember = () -> earlier.remember(self);
    refusal.ifPresent(
        why -> LOG.warn("waits for a member that has the data. If there is none: {}", why));
    if (directory.clusterId().isPresent()) {
      disk.remember.run();
    }
    if (otherMembers.isEmpty()) {
      recordAddresses(settings, self);
    }
    return new ReplicaStorage(
        directory.journal(),
        directory.machine(),
        directory.incarnation().number(),
        ReplicaStorage.logClock(Clock.MACHINE),
        disk,
        directory.joins() || otherMembers.isPresent());
  }

  /** A full disk must not keep the replica from starting. */
  private static void recordAddresses(Settings settings, ReplicaId self) {
    try {
      InitialAddresses.write(settings.dataOf(self), settings.firstEpoch());
    } catch (StoreException e) {
      LOG.warn("{}", e.getMessage());
    }
  }

  @Override
  public boolean awaitsEarlierCluster() {
    return awaitsEarlierCluster;
  }

  private static DataDirectory openDirectory(
      Settings settings, ReplicaId self, Members members, Consumer<String> fatal) {
    return DataDirectory.open(
        settings.dataOf(self),
        new DataDirectory.Owner(settings.cluster(), self, members, settings.store().joins()),
        new DataDirectory.Options(
            settings.store().sync(),
            RESERVE_MEBIBYTES,
            settings.log().maxBytes(),
            fatal,
            why -> LOG.warn("{}", why),
            TIMEOUT));
  }

  @Override
  public Optional<OtherMembersException> otherMembers() {
    return otherMembers;
  }

  /**
   * Refuses to start a sole voter on an empty directory without an explicit bootstrap. No other
   * voter could tell it whether the cluster is new or its disk was lost.
   */
  private static void requireBootstrap(Settings settings, ReplicaId self) {
    Settings.Store store = settings.store();
    boolean isAlone = settings.members().replicas().equals(List.of(self)) && !store.joins();
    if (isAlone && !store.bootstraps() && !DataDirectory.exists(settings.dataOf(self))) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "%s is empty, and replica %s would begin a new cluster alone. For a new cluster, type"
                  + " 'synod bootstrap %2$s'. If the disk was lost, start it with %s=true",
              settings.dataOf(self),
              self,
              Settings.JOIN));
    }
  }

  @Override
  public Optional<LinkKey> linkKey() {
    return Optional.of(directory.linkKey());
  }

  @Override
  public long clusterId() {
    return directory.clusterId().orElse(0);
  }

  @Override
  public void storeClusterId(long id) {
    run(() -> {
      directory.setClusterId(id);
      remember.run();
    });
  }

  @Override
  public void storeJoined(long id, Runnable stored) {
    run(() -> {
      directory.join(id);
      remember.run();
      stored.run();
    });
  }

  @Override
  public Optional<Divergence> divergence() {
    return directory.divergence();
  }

  @Override
  public void storeDivergence(Divergence divergence) {
    run(() -> directory.markDiverged(divergence));
  }

  @Override
  public void askForRepair(Runnable stored) {
    run(() -> {
      directory.askForRepair();
      stored.run();
    });
  }

  @Override
  public void run(Runnable task) {
    try {
      thread.execute(() -> attempt(task));
    } catch (RejectedExecutionException e) {
      // The replica is closing, so no caller waits for the task.
      return;
    }
  }

  private void attempt(Runnable task) {
    try {
      task.run();
    } catch (Throwable e) {
      // An Error is fatal too, because the sync that it interrupted is never repeated.
      if (!thread.isShutdown()) {
        String why = e instanceof StoreException ? String.valueOf(e.getMessage()) : e.toString();
        fatal.accept("the disk has failed: " + why);
      }
    }
  }

  @Override
  public long free() {
    if (asked++ % FREE_PER_COUNT == 0) {
      sharers = neighbours.count();
    }
    return directory.free() / sharers;
  }

  @Override
  public long reclaimable() {
    return directory.reclaimable();
  }

  @Override
  public String place() {
    String others = OtherFiles.describe(root);
    return "its directory is "
        + root
        + (others.isEmpty() ? "" : ", where these files are not Synod's: " + others);
  }

  @Override
  public void makeRoom() {
    directory.makeRoom();
  }

  @Override
  public void syncLearned() {
    directory.syncLearned();
  }

  @Override
  public Duration waitsForDisk() {
    return directory.waitsForDisk();
  }

  @Override
  public void delaySyncs(Duration delay) {
    directory.delaySyncs(delay);
  }

  @Override
  public Syncs syncs() {
    return directory.syncs();
  }

  @Override
  public List<String> progress() {
    return directory.progress();
  }

  @Override
  public Optional<Backups> backups() {
    return Optional.of(directory.backups());
  }

  /**
   * Shuts down the thread and closes the data directory. Does not interrupt the running task: an
   * interrupt would close the files of the log.
   */
  @Override
  public void close() {
    thread.shutdown();
    directory.shortenNextStart();
    directory.close();
  }
}
