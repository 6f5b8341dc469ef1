package synod.storage;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.StoreException;
import synod.base.UserText;
import synod.paxos.Invariant;
import synod.storage.DurableFiles.From;
import synod.store.SnapshotWriter;
import synod.store.StateRepair;
import synod.store.sessions.ExactlyOnce;
import synod.store.sessions.RestoreOffset;
import synod.store.tables.Hash64;
import synod.store.tables.MalformedException;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Tables;

/**
 * Makes data directories from a backup. Each begins a new history with an empty log, above all
 * slots that the lost store may have filled ({@link RestoreOffset}). Therefore all replicas of a
 * cluster must be restored, or none.
 *
 * <p>Replicas may be restored on several machines at different times, and must still begin at the
 * same slot. So the number of the cluster contains the time of the first restore, and all replicas
 * get the same number.
 */
public final class BackupRestore {
  private static final int RANDOM_BITS = 24;

  /** So many of the random bits tell the state for which the number was made. */
  private static final int CHECK_BITS = 14;

  private final Tables tables;
  private final StateSummary state;

  /** The slot of the backup, or a later one that stands for its session ids. */
  private final long used;

  /** The number of the cluster for which {@link #tables} were changed. */
  private OptionalLong preparedFor = OptionalLong.empty();

  /**
   * What a restore knows about earlier stores, apart from its backup.
   *
   * @param now this machine's clock, in ms since 1970
   * @param token the highest fencing token that the operator knows, from {@code --above}
   * @param slot the highest slot in other backups or logs, or 0
   */
  public record Known(long now, OptionalLong token, long slot) {
    public static Known fromClock(OptionalLong token) {
      return new Known(System.currentTimeMillis(), token, 0);
    }

    public Known withSlot(long reached) {
      return new Known(now, token, Math.max(slot, reached));
    }

    /**
     * Reads the value of {@code --above}.
     *
     * @throws IllegalArgumentException with a sentence for the operator
     */
    public static long parseToken(String text) {
      if (!text.matches("[0-9]+")) {
        throw new IllegalArgumentException(
            "--above takes a fencing token with all of its digits, not " + UserText.show(text));
      }
      BigInteger token = new BigInteger(text);
      if (token.bitLength() >= Long.SIZE
          || RestoreOffset.farAbove(StoredValue.slotOf(token.longValue())).isEmpty()) {
        throw new IllegalArgumentException(
            "--above " + UserText.show(text) + " leaves no room for tokens, which have 63 bits");
      }
      return token.longValue();
    }

    /** The warning for a restored cluster that {@code --above} has put ahead of the clock. */
    public Optional<String> warningFor(long clusterId) {
      Instant until = Instant.ofEpochMilli(RestoreOffset.START_OF_2026 + offset(clusterId).ms());
      return token.isEmpty() || until.toEpochMilli() <= now
          ? Optional.empty()
          : Optional.of(
              "the new fencing tokens are ahead of the clock: until "
                  + until
                  + ", each further restore or recover needs --above too");
    }
  }

  /** Restores this state, and changes it. */
  public BackupRestore(Tables tables) {
    this.tables = tables;
    this.state = StateSummary.read(tables);
    long sessions = ExactlyOnce.load(tables).lastSession();
    this.used = Math.max(state.applied(), sessions * RestoreOffset.SLOTS_PER_SESSION);
  }

  /**
   * Reads and checks the whole backup.
   *
   * @throws StoreException if the file is not a backup, or damaged
   */
  public static BackupRestore read(Path file) {
    if (Files.isDirectory(file)) {
      throw new StoreException(
          file
              + " has no backups that the setting backup.directory has made. If it is a backup of"
              + " commit d908e0a, './run-cluster.sh migrate --to FILE "
              + UserText.inLine(file.toString())
              + "' makes one that can be restored");
    }
    if (!Files.isRegularFile(file)) {
      throw new StoreException(
          "there is no file "
              + UserText.inLine(file.toString())
              + ": name one that 'backup' has written");
    }
    try {
      return new BackupRestore(SnapshotFile.ofBackup(file).load(From.CACHE, () -> false));
    } catch (MalformedException e) {
      throw new StoreException(
          "cannot restore "
              + UserText.inLine(file.toString())
              + ": "
              + e.getMessage()
              + ". Take another backup",
          e);
    }
  }

  /** The content of the backup. */
  public StateSummary state() {
    return state;
  }

  /**
   * A number for a cluster that is restored now: 40 bits of time, and 24 random bits. It
   * {@linkplain #fits fits} this state.
   *
   * @throws StoreException if the operator has named no token, and the clock is visibly wrong or
   *     behind the slots of an earlier store
   */
  public long newClusterId(Known known) {
    long ms = known.token().isPresent() ? byToken(known) : byClock(known);
    return withCheck(ms << RANDOM_BITS | new SecureRandom().nextInt(1 << RANDOM_BITS));
  }

  /** The clock still counts: the operator may not know the last token. */
  private long byToken(Known known) {
    long reached = reached(known);
    RestoreOffset above =
        RestoreOffset.farAbove(reached)
            .orElseThrow(() -> new StoreException("no fencing tokens follow slot " + reached));
    return Math.max(above.ms(), clock(known).map(RestoreOffset::ms).orElse(0L));
  }

