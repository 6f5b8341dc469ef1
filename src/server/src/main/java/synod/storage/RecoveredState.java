package synod.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import synod.base.StoreException;
import synod.paxos.Members;
import synod.storage.DurableFiles.CloseStack;
import synod.store.SnapshotWriter;
import synod.store.tables.MalformedException;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * The result of a {@link Recovery}, in a directory that can be copied to other machines. All
 * replicas of the new cluster are made from one such directory, so they have the same state and the
 * same cluster id.
 *
 * <pre>
 *   backup    the state, in the format of a backup
 *   recovery  text: the new cluster and its id, the digest of the state, the directories read
 * </pre>
 */
public final class RecoveredState {
  private static final String BACKUP = "backup";
  private static final String DESCRIPTION = "recovery";
  private static final Pattern LINES =
      Pattern.compile(
          """
          cluster=(?<cluster>.+)
          cluster-id=(?<clusterId>[0-9a-f]{16})
          digest=(?<digest>[0-9a-f]{16})
          applied=(?<applied>\\d{1,18})
          read=(?<read>[0-9a-f./ ]*)
          """);

  private final BackupRestore backup;
  private final String cluster;
  private final long clusterId;

  /** All slots up to this one were chosen, and are in the state. */
  private final long applied;

  /** The {@link #fingerprint} of each directory that was read. */
  private final List<String> read;

  /** The new cluster, as a configuration has it. */
  public record Cluster(String name, Members members) {
    private String text() {
      return name + " with the replicas " + members;
    }
  }

  /** The new cluster with its id. */
  record Named(Cluster cluster, long id) {}

  private RecoveredState(BackupRestore backup, Matcher fields) {
    this.backup = backup;
    this.cluster = fields.group("cluster");
    this.clusterId = Long.parseUnsignedLong(fields.group("clusterId"), 16);
    this.applied = Long.parseLong(fields.group("applied"));
    this.read = List.of(fields.group("read").split(" ", -1));
  }

  /**
   * Checks that a result can be written to this directory.
   *
   * @throws StoreException if it exists and is not empty, or if the directory above is missing
   */
  public static void requireFree(Path to) {
    if (Files.exists(to) && !(Files.isDirectory(to) && DurableFiles.list(to).isEmpty())) {
      throw new StoreException(to + " is there already: name a new or empty directory");
    }
    Path above = to.resolveSibling(".").normalize();
    if (!Files.isDirectory(above)) {
      throw new StoreException("there is no directory " + above + ": mount its disk, or make it");
    }
  }

  /** The description comes last: a directory without it is not complete. */
  static void write(Path to, Tables state, List<Survivor> survivors, Named cluster) {
    DurableFiles.create(to);
    try (SnapshotWriter writer = new SnapshotWriter(state)) {
      Path written = SnapshotFile.write(writer, to, () -> false).orElseThrow().path();
      DurableFiles.rename(written, to.resolve(BACKUP));
    } catch (MalformedException e) {
      throw new StoreException("cannot write the state to " + to + ": " + e.getMessage(), e);
    }
    String text =
        String.format(
            Locale.ROOT,
            "cluster=%s\ncluster-id=%016x\ndigest=%016x\napplied=%d\nread=%s\n",
            cluster.cluster().text(),
            cluster.id(),
            StateSummary.read(state).wholeDigest(),
            survivors.stream().mapToLong(one -> one.state().applied()).max().orElse(0),
            survivors.stream().map(RecoveredState::fingerprint).collect(Collectors.joining(" ")));
    Path file = to.resolve(DESCRIPTION);
    try {
      Files.writeString(file, text, StandardCharsets.ISO_8859_1);
      DurableFiles.sync(file);
    } catch (IOException e) {
      throw DurableFiles.failure("write", file, e);
    }
    DurableFiles.syncNames(to);
  }

  /** Is equal for a directory and its copy, until a replica writes to one of them. */
  private static String fingerprint(Survivor survivor) {
    return survivor.incarnation() + "/" + survivor.log().groups();
  }

  /**
   * Reads and checks a result.
   *
   * @throws StoreException if it is none, or is damaged
   */
  public static RecoveredState read(Path from) {
    Path file = from.resolve(DESCRIPTION);
    if (Files.notExists(file) || Files.isRegularFile(from)) {
      throw new StoreException(
          "there is no file " + file + ": name a directory that 'recover --to' has written");
    }
    Matcher fields;
    try {
      fields = LINES.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw DurableFiles.failure("read", file, e);
    }
    BackupRestore backup = BackupRestore.read(from.resolve(BACKUP));
    if (!fields.matches()
        || Long.parseUnsignedLong(fields.group("digest"), 16) != backup.state().wholeDigest()) {
      throw new StoreException(file + " does not describe the backup beside it: copy both again");
    }
    RecoveredState recovered = new RecoveredState(backup, fields);
    if (!backup.fits(recovered.clusterId)) {
      throw new StoreException(
          file + " was changed, or is of another version: use one version on all machines");
    }
    return recovered;
  }

  /** The id of the new cluster. */
  public long clusterId() {
    return clusterId;
  }

  public StateSummary state() {
    return backup.state();
  }

  /**
   * Checks that this machine has the configuration of the first. With other members, each could
   * have a quorum of its own under one cluster id.
   */
  public void requireFor(Cluster configured) {
    if (!cluster.equals(configured.text())) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "the state was recovered for the cluster %s, and the configuration here has %s: use"
                  + " the same file on all machines",
              cluster,
              configured.text()));
    }
  }

  /**
   * Checks that this state may replace a data directory, which the caller has locked.
   *
   * @throws StoreException if the directory was made from this state, or may have newer writes
   */
  public void requireCovers(Path data) {
    try (CloseStack closing = new CloseStack()) {
      Optional<Survivor> found = Survivor.read(data, closing, (survivor, state) -> {});
      found.ifPresent(this::requireCovers);
    }
  }

  private void requireCovers(Survivor survivor) {
    if (survivor.identity().clusterId() == clusterId) {
      throw new StoreException(
          survivor.path() + " belongs to the recovered cluster already: start the replica");
    }
    boolean isKnown = survivor.lastSlot() <= applied || read.contains(fingerprint(survivor));
    if (!isKnown && !DivergedDirectory.isMarked(survivor.path())) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "%s has slots up to %d, and the first 'recover' has not read them: it may have newer"
                  + " writes. Begin again with a copy of it (docs/operate/recovery.md),"
                  + " or move it aside to"
                  + " give them up",
              survivor.path(),
              survivor.lastSlot()));
    }
  }

  /** Makes a data directory in a place that is empty. */
  void makeDirectory(Path data, DataDirectory.Owner owner) {
    backup.prepare(data, owner, clusterId);
    BackupRestore.finish(data);
  }
}
