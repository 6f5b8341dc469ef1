package synod.storage.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a JVM under strace(1), which records its system calls and can inject errors. */
public final class Strace {
  /** The exit code of a process that was ended by SIGKILL. */
  static final int KILLED = 128 + 9;

  private static final int TIMEOUT_SECONDS = 120;

  /** The system calls that sync, rename, create or delete files. */
  private static final String CALLS =
      "fdatasync,fsync,?rename,?renameat,?renameat2,?link,?linkat,?unlink,?unlinkat,?mkdir,?mkdirat";

  private static final Pattern CALL =
      Pattern.compile(
          "\\d+ +(\\w+)\\((?:\\d+<|(?:AT_FDCWD(?:<[^>]*>)?, )?\")([^>\"]+)[>\"].*(?:= 0|unfinished.*)");

  private static final Pattern WRITTEN_WORD = Pattern.compile(" write\\(1, \"(\\w+)");

  /** The {@code times}-th call of its kind on this path. */
  public record Step(String call, Path path, int times) {
    /** Whether an error has no effect: a file can be deleted later, and a directory may exist. */
    public boolean mayFail() {
      return call.startsWith("unlink") || call.startsWith("mkdir");
    }

    @Override
    public String toString() {
      return call + " number " + times + " of " + path.getFileName();
    }
  }

  /**
   * The result of a run.
   *
   * @param injected whether the run reached the step with the error
   * @param outputAfter the first word of each line that it printed after the error
   */
  public record Run(
      List<String> output, int exitCode, boolean injected, List<String> outputAfter) {}

  private final Class<?> main;
  private final List<String> arguments;
  private final Path record;
  private final Path output;

  /**
   * @param arguments of the main class
   * @param scratch a directory for the recorded calls and the output
   */
  public Strace(Class<?> main, List<String> arguments, Path scratch) {
    this.main = main;
    this.arguments = arguments;
    this.record = scratch.resolve("record");
    this.output = scratch.resolve("output");
  }

  /** The reason why strace(1) cannot be used here; empty if it can. */
  public static String unavailable() {
    try {
      Process process =
          new ProcessBuilder("strace", "-f", "-o", "/dev/null", "true")
              .redirectErrorStream(true)
              .start();
      String error = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      return process.waitFor() == 0 ? "" : error;
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Runs without errors, and returns all calls on paths below this one. */
  public List<Step> steps(Path below) {
    run(List.of("-y", "-e", "trace=" + CALLS));
    Map<String, Integer> times = new TreeMap<>();
    List<Step> steps = new ArrayList<>();
    for (String line : lines(record)) {
      Matcher call = CALL.matcher(line);
      if (call.matches() && call.group(2).startsWith(below.toString())) {
        int count = times.merge(call.group(1) + " " + call.group(2), 1, Integer::sum);
        steps.add(new Step(call.group(1), Path.of(call.group(2)), count));
      }
    }
    return steps;
  }

  private static List<String> lines(Path path) {
    try {
      return Files.readAllLines(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs with an error such as {@code error=EIO} in place of this step. */
  public Run runWith(String what, Step step) {
    String inject = "inject=" + step.call() + ":" + what + ":when=" + step.times();
    int exitCode =
        run(
            List.of(
                "-P",
                step.path().toString(),
                "-P",
                output.toString(),
                "-e",
                "trace=write," + step.call(),
                "-e",
                inject));
    List<String> after =
        lines(record).stream().dropWhile(line -> !line.contains("(INJECTED)")).toList();
    List<String> outputAfter =
        after.stream()
            .map(WRITTEN_WORD::matcher)
            .filter(Matcher::find)
            .map(m -> m.group(1))
            .toList();
    return new Run(lines(output), exitCode, exitCode == KILLED || !after.isEmpty(), outputAfter);
  }

  /** Runs as on a volume with fixed modes, and returns the lines of the output. */
  public List<String> runWithoutChmod() {
    String calls = "?chmod,fchmod,fchmodat";
    run(List.of("--seccomp-bpf", "-e", "trace=" + calls, "-e", "inject=" + calls + ":error=EPERM"));
    return lines(output);
  }

  /** Returns the exit code. */
  private int run(List<String> options) {
    List<String> command = new ArrayList<>(List.of("strace", "-f", "-qq", "-o", record.toString()));
    command.addAll(options);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(arguments);
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        assertTrue(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS), "it does not exit");
        return process.exitValue();
      } finally {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
