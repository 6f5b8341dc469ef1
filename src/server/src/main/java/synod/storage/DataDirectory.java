package synod.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import synod.base.Invariant;
import synod.base.StoreException;
import synod.base.UserText;
import synod.paxos.Incarnation;
import synod.paxos.Journal;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.storage.files.DiskReserve;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.files.FailureLatch;
import synod.storage.files.FailureLatch.BackgroundThread;
import synod.storage.files.Progress;
import synod.storage.files.Syncs;
import synod.storage.log.Log;
import synod.storage.log.LogBounds;
import synod.storage.log.LogReader;
import synod.storage.snapshots.SnapshotSchedule;
import synod.store.KvStateMachine;
import synod.system.DirectIo;
import synod.system.LinkKey;
import synod.system.PrivateFiles;

/**
 * The data directory of a replica, open for one process. It owns all open files. After it is closed
 * every call to the log fails.
 */
public final class DataDirectory implements AutoCloseable {
  private static final int SEGMENT_BYTES = 16 << 20;

  private final Path path;
  private final CloseStack closing;
  private final FailureLatch latch;
  private final DirectoryWatch watch;
  private final DurableState state;
  private final KvStateMachine machine;
  private final Log log;
  private final Backups backups;
  private final Progress progress =
      new Progress(
          () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
          line -> LoggerFactory.getLogger(DataDirectory.class).info("{}", line));
  private final List<String> notes = new ArrayList<>();
  private final Optional<Divergence> divergence;
  private final LinkKey linkKey;
  private Identity identity;

  /**
   * The configured owner of a directory.
   *
   * @param members all members; for a replica that joins, those that it asks for the log
   * @param joins whether the replica is no member until the log says so
   */
  public record Owner(String cluster, ReplicaId replica, Members members, boolean joins) {
    /** A replica that belongs to its cluster from the beginning. */
    public Owner(String cluster, ReplicaId replica, Members members) {
      this(cluster, replica, members, false);
    }

    Owner joining() {
      return new Owner(cluster, replica, members, true);
    }
  }

  /**
   * How a directory is used.
   *
   * @param sync false for experiments only. After a power cut the acceptor has then lost what it
   *     said, and must learn before it votes again.
   * @param reserveMebibytes space that is reserved for a start on a full disk
   * @param retainedBytes the log keeps so many bytes of applied slots for other replicas
   * @param fatal receives the reason of a failure on a background thread. The process must end
   *     then, even if some of its threads hang in the store.
   * @param warn receives messages for the operator about damage that the directory survives
   * @param moveTimeout how long writes wait for a directory that was moved away, before they fail
   */
  public record Options(
      boolean sync,
      int reserveMebibytes,
      long retainedBytes,
      Consumer<String> fatal,
      Consumer<String> warn,
      Duration moveTimeout) {
    public Options(boolean sync, int reserveMebibytes, Consumer<String> fatal) {
      this(sync, reserveMebibytes, 0, fatal, why -> {}, Duration.ZERO);
    }
  }

  /** What {@link #open} has prepared before the stores are opened. */
  private record Resources(
      CloseStack closing,
      FailureLatch latch,
      DirectoryWatch watch,
      Consumer<String> warn,
      int segmentBytes) {}

  /**
   * The order of the steps matters. A new directory gets its identity first, since a store without
   * one is refused. The identity of a later process is written last: a start that fails leaves no
   * trace in the history.
   */
  private DataDirectory(Path path, DirectoryCheck check, Options options, Resources resources) {
    this.path = path;
    this.closing = resources.closing();
    this.identity = check.identity();
    this.divergence = DivergedDirectory.read(path);
    this.notes.addAll(check.notes());
    this.notes.addAll(FileNames.repair(path));
    if (check.isNew()) {
      identity.write(path);
    }
    this.latch = resources.latch();
    this.watch = resources.watch();
    LogBounds bounds = closing.push(LogBounds.open(path, check.bounds()));
    BackgroundThread logThread = closing.push(new BackgroundThread("synod-log", latch));
    BackgroundThread snapshotThread = closing.push(new BackgroundThread("synod-snapshots", latch));
    this.state =
        DurableState.open(
            path, snapshotThread, latch, new DurableState.Reports(resources.warn(), progress));
    this.machine = KvStateMachine.open(state);
    Path logPath = path.resolve("log");
    boolean isNewLog = DurableFiles.list(logPath).isEmpty();
    this.log =
        closing.push(
            Log.open(
                logPath,
                new LogReader.Start(resources.segmentBytes(), machine, progress),
                new Log.Context(
                    bounds,
                    identity.history(),
                    options.sync(),
                    latch,
                    logThread,
                    state::onLogGrowth)));
    if (machine.epoch().isEmpty()) {
      check.requireSameMembers(path);
    }
    bounds.check(log.position(), isNewLog).ifPresent(notes::add);
    if (machine.applied() > log.applied()) {
      log.install(machine.applied());
    }
    if (state.isToCountAnew()) {
      machine.countAnew();
    }
    if (machine.hasWrongChecksums()) {
      notes.add(
          "the checksums over sessions are wrong, by a fault of an earlier version: the next"
              + " slot counts"
              + " them anew, and nothing is lost");
    }
    if (!check.isNew()) {
      identity.write(path);
    }
    state.followLevel(this::raiseFormat);
    state.follow(machine, identity.owner());
    state.attach(log, new SnapshotSchedule(options.retainedBytes(), 0));
    this.backups = new Backups(path, state);
    this.linkKey = closing.push(createLinkKey(path));
  }

