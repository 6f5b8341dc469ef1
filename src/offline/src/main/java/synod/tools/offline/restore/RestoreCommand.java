package synod.tools.offline.restore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import synod.backup.BackupDirectory;
import synod.base.StoreException;
import synod.base.UserText;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.heap.HeapPlan;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory.Owner;
import synod.storage.DirectoryContent;
import synod.storage.SwapCommand;
import synod.store.tables.StateSummary;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.Times;
import synod.tools.offline.KnownBackups;
import synod.tools.offline.RunningReplicas;
import synod.tools.offline.SharedId;
import synod.tools.offline.Surroundings;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.offline.directories.BackupRestore.Known;
import synod.tools.offline.directories.DirectorySwap;
import synod.tools.offline.directories.Reached;
import synod.tools.offline.replay.Catalog;
import synod.tools.offline.replay.PastRestore;
import synod.tools.offline.replay.PastState;
import synod.tools.offline.replay.ReachedVersions;
import synod.tools.offline.replay.RestoreTarget;

/**
 * Runs {@code restore}: the configuration file, then the {@link RestoreOptions}. It creates the
 * data directories of all configured replicas, or of one, before any of them runs.
 *
 * <p>Exit codes: 0, 1 if replicas run, 2 for a wrong command line or configuration, 3 for a backup,
 * an id or a directory that cannot be used. Nothing is restored after an error.
 */
public final class RestoreCommand {
  private static final String RAISED =
      "The fencing tokens continue far above those of the backup. Make a new backup, so that a"
          + " later restore knows them.";

  private final Times times = Times.ofMachine();
  private final Settings settings;
  private final RestoreOptions arguments;
  private final Surroundings around;
  private final Map<Path, Owner> owners = new LinkedHashMap<>();

  /** Continuous backups and old directories may show tokens far above those of the backup. */
  private final ReachedVersions atHand;

  /**
   * The state to restore.
   *
   * @param past empty for a backup file
   * @param beside what a later backup file of the same store shows
   */
  private record Source(BackupRestore restoration, Optional<PastRestore> past, Reached beside) {}

  public RestoreCommand(Settings settings, List<String> arguments, Surroundings around)
      throws WrongUse {
    this.settings = settings;
    this.arguments = RestoreOptions.parse(arguments, settings, around);
    this.around = around;
    this.atHand = new ReachedVersions(around.errors()::println);
    for (ReplicaId id : this.arguments.replicas()) {
      owners.put(settings.dataOf(id), new Owner(settings.cluster(), id, settings.members()));
    }
  }

  /**
   * Restores, or finishes the same restore after an interruption.
   *
   * @throws StoreException with the reason for a refusal
   */
  public void run() {
    List<Path> targets = List.copyOf(owners.keySet());
    requireStopped();
    // Before the backup is read, which may take long, and again under the locks.
    if (targets.stream().noneMatch(SwapCommand.RESTORE::hasCommitted)) {
      targets.forEach(BackupRestore::requireEmpty);
    }
    atHand.addMovedAside(targets, settings.cluster());
    Source source = read();
    source.restoration().useLead(arguments.lead());
    OptionalLong given = arguments.clusterId();
    given.ifPresent(id -> requireUnused(id, source));
    long fresh = clusterId(source);
    try (DirectorySwap swap = DirectorySwap.lock(SwapCommand.RESTORE, targets, List.of())) {
      long clusterId = swap.wasInterrupted() ? interruptedId(swap, source) : fresh;
      if (!swap.wasInterrupted()) {
        targets.forEach(BackupRestore::requireEmpty);
        swap.prepare(source.restoration(), clusterId, owners);
        swap.commit();
      }
      swap.finish();
      report(source, clusterId);
    }
  }

  /** The replicas that were restored first may have been started, and wait for this one. */
  private void requireStopped() {
    if (arguments.clusterId().isPresent()) {
      around.running().requireNoQuorum(settings, arguments.replicas());
    } else {
      around.running().requireNone(settings, arguments.replicas());
    }
  }

  private Source read() {
    Path backup = arguments.backup();
    if (arguments.target() instanceof RestoreTarget.Newest && !BackupDirectory.isOne(backup)) {
      if (Files.isRegularFile(backup)) {
        KnownBackups configured = KnownBackups.of(settings, List.of(), unreadable -> {});
        ReachedVersions.newestOf(configured.histories()).ifPresent(atHand::add);
      }
      BackupRestore file = BackupRestore.read(backup, roomForKeys(), arguments.clusterId());
      return new Source(file, Optional.empty(), NeighbouringBackups.ofSameStore(backup, file));
    }
    Catalog catalog = Catalog.of(backup, times);
    settings.backup().directory().ifPresent(own -> catalog.requireCluster(settings.cluster(), own));
    PastRestore past = new PastRestore(catalog, arguments.target(), around.errors()::println);
    return new Source(past.restoration(), Optional.of(past), Reached.NOTHING);
  }

  /** A replica evicts down to a lower limit by itself, and chooses better. */
  private long roomForKeys() {
    long heap = around.heap().applyAsLong(owners.size());
    long limit =
        Math.min(settings.live().maxMemory().bytes(heap), LiveSettings.Memory.MAX.bytes(heap));
    return Math.max(HeapPlan.fullState(heap), limit);
  }

