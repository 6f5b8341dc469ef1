package synod.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.log.BoundsRecord.Ceiling;
import synod.system.PrivateFiles;

/**
 * Bounds of the log, kept in two files beside it. A log that has lost its end looks like a shorter
 * log. Only these bounds show that the acceptor has said more. Thread-safe.
 *
 * <ol>
 *   <li>The log has synced everything up to the <em>floor</em>. The floor is written after each
 *       sync, and is not synced itself. It is exact after a kill, and a lower bound after a power
 *       cut.
 *   <li>The log never exceeds the <em>ceiling</em>. Both copies of a higher ceiling are on disk
 *       first.
 *   <li>A method that changes status or ceiling returns when both copies are on disk. The replica
 *       does not act on the change before that, so either copy alone is sufficient.
 *   <li>After a failed write every further call fails.
 * </ol>
 */
public final class LogBounds implements AutoCloseable {
  /** Every so many floors one is synced. */
  private static final int FLOORS_PER_SYNC = 1_000;

  private final List<Path> paths;
  private final List<FileChannel> channels;
  private volatile BoundsRecord bounds;
  private volatile @Nullable StoreException failure;
  private int unsyncedFloors;

  private LogBounds(Path data, BoundsRecord bounds) {
    this.paths = paths(data);
    this.channels = paths.stream().map(LogBounds::channel).toList();
    this.bounds = bounds;
  }

  /**
   * The two copies as they are on disk.
   *
   * @param newest the newer of those that are whole
   * @param unusable the copies that are damaged or missing
   */
  public record Copies(Optional<BoundsRecord> newest, List<Path> unusable) {}

  public static List<Path> paths(Path data) {
    return Stream.of("fence.1", "fence.2").map(data::resolve).toList();
  }

  public static Copies read(Path data) {
    List<Path> paths = paths(data);
    return new Copies(
        paths.stream()
            .map(LogBounds::readCopy)
            .flatMap(Optional::stream)
            .max(Comparator.comparingLong(BoundsRecord::sequence)),
        paths.stream().filter(path -> readCopy(path).isEmpty()).toList());
  }

  private static Optional<BoundsRecord> readCopy(Path path) {
    try {
      return Files.exists(path) ? BoundsRecord.decode(Files.readAllBytes(path)) : Optional.empty();
    } catch (IOException e) {
      throw DurableFiles.failure("read", path, e);
    }
  }

  private static FileChannel channel(Path path) {
    try {
      return PrivateFiles.open(path);
    } catch (IOException e) {
      throw DurableFiles.failure("open", path, e);
    }
  }

  /** Creates missing files. Both copies are durable when this returns. */
  public static LogBounds open(Path data, BoundsRecord initial) {
    LogBounds bounds = new LogBounds(data, initial);
    try {
      bounds.writeBothCopies(initial);
      DurableFiles.syncNames(data);
      return bounds;
    } catch (RuntimeException e) {
      bounds.close();
      throw e;
    }
  }

  DiskStatus status() {
    return bounds.status();
  }

  /** Raises the ceiling if the log is about to exceed it. */
  void reserve(Ballot ballot, long slot) {
    requireNoFailure();
    if (!bounds.ceiling().covers(ballot.round(), slot)) {
      raiseCeiling(ballot.round(), slot);
    }
  }

  private synchronized void raiseCeiling(long round, long slot) {
    if (!bounds.ceiling().covers(round, slot)) {
      writeBothCopies(bounds.with(bounds.ceiling().raisedTo(round, slot)));
    }
  }

  /** Raises the floor: the log has synced everything up to this position. */
  synchronized void synced(LogState.Position position) {
    requireNoFailure();
    if (bounds.floor().isBehind(position)) {
      unsyncedFloors = (unsyncedFloors + 1) % FLOORS_PER_SYNC;
      BoundsRecord next =
          bounds.with(bounds.floor().max(position)).withSequence(bounds.sequence() + 1);
      write(next, unsyncedFloors == 0);
      bounds = next;
    }
  }

  synchronized void setStatus(DiskStatus status) {
    requireNoFailure();
    Ceiling ceiling = bounds.ceiling().raisedTo(status.promised().round(), status.slot());
    writeBothCopies(bounds.with(status).with(ceiling));
  }

  /**
   * Compares the log that was opened with its bounds. A log below the floor has lost synced
   * records. Its acceptor may have said anything up to the ceiling, so the status changes.
   *
   * @param isNew whether there was no log, and it has just been created
   * @return a message for the operator if the log has lost something
   */
  public synchronized Optional<String> check(LogState.Position found, boolean isNew) {
    LogState.Position floor = bounds.floor();
    boolean lost = found.isBehind(floor) || (isNew && !bounds.ceiling().equals(Ceiling.NONE));
    Ceiling ceiling = bounds.ceiling().raisedTo(found.highestRound(), found.highest());
    DiskStatus status = lost ? statusAfterLoss(ceiling) : bounds.status();
    writeBothCopies(bounds.with(status).with(lost ? found : floor.max(found)).with(ceiling));
    return lost
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "the disk has lost synced data: the log holds %s; it did hold %s or more."
                    + " This replica is %s",
                isNew ? "nothing" : found,
                floor,
                status))
        : Optional.empty();
  }

  /**
   * The ceiling bounds only what this disk has said. It does not bound the disks before a fresh or
   * quarantined one.
   */
  private DiskStatus statusAfterLoss(Ceiling ceiling) {
    return switch (bounds.status().kind()) {
      case RETURNING, VOTING, REPAIRING -> ceiling.repairing();
      case FRESH, QUARANTINED -> DiskStatus.of(DiskStatus.Kind.QUARANTINED);
    };
  }

  /** Writes the older copy first, so that a crash between the two leaves both of them whole. */
  private void writeBothCopies(BoundsRecord next) {
    BoundsRecord written = next.withSequence(bounds.sequence());
    for (int copy = 0; copy < paths.size(); copy++) {
      written = written.withSequence(written.sequence() + 1);
      write(written, true);
    }
    bounds = written;
  }

  /** Overwrites one sector in place, which needs no free space. */
  private void write(BoundsRecord next, boolean sync) {
    int copy = (int) (next.sequence() % paths.size());
    FileChannel channel = channels.get(copy);
    ByteBuffer bytes = next.encode();
    try {
      while (bytes.hasRemaining()) {
        channel.write(bytes, bytes.position());
      }
      if (sync) {
        channel.truncate(BoundsRecord.SIZE);
        channel.force(true);
      }
    } catch (IOException e) {
      StoreException failed = DurableFiles.failure("write", paths.get(copy), e);
      failure = failed;
      throw failed;
    }
  }

  private void requireNoFailure() {
    StoreException before = failure;
    if (before != null) {
      throw new StoreException(
          "an earlier write of the bounds has failed: " + before.getMessage(), before);
    }
  }

  @Override
  public void close() {
    try (CloseStack closing = new CloseStack()) {
      channels.forEach(closing::push);
    }
  }
}
