package synod.replica;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import synod.backup.BackupDirectory;
import synod.backup.replay.Catalog;
import synod.backup.replay.HeapAdvice;
import synod.backup.replay.Options;
import synod.backup.replay.Options.WrongUse;
import synod.backup.replay.PastRestore;
import synod.backup.replay.Target;
import synod.backup.replay.Times;
import synod.base.StoreException;
import synod.base.UserText;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.storage.BackupRestore;
import synod.storage.BackupRestore.Known;
import synod.storage.DataDirectory;
import synod.store.HeapTooSmall;
import synod.store.tables.StateSummary;

/**
 * Restores a backup, or a moment of a backup directory: {@code CONFIGURATION-FILE BACKUP [REPLICA]
 * [--until TIME | --until-slot N] [--above TOKEN] [--cluster-id ID]}. It creates the data
 * directories of all configured replicas, or of one, before any of them runs.
 *
 * <p>The restored replicas form a new cluster with a new id. To restore on several machines, pass
 * the id that the first restore has printed to the others.
 *
 * <p>Exit codes: 0, 2 for a wrong command line or configuration, 3 for a backup or a directory that
 * cannot be used. Nothing is restored after an error.
 */
public final class Restore {
  private static final int BAD_SETTINGS = 2;
  private static final int CANNOT_RESTORE = 3;
  private static final String CLUSTER_ID = "--cluster-id";
  private static final String USAGE =
      "restore BACKUP [REPLICA] " + Target.USAGE + " [--above TOKEN] [--cluster-id ID]";

  private final Times times = Times.ofMachine();
  private final OptionalLong givenClusterId;
  private final OptionalLong above;
  private final Target target;
  private final Settings settings;
  private final Path backup;
  private final List<ReplicaId> replicas;

  private Restore(Options options) throws BadSettings, WrongUse {
    this.givenClusterId = clusterId(options);
    this.above = above(options);
    this.target = Target.of(options, times);
    List<String> values = options.rest(USAGE);
    if (values.size() < 2 || values.size() > 3) {
      throw new WrongUse("usage: " + USAGE);
    }
    this.settings = Settings.loadForTool(Path.of(values.get(0)), System.getenv());
    this.backup = Path.of(values.get(1)).toAbsolutePath().normalize();
    this.replicas = replicas(settings, values.stream().skip(2).findFirst());
    if (Files.isRegularFile(backup) && !(target instanceof Target.Newest)) {
      throw new WrongUse(Target.NEEDS_DIRECTORY);
    }
  }

  /** See {@link Restore}. */
  public static void main(String[] arguments) {
    try {
      System.out.println(new Restore(new Options(List.of(arguments))).run());
    } catch (BadSettings | WrongUse e) {
      end(BAD_SETTINGS, String.valueOf(e.getMessage()));
    } catch (HeapTooSmall | OutOfMemoryError e) {
      end(CANNOT_RESTORE, HeapAdvice.of(e));
    } catch (StoreException e) {
      end(CANNOT_RESTORE, String.valueOf(e.getMessage()));
    }
  }

  private static void end(int code, String why) {
    System.err.println("synod: " + why);
    System.exit(code);
  }

  private static List<ReplicaId> replicas(Settings settings, Optional<String> one) throws WrongUse {
    List<ReplicaId> all = settings.replicas().stream().map(Settings.Member::id).toList();
    List<ReplicaId> wanted =
        all.stream().filter(id -> one.isEmpty() || id.toString().equals(one.get())).toList();
    if (wanted.isEmpty()) {
      throw new WrongUse(
          "no replica " + UserText.show(one.orElse("")) + " is configured: one of " + all);
    }
    return wanted;
  }

  private static OptionalLong clusterId(Options options) throws WrongUse {
    Optional<String> id = options.text(CLUSTER_ID);
    if (id.isEmpty()) {
      return OptionalLong.empty();
    }
    if (!id.get().matches("[0-9a-f]{16}") || id.get().equals("0".repeat(16))) {
      throw new WrongUse(CLUSTER_ID + " takes the 16 digits that the first restore has printed");
    }
    return OptionalLong.of(Long.parseUnsignedLong(id.get(), 16));
  }

  private static OptionalLong above(Options options) throws WrongUse {
    try {
      return options.text("--above").stream().mapToLong(Known::parseToken).findAny();
    } catch (IllegalArgumentException e) {
      throw new WrongUse(String.valueOf(e.getMessage()));
    }
  }

  private String run() {
    replicas.forEach(id -> BackupRestore.requireEmpty(settings.dataOf(id)));
    if (target instanceof Target.Newest && !BackupDirectory.isOne(backup)) {
      BackupRestore restoration = BackupRestore.read(backup);
      return write(restoration, clusterIdFor(restoration))
          + forOthers(": restore the other replicas with " + CLUSTER_ID + " and this number");
    }
    PastRestore past = new PastRestore(Catalog.of(backup, times), target, System.err::println);
    long clusterId = past.clusterId(givenClusterId, Known.fromClock(above));
    return write(past.restoration(), clusterId)
        + forOthers(
            String.format(
                Locale.ROOT,
                ": restore each other replica N with%n  %s restore %s N %s %016x",
                System.getProperty("synod.called", "synod"),
                past.state().arguments(),
                CLUSTER_ID,
                clusterId))
        + String.format(
            Locale.ROOT,
            "%nthis is the state of %s in history %016x",
            times.show(past.state().point().time()),
            past.state().history().clusterId());
  }

  private long clusterIdFor(BackupRestore restoration) {
    if (givenClusterId.isEmpty()) {
      return restoration.newClusterId(Known.fromClock(above));
    }
    long id = givenClusterId.getAsLong();
    restoration.requireAbove(Known.fromClock(above), id);
    if (!restoration.fits(id)) {
      System.err.println(
          "warning: no restore of this backup has printed this cluster id. "
              + PastRestore.FOREIGN_ID);
    }
    return id;
  }

  private String forOthers(String advice) {
    return replicas.size() == settings.replicas().size() ? "" : advice;
  }

  /** Prepares all directories before it puts the first in place. */
  private String write(BackupRestore restoration, long clusterId) {
    for (ReplicaId id : replicas) {
      var owner = new DataDirectory.Owner(settings.cluster(), id, settings.members());
      restoration.prepare(settings.dataOf(id), owner, clusterId);
    }
    replicas.forEach(id -> BackupRestore.finish(settings.dataOf(id)));
    Known.fromClock(above).warningFor(clusterId).ifPresent(System.err::println);
    StateSummary state = restoration.state();
    return String.format(
        Locale.ROOT,
        "restored slot %d, %d keys, digest %016x, for replica %s; the next slot is %d%n"
            + "cluster-id %016x",
        state.applied(),
        state.keys(),
        state.wholeDigest(),
        String.join(", ", replicas.stream().map(ReplicaId::toString).toList()),
        BackupRestore.nextSlot(clusterId),
        clusterId);
  }
}