  private static LinkKey createLinkKey(Path path) {
    try {
      return LinkKey.create(path);
    } catch (IOException e) {
      throw DurableFiles.failure("write", path.resolve(LinkKey.FILE), e);
    }
  }

  private synchronized void raiseFormat(int levelOfSnapshot) {
    Identity next = identity.withLevel(levelOfSnapshot);
    if (!next.equals(identity)) {
      latch.write(() -> next.write(path));
      identity = next;
    }
  }

  /** Gives an empty directory the identity of a new member of this cluster, and an empty log. */
  public static void initialize(Path path, Owner owner, long clusterId, int level) {
    Identity identity = Identity.create(owner).withClusterId(clusterId).withLevel(level);
    identity.write(path);
    LogBounds.open(path, DirectoryCheck.freshBounds(identity)).close();
  }

  /**
   * Opens the directory, and creates it if there is none. The new incarnation is durable when this
   * returns.
   *
   * @throws StoreException if the directory is in use, damaged, or belongs to another replica,
   *     other members or another format. The message says how to go on.
   */
  public static DataDirectory open(Path path, Owner owner, Options options) {
    return open(path, owner, options, SEGMENT_BYTES);
  }

  static DataDirectory open(Path path, Owner owner, Options options, int segmentBytes) {
    CloseStack closing = new CloseStack();
    try {
      create(path);
      closing.push(DirectoryLock.take(path));
      PrivateFiles.closeToOthers(path, DirectoryContent::isOwn);
      DiskReserve reserve = new DiskReserve(path, options.reserveMebibytes());
      reserve.makeRoom();
      Optional<String> repaired = DivergedDirectory.repair(path);
      DirectoryCheck check = DirectoryCheck.run(path, owner);
      DirectoryWatch watch = new DirectoryWatch(path, options.moveTimeout(), options.warn());
      FailureLatch latch = new FailureLatch(reserve::release, options.fatal(), watch::awaitInPlace);
      DataDirectory directory =
          new DataDirectory(
              path,
              check,
              options,
              new Resources(closing, latch, watch, options.warn(), segmentBytes));
      repaired.ifPresent(directory.notes::add);
      reserve.create().ifPresent(directory.notes::add);
      exposure(path).ifPresent(directory.notes::add);
      return directory;
    } catch (RuntimeException e) {
      closing.closeAfter(e);
      throw e;
    }
  }

  /** Opens the directory with sync, without a reserve, and without a receiver of fatal failures. */
  public static DataDirectory open(Path path, Owner owner) {
    return open(path, owner, new Options(true, 0, why -> {}));
  }

  /**
   * Checks the identity of a directory that may be in use. A missing one passes.
   *
   * @throws StoreException if it is of another replica, cluster or format
   */
  public static void requireOwner(Path path, Owner owner) {
    Identity.read(path)
        .ifPresent(last -> DirectoryCheck.requireSameOwner(path, last.owner(), owner));
  }

  /** Whether a replica has ever opened this directory. */
  public static boolean exists(Path path) {
    return Files.exists(path.resolve(Identity.FILE));
  }

  /** Whether it is certain that no replica's files are there. A failing disk leaves that open. */
  public static boolean isGone(Path path) {
    return Files.notExists(path.resolve(Identity.FILE));
  }

  /** Where a migration prepares the directory that takes the place of an old one. */
  public static Path migrated(Path data) {
    return data.resolveSibling(data.getFileName() + ".migrated");
  }

  private static void create(Path path) {
    try {
      PrivateFiles.createDirectories(path);
    } catch (IOException e) {
      throw DurableFiles.failure("make the data directory", path, e);
    }
  }

