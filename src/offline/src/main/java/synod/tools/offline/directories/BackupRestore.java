package synod.tools.offline.directories;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import synod.base.Invariant;
import synod.base.StoreException;
import synod.base.UserText;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;
import synod.storage.DirectoryContent;
import synod.storage.DirectoryLock;
import synod.storage.SwapCommand;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.From;
import synod.storage.snapshots.SnapshotFile;
import synod.store.SnapshotWriter;
import synod.store.StateRepair;
import synod.store.encoding.MalformedException;
import synod.store.sessions.ExactlyOnce;
import synod.store.tables.Hash64;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.VersionOffset;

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

  /** {@link #sign} replaces so many of the random bits. */
  private static final int SIGNED_BITS = 18;

  /** Two restores above one token have the same time. They differ by up to so many ms instead. */
  private static final int SPREAD_MS = 1 << 12;

  private final TrimmedBackup backup;
  private final Tables tables;
  private final TokenLead lead;

  /** Only the lead changes: see {@link #useLead}. */
  private StateSummary state;

  /** The slot of the backup, or a later one that stands for its session ids or versions. */
  private final long used;

  /** The number of the cluster for which {@link #tables} were changed. */
  private OptionalLong preparedFor = OptionalLong.empty();

  /**
   * What a restore knows about earlier stores, apart from its backup.
   *
   * @param now this machine's clock, in ms since 1970
   * @param token the highest fencing token that the operator knows, from {@code --above}
   * @param slot the highest slot in other backups or logs, or 0
   * @param versions of other backups and data directories
   */
  public record Known(long now, OptionalLong token, long slot, Reached versions) {
    public Known(long now, OptionalLong token, long slot) {
      this(now, token, slot, Reached.NOTHING);
    }

    public static Known fromClock(OptionalLong token) {
      return new Known(System.currentTimeMillis(), token, 0);
    }

    public Known withSlot(long reached) {
      return new Known(now, token, Math.max(slot, reached), versions);
    }

    public Known with(Reached more) {
      return new Known(now, token, slot, versions.and(more));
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
            "--above " + UserText.show(text) + " is too large: tokens have 63 bits");
      }
      return token.longValue();
    }

    /** The warning for a restored cluster that {@code --above} has put ahead of the clock. */
    public Optional<String> warningFor(long clusterId) {
      Instant until = madeAt(clusterId);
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
    this(TrimmedBackup.whole(tables));
  }

  private BackupRestore(TrimmedBackup backup) {
    this.backup = backup;
    this.tables = backup.tables();
    this.lead = new TokenLead(tables);
    this.state = StateSummary.read(tables);
    long sessions = ExactlyOnce.load(tables).lastSession();
    long ofVersions =
        state.versions().isCounting()
            ? state.applied()
            : VersionOffset.addTo(state.applied(), tables);
    this.used = Math.max(ofVersions, sessions * RestoreOffset.SLOTS_PER_SESSION);
  }

  /**
   * Reads and checks the whole backup.
   *
   * @throws StoreException if the file is not a backup, or damaged
   */
  public static BackupRestore read(Path file) {
    return read(file, whole -> TrimmedBackup.whole(whole.load(From.CACHE, () -> false)));
  }

  /**
   * The same for replicas whose keys may take so many bytes. Cached keys are left out as far as the
   * state is much larger. The {@linkplain #sign signed} number of the cluster says which, so the
   * first machine decides for all.
   */
  public static BackupRestore read(Path file, long limit, OptionalLong clusterId) {
    OptionalLong step = clusterId.stream().map(id -> id >>> SIGNED_BITS).findAny();
    return read(file, whole -> TrimmedBackup.read(whole, limit, step));
  }

  private static BackupRestore read(Path file, Function<SnapshotFile, TrimmedBackup> load) {
    if (DirectoryContent.identity(file).isPresent()) {
      throw new StoreException(
          file + " is a data directory: start a replica on it, or see 'recover'");
    }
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
      return new BackupRestore(load.apply(SnapshotFile.ofBackup(file)));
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

  /** The number of cached keys that the backup has, and {@link #state} lacks. */
  public long leftOut() {
    return backup.leftOut();
  }

  /**
   * A number for a cluster that is restored now: 40 bits of time, and 24 random bits. The state
   * gets the {@linkplain #useLeadFor lead} that it needs with this number.
   *
   * @throws StoreException if the operator has named no token, and the clock is visibly wrong or
   *     behind the slots of an earlier store
   */
  public long newClusterId(Known known) {
    long ms = known.token().isPresent() ? byToken(known) : byClock(known);
    long clusterId = ms << RANDOM_BITS | new SecureRandom().nextInt(1 << RANDOM_BITS);
    useLeadFor(known, clusterId);
    return clusterId;
  }

  /** Gives the state the least lead with which this cluster exceeds all known versions. */
  public void useLeadFor(Known known, long clusterId) {
    useLead(lead.needed(known, offset(clusterId)));
  }

  /**
   * Puts the versions of the new cluster so far ahead of the clock. All replicas need the same
   * lead, so the {@linkplain #sign signed} number of the cluster depends on it.
   */
  public void useLead(long wanted) {
    state = lead.set(wanted);
  }

  /** Takes the lead that the first machine has {@linkplain #unusualLead printed}, if any. */
  public void useLead(OptionalLong printed) {
    useLead(printed.orElse(lead.usual()));
  }

  /** The lead of the new cluster, if other machines cannot tell it from the backup. */
  public OptionalLong unusualLead() {
    return lead.unusual();
  }

  /** Whether the versions of the new cluster are further ahead than the backup knows. */
  public boolean raisesLead() {
    return lead.isRaised();
  }

  /** How far the versions of the backup itself have got. */
  public Reached versions() {
    return lead.ofBackup();
  }

  /**
   * Whether another backup has a key with the same version and value as this one. A file does not
   * name its store, but no other store has such a key.
   */
  public boolean sharesKeyWith(SnapshotFile other) {
    AtomicBoolean isFound = new AtomicBoolean();
    other.forEach(records -> {
      if (records.table() == Table.DATA && !isFound.get()) {
        records.forEach((key, record) -> {
          isFound.set(tables.get(Table.DATA, key).equals(Optional.of(record)));
          return !isFound.get();
        });
      }
    });
    return isFound.get();
  }

  /** All versions and fencing tokens of the cluster with this number are at least as high. */
  public long firstVersion(long clusterId) {
    return lead.firstVersion(offset(clusterId));
  }

  /** A {@linkplain #newClusterId new number}, or the given one after {@link #requireAbove}. */
  public long clusterId(OptionalLong given, Known known) {
    given.ifPresent(id -> requireAbove(known, id));
    return given.orElseGet(() -> newClusterId(known));
  }

  /**
   * The clock still counts: the operator may not know the last token. The versions exceed the token
   * by their lead, so the slots and session ids need it only if the clock is of no use.
   */
  private long byToken(Known known) {
    long slot = reached(known);
    Optional<RestoreOffset> now = clock(known).filter(offset -> offset.lastSkippedSlot() >= slot);
    if (now.isPresent() && known.now() >= state.timeOfDay()) {
      return now.get().ms();
    }
    long reached = Math.max(slot, TokenLead.skippedBefore(known.token().orElseThrow()));
    RestoreOffset above =
        RestoreOffset.farAbove(reached)
            .orElseThrow(() -> new StoreException("no fencing tokens follow slot " + reached));
    long spread = above.ms() + new SecureRandom().nextInt(SPREAD_MS);
    return Math.max(
        RestoreOffset.of(spread).orElse(above).ms(),
        clock(known).map(RestoreOffset::ms).orElse(0L));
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

  /** The slot that the new cluster must pass. */
  private long reached(Known known) {
    return Math.max(used, known.slot());
  }

  private StoreException needsToken(String problem, Known known) {
    return new StoreException(
        problem
            + ", so fencing tokens could fall. Set the clock, or add --above with the highest"
            + " token that any client has got. The data at hand reaches "
            + known.versions().and(versions()).version()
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
    if (lead.isTooSmall(known, offset(clusterId))) {
      throw new StoreException(
          "this machine knows higher fencing tokens than the one that printed this --cluster-id:"
              + " restore first on this machine, without the option");
    }
  }

  /**
   * Ties a new number to this state, to the cluster's name and members, and to the replica that is
   * restored first. Other machines can then tell it from any other number. This guards against
   * mistakes, not against forgery.
   */
  public long sign(long clusterId, DataDirectory.Owner first) {
    long rest = backup.mark(clusterId >>> SIGNED_BITS);
    String owner = first.cluster() + " " + first.replica() + " of " + first.members();
    long hash =
        owner.chars().asLongStream().reduce(Hash64.mix(state.checksum(), rest), Hash64::mix);
    return rest << SIGNED_BITS | hash >>> (Long.SIZE - SIGNED_BITS);
  }

  /**
   * The replica for which {@link #sign} has made the number; empty if it has not made it for this
   * state and the cluster of {@code any}.
   */
  public Optional<ReplicaId> signer(long clusterId, DataDirectory.Owner any) {
    return any.members().replicas().stream()
        .filter(first ->
            clusterId
                == sign(clusterId, new DataDirectory.Owner(any.cluster(), first, any.members())))
        .findFirst();
  }

  /** The time of the restore that has made this number, or the later one of {@code --above}. */
  public static Instant madeAt(long clusterId) {
    return Instant.ofEpochMilli(offset(clusterId).timeOfDay());
  }

  /** The first slot of the cluster with this number. */
  public static long nextSlot(long clusterId) {
    return offset(clusterId).lastSkippedSlot() + 1;
  }

  /** Where the cluster with this number continues. */
  public static RestoreOffset offset(long clusterId) {
    return new RestoreOffset(clusterId >>> RANDOM_BITS);
  }

  /**
   * Checks that a data directory is empty. The root of a file system counts as empty, and so do the
   * drafts of an interrupted restore.
   *
   * @throws StoreException if it is not
   */
  public static void requireEmpty(Path data) {
    SwapCommand.requireNotInterrupted(data);
    List<Path> harmless =
        List.of(
            SwapCommand.RESTORE.draft(data),
            data.resolve(DirectoryLock.FILE),
            data.resolve("lost+found"));
    if (Files.exists(data)
        && !(Files.isDirectory(data) && harmless.containsAll(DurableFiles.list(data)))) {
      throw new StoreException(
          data
              + " is not empty, and a restore replaces nothing: move it away first"
              + unused(data));
    }
  }

  /** A restore may have been ended after its work, and before it has printed the id. */
  private static String unused(Path data) {
    return DirectoryContent.identity(data)
        .filter(identity -> identity.clusterId() != 0 && identity.history().earlier().isEmpty())
        .filter(identity -> !Files.exists(data.resolve("log")))
        .map(identity ->
            String.format(
                Locale.ROOT,
                ". It has a finished restore or recovery with the cluster-id %016x, on which no"
                    + " replica has started yet",
                identity.clusterId()))
        .orElse("");
  }

  /**
   * Writes the files of a data directory to an empty place. An interruption leaves some of them, so
   * a tool writes a draft, as {@link DirectorySwap} does.
   *
   * @param clusterId from {@link #newClusterId}, the same for all replicas
   * @return the state with which the replica begins
   */
  public StateSummary write(Path data, DataDirectory.Owner self, long clusterId) {
    requireEmpty(data);
    Path snapshots = SnapshotFile.directory(data);
    DurableFiles.create(data);
    DurableFiles.create(snapshots);
    DataDirectory.initialize(data, self, clusterId, StateSummary.read(tables).level());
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
}
