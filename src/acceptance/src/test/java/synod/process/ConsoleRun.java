package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import synod.tools.console.ConsoleSession;
import synod.tools.transfer.ConsoleProcess;

/** The console as run-cluster.sh starts it, for one command; or that script itself. */
public record ConsoleRun(int exitCode, String output) {
  private static final String LAUNCHER = "run-cluster.sh";
  private static final Path HOME = Path.of(System.getProperty("synod.home", "."));

  /** Runs the command in the JVM of the tests. The output lacks the standard error. */
  public static ConsoleRun of(Processes processes, String command) {
    return of(processes, List.of(command));
  }

  /** The same for several commands in one console. */
  public static ConsoleRun of(Processes processes, List<String> commands) {
    var output = new ByteArrayOutputStream();
    ConsoleSession console =
        ConsoleProcess.of(addresses(processes), LAUNCHER, directory(processes).toString(), output);
    try {
      return new ConsoleRun(console.run("exec", commands), output.toString(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs the command in a JVM of its own. */
  public static ConsoleRun forked(Processes processes, String command) {
    ProcessBuilder builder = console(processes, "exec");
    builder.command().add(command);
    return of(builder);
  }

  /** Runs the commands of a file. */
  public static ConsoleRun reading(Processes processes, Path script) {
    return of(console(processes, "script").redirectInput(script.toFile()));
  }

  private static ProcessBuilder console(Processes processes, String mode) {
    return new ProcessBuilder(command(processes, Path.of(LAUNCHER), mode));
  }

  /** Starts a console that kills and starts replicas through {@code launcher}. */
  public static List<String> command(Processes processes, Path launcher, String mode) {
    URL fixtures = ConsoleProcess.class.getProtectionDomain().getCodeSource().getLocation();
    String classPath =
        ClassArchive.classPathWith(Path.of(URI.create(fixtures.toString())).toString());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ClassArchive.options());
    command.addAll(List.of("-XX:+UseSerialGC", "-cp", classPath, ConsoleProcess.class.getName()));
    command.addAll(
        List.of(addresses(processes), launcher.toString(), directory(processes).toString(), mode));
    return command;
  }

  /** {@code ./run-cluster.sh words...}, which knows the processes of this test for its own. */
  public static ConsoleRun script(Processes processes, String... arguments) {
    List<String> line = new ArrayList<>(List.of(HOME.resolve(LAUNCHER).toString()));
    line.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(line);
    builder.environment().put("SYNOD_CONF", processes.conf().toString());
    builder.environment().put("SYNOD_RUN", processes.run().toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return of(builder);
  }

  private static ConsoleRun of(ProcessBuilder builder) {
    try {
      Process process = builder.redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      return new ConsoleRun(process.waitFor(), output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static String addresses(Processes processes) {
    return processes.ids().stream()
        .map(id -> id + "@" + processes.clientPort(id))
        .collect(Collectors.joining(","));
  }

  /** Where it puts what it draws. */
  static Path directory(Processes processes) {
    return processes.conf().resolveSibling("console");
  }
}
