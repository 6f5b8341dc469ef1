package synod.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.paxos.DiskStatus;
import synod.storage.files.DurableFiles;
import synod.storage.log.LogBounds;
import synod.system.PrivateFiles;

/** What a data directory holds, as far as its small files tell. Takes no lock, and only reads. */
public final class DirectoryContent {
  /** An empty file: the operator wants a new cluster, whatever there was before. */
  private static final String BOOTSTRAP = "bootstrap";

  /** The files of a replica, the identity first. */
  private static final List<String> FILES =
      List.of(
          Identity.FILE,
          "fence.1",
          "fence.2",
          "log",
          "snapshots",
          "incoming",
          InitialAddresses.FILE,
          BOOTSTRAP,
          DurableState.RECOUNT,
          DivergedDirectory.MARK,
          DivergedDirectory.ASKED);

  /** The directories with earlier states, or with the next one. */
  private static final Pattern KEPT =
      Pattern.compile("set-aside(\\.new|\\.\\d+)?|before-recovery\\.\\d+|restored|recovering");

  /** What else a replica or a tool leaves there. The first format has a journal and a state. */
  private static final Pattern FURTHER =
      Pattern.compile(
          "lock|link-key|reserve|(identity|diverged|addresses)\\.new|restoring"
              + "|recovering\\.(tmp|state)|journal|state");

  private DirectoryContent() {}

  /** Whether a replica has left any of its files in the directory. */
  public static boolean hasData(Path data) {
    return !filesOfReplica(data).isEmpty();
  }

  /** The files that a replica has left in the directory, the identity first. */
  public static List<Path> filesOfReplica(Path data) {
    return FILES.stream().map(data::resolve).filter(Files::exists).toList();
  }

  /** The data directory that holds this file. A backup there would be lost with the replica. */
  public static Optional<Path> directoryAround(Path file) {
    return Stream.iterate(file, Objects::nonNull, Path::getParent)
        .filter(directory -> Files.exists(directory.resolve(Identity.FILE)))
        .filter(directory -> LogBounds.paths(directory).stream().anyMatch(Files::exists))
        .findFirst();
  }

  /** Whether the replica has found that its state differs from that of the others. */
  public static boolean isDiverged(Path data) {
    return DivergedDirectory.isMarked(data);
  }

  /** Whether the checksums of the state are to be computed again from its records. */
  public static boolean needsRecount(Path data) {
    return Files.exists(data.resolve(DurableState.RECOUNT));
  }

  /** Whether Synod gives this name to a file in a data directory. */
  public static boolean isOwn(String name) {
    return FILES.contains(name) || KEPT.matcher(name).matches() || FURTHER.matcher(name).matches();
  }

  /**
   * Whether the directory, or one that is kept within it, may have an acknowledged write. That of a
   * replica without a cluster has none.
   */
  public static boolean mayHaveWrites(Path data) {
    boolean isUnused = identity(data).filter(identity -> identity.clusterId() == 0).isPresent();
    return DurableFiles.list(data).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .anyMatch(name -> KEPT.matcher(name).matches() || (!isUnused && FILES.contains(name)));
  }

  /**
   * Whether a replica would start there without a past: the directory is empty, or has only waited
   * for a cluster so far. False after {@link #markBootstrap}, and for the work of another command.
   */
  public static boolean isNew(Path data) {
    if (!hasData(data)) {
      return Stream.of(SwapCommand.values()).noneMatch(swap -> swap.hasCommitted(data))
          && !Files.exists(SwapCommand.RESTORE.draft(data))
          && !Files.exists(DataDirectory.migrated(data.toAbsolutePath().normalize()));
    }
    return !Files.exists(data.resolve(BOOTSTRAP))
        && identity(data).filter(own -> own.clusterId() == 0 && !own.owner().joins()).isPresent()
        && LogBounds.read(data).newest().stream()
            .allMatch(bounds -> bounds.status().is(DiskStatus.Kind.FRESH));
  }

  /** Records in a new directory that it begins a cluster on purpose. */
  public static void markBootstrap(Path data) {
    try {
      PrivateFiles.write(data.resolve(BOOTSTRAP), "");
    } catch (IOException e) {
      throw DurableFiles.failure("write", data.resolve(BOOTSTRAP), e);
    }
    DurableFiles.syncNames(data);
  }

  /** Whether the directory is known to have been a voter of this cluster. */
  public static boolean hasVotedIn(long clusterId, Path data) {
    return identity(data).filter(identity -> identity.clusterId() == clusterId).isPresent()
        && LogBounds.read(data)
            .newest()
            .filter(bounds -> !bounds.status().is(DiskStatus.Kind.FRESH))
            .isPresent();
  }

  /** Nothing if it is missing or damaged, or if this user may not read it. */
  public static Optional<Identity> identity(Path data) {
    try {
      return Identity.read(data);
    } catch (StoreException unreadable) {
      return Optional.empty();
    }
  }
}
