package synod.tools.offline.directories;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;
import synod.storage.DirectoryContent;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.snapshots.SnapshotFile;
import synod.store.SnapshotWriter;
import synod.store.encoding.MalformedException;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.system.FileSync;
import synod.system.PrivateFiles;

/**
 * The result of a {@link Recovery}, in a directory that can be copied to other machines. All
 * replicas of the new cluster are made from one such directory, so they have the same state and the
 * same cluster id.
 *
 * <pre>
 *   backup    the state, in the format of a backup
 *   recovery  text: the new cluster and its id, the digest of the state, the directories read
 * </pre>
 *
 * <p>The second file is named {@code recovery.tmp} until the first machine has decided for this
 * state. A run that is interrupted before that has given no other machine anything, and the next
 * run replaces its files.
 */
public final class RecoveredState {
  private static final String BACKUP = "backup";
  private static final String DESCRIPTION = "recovery";
  private static final String DRAFT = "recovery.tmp";
  private static final Pattern LINES =
      Pattern.compile(
          """
          cluster=(?<cluster>.+)
          cluster-id=(?<clusterId>[0-9a-f]{16})
          former-cluster-id=(?<former>[0-9a-f]{16})
          digest=(?<digest>[0-9a-f]{16})
          applied=(?<applied>\\d{1,18})
          read=(?<read>[0-9a-f./ ]*)
          """);

  private final BackupRestore backup;
  private final String cluster;
  private final long clusterId;
  private final long formerClusterId;

  /** All slots up to this one were chosen, and are in the state. */
  private final long applied;

  /** The {@link #fingerprint} of each directory that was read. */
  private final List<String> read;

  /**
   * How a state was found, and the cluster that it begins.
   *
   * @param first the replica of the machine that has found it
   * @param applied all slots up to this one were chosen
   */
  record Origin(DataDirectory.Owner first, long id, long formerId, long applied) {}

  private RecoveredState(BackupRestore backup, Matcher fields) {
    this.backup = backup;
    this.cluster = fields.group("cluster");
    this.clusterId = Long.parseUnsignedLong(fields.group("clusterId"), 16);
    this.formerClusterId = Long.parseUnsignedLong(fields.group("former"), 16);
    this.applied = Long.parseLong(fields.group("applied"));
    this.read = List.of(fields.group("read").split(" ", -1));
  }

  /**
   * Checks that a result can be written to this directory, and deletes one that was not published.
   *
   * @throws StoreException if it has other files, or if the directory above is missing
   */
  public static void makeRoom(Path to) {
    List<Path> files = DurableFiles.list(to);
    if (files.contains(to.resolve(DRAFT)) && files.stream().allMatch(RecoveredState::isOfDraft)) {
      files.stream().filter(file -> !file.endsWith(DRAFT)).forEach(DurableFiles::delete);
    } else if (Files.exists(to) && !(Files.isDirectory(to) && files.isEmpty())) {
      throw new StoreException(
          to
              + " is there already: name a new or empty directory"
              + (files.contains(to.resolve(DESCRIPTION))
                  ? ". It has the result of a recovery, which other machines take with --from"
                  : ""));
    }
    Path above = to.resolveSibling(".").normalize();
    if (!Files.isDirectory(above)) {
      throw new StoreException("there is no directory " + above + ": mount its disk, or make it");
    }
  }

  private static boolean isOfDraft(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.equals(DRAFT) || name.equals(BACKUP) || SnapshotFile.isName(name);
  }

  /** The empty draft comes first, and tells the next run whose files these are. */
  static void write(Path to, Tables state, List<Survivor> survivors, Origin origin) {
    DurableFiles.create(to);
    describe(to, "");
    try (SnapshotWriter writer = new SnapshotWriter(state)) {
      Path written = SnapshotFile.write(writer, to, () -> false).orElseThrow().path();
      DurableFiles.rename(written, to.resolve(BACKUP));
    } catch (MalformedException e) {
      throw new StoreException("cannot write the state to " + to + ": " + e.getMessage(), e);
    }
    describe(
        to,
        String.format(
            Locale.ROOT,
            "cluster=%s\ncluster-id=%016x\nformer-cluster-id=%016x\ndigest=%016x\napplied=%d\nread=%s\n",
            clusterOf(origin.first()),
            origin.id(),
            origin.formerId(),
            StateSummary.read(state).wholeDigest(),
            origin.applied(),
            survivors.stream().map(RecoveredState::fingerprint).collect(Collectors.joining(" "))));
  }

