package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.tools.console.shell.Await;

/** The processes of the replicas that were started for one run directory. */
record StartedProcesses(Path run) {
  private static final char STOPPED = 'T';
  private static final char ZOMBIE = 'Z';

  /** Longer than the 25 s that a replica allows itself for its last snapshot. */
  private static final int TERM_MS = 30_000;

  private static final int KILL_MS = 5_000;
  private static final int POLL_MS = 50;

  /** The two options by which a replica is recognised, one after the other. */
  List<String> marks(String id) {
    return List.of("-Dsynod.run=" + run, "-Dsynod.id=" + id);
  }

  List<ProcessHandle> all() {
    return matching("");
  }

  Optional<ProcessHandle> find(String id) {
    return matching(id + "\0").stream().findFirst();
  }

  /** The option by which a {@link BackgroundTraining} is recognised. */
  String trainingMark() {
    return "-Dsynod.training=" + run;
  }

  List<ProcessHandle> trainings() {
    return marked("\0" + trainingMark() + "\0");
  }

  /** Ends the training if no replica runs, and waits for that. */
  void endIdleTraining() throws Refused, IOException {
    if (all().isEmpty()) {
      end(trainings());
    }
  }

  private static List<ProcessHandle> marked(String mark) {
    return ProcessHandle.allProcesses().filter(p -> commandLine(p).contains(mark)).toList();
  }

  private List<ProcessHandle> matching(String id) {
    String mark = "\0" + String.join("\0", marks(id));
    List<ProcessHandle> found = new ArrayList<>(marked(mark));
    if (Installation.isWindows()) {
      found.addAll(recorded(id.replace("\0", "")));
    }
    return found;
  }

  /** The arguments, with a zero byte after each. Java's own list ends at 4096 bytes on Linux. */
  private static String commandLine(ProcessHandle process) {
    try {
      return new String(Files.readAllBytes(proc(process, "cmdline")), UTF_8);
    } catch (IOException e) {
      return process.info().arguments().map(all -> "\0" + String.join("\0", all) + "\0").orElse("");
    }
  }

  private static Path proc(ProcessHandle process, String file) {
    return Path.of("/proc", String.valueOf(process.pid()), file);
  }

  /** By the files with process ids. An id that was used again belongs to a younger process. */
  private List<ProcessHandle> recorded(String id) {
    List<ProcessHandle> found = new ArrayList<>();
    try (var files =
        Files.newDirectoryStream(run.resolve("pids"), (id.isEmpty() ? "*" : id) + ".pid")) {
      for (Path file : files) {
        Instant written = Files.getLastModifiedTime(file).toInstant();
        ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
            .filter(
                p -> p.info().startInstant().filter(start -> !start.isAfter(written)).isPresent())
            .ifPresent(found::add);
      }
    } catch (IOException | NumberFormatException e) {
      return found;
    }
    return found;
  }

  Path pidFile(String id) {
    return run.resolve("pids").resolve(id + ".pid");
  }

  /**
   * What the system tells of a process.
   *
   * @param letter the state of the first thread, as {@code ps} shows it; a space if there is none
   */
  record State(char letter, int threads) {
    /** Fields 3 and 20 of proc_pid_stat(5). The name before them may contain any character. */
    static State parse(String stat) {
      List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
      return new State(fields.get(0).charAt(0), Integer.parseInt(fields.get(20 - 3)));
    }

    /**
     * A zombie waits for its parent to ask for the exit code. The first thread can be one while the
     * others still hold the ports and the lock of the data directory.
     */
    boolean hasEnded() {
      return letter == ZOMBIE && threads <= 1;
    }
  }

  static boolean isPaused(ProcessHandle process) {
    return state(process).letter() == STOPPED;
  }

  private static boolean lives(ProcessHandle process) {
    return process.isAlive() && !state(process).hasEnded();
  }

  private static State state(ProcessHandle process) {
    try {
      return State.parse(new String(Files.readAllBytes(proc(process, "stat")), UTF_8));
    } catch (IOException e) {
      return new State(Installation.isWindows() ? ' ' : askedState(process), 1);
    }
  }

  private static char askedState(ProcessHandle process) {
    try {
      Process ps =
          new ProcessBuilder("ps", "-o", "stat=", "-p", String.valueOf(process.pid())).start();
      String state = new String(ps.getInputStream().readAllBytes(), UTF_8).strip();
      return state.isEmpty() ? ' ' : state.charAt(0);
    } catch (IOException e) {
      return ' ';
    }
  }

  /** The process with this id, which must be a replica: the signal for a reload ends others. */
  static ProcessHandle replica(String pid) throws Refused {
    Optional<ProcessHandle> process =
        pid.matches("[0-9]{1,18}") ? ProcessHandle.of(Long.parseLong(pid)) : Optional.empty();
    return process
        .filter(found -> commandLine(found).contains("\0synod.Main\0"))
        .orElseThrow(() -> new Refused(Refused.FAILED, "no replica has the process id " + pid));
  }

  /** Sends a signal that Java cannot send. */
  static void signal(String name, ProcessHandle process) throws Refused, IOException {
    if (Installation.isWindows()) {
      throw new Refused(Refused.FAILED, "Windows cannot send the signal " + name);
    }
    Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
    if (kill.onExit().join().exitValue() != 0) {
      throw new Refused(
          Refused.FAILED, new String(kill.getErrorStream().readAllBytes(), UTF_8).strip());
    }
  }

  /** Sends TERM, and KILL to what has not ended after thirty seconds. */
  static void end(List<ProcessHandle> processes) throws Refused, IOException {
    for (ProcessHandle process : processes) {
      process.destroy();
      // A paused process ends only once it goes on.
      if (isPaused(process)) {
        signal("CONT", process);
      }
    }
    List<ProcessHandle> left = await(processes, TERM_MS);
    if (!left.isEmpty()) {
      System.out.println(
          "killing what did not end within 30 s: "
              + String.join(" ", left.stream().map(p -> String.valueOf(p.pid())).toList()));
      kill(left);
    }
  }

  static void kill(List<ProcessHandle> processes) {
    processes.forEach(ProcessHandle::destroyForcibly);
    await(processes, KILL_MS);
  }

  private static List<ProcessHandle> await(List<ProcessHandle> processes, int milliseconds) {
    return new Await(Duration.ofMillis(milliseconds), POLL_MS)
        .answer(() -> processes.stream().filter(StartedProcesses::lives).toList(), List::isEmpty);
  }
}