  private long byClock(Known known) {
    String says = "this machine's clock says " + Instant.ofEpochMilli(known.now());
    if (known.now() < state.timeOfDay()) {
      throw needsToken(
          says + ", but the data is of " + Instant.ofEpochMilli(state.timeOfDay()), known);
    }
    RestoreOffset offset =
        clock(known).orElseThrow(() -> needsToken(says + ", not 2026 to September 2040", known));
    if (offset.lastSkippedSlot() < reached(known)) {
      throw needsToken(says + ", and an earlier store was ahead of that time", known);
    }
    return offset.ms();
  }

  private static Optional<RestoreOffset> clock(Known known) {
    return RestoreOffset.of(known.now() - RestoreOffset.START_OF_2026);
  }

  private long reached(Known known) {
    return Math.max(Math.max(used, known.slot()), StoredValue.slotOf(known.token().orElse(0)));
  }

  private StoreException needsToken(String problem, Known known) {
    return new StoreException(
        problem
            + ", so fencing tokens could fall. Set the clock, or add --above with the highest"
            + " token that any client has got. The data at hand reaches "
            + StoredValue.versionBefore(reached(known) + 1)
            + " (docs/operate/backup.md#fencing-tokens)");
  }

  /**
   * Checks a number that the operator has brought from another machine. This clock does not count.
   *
   * @throws StoreException if the cluster would not continue above all that is known here
   */
  public void requireAbove(Known known, long clusterId) {
    if (RestoreOffset.of(clusterId >>> RANDOM_BITS).isEmpty()) {
      throw new StoreException("no restore has printed this --cluster-id: compare its digits");
    }
    if (nextSlot(clusterId) <= reached(known)) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "with this --cluster-id the store would continue at slot %d, but slot %d was"
                  + " reached, so fencing tokens could repeat: restore first on this machine,"
                  + " without the option",
              nextSlot(clusterId),
              reached(known)));
    }
  }

  /** Whether {@link #newClusterId} has made the number for this state, and not another one. */
  public boolean fits(long clusterId) {
    return withCheck(clusterId) == clusterId;
  }

  /** The complement keeps numbers of version 0.2.0 from fitting: they stand for other slots. */
  private long withCheck(long clusterId) {
    long rest = clusterId >>> CHECK_BITS;
    return rest << CHECK_BITS | Hash64.mix(state.checksum(), ~rest) >>> (Long.SIZE - CHECK_BITS);
  }

  /** The first slot of the cluster with this number. */
  public static long nextSlot(long clusterId) {
    return offset(clusterId).lastSkippedSlot() + 1;
  }

  private static RestoreOffset offset(long clusterId) {
    return new RestoreOffset(clusterId >>> RANDOM_BITS);
  }

  /**
   * Checks that a data directory is empty. The root of a file system counts as empty, and so does
   * an unfinished restore.
   *
   * @throws StoreException if it is not
   */
  public static void requireEmpty(Path data) {
    boolean empty =
        DurableFiles.list(data).stream()
            .allMatch(path -> path.equals(draft(data)) || path.endsWith("lost+found"));
    if (Files.exists(data) && !(Files.isDirectory(data) && empty)) {
      throw new StoreException(
          data + " is not empty, and a restore replaces nothing: move it away first");
    }
  }

  /**
   * Writes the new directory as a draft within {@code data}, which may be a mount point and thus
   * cannot be renamed. {@link #finish} moves the files to their place.
   *
   * @param clusterId from {@link #newClusterId}, the same for all replicas
   * @return the state with which the replica begins
   */
  public StateSummary prepare(Path data, DataDirectory.Owner self, long clusterId) {
    requireEmpty(data);
    Path draft = draft(data);
    DurableFiles.delete(draft);
    Path snapshots = SnapshotFile.directory(draft);
    DurableFiles.create(data);
    DurableFiles.create(draft);
    DurableFiles.create(snapshots);
    Identity identity = Identity.create(self).withClusterId(clusterId);
    identity.write(draft);
    LogBounds.open(draft, DirectoryCheck.freshBounds(identity)).close();
    if (preparedFor.isEmpty()) {
      StateRepair.startEpoch(offset(clusterId), tables);
      preparedFor = OptionalLong.of(clusterId);
    }
    Invariant.check(preparedFor.getAsLong() == clusterId, "one restore makes one cluster");
    try (SnapshotWriter writer = new SnapshotWriter(tables)) {
      SnapshotFile.write(writer, snapshots, () -> false);
    } catch (MalformedException e) {
      throw new StoreException(
          "the disk of " + data + " damages what is written: " + e.getMessage(), e);
    }
    return StateSummary.read(tables);
  }

  /**
   * Moves the files of {@link #prepare} to their place. The identity comes last, since a replica
   * refuses to start without it.
   */
  public static void finish(Path data) {
    Path draft = draft(data);
    Path identity = draft.resolve(Identity.FILE);
    for (Path path : DurableFiles.list(draft)) {
      if (!path.equals(identity)) {
        DurableFiles.rename(path, data.resolve(path.getFileName()));
      }
    }
    DurableFiles.rename(identity, data.resolve(Identity.FILE));
    DurableFiles.delete(draft);
  }

  private static Path draft(Path data) {
    return data.resolve("restoring");
  }
}
