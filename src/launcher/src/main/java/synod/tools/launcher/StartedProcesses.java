package synod.tools.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.storage.files.DurableFiles;
import synod.system.PrivateFiles;
import synod.system.ProcessTable;
import synod.system.Signals;
import synod.tools.console.shell.Await;

/** The processes of the replicas that were started for one run directory. */
record StartedProcesses(Path run) {
  /** In place of an id: the {@link BackgroundTraining}. */
  static final String TRAINING = "training";

  /** Longer than the 25 s that a replica allows itself for its last snapshot. */
  private static final int TERM_MS = 30_000;

  private static final int KILL_MS = 5_000;
  private static final int POLL_MS = 50;

  /** The two options by which a replica is recognised, one after the other. */
  List<String> marks(String id) {
    return List.of("-Dsynod.run=" + run, "-Dsynod.id=" + id);
  }

  List<ProcessHandle> all() {
    return ProcessTable.find(mark(""), this::pidFiles);
  }

  Optional<ProcessHandle> find(String id) {
    return ProcessTable.find(mark(id + "\0"), () -> List.of(pidFile(id))).stream().findFirst();
  }

  private String mark(String id) {
    return "\0" + String.join("\0", marks(id));
  }

  private List<Path> pidFiles() {
    return DurableFiles.list(run.resolve("pids")).stream()
        .filter(file -> !file.equals(pidFile(TRAINING)))
        .toList();
  }

  /** The option by which a {@link BackgroundTraining} is recognised. */
  String trainingMark() {
    return "-Dsynod.training=" + run;
  }

  List<ProcessHandle> trainings() {
    return ProcessTable.find("\0" + trainingMark() + "\0", () -> List.of(pidFile(TRAINING)));
  }

  /** Ends the training if no replica runs, and waits for that. */
  void endIdleTraining() throws IOException {
    if (all().isEmpty()) {
      end(trainings());
    }
  }

  void record(String id, Process process) throws IOException {
    PrivateFiles.write(pidFile(id), process.pid() + "\n");
  }

  Path pidFile(String id) {
    return run.resolve("pids").resolve(id + ".pid");
  }

  /** The process with this id, which must be a replica: the signal for a reload ends others. */
  static ProcessHandle replica(String pid) throws Refused {
    Optional<ProcessHandle> process =
        pid.matches("[0-9]{1,18}") ? ProcessHandle.of(Long.parseLong(pid)) : Optional.empty();
    return process
        .filter(found -> ProcessTable.commandLine(found).contains("\0synod.Main\0"))
        .orElseThrow(() -> new Refused(Refused.FAILED, "no replica has the process id " + pid));
  }

  /** Asks the processes to stop, and kills those that have not ended after thirty seconds. */
  void end(List<ProcessHandle> processes) throws IOException {
    for (ProcessHandle process : processes) {
      Signals.terminate(process, run);
    }
    List<ProcessHandle> left = await(processes, TERM_MS);
    if (!left.isEmpty()) {
      System.out.println(
          "killing what did not end within 30 s: "
              + String.join(" ", left.stream().map(p -> String.valueOf(p.pid())).toList()));
      kill(left);
    }
  }

  /** Also kills their children. A training has some, and so has a JVM that writes an archive. */
  static void kill(List<ProcessHandle> processes) {
    List<ProcessHandle> all =
        processes.stream()
            .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
            .toList();
    all.forEach(ProcessHandle::destroyForcibly);
    await(all, KILL_MS);
  }

  private static List<ProcessHandle> await(List<ProcessHandle> processes, int milliseconds) {
    return new Await(Duration.ofMillis(milliseconds), POLL_MS)
        .answer(() -> processes.stream().filter(ProcessTable::isAlive).toList(), List::isEmpty);
  }
}