  private static void describe(Path to, String text) {
    Path file = to.resolve(DRAFT);
    try {
      PrivateFiles.write(file, text.getBytes(StandardCharsets.ISO_8859_1));
      FileSync.sync(file);
    } catch (IOException e) {
      throw DurableFiles.failure("write", file, e);
    }
    DurableFiles.syncNames(to);
  }

  private static String clusterOf(DataDirectory.Owner owner) {
    return owner.cluster() + " with the replicas " + owner.members();
  }

  /** Lets other machines {@link #read} the result. Does nothing the second time. */
  public static void publish(Path to) {
    if (Files.exists(to.resolve(DRAFT))) {
      DurableFiles.rename(to.resolve(DRAFT), to.resolve(DESCRIPTION));
    }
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
    if (Files.exists(from.resolve(DRAFT))) {
      throw new StoreException(
          "the 'recover --to' that wrote " + from + " was interrupted: repeat it on its machine");
    }
    if (Files.notExists(file) || Files.isRegularFile(from)) {
      throw new StoreException(
          "there is no file " + file + ": name a directory that 'recover --to' has written");
    }
    return read(from, file);
  }

  /** For the machine that has just written the result. */
  public static RecoveredState readDraft(Path from) {
    return read(from, from.resolve(DRAFT));
  }

  private static RecoveredState read(Path from, Path description) {
    Matcher fields = fields(description);
    BackupRestore backup = BackupRestore.read(from.resolve(BACKUP));
    if (!fields.matches()
        || Long.parseUnsignedLong(fields.group("digest"), 16) != backup.state().wholeDigest()) {
      throw new StoreException(
          description
              + " does not describe the backup beside it: copy both again, and use one version on"
              + " all machines");
    }
    return new RecoveredState(backup, fields);
  }

  private static Matcher fields(Path description) {
    try {
      return LINES.matcher(Files.readString(description, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw DurableFiles.failure("read", description, e);
    }
  }

  /** The id of the new cluster in a result, published or not; empty if there is no result. */
  public static OptionalLong clusterIdIn(Path directory) {
    return Stream.of(DESCRIPTION, DRAFT)
        .map(directory::resolve)
        .filter(Files::exists)
        .map(RecoveredState::fields)
        .filter(Matcher::matches)
        .mapToLong(fields -> Long.parseUnsignedLong(fields.group("clusterId"), 16))
        .findFirst();
  }

  /** The id of the new cluster. */
  public long clusterId() {
    return clusterId;
  }

  /** The id of the cluster whose state this is. */
  public long formerClusterId() {
    return formerClusterId;
  }

  public BackupRestore backup() {
    return backup;
  }

  public StateSummary state() {
    return backup.state();
  }

  /**
   * Checks that this machine has the configuration of the first. With other members, each could
   * have a quorum of its own under one cluster id.
   *
   * @return the replica of the first machine
   */
  public ReplicaId requireFor(DataDirectory.Owner configured) {
    if (!cluster.equals(clusterOf(configured))) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "the state was recovered for the cluster %s, and the configuration here has %s: use"
                  + " the same file on all machines",
              cluster,
              clusterOf(configured)));
    }
    return backup
        .signer(clusterId, configured)
        .orElseThrow(
            () -> new StoreException("the cluster id of the result was changed: copy it again"));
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
    // Slots of another cluster are not in the state, however low their numbers are.
    long id = survivor.identity().clusterId();
    long covered = id == formerClusterId || id == 0 ? applied : 0;
    boolean isKnown = survivor.lastSlot() <= covered || read.contains(fingerprint(survivor));
    if (!isKnown && !DirectoryContent.isDiverged(survivor.path())) {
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
}
