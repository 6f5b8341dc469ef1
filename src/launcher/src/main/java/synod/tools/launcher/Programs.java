package synod.tools.launcher;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.config.Settings;
import synod.storage.files.FileKind;
import synod.system.OperatingSystem;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.offline.RunningReplicas;
import synod.tools.offline.Surroundings;

/** The commands that run in a JVM of their own, in the foreground. */
record Programs(Installation installation) {
  private static final List<String> SMALL = List.of("-XX:+UseSerialGC", "-XX:-UsePerfData");

  /** For a program that catches the error, and tells the remedy. */
  private static final String EXPLAINS_FULL_HEAP = "-XX:-ExitOnOutOfMemoryError";

  /**
   * Runs a replica. {@code run-cluster.sh} is told the command line, and becomes that process, so
   * that a supervisor's signals and exit codes are the replica's own.
   */
  int replica(String id, PrintStream out) throws IOException {
    if (!Installation.canWrite(installation.run().resolve("logs"))) {
      System.out.println(
          "the log goes to standard output only, since "
              + installation.run().resolve("logs")
              + " is not writable");
    }
    new Clean(installation.run()).closeToOthers();
    List<String> options =
        Jvm.replicaLine(installation, HeapOptions.Share.ALONE, id, List.of("-Dsynod.id=" + id));
    if (!Installation.isCalledByScript()) {
      return Jvm.run(installation, options);
    }
    List<String> line =
        new ArrayList<>(
            List.of(
                "env",
                "SYNOD_CONF=" + installation.configuration(),
                "SYNOD_RUN=" + installation.run(),
                Jvm.program()));
    line.addAll(options);
    out.println(line.stream().map(Programs::quote).collect(Collectors.joining(" ")));
    return 0;
  }

  private static String quote(String argument) {
    return "'" + argument.replace("'", "'\\''") + "'";
  }

  int restore(List<String> arguments) throws Refused, IOException, WrongUse {
    String backup = HelpTable.options("restore", arguments).operands().get(0);
    // Before the advice to stop the replicas: an RDB file is imported, which needs them.
    Optional<String> refusal = FileKind.refusalAsBackup(Path.of(backup));
    if (refusal.isPresent()) {
      throw new Refused(Refused.CANNOT_RESTORE, refusal.get());
    }
    Closeable lock = installation.lockData();
    try (lock) {
      needNoReplica(
          ", and move their data away (it lies in "
              + installation.run().resolve("data")
              + ", unless configured otherwise). "
              + RunningReplicas.FOR_ONE_DISK);
      List<String> options = large();
      options.add(EXPLAINS_FULL_HEAP);
      options.add("-D" + Surroundings.HEAP + "=" + minHeapOfReplica());
      int exitCode = run(options, ForkedCommands.RESTORE, configured(arguments));
      if (exitCode == 0) {
        new Clean(installation.run()).protect();
        System.out.println(installation.howToStart());
      }
      return exitCode;
    }
  }

  /** Replicas that share a host get less than a program that runs alone. */
  private long minHeapOfReplica() throws Refused {
    Settings settings = installation.settings();
    HeapOptions heap = Jvm.heap(installation);
    return settings.replicas().stream()
        .mapToLong(member -> heap.bytes(HeapOptions.Share.of(settings, member)))
        .min()
        .orElseThrow();
  }

  int recover(List<String> arguments) throws Refused, IOException, WrongUse {
    Closeable lock = installation.lockData();
    try (lock) {
      needNoReplica("");
      int exitCode = run(large(), ForkedCommands.RECOVER, configured(arguments));
      if (exitCode == 0 && !HelpTable.options("recover", arguments).flag("--dry-run")) {
        new Clean(installation.run()).protect();
      }
      return exitCode;
    }
  }

  private void needNoReplica(String then) throws Refused {
    if (!new StartedProcesses(installation.run()).all().isEmpty()) {
      throw new Refused(
          Refused.FAILED,
          "replicas run: stop them first ('" + installation.name() + " stop')" + then);
    }
  }

  /** Only this command needs RocksDB, so only this command fetches it. */
  int migrate(List<String> arguments) throws Refused, IOException, WrongUse {
    boolean onlyBackup = HelpTable.options("migrate", arguments).text("--to").isPresent();
    if (!onlyBackup) {
      needNoReplica("");
      if (!installation.variable("SYNOD_DATA").isEmpty()) {
        throw new Refused(
            Refused.WRONG_USE,
            "SYNOD_DATA is one replica's directory: see 'On several machines' in"
                + " docs/reference/old-versions.md");
      }
    }
    Path libraries = installation.home().resolve("target").resolve("migrate");
    needRocksDb(libraries);
    FileChannel lock = installation.lock();
    try (lock) {
      String classPath =
          installation.classPath() + File.pathSeparator + libraries + File.separator + "*";
      Path program = installation.home().resolve("src/offline/rocksdb/RocksTables.java");
      int exitCode = run(large(), classPath, program.toString(), configured(arguments));
      if (exitCode == 0) {
        System.out.println(
            "'"
                + installation.name()
                + (onlyBackup
                    ? " restore' makes data directories from it"
                    : " start' starts the replicas"));
      }
      return exitCode;
    }
  }