  // ---------------------------------------------------------------- the cluster id

  private Owner firstOwner() {
    return owners.values().iterator().next();
  }

  private long clusterId(Source source) {
    BackupRestore restoration = source.restoration();
    OptionalLong given = arguments.clusterId();
    long id = restoration.clusterId(given, known(source));
    if (source.past().isEmpty()) {
      NeighbouringBackups.requireBelow(arguments.backup(), restoration, id);
    }
    return given.orElseGet(() -> restoration.sign(id, firstOwner()));
  }

  private Known known(Source source) {
    OptionalLong given = arguments.clusterId();
    Known known = around.known(arguments.above()).with(atHand.except(given.orElse(0)));
    return source.past().map(past -> past.addTo(known, given)).orElse(known.with(source.beside()));
  }

  private void requireUnused(long id, Source source) {
    ReplicaId first =
        source.restoration().signer(id, firstOwner()).orElseThrow(() -> notPrinted(source));
    SharedId shared = new SharedId(id, first);
    List<Path> given = source.past().isPresent() ? withSiblings(source.past().get()) : List.of();
    KnownBackups backups = KnownBackups.of(settings, given, around.errors()::println);
    shared.requireUnused(arguments.replicas(), backups, around.clock().instant());
    for (ReplicaId other : settings.members().replicas()) {
      Path data = settings.store().data().resolve(other.toString());
      if (DirectoryContent.hasVotedIn(id, data)) {
        throw shared.used(data + " has voted in that cluster");
      }
    }
  }

  /** The operator may have named the folder of one history. */
  private static List<Path> withSiblings(PastRestore past) {
    return List.of(past.state().history().path().resolveSibling(".").normalize());
  }

  private static StoreException notPrinted(Source source) {
    return new StoreException(
        "no restore of this state has printed this "
            + RestoreOptions.CLUSTER_ID
            + ". A restore makes a new cluster, and never joins an existing one. "
            + RunningReplicas.FOR_ONE_DISK
            + ". To restore the whole cluster, leave the option out on the first machine. On the"
            + " others, give all digits of the id that it prints, with the same "
            + (source.past().isPresent() ? "--until-slot" : "backup")
            + ", replicas and version");
  }

  /** To finish another restore, and report this one, would hide which state the replicas have. */
  private long interruptedId(DirectorySwap swap, Source source) {
    if (arguments.clusterId().isEmpty()) {
      swap.clusterId().ifPresent(id -> source.restoration().useLeadFor(known(source), id));
    }
    return swap.clusterId().stream()
        .filter(id -> source.restoration().signer(id, firstOwner()).isPresent())
        .filter(id -> arguments.clusterId().orElse(id) == id)
        .findAny()
        .orElseThrow(() ->
            new StoreException(
                "another restore was interrupted in "
                    + owners.keySet()
                    + ": repeat it with the same arguments, or move the directories away"));
  }

  // ---------------------------------------------------------------- the result

  private void report(Source source, long clusterId) {
    around.known(arguments.above()).warningFor(clusterId).ifPresent(around.errors()::println);
    StateSummary state = source.restoration().state();
    Optional<PastState> past = source.past().map(PastRestore::state);
    String id = RestoreOptions.textOf(clusterId, source.restoration().unusualLead());
    boolean isFirstOfSeveral =
        owners.size() < settings.replicas().size() && arguments.clusterId().isEmpty();
    around
        .out()
        .printf(
            Locale.ROOT,
            "restored slot %d, %d keys, digest %016x, for replica %s; the next slot is %d%n"
                + "cluster-id %s%s%n",
            state.applied(),
            state.keys(),
            state.wholeDigest(),
            String.join(", ", arguments.replicas().stream().map(ReplicaId::toString).toList()),
            BackupRestore.nextSlot(clusterId),
            id,
            isFirstOfSeveral ? forOthers(past, id) : "");
    if (source.restoration().raisesLead()) {
      around.out().println(RAISED);
    }
    if (source.restoration().leftOut() > 0) {
      around.out().println(leftOut(source.restoration().leftOut()));
    }
    past.ifPresent(moment -> around.out().println(moment.describe(times)));
    if (isFirstOfSeveral) {
      around.out().println("This is a new cluster. " + RunningReplicas.FOR_ONE_DISK);
    }
  }

  private String leftOut(long keys) {
    return keys
        + " keys of caches were left out, "
        + (arguments.clusterId().isPresent()
            ? "as on the first machine"
            : "since a replica has only " + (roomForKeys() >> 20) + " MiB for keys here");
  }

  private String forOthers(Optional<PastState> past, String clusterId) {
    return past.isEmpty()
        ? ": restore the other replicas with " + RestoreOptions.CLUSTER_ID + " and this number"
        : String.format(
            Locale.ROOT,
            ": restore each other replica N with%n  %s%s restore %s N %s %s",
            settings
                .store()
                .own()
                .map(data -> Settings.DATA + "=" + UserText.quoteForShell(data.toString()) + " ")
                .orElse(""),
            System.getProperty("synod.called", "synod"),
            past.get().arguments(),
            RestoreOptions.CLUSTER_ID,
            clusterId);
  }
}
