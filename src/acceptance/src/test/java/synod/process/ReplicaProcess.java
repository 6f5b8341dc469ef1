package synod.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import synod.tools.launcher.ForkedCommands;

/**
 * One replica as a process of its own. Its output goes to a file, so that a test that fails can
 * tell the last lines.
 */
public final class ReplicaProcess implements AutoCloseable {
  /** An option of the JVM: the file follows. */
  static final String MAKES_ARCHIVE = "-XX:ArchiveClassesAtExit=";

  private static final int LAST_LINES = 25;
  private static final long TIMEOUT_SECONDS = 60;
  private static final Path HOME = Path.of(System.getProperty("synod.home", "."));

  private final int id;
  private final Path output;
  private final int linesBefore;
  private final Process process;
  private boolean hasStarted;
  private long searchedBytes;

  private ReplicaProcess(int id, Path output, ProcessBuilder builder) throws IOException {
    this.id = id;
    this.output = output;
    this.linesBefore = lines().size();
    this.process = builder.start();
  }

  /** Starts it on {@code data}; its output is added to {@code DIRECTORY/ID.out}. */
  static ReplicaProcess start(Path conf, int id, Path data) {
    return start(conf, id, data, "-Xmx192m");
  }

  /** With options of the JVM, which win over those that are given anyway. */
  public static ReplicaProcess start(Path conf, int id, Path data, String... options) {
    List<String> main = List.of("synod.Main", conf.toString(), Integer.toString(id));
    return start(conf, id, data, command(conf, id, List.of(options), main));
  }

  /**
   * As above; {@code launcher} is a program that becomes the one that its last words name. As in a
   * shell, words such as {@code TZ=UTC} before it set variables.
   */
  static ReplicaProcess startBy(
      List<String> launcher, Path conf, int id, Path data, String... options) {
    List<String> main = List.of("synod.Main", conf.toString(), Integer.toString(id));
    List<String> command = new ArrayList<>(launcher);
    command.addAll(command(conf, id, List.of(options), main));
    return start(conf, id, data, command);
  }

  /** Has a data directory made of a backup, by a process that ends by itself. */
  public static ReplicaProcess restore(Path conf, int id, Path data, List<String> arguments) {
    List<String> main =
        new ArrayList<>(
            List.of(
                ForkedCommands.class.getName(), ForkedCommands.RESTORE.name(), conf.toString()));
    main.addAll(arguments);
    return start(conf, id, data, command(conf, id, List.of("-Xmx192m"), main));
  }

  /** An option with a directory whose classes go before those of this version. */
  static final String CLASSES = "-Dsynod.classes=";

  /** An option with a built checkout that runs instead of this one. */
  static final String CHECKOUT = "-Dsynod.checkout=";

  private static ReplicaProcess start(Path conf, int id, Path data, List<String> command) {
    Path output = conf.resolveSibling(id + ".out");
    List<String> variables = command.stream().takeWhile(word -> word.matches("\\w+=.*")).toList();
    ProcessBuilder builder =
        new ProcessBuilder(command.subList(variables.size(), command.size()))
            .directory(conf.resolveSibling(".").toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_"));
    builder.environment().put("SYNOD_DATA", data.toString());
    for (String variable : variables) {
      String[] sides = variable.split("=", 2);
      builder.environment().put(sides[0], sides[1]);
    }
    try {
      return new ReplicaProcess(id, output, builder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Path run(Path conf) {
    return conf.resolveSibling("run").toAbsolutePath();
  }

  private static List<String> command(Path conf, int id, List<String> options, List<String> main) {
    Path home = valueOf(CHECKOUT, options).map(Path::of).orElse(HOME);
    Path target = home.resolve("target");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:+UseSerialGC");
    command.add("-XX:TieredStopAtLevel=1");
    command.add("-XX:+ExitOnOutOfMemoryError");
    // As the launcher does. The counters are a mapped file, so a busy disk could stop the JVM.
    command.add("-XX:-UsePerfData");
    // As the launcher does, for a quick start.
    command.add("-XX:MetaspaceSize=128m");
    command.add("-XX:C1MaxInlineSize=8");
    command.add("-Dakka.java-flight-recorder.enabled=false");
    command.add("-Dio.netty.jfr.enabled=false");
    if (options.stream().noneMatch(option -> option.startsWith(MAKES_ARCHIVE))) {
      command.addAll(ClassArchive.options());
    }
    command.addAll(options);
    command.add("-Dlogback.configurationFile=" + home.resolve("conf/logback.xml").toAbsolutePath());
    // By these two, one after the other, run-cluster.sh knows a process for its own.
    command.add("-Dsynod.run=" + run(conf));
    command.add("-Dsynod.id=" + id);
    command.add("-Dsynod.logs=" + conf.resolveSibling("logs"));
    command.add("-cp");
    String classes =
        target.resolve("synod.jar") + File.pathSeparator + target.resolve("lib") + "/*";
    command.add(
        valueOf(CLASSES, options).map(first -> first + File.pathSeparator).orElse("") + classes);
    command.addAll(main);
    return command;
  }

  private static Optional<String> valueOf(String prefix, List<String> options) {
    return options.stream()
        .filter(option -> option.startsWith(prefix))
        .map(option -> option.substring(prefix.length()))
        .findFirst();
  }

  void type(char key) throws IOException {
    process.getOutputStream().write(key);
    process.getOutputStream().flush();
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Whether it runs, and has not yet logged that it takes clients. */
  synchronized boolean isStarting() {
    if (!hasStarted && output.toFile().length() != searchedBytes) {
      searchedBytes = output.toFile().length();
      hasStarted = output().stream().anyMatch(line -> line.contains(" takes clients on "));
    }
    return !hasStarted && isAlive();
  }

  /** As a power cut does to a process: it has no last word. */
  public void kill() {
    process.destroyForcibly();
    exitCode();
  }

  /** SIGTERM, and the exit code that follows. */
  public int terminate() {
    process.destroy();
    return exitCode();
  }

  /** SIGSTOP: it keeps its ports and connections and says nothing. */
  public void pause() {
    Program.pause(process);
  }

  public void resume() {
    Program.signal("CONT", process);
  }

  /** Waits for the end that is to come by itself. */
  public int exitCode() {
    try {
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new AssertionError("replica " + id + " does not end\n" + lastLines());
      }
      return process.exitValue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  public String lastLines() {
    List<String> lines = lines();
    return lines.stream()
        .skip(Math.max(0, lines.size() - LAST_LINES))
        .collect(Collectors.joining("\n  ", "replica " + id + ":\n  ", "\n"));
  }

  /** What this process has said, line by line. */
  public List<String> output() {
    return lines().stream().skip(linesBefore).toList();
  }

  private List<String> lines() {
    try {
      return Files.exists(output) ? Files.readAllLines(output) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
