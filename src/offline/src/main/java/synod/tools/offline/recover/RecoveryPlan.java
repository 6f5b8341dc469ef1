package synod.tools.offline.recover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import synod.backup.BackupDirectory;
import synod.base.StoreException;
import synod.base.UserText;
import synod.config.HostAddress;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;
import synod.storage.DirectoryContent;
import synod.tools.console.shell.Options.WrongUse;

/**
 * The directories on which {@code recover} works. No directory is in the plan twice.
 *
 * @param owners the replicas that get the recovered state here, by their directories
 * @param leaving the directories beside these, of replicas that are not configured any more. They
 *     are emptied, so that their replicas cannot continue the old cluster
 * @param given the other data directories of the command line, which are only read
 * @param backups the backup directories of the command line
 */
record RecoveryPlan(
    Map<Path, DataDirectory.Owner> owners,
    List<Path> leaving,
    List<Path> given,
    List<Path> backups) {

  static RecoveryPlan of(RecoverOptions arguments, Settings settings) throws WrongUse {
    Map<Path, DataDirectory.Owner> owners = new LinkedHashMap<>();
    for (ReplicaId id : replicasHere(arguments, settings)) {
      owners.put(
          real(settings.dataOf(id)),
          new DataDirectory.Owner(settings.cluster(), id, settings.members()));
    }
    boolean hasAll = arguments.replica().isEmpty() && settings.store().own().isEmpty();
    List<Path> leaving = new ArrayList<>(hasAll ? numbered(settings.store().data()) : List.of());
    leaving.removeAll(owners.keySet());
    List<Path> backups =
        arguments.directories().stream().filter(RecoveryPlan::isOfBackups).toList();
    if (!backups.isEmpty() && !arguments.usesBackups()) {
      throw wrong(
          RecoverOptions.NO_BACKUPS + " leaves " + backups.get(0) + " out: give only one of them");
    }
    List<Path> given =
        arguments.directories().stream()
            .filter(path -> !backups.contains(path))
            .map(RecoveryPlan::real)
            .filter(path -> !owners.containsKey(path) && !leaving.contains(path))
            .distinct()
            .toList();
    return new RecoveryPlan(owners, leaving, given, backups);
  }

  /** The replicas that get the recovered state here. */
  List<ReplicaId> replicas() {
    return owners.values().stream().map(DataDirectory.Owner::replica).toList();
  }

  /** The directories whose files are replaced. */
  List<Path> targets() {
    return Stream.concat(owners.keySet().stream(), leaving.stream()).toList();
  }

  /** The directories that have something to read. */
  List<Path> sources() {
    return Stream.concat(targets().stream().filter(DirectoryContent::hasData), given.stream())
        .toList();
  }

  private static List<ReplicaId> replicasHere(RecoverOptions arguments, Settings settings)
      throws WrongUse {
    List<ReplicaId> all = settings.members().replicas();
    if (arguments.replica().isEmpty()) {
      if (all.size() > 1 && (settings.store().own().isPresent() || !isOneMachine(settings))) {
        throw wrong(
            "name the replica of this machine, one of "
                + all
                + ": see 'On several machines' in docs/operate/recovery.md");
      }
      return all;
    }
    ReplicaId id = arguments.replica().get();
    if (!all.contains(id)) {
      throw wrong("no replica " + id + " is configured: one of " + all);
    }
    boolean isShared = arguments.to().isPresent() || arguments.from().isPresent();
    if (all.size() > 1 && !isShared && !arguments.isDryRun()) {
      throw wrong(
          "the configuration lists the replicas "
              + all
              + ", and all need the same state: add --to DIR on the first machine, and --from DIR"
              + " on the others. Or remove the lost replicas from the configuration");
    }
    return List.of(id);
  }

  private static boolean isOneMachine(Settings settings) {
    List<String> hosts =
        settings.replicas().stream().map(Settings.Member::host).distinct().toList();
    return hosts.size() == 1 || hosts.stream().allMatch(HostAddress::isLoopback);
  }

  private static WrongUse wrong(String why) {
    return new WrongUse(UserText.inLine(why));
  }

  /** Refuses what has neither data nor backups: a mistyped name must not pass for a lost disk. */
  private static boolean isOfBackups(Path directory) {
    if (!Files.notExists(directory) && !Files.isReadable(directory)) {
      throw new StoreException(System.getProperty("user.name") + " may not read " + directory);
    }
    if (DirectoryContent.hasData(directory)) {
      return false;
    }
    if (!BackupDirectory.isOne(directory)) {
      throw new StoreException(
          directory
              + " is no data directory: name one that has the file 'identity', or a backup directory");
    }
    return true;
  }

  private static List<Path> numbered(Path root) {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.list(root)) {
      return paths
          .filter(path -> String.valueOf(path.getFileName()).matches("[0-9]+"))
          .filter(Files::isDirectory)
          .sorted()
          .map(RecoveryPlan::real)
          .toList();
    } catch (IOException e) {
      throw new StoreException("cannot list " + root + ": " + e, e);
    }
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException doesNotExist) {
      return path.toAbsolutePath().normalize();
    }
  }
}
