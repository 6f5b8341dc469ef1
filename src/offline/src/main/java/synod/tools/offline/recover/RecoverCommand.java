package synod.tools.offline.recover;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.StoreException;
import synod.config.Settings;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory.Owner;
import synod.storage.SwapCommand;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.offline.KnownBackups;
import synod.tools.offline.SharedId;
import synod.tools.offline.Surroundings;
import synod.tools.offline.directories.BackupRestore.Known;
import synod.tools.offline.directories.DirectorySwap;
import synod.tools.offline.directories.RecoveredState;
import synod.tools.offline.directories.Recovery;
import synod.tools.offline.replay.ReachedVersions;

/**
 * Runs {@code recover}: the configuration file, then the {@link RecoverOptions}.
 *
 * <p>Exit codes: 0, 1 if replicas run, 2 for a wrong command line or configuration, 3 for a
 * directory that cannot be used.
 */
public final class RecoverCommand {
  private final Settings settings;
  private final RecoverOptions arguments;
  private final Surroundings around;
  private final RecoveryPlan plan;
  private final RecoveryReport report;

  public RecoverCommand(Settings settings, List<String> arguments, Surroundings around)
      throws WrongUse {
    this.settings = settings;
    this.arguments = RecoverOptions.parse(arguments, around);
    this.around = around;
    this.plan = RecoveryPlan.of(this.arguments, settings);
    this.report = new RecoveryReport(around.out());
  }

  /**
   * Recovers, or finishes a recovery that was interrupted.
   *
   * @throws StoreException with the reason for a refusal
   */
  public void run() {
    if (arguments.isDryRun()) {
      preview();
      return;
    }
    // Before the locks, which would make a directory in the place of one that was moved away.
    requireStopped();
    try (DirectorySwap swap =
        DirectorySwap.lock(SwapCommand.RECOVER, plan.targets(), plan.given())) {
      if (swap.wasInterrupted()) {
        resume(swap);
        return;
      }
      RecoveredState state = arguments.from().map(this::received).orElseGet(() -> recover(swap));
      swap.prepare(state.backup(), state.clusterId(), plan.owners());
      swap.commit();
      arguments.to().ifPresent(RecoveredState::publish);
      report.kept(swap.finish());
      tellNextSteps(state.clusterId());
    }
  }

  /** With {@code --from}, the replicas that serve may be those of the new cluster. */
  private void requireStopped() {
    if (arguments.from().isPresent()) {
      around.running().requireNoneHere(settings, plan.replicas());
    } else {
      around.running().requireNoQuorum(settings, plan.replicas());
    }
  }

  private void resume(DirectorySwap swap) {
    Optional<Path> shared = arguments.to().or(arguments::from);
    OptionalLong id = swap.clusterId();
    boolean isSame =
        shared.isEmpty() || (id.isPresent() && id.equals(RecoveredState.clusterIdIn(shared.get())));
    if (isSame) {
      arguments.to().ifPresent(RecoveredState::publish);
    }
    report.kept(swap.finish());
    if (!isSame) {
      throw new StoreException(
          "finished a recovery that was interrupted, but "
              + shared.get()
              + " is not its result. To begin again, see docs/operate/recovery.md");
    }
    report.resumed();
    id.ifPresent(this::tellNextSteps);
  }

  private void preview() {
    DirectorySwap locks = DirectorySwap.lock(SwapCommand.RECOVER, List.of(), plan.sources());
    try (locks) {
      plan.targets().forEach(SwapCommand::requireNotInterrupted);
      arguments.from().ifPresentOrElse(this::received, () -> read(Optional.empty()));
      report.dryRun();
    }
  }

  private RecoveredState recover(DirectorySwap swap) {
    arguments.to().ifPresent(RecoveredState::makeRoom);
    Path to = arguments.to().orElseGet(swap::scratch);
    read(Optional.of(to));
    return RecoveredState.readDraft(to);
  }

  private void read(Optional<Path> saveTo) {
    KnownBackups backups = backups();
    var sources = new Recovery.Sources(plan.sources(), new BackupSlots(backups, report));
    Recovery.Findings findings = Recovery.run(sources, firstOwner(), saveTo, known(backups));
    if (!arguments.isDryRun()) {
      // The configuration lists the new cluster, which may have none of the old members that run.
      for (Epoch epoch : findings.epochs()) {
        around.running().requireNoQuorumOf(epoch, settings, plan.replicas());
      }
    }
    report.findings(findings);
  }

  /** The backups may know higher tokens than the survivors, also behind a gap. */
  private Known known(KnownBackups backups) {
    ReachedVersions atHand = new ReachedVersions(around.errors()::println);
    ReachedVersions.newestOf(backups.histories()).ifPresent(atHand::add);
    atHand.addMovedAside(plan.sources(), settings.cluster());
    return around.known(arguments.above()).with(atHand.except(0));
  }

  private KnownBackups backups() {
    return arguments.usesBackups()
        ? KnownBackups.of(settings, plan.backups(), around.out()::println)
        : KnownBackups.NONE;
  }

  private Owner firstOwner() {
    return plan.owners().values().iterator().next();
  }

  private RecoveredState received(Path from) {
    RecoveredState state = RecoveredState.read(from);
    ReplicaId first = state.requireFor(firstOwner());
    plan.targets().forEach(state::requireCovers);
    KnownBackups backups = backups();
    new SharedId(state.clusterId(), first)
        .requireUnused(plan.replicas(), backups, around.clock().instant());
    requireCovers(state, backups);
    report.state(state.state());
    return state;
  }

  /** Each machine may have a backup directory of its own. */
  private static void requireCovers(RecoveredState state, KnownBackups backups) {
    long last = backups.lastSlot(state.formerClusterId());
    if (last > state.state().applied()) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "the backups of this machine have slots up to %d, and the recovered state ends at %d."
                  + " Begin again with a copy of them (docs/operate/recovery.md), or add %s to give"
                  + " them up",
              last,
              state.state().applied(),
              RecoverOptions.NO_BACKUPS));
    }
  }

  private void tellNextSteps(long clusterId) {
    List<ReplicaId> all = settings.members().replicas();
    List<ReplicaId> here = plan.replicas();
    List<ReplicaId> others = all.stream().filter(id -> !here.contains(id)).toList();
    around.known(arguments.above()).warningFor(clusterId).ifPresent(report.out()::println);
    report.recovered(clusterId, all, here);
    if (!others.isEmpty()) {
      arguments.to().ifPresent(to -> report.others(to, others));
    }
  }
}
