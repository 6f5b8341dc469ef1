package synod.tools.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import synod.system.Background;
import synod.system.Signals;
import synod.tools.console.shell.Await;

/**
 * The process that makes the {@link ClassArchives} after a start. It lives only as long as replicas
 * of its run directory do.
 */
public final class BackgroundTraining {
  private static final Duration MAX_LIFE = Duration.ofMinutes(15);
  private static final int POLL_MS = 1_000;

  private BackgroundTraining() {}

  /** Does nothing if one runs already. */
  static void start(Installation installation, List<String> layout) throws IOException {
    StartedProcesses processes = new StartedProcesses(installation.run());
    if (!processes.trainings().isEmpty()) {
      return;
    }
    List<String> line = new ArrayList<>();

    line.addAll(List.of(Jvm.program(), "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
    line.addAll(List.of(processes.trainingMark(), "-Dsynod.script=" + installation.script()));
    line.addAll(List.of("-cp", installation.classPath(), BackgroundTraining.class.getName()));
    line.addAll(layout);
    Path output = installation.run().resolve("logs/archives.out");
    processes.record(
        StartedProcesses.TRAINING,
        Jvm.detach(installation, Background.withLowPriority(line), output));
    System.out.println("preparing quick starts in the background (once for each build and JDK)");
  }

  /** Takes the options for the layout of objects. */
  public static void main(String[] line) throws IOException {
    Signals.acceptTermination();
    Installation installation = Installation.find();
    Thread watcher = new Thread(() -> endWithReplicas(installation), "end-with-the-replicas");
    watcher.setDaemon(true);
    watcher.start();
    // On a busy machine, replicas of low priority need far longer than the timeout of a start.
    new ClassArchives(installation, List.of(line)).prepare(MAX_LIFE);
  }

  private static void endWithReplicas(Installation installation) {
    StartedProcesses replicas = new StartedProcesses(installation.run());
    new Await(MAX_LIFE, POLL_MS).until(() -> replicas.all().isEmpty());
    System.exit(1);
  }
}