  /** The files may belong to another user, or the volume may have fixed modes. */
  private static Optional<String> exposure(Path path) {
    if (Stream.of("log", "snapshots").noneMatch(part -> PrivateFiles.isExposed(path, part))) {
      return Optional.empty();
    }
    return Optional.of(
        "the permissions of the data directory let other users read the stored values, and the replica"
            + " cannot change them. Mount the volume with other modes, or let its owner run:"
            + " chmod -R o= "
            + UserText.quoteForShell(path.toAbsolutePath().toString()));
  }

  /** The incarnation of this process on this directory. */
  public Incarnation incarnation() {
    return log.incarnation();
  }

  /** Whether the directory was made by a replica that was started to join a cluster. */
  public synchronized boolean joins() {
    return identity.owner().joins();
  }

  /** The number on which all replicas of the cluster agree; nothing if it is not known yet. */
  public synchronized OptionalLong clusterId() {
    long id = identity.clusterId();
    return id == 0 ? OptionalLong.empty() : OptionalLong.of(id);
  }

  /**
   * Records the number of the cluster. It is durable when this returns.
   *
   * @throws StoreException if the directory has the number of another cluster
   */
  public synchronized void setClusterId(long clusterId) {
    Invariant.check(clusterId != 0, "0 is the number of no cluster");
    long known = identity.clusterId();
    if (known != 0 && known != clusterId) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "this directory belongs to the cluster %016x, the others are %016x: give the replica"
                  + " the directory that it had in this cluster, or an empty one",
              known,
              clusterId));
    }
    if (known == 0) {
      Identity next = identity.withClusterId(clusterId);
      latch.write(() -> next.write(path));
      identity = next;
    }
  }

  /** Records that the replica is a newcomer of this cluster. It is durable when this returns. */
  public synchronized void join(long clusterId) {
    Invariant.check(identity.clusterId() == 0, "a directory of a cluster joins another one");
    Identity next = identity.joined(clusterId);
    latch.write(() -> next.write(path));
    identity = next;
  }

  /** What {@link #markDiverged} has recorded before this process. */
  public Optional<Divergence> divergence() {
    return divergence;
  }

  /** Records that the state differs from those of the others. It is durable when this returns. */
  public void markDiverged(Divergence found) {
    latch.write(() -> DivergedDirectory.mark(path, found));
  }

  /** The next process sets the store aside, and begins as a newcomer. */
  public void askForRepair() {
    latch.write(() -> DivergedDirectory.askForRepair(path));
  }

  /**
   * The free bytes on the disk, which the schedule of snapshots then goes by. May wait for the
   * disk.
   *
   * @throws StoreException if the directory has left its path. So an idle replica notices that too.
   */
  public long free() {
    latch.write(() -> {});
    long free = DiskReserve.free(path);
    state.onFreeSpace(free);
    return free;
  }

  /** The bytes of the files that the next snapshot replaces. */
  public long reclaimable() {
    return state.reclaimableBytes();
  }

  /** Releases space that the log takes, if a snapshot makes that possible. */
  public void makeRoom() {
    state.makeRoom();
  }

  /**
   * Starts a sync if the log has slots that this replica has learned and not accepted. Its acceptor
   * does not sync for these. Returns at once.
   */
  public void syncLearned() {
    log.syncLearned();
  }

  /** See {@link Log#delaySyncs}. */
  public void delaySyncs(Duration delay) {
    log.delaySyncs(delay);
  }

  public Syncs syncs() {
    return log.syncs();
  }

  /** How long a background sync has been running, or the directory has been missing; else zero. */
  public Duration waitsForDisk() {
    return Collections.max(List.of(log.waitsForDisk(), watch.waits()));
  }

  /** Messages for the operator about losses, damage and lack of space that the start has found. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** Whether the file system can bypass the page cache, which may hide damage on the disk. */
  public boolean canReadDirectly() {
    return DirectIo.isSupported(path.resolve(Identity.FILE));
  }

  /** One line for each long task that is under way, such as a snapshot that is being loaded. */
  public List<String> progress() {
    return progress.lines();
  }

  public LinkKey linkKey() {
    return linkKey;
  }

  public Journal journal() {
    return log;
  }

  /** The state machine, with the newest snapshot and the applied slots of the log. */
  public KvStateMachine machine() {
    return machine;
  }

  public KvStateMachine.Storage state() {
    return state;
  }

  public Backups backups() {
    return backups;
  }

  /** Call this at a graceful stop, before {@link #close}, when nothing writes any more. */
  public void shortenNextStart() {
    state.shortenNextStart();
  }

  /** Does nothing the second time. */
  @Override
  public void close() {
    closing.close();
  }
}
