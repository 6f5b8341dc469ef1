package synod.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The processes of this machine, with their arguments and states. */
public final class ProcessTable {
  private static final char STOPPED = 'T';
  private static final char ZOMBIE = 'Z';
  private static final int MAX_ATTEMPTS = 10;

  /** The times of files are coarser than those of processes: on FAT, by two seconds. */
  private static final Duration FILE_TIME_ERROR = Duration.ofSeconds(2);

  private ProcessTable() {}

  /**
   * Finds the processes that have this text in their {@link #commandLine}. Windows does not tell
   * the arguments of other processes, so there the files with their ids decide.
   */
  public static List<ProcessHandle> find(String mark, Supplier<List<Path>> pidFiles) {
    return OperatingSystem.IS_WINDOWS
        ? pidFiles.get().stream().flatMap(file -> recordedIn(file).stream()).toList()
        : all().stream().filter(process -> commandLine(process).contains(mark)).toList();
  }

  /** On macOS, older JDKs can throw while processes come and go (JDK-8276651). */
  private static List<ProcessHandle> all() {
    for (int attempt = 1; ; attempt++) {
      try {
        return ProcessHandle.allProcesses().toList();
      } catch (RuntimeException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** A process that is younger than the file has only inherited the id. */
  static Optional<ProcessHandle> recordedIn(Path pidFile) {
    try {
      Instant written = Files.getLastModifiedTime(pidFile).toInstant().plus(FILE_TIME_ERROR);
      return ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
          .filter(process -> process.info().startInstant().filter(written::isAfter).isPresent());
    } catch (IOException | NumberFormatException missingOrUnfinished) {
      return Optional.empty();
    }
  }

  /** The arguments, with a zero byte after each. Java's own list ends at 4096 bytes on Linux. */
  public static String commandLine(ProcessHandle process) {
    try {
      return new String(Files.readAllBytes(proc(process, "cmdline")), UTF_8);
    } catch (IOException noProc) {
      return commandLineOfJdk(process);
    }
  }

  private static String commandLineOfJdk(ProcessHandle process) {
    try {
      return process.info().arguments().map(all -> "\0" + String.join("\0", all) + "\0").orElse("");
    } catch (RuntimeException hasJustEnded) {
      return "";
    }
  }

  private static Path proc(ProcessHandle process, String file) {
    return Path.of("/proc", String.valueOf(process.pid()), file);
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

  public static boolean isPaused(ProcessHandle process) {
    return state(process).letter() == STOPPED;
  }

  public static boolean isAlive(ProcessHandle process) {
    return process.isAlive() && !state(process).hasEnded();
  }

  private static State state(ProcessHandle process) {
    try {
      return State.parse(new String(Files.readAllBytes(proc(process, "stat")), UTF_8));
    } catch (IOException e) {
      return new State(OperatingSystem.IS_WINDOWS ? ' ' : askedState(process), 1);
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
}