  private void needRocksDb(Path libraries) throws Refused, IOException {
    if (Files.isDirectory(libraries)) {
      try (DirectoryStream<Path> jars = Files.newDirectoryStream(libraries, "rocksdbjni-*.jar")) {
        if (jars.iterator().hasNext()) {
          return;
        }
      }
    }
    if (!Files.exists(installation.home().resolve("src/offline/rocksdb/pom.xml"))) {
      throw new Refused(
          Refused.WRONG_USE,
          "there are no sources in "
              + installation.home()
              + ": run '"
              + installation.name()
              + " migrate' in a checkout");
    }
    System.out.println("fetching RocksDB's library, 84 MB, for this command only ...");
    ProcessBuilder maven =
        new ProcessBuilder(
                OperatingSystem.maven(), "-B", "-q", "-f", "src/offline/rocksdb/pom.xml", "package")
            .directory(installation.home().toFile())
            .inheritIO();
    int exitCode;
    try {
      exitCode = Jvm.run(installation, maven);
    } catch (IOException e) {
      throw new Refused(
          Refused.WRONG_USE,
          "Maven is needed to fetch RocksDB: install it (Debian: apt install maven)");
    }
    if (exitCode != 0) {
      throw new Refused(Refused.FAILED, "Maven could not fetch it: see above");
    }
  }

  /** Writes the keys of a backup. */
  int export(List<String> arguments) throws IOException {
    return run(large(EXPLAINS_FULL_HEAP), ForkedCommands.EXPORT, arguments);
  }

  /** Lists, verifies or searches a backup directory. */
  int backups(List<String> arguments) throws IOException {
    return run(large(EXPLAINS_FULL_HEAP), ForkedCommands.BACKUPS, arguments);
  }

  /** The configuration may be one that cannot start yet, since its hosts need certificates. */
  int certificates(List<String> arguments) throws IOException {
    return run(SMALL, ForkedCommands.CERTIFICATES, configured(arguments));
  }

  /** No replica has the simulator's jar on its class path. */
  int simulator(String command, List<String> arguments) throws Refused, IOException {
    Path jar = installation.simulator();
    if (!Files.exists(jar) && Files.isDirectory(installation.home().resolve("src/simulator"))) {
      buildSimulator();
    }
    if (!Files.exists(jar)) {
      throw new Refused(
          Refused.WRONG_USE,
          "there is no " + jar + ": run 'mvn package', or copy target/lib with its directories");
    }
    String classPath = jar + File.pathSeparator + installation.classPath();
    return run(SMALL, classPath, "synod.tools.sim.Main", after(command, arguments));
  }

  /** The first start of a checkout leaves the simulator out. */
  private void buildSimulator() {
    System.err.println("building the simulator (once for each build) ...");
    ProcessBuilder maven =
        new ProcessBuilder(OperatingSystem.maven())
            .directory(installation.home().toFile())
            .redirectErrorStream(true);
    maven
        .command()
        .addAll(List.of("-B", "-q", "-Pquick", "-Dlean", "-pl", "src/simulator", "-am", "package"));
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try {
      Process build = maven.start();
      byte[] output = build.getInputStream().readAllBytes();
      if (build.onExit().join().exitValue() != 0) {
        System.err.write(output);
      }
    } catch (IOException e) {
      System.err.println("cannot run Maven: " + e.getMessage());
    }
  }

  /** For a program that has all keys in memory, and so may take the heap of a replica. */
  private List<String> large(String... defaults) {
    List<String> options = new ArrayList<>(Jvm.replica(installation, HeapOptions.Share.ALONE));
    options.addAll(List.of(defaults));
    options.addAll(Jvm.userOptions(installation));
    return options;
  }

  private List<String> configured(List<String> arguments) {
    return after(installation.configuration().toString(), arguments);
  }

  private static List<String> after(String first, List<String> arguments) {
    return Stream.concat(Stream.of(first), arguments.stream()).toList();
  }

  private int run(List<String> options, ForkedCommands command, List<String> arguments)
      throws IOException {
    List<String> line = after(command.name(), arguments);
    return run(options, installation.classPath(), ForkedCommands.class.getName(), line);
  }

  private int run(List<String> options, String classPath, String program, List<String> arguments)
      throws IOException {
    List<String> line = new ArrayList<>(options);
    line.addAll(List.of("-cp", classPath, program));
    line.addAll(arguments);
    return Jvm.run(installation, line);
  }
}
