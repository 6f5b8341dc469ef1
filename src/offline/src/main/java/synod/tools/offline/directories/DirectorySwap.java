package synod.tools.offline.directories;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.storage.DataDirectory;
import synod.storage.DirectoryContent;
import synod.storage.DirectoryLock;
import synod.storage.Identity;
import synod.storage.SwapCommand;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.CloseStack;

/**
 * Gives data directories the state of a new cluster, and keeps their files. Everything happens
 * within each directory, which may be a mount point and thus cannot be renamed.
 *
 * <pre>
 *   DATA/DRAFT/                 the new files, while they are written
 *   DATA/COMPLETE/              the same, once those of all directories are complete
 *   DATA/COMPLETE/originals/    the old files, while they are moved
 *   DATA/before-recovery.N/     the old files: a whole data directory
 * </pre>
 *
 * <p>The names tell what is left to do after an interruption. No replica starts on a directory that
 * has COMPLETE. The swap is decided when the last DRAFT has that name. Until then old replicas may
 * have gone on, so the next run begins anew.
 */
public final class DirectorySwap implements AutoCloseable {
  private static final String SCRATCH = "recovering.state";
  private static final String ORIGINALS = "originals";
  private static final String KEPT = "before-recovery.";

  private final CloseStack locks = new CloseStack();
  private final SwapCommand command;
  private final List<Path> targets;

  private DirectorySwap(SwapCommand command, List<Path> targets) {
    this.command = command;
    this.targets = List.copyOf(targets);
  }

  /**
   * Keeps replicas out of the directories until this is closed.
   *
   * @param targets the directories to replace; missing ones are made
   * @param others the directories that are only read
   * @throws StoreException if a replica runs on one of them, or if it is half replaced and this
   *     command cannot finish that
   */
  public static DirectorySwap lock(SwapCommand command, List<Path> targets, List<Path> others) {
    DirectorySwap swap = new DirectorySwap(command, targets);
    try {
      others.forEach(other -> swap.locks.push(DirectoryLock.takeToRead(other)));
      others.forEach(SwapCommand::requireNotInterrupted);
      targets.forEach(swap::lock);
      swap.takeBackIfUndecided();
      return swap;
    } catch (RuntimeException e) {
      swap.locks.closeAfter(e);
      throw e;
    }
  }

  private void lock(Path target) {
    DurableFiles.create(target);
    locks.push(DirectoryLock.take(target));
    if (!command.hasCommitted(target)) {
      SwapCommand.requireNotInterrupted(target);
    }
  }

  private void takeBackIfUndecided() {
    List<Path> committed = targets.stream().filter(command::hasCommitted).toList();
    if (targets.stream().map(command::draft).anyMatch(Files::exists)
        && committed.stream().allMatch(this::hasMovedNothing)) {
      committed.forEach(one -> DurableFiles.rename(command.complete(one), command.draft(one)));
    }
  }

  private boolean hasMovedNothing(Path target) {
    Path originals = command.complete(target).resolve(ORIGINALS);
    return Files.exists(originals) && DurableFiles.list(originals).isEmpty();
  }

  /** Whether an earlier run has decided the swap. {@link #finish} does the rest. */
  public boolean wasInterrupted() {
    return targets.stream().anyMatch(command::hasCommitted);
  }

  /** The id that all targets have after {@link #finish}; empty if they do not have the same. */
  public OptionalLong clusterId() {
    List<Long> ids = targets.stream().map(this::nextClusterId).distinct().toList();
    return ids.size() == 1 && ids.get(0) != 0 ? OptionalLong.of(ids.get(0)) : OptionalLong.empty();
  }

  private long nextClusterId(Path target) {
    return DirectoryContent.identity(command.complete(target))
        .or(() -> DirectoryContent.identity(target))
        .map(Identity::clusterId)
        .orElse(0L);
  }

  /** A free place for a state that no other machine needs. It lasts until {@link #commit}. */
  public Path scratch() {
    Path scratch = targets.get(0).resolve(SCRATCH);
    DurableFiles.delete(scratch);
    return scratch;
  }

  /**
   * Writes the new files beside the old ones. A failure leaves the old ones in force.
   *
   * @param owners by their directories. A target without an owner is left empty
   */
  public void prepare(BackupRestore state, long clusterId, Map<Path, DataDirectory.Owner> owners) {
    for (Path target : targets) {
      DurableFiles.create(command.draft(target));
    }
    for (Path target : targets) {
      Path draft = command.draft(target);
      DurableFiles.list(draft).forEach(DurableFiles::delete);
      Optional.ofNullable(owners.get(target))
          .ifPresent(owner -> state.write(draft, owner, clusterId));
      DurableFiles.create(draft.resolve(ORIGINALS));
    }
  }

  /** Decides for the prepared files. After this no replica starts on the old ones. */
  public void commit() {
    DurableFiles.delete(targets.get(0).resolve(SCRATCH));
    targets.forEach(one -> DurableFiles.rename(command.draft(one), command.complete(one)));
  }

  /**
   * Puts the committed files in force.
   *
   * @return the directories with the old files
   */
  public List<Path> finish() {
    List<Path> kept = new ArrayList<>();
    for (Path target : targets) {
      Path complete = command.complete(target);
      if (Files.exists(complete.resolve(ORIGINALS))) {
        keepOriginals(target, complete.resolve(ORIGINALS)).ifPresent(kept::add);
      }
      move(DurableFiles.list(complete).stream(), target);
      DurableFiles.delete(complete);
      DurableFiles.syncNames(target);
    }
    return kept;
  }

  private static Optional<Path> keepOriginals(Path data, Path originals) {
    move(DirectoryContent.filesOfReplica(data).stream(), originals);
    if (DurableFiles.list(originals).isEmpty()) {
      DurableFiles.delete(originals);
      return Optional.empty();
    }
    Path kept = DurableFiles.firstFree(data, KEPT);
    DurableFiles.rename(originals, kept);
    return Optional.of(kept);
  }

  private static void move(Stream<Path> files, Path to) {
    files.forEach(file -> DurableFiles.rename(file, to.resolve(file.getFileName())));
  }

  /** Deletes what was written and will not be used. */
  @Override
  public void close() {
    try (locks) {
      boolean needsDrafts = wasInterrupted();
      for (Path target : targets) {
        DurableFiles.delete(target.resolve(SCRATCH));
        if (!needsDrafts) {
          DurableFiles.delete(command.draft(target));
        }
      }
    }
  }
}
