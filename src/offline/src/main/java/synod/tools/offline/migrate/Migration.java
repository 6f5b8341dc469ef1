package synod.tools.offline.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.config.Settings;
import synod.logging.DefaultLog;
import synod.storage.DataDirectory;
import synod.storage.files.DurableFiles;
import synod.storage.files.WholeFile;
import synod.store.SnapshotWriter;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.system.PrivateFiles;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.offline.OfflineCommand;
import synod.tools.offline.Ports;
import synod.tools.offline.directories.BackupRestore;

/**
 * The command {@code migrate}: {@code CONFIGURATION-FILE [--to FILE] [SOURCE...]}.
 *
 * <p>Without {@code --to} it replaces the data directories of all configured replicas. With it, it
 * writes a backup in today's format. The sources are then data directories, by default those of the
 * configured replicas, or one old backup.
 *
 * <p>Exit codes: 0, 1 if replicas run, 2 for a wrong command line or configuration, 3 if the data
 * cannot be used or written.
 */
public final class Migration {
  private final Settings settings;
  private final OldDatabase.Opener databases;

  /** They stay locked until the process ends, so no replica starts while they are replaced. */
  private final List<OldDirectory> directories = new ArrayList<>();

  private Migration(Settings settings, OldDatabase.Opener databases) {
    this.settings = settings;
    this.databases = databases;
  }

  /** See {@link Migration}. */
  public static void main(String[] commandLine, OldDatabase.Opener databases) {
    DefaultLog.install();
    System.exit(
        OfflineCommand.run(
            List.of(commandLine),
            (settings, rest) -> new Migration(settings, databases).run(rest)));
  }

  private void run(List<String> commandLine) throws WrongUse {
    Options options = HelpTable.options("migrate", commandLine);
    Optional<Path> to =
        options.text("--to").map(name -> Path.of(name).toAbsolutePath().normalize());
    List<String> arguments = options.operands();
    if (to.isPresent()) {
      export(arguments.stream().map(Path::of).toList(), to.get());
    } else {
      replace();
    }
  }

  private static void say(String line) {
    System.out.println(line);
  }

  // ---------------------------------------------------------------- one machine

  private void replace() {
    Replacement replacement = new Replacement(configured());
    if (!replacement.isHalfDone() && existing(configured()).stream().noneMatch(OldIdentity::isAt)) {
      say("There is nothing to migrate: no data directory is of commit d908e0a.");
      return;
    }
    new Ports().requireNone(settings, settings.members().replicas());
    if (!replacement.isHalfDone()) {
      replacement.deleteDrafts();
      prepare(replacement);
    }
    replacement.finish();
    say(
        "The old directories are kept. To go back to the old version, give them their names again:");
    replacement.places().stream()
        .filter(place -> Files.exists(place.old()))
        .forEach(place -> say("  " + place.old()));
  }

  private List<Path> configured() {
    return settings.replicas().stream().map(replica -> settings.dataOf(replica.id())).toList();
  }

  private void prepare(Replacement replacement) {
    Path backup = replacement.places().get(0).next().resolveSibling("migrating.tmp");
    Replacement.delete(backup);
    try {
      writeState(backup, replacement);
      BackupRestore restore = BackupRestore.read(backup);
      long clusterId = restore.newClusterId(BackupRestore.Known.fromClock(OptionalLong.empty()));
      for (int i = 0; i < settings.replicas().size(); i++) {
        Path next = replacement.places().get(i).next();
        var replica = settings.replicas().get(i).id();
        var owner = new DataDirectory.Owner(settings.cluster(), replica, settings.members());
        restore.write(next, owner, clusterId);
      }
      say("migrated " + describe(restore.state()));
    } finally {
      Replacement.delete(backup);
    }
  }

  /** The state is in memory only here: afterwards the backup is read, once for each replica. */
  private void writeState(Path backup, Replacement replacement) {
    Tables tables = recover(existing(configured())).finish(System.currentTimeMillis());
    replacement.requireRoom(tables.memory());
    write(tables, backup);
  }

  private static List<Path> existing(List<Path> directories) {
    List<Path> existing = directories.stream().filter(Files::exists).toList();
    if (existing.isEmpty()) {
      throw new StoreException("there is no data directory " + directories.get(0));
    }
    return existing;
  }

  // ---------------------------------------------------------------- a backup

  private void export(List<Path> sources, Path to) {
    if (Files.exists(to)) {
      throw new StoreException(to + " is there already: name a file that is not there yet");
    }
    boolean isBackup = sources.size() == 1 && OldBackup.isAt(sources.get(0));
    StateImport state =
        isBackup
            ? OldBackup.read(sources.get(0), databases)
            : recover(existing(sources.isEmpty() ? configured() : sources));
    Tables tables = state.finish(System.currentTimeMillis());
    write(tables, to);
    say(to + " has " + describe(StateSummary.read(tables)));
  }

  private static String describe(StateSummary state) {
    return String.format(Locale.ROOT, "slot %d, %d keys", state.applied(), state.keys());
  }

  // ---------------------------------------------------------------- both

  private StateImport recover(List<Path> paths) {
    for (Path path : paths) {
      directories.add(OldDirectory.open(path, databases));
    }
    requireOneCluster();
    int quorum = settings.quorums().phase1();
    return new OldRecovery(directories, quorum, Migration::say).recover();
  }

  private void requireOneCluster() {
    OldIdentity first = directories.get(0).identity();
    for (OldDirectory directory : directories) {
      OldIdentity identity = directory.identity();
      if (!identity.cluster().equals(settings.cluster())
          || identity.clusterId() != first.clusterId()) {
        throw new StoreException(
            String.format(
                Locale.ROOT,
                "%s belongs to the cluster %s %016x, and not to %s %016x",
                directory,
                identity.cluster(),
                identity.clusterId(),
                settings.cluster(),
                first.clusterId()));
      }
    }
  }

  /** The file gets its name when it is durable. */
  private static void write(Tables tables, Path to) {
    try {
      PrivateFiles.createDirectories(to.resolveSibling(""));
      try (SnapshotWriter from = new SnapshotWriter(tables);
          WholeFile file = new WholeFile(to)) {
        for (Optional<Bytes> piece = from.next(); piece.isPresent(); piece = from.next()) {
          file.out().write(piece.get().array());
        }
        file.complete();
      }
    } catch (IOException e) {
      throw DurableFiles.failure("write", to, e);
    }
  }
}
