package synod.tools.launcher;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import synod.base.StoreException;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;
import synod.storage.DirectoryContent;
import synod.tools.offline.KnownBackups;
import synod.tools.offline.Surroundings;

/** Makes the data directory with which a replica begins a new cluster. */
final class Bootstrap {
  private Bootstrap() {}

  /**
   * Makes the directory.
   *
   * @throws StoreException if one is in use, or if a cluster with this replica serves
   */
  static void run(Settings settings, ReplicaId replica, Surroundings around) {
    Path data = settings.dataOf(replica);
    if (DataDirectory.exists(data) && !DirectoryContent.isNew(data)) {
      throw new StoreException(
          data + " is a data directory already: start the replica on it, or move it aside first");
    }
    around.running().requireNoQuorum(settings, List.of(replica));
    DataDirectory.open(
            data, new DataDirectory.Owner(settings.cluster(), replica, settings.members()))
        .close();
    DirectoryContent.markBootstrap(data);
    warnOfBackups(settings, around.errors());
    around.out().println("replica " + replica + " begins a new cluster in " + data + ": start it");
  }

  /** For a cluster that begins: its operator may expect the keys of an earlier one. */
  private static void warnOfBackups(Settings settings, PrintStream errors) {
    if (!KnownBackups.of(settings, List.of(), unreadable -> {}).histories().isEmpty()) {
      errors.println(
          "warning: the new cluster is empty, and "
              + settings.backup().directory().orElseThrow()
              + " has backups of an earlier one. To get their keys, stop the replicas, move their"
              + " data directories aside, and use 'restore'");
    }
  }
}
