package synod.tools.recover;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import synod.base.StoreException;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.storage.BackupRestore;
import synod.storage.DataDirectory;
import synod.storage.DirectorySwap;
import synod.storage.RecoveredState;
import synod.storage.Recovery;

/**
 * Runs {@code recover}: the configuration file, then the {@link Arguments}.
 *
 * <p>Exit codes: 0, 2 for a wrong command line or configuration, 3 for a directory that cannot be
 * used.
 */
public final class Main {
  private static final int BAD_SETTINGS = 2;
  private static final int CANNOT_RECOVER = 3;

  private final Settings settings;
  private final Arguments arguments;
  private final Plan plan;
  private final Report report;

  Main(Settings settings, List<String> arguments, PrintStream out) throws BadSettings {
    this.settings = settings;
    this.arguments = Arguments.parse(arguments);
    this.plan = Plan.of(this.arguments, settings);
    this.report = new Report(out);
  }

  /** See {@link Main}. */
  public static void main(String[] arguments) {
    try {
      Settings settings = Settings.loadForTool(Path.of(arguments[0]), System.getenv());
      new Main(settings, List.of(arguments).subList(1, arguments.length), System.out).run();
    } catch (BadSettings e) {
      end(BAD_SETTINGS, e);
    } catch (StoreException e) {
      end(CANNOT_RECOVER, e);
    }
  }

  private static void end(int code, Exception why) {
    System.err.println("synod: " + why.getMessage());
    System.exit(code);
  }

  void run() {
    if (arguments.isDryRun()) {
      preview();
      return;
    }
    try (DirectorySwap swap = DirectorySwap.lock(plan.targets(), plan.given())) {
      if (swap.wasInterrupted()) {
        report.kept(swap.finish());
        report.resumed();
        return;
      }
      RecoveredState state = arguments.from().map(this::received).orElseGet(() -> recover(swap));
      swap.prepare(state, plan.owners());
      report.kept(swap.finish());
      tellNextSteps(state);
    }
  }

  private void preview() {
    DirectorySwap locks = DirectorySwap.lock(List.of(), plan.sources());
    try (locks) {
      plan.targets().forEach(DirectorySwap::requireNotInterrupted);
      arguments.from().ifPresentOrElse(this::received, () -> read(Optional.empty()));
      report.dryRun();
    }
  }

  private RecoveredState recover(DirectorySwap swap) {
    arguments.to().ifPresent(RecoveredState::requireFree);
    Path to = arguments.to().orElseGet(swap::scratch);
    read(Optional.of(to));
    return RecoveredState.read(to);
  }

  private void read(Optional<Path> saveTo) {
    report.findings(Recovery.run(plan.sources(), cluster(), saveTo, known()));
  }

  private BackupRestore.Known known() {
    return BackupRestore.Known.fromClock(arguments.above());
  }

  private RecoveredState.Cluster cluster() {
    return new RecoveredState.Cluster(settings.cluster(), settings.members());
  }

  private RecoveredState received(Path from) {
    RecoveredState state = RecoveredState.read(from);
    state.requireFor(cluster());
    plan.targets().forEach(state::requireCovers);
    report.state(state.state());
    return state;
  }

  private void tellNextSteps(RecoveredState state) {
    List<ReplicaId> all = settings.members().replicas();
    List<ReplicaId> here =
        plan.owners().values().stream().map(DataDirectory.Owner::replica).toList();
    List<ReplicaId> others = all.stream().filter(id -> !here.contains(id)).toList();
    known().warningFor(state.clusterId()).ifPresent(report.out()::println);
    report.recovered(state.clusterId(), all, here);
    if (!others.isEmpty()) {
      arguments.to().ifPresent(to -> report.others(to, others));
    }
  }
}
