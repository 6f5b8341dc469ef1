package synod.process.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import synod.client.SynodClient;
import synod.fixtures.FreePorts;
import synod.fixtures.Tools;
import synod.process.Await;
import synod.process.ClassArchive;

/** run-cluster.sh in a copy of the checkout, in a directory whose name has a space. */
@Tag("full")
@Tag("tools")
class LauncherIT {
  private static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();

  private static final List<String> TOOLS =
      List.of("sh", "cat", "dirname", "find", "grep", "id", "mkdir", "readlink", "sed", "stty");

  /** Without it, a client takes the processors from the replica that starts. */
  private static final long WRITER_PAUSE_NANOS = 5_000_000;

  private Path copy = Path.of("");

  @BeforeEach
  void copyTheCheckout(@TempDir Path directory) throws IOException {
    copy = directory.resolve("a copy");
    Files.createDirectories(copy.resolve("target"));
    Files.createDirectories(copy.resolve("conf"));
    for (String file : List.of("run-cluster.sh", "target/synod.jar")) {
      Files.copy(HOME.resolve(file), copy.resolve(file));
    }
    assertTrue(copy.resolve("run-cluster.sh").toFile().setExecutable(true));
    Files.createSymbolicLink(copy.resolve("target/lib"), HOME.resolve("target/lib"));
    configure(1);
  }

  /** Returns the addresses for clients. */
  private List<String> configure(int replicas) throws IOException {
    List<Integer> ports = FreePorts.find(3 * replicas);
    List<String> lines = new ArrayList<>();
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < replicas; i++) {
      lines.add(
          String.format(
              Locale.ROOT,
              "{ id = %d, host = localhost, artery-port = %d, link-port = %d, client-port = %d }",
              i + 1,
              ports.get(3 * i),
              ports.get(3 * i + 1),
              ports.get(3 * i + 2)));
      addresses.add("localhost:" + ports.get(3 * i + 2));
    }
    Files.writeString(
        copy.resolve("conf/synod.conf"), "replicas = [\n" + String.join("\n", lines) + "\n]\n");
    return addresses;
  }

  @AfterEach
  void deleteTheLinks() throws IOException {
    Files.deleteIfExists(copy.resolve("target/lib"));
    Files.deleteIfExists(copy.resolve("target/synod.jar"));
    for (String tool : TOOLS) {
      Files.deleteIfExists(copy.resolve("tools").resolve(tool));
    }
  }

  /** Returns the environment for starts with the archive of the tests, which fits only one jar. */
  private String[] quickStarts() throws IOException {
    Path jar = copy.resolve("target/synod.jar");
    Files.delete(jar);
    Files.createSymbolicLink(jar, HOME.resolve("target/synod.jar"));
    return new String[] {"SYNOD_NO_ARCHIVE", "1", "SYNOD_JAVA_OPTS", ClassArchive.forLauncher()};
  }

  private String launch(int exitCode, List<String> arguments, String... environment)
      throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(List.of(copy.resolve("run-cluster.sh").toString()));
    line.addAll(arguments);
    return execute(exitCode, line, "", environment);
  }

  private String execute(int exitCode, List<String> line, String input, String... environment)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("SYNOD_START_TIMEOUT", "300");
    for (int i = 0; i < environment.length; i += 2) {
      builder.environment().put(environment[i], environment[i + 1]);
    }
    Path output = copy.resolve("output");
    Process process = builder.redirectOutput(output.toFile()).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    int ended = process.waitFor();
    String said = Files.readString(output, UTF_8);
    assertEquals(exitCode, ended, said);
    return said;
  }

  /** The JVM would ignore them without a word, and start at half the speed from then on. */
  @Test
  void classArchivesOfAnotherPlaceOrJdkAreMadeAnew() throws IOException, InterruptedException {
    Path fits = copy.resolve("target/fits");
    Files.writeString(fits, "another checkout\n");
    Files.writeString(copy.resolve("target/replica.jsa"), "of no use here");
    Files.writeString(copy.resolve("target/console.jsa"), "of no use here");
    Files.writeString(copy.resolve("target/akka.cbor"), "left behind by 0.6.0");
    try {
      String said = launch(0, List.of("start"));
      assertTrue(said.matches("(?s).*replica 1 serves.*quick starts in the background.*"), said);
      Await.until("it trains", () -> runs("-Dsynod.training="), () -> said);
    } finally {
      launch(0, List.of("stop"));
    }
    assertFalse(runs("java"));

    // At its low priority, the training in the background could starve beside other tests.
    String made = launch(0, List.of("archives"));
    assertTrue(Files.readString(fits).startsWith(copy.toRealPath().toString()), made);
    assertTrue(Files.size(copy.resolve("target/replica.jsa")) > 1 << 20, made);
    assertFalse(launch(0, List.of("archives")).contains("preparing"));
    assertTrue(startsWith("replica.jsa"));
  }

  @Test
  void anOperatorsLogbackFileReplacesTheDefaultLog() throws IOException, InterruptedException {
    String[] environment = quickStarts();
    String template = Files.readString(HOME.resolve("docs/logback.xml"));
    try {
      launch(0, List.of("start"), environment);
      launch(0, List.of("stop"));
      Files.writeString(copy.resolve("conf/logback.xml"), template.replace("/replica-", "/own-"));
      launch(0, List.of("start"), environment);
    } finally {
      launch(0, List.of("stop"));
    }

    for (String log : List.of("replica-1.log", "own-1.log")) {
      List<String> lines = Files.readAllLines(copy.resolve("run/logs").resolve(log));
      assertEquals(
          1, lines.stream().filter(one -> one.contains("settings in effect")).count(), log);
    }
  }

  /** The JVM would crash on each of them. */
  @Test
  void damagedClassArchivesAreLeftOutAndMadeAnew() throws IOException, InterruptedException {
    launch(0, List.of("archives"));
    for (String name : List.of("replica.jsa", "console.jsa")) {
      Path archive = copy.resolve("target").resolve(name);
      byte[] whole = Files.readAllBytes(archive);
      byte[] flipped = whole.clone();
      for (int at = 1 << 16; at < flipped.length / 2; at += 8) {
        flipped[at] ^= 0x10;
      }
      assertTrue(archive.toFile().setWritable(true));
      for (byte[] damaged : List.of(Arrays.copyOf(whole, whole.length / 2), flipped)) {
        Files.write(archive, damaged);
        assertEquals(
            name.equals("console.jsa"), startsWith("replica.jsa", "SYNOD_NO_ARCHIVE", "1"), name);
      }
      Files.write(archive, whole);
    }
    assertFalse(launch(0, List.of("archives")).contains("preparing"));
    assertTrue(consoleUsesItsArchive());

    Files.write(copy.resolve("target/console.jsa"), new byte[] {1});
    String made = launch(0, List.of("archives"));
    assertTrue(made.matches("preparing quick starts .*JDK\\)\n.*done in .*\n"), made);
  }

  /** The JVM would run the classes of the earlier build. */
  @Test
  void theConsolesArchiveIsLeftOutAfterABuild() throws IOException, InterruptedException {
    launch(0, List.of("archives"));
    assertTrue(consoleUsesItsArchive());

    try (FileSystem jar = FileSystems.newFileSystem(copy.resolve("target/synod.jar"))) {
      Files.writeString(jar.getPath("new.txt"), "of a later build");
    }

    assertFalse(consoleUsesItsArchive());
  }

  private boolean consoleUsesItsArchive() throws IOException, InterruptedException {
    String script = copy.resolve("run-cluster.sh").toString();
    return execute(0, List.of("sh", "-x", script, "version"), "")
        .matches("(?s).*exec [^\\n]*console.jsa.*");
  }

  private boolean startsWith(String option, String... environment)
      throws IOException, InterruptedException {
    try {
      launch(0, List.of("start"), environment);
      return runs(option);
    } finally {
      launch(0, List.of("stop"));
    }
  }

  /** Whether a process of the copy has this in its command line. */
  private boolean runs(String part) {
    return ProcessHandle.allProcesses()
        .map(process -> process.info().commandLine().orElse(""))
        .anyMatch(line -> line.contains(copy.toString()) && line.contains(part));
  }

  @Test
  void aBuildNamesItsModulesAndItsErrors() throws IOException, InterruptedException {
    Files.delete(copy.resolve("target/synod.jar"));
    Path maven = Files.createDirectory(copy.resolve("tools")).resolve("mvn");
    Files.writeString(
        maven,
        """
        #!/bin/sh
        printf '%s\\n' '[INFO] Building base [2/9]' '[INFO] Copying' '[ERROR] A.java' ' symbol: b'
        exit 1
        """);
    assertTrue(maven.toFile().setExecutable(true));

    String said =
        launch(2, List.of("start"), "PATH", maven.getParent() + ":" + System.getenv("PATH"));

    assertTrue(said.contains("\n  base [2/9]\n[ERROR] A.java\n symbol: b\n"), said);
    assertTrue(said.contains("the build failed"), said);
  }

  @Test
  void aRunDirectoryThatCannotBeMadeIsNamed() throws IOException, InterruptedException {
    Path file = Files.writeString(copy.resolve("file"), "no directory");
    String run = file.resolve("run").toString();

    String said = launch(2, List.of("start"), "SYNOD_RUN", run, "SYNOD_NO_ARCHIVE", "1");

    assertTrue(said.contains("may not write to " + run), said);
    assertTrue(said.contains("SYNOD_RUN"), said);
  }

  /** It looks like a restart, which begins with a stop. */
  @Test
  void theConsoleBacksUpAndExportsTheLargestValues() throws IOException, InterruptedException {
    HostAndPort address = HostAndPort.from(configure(1).get(0));
    String[] environment = quickStarts();
    byte[] largest = new byte[16 << 20];
    launch(0, List.of("start"), environment);
    try (Jedis jedis = new Jedis(address.getHost(), address.getPort(), 60_000)) {
      jedis.hset("hash".getBytes(UTF_8), largest, largest);

      Path file = copy.resolveSibling("export");
      Path piped = copy.resolveSibling("piped");
      launch(0, List.of("exec", "export " + file), environment);
      String pipe = "\"$0\" exec 'backup -' | \"$0\" export - - >\"$1\"";
      String launcher = copy.resolve("run-cluster.sh").toString();
      String said =
          execute(0, List.of("sh", "-c", pipe, launcher, piped.toString()), "", environment);

      assertTrue(said.contains("to the standard output"), said);
      assertTrue(Files.size(file) > 2L * largest.length);
      assertEquals(-1, Files.mismatch(file, piped));
    } finally {
      launch(0, List.of("stop"), environment);
    }
  }

  @Test
  void aMistypedCommandIsRefused() throws IOException, InterruptedException {
    String said = launch(2, List.of("restartt"));

    assertTrue(said.contains("there is no command 'restartt'"), said);
    assertFalse(said.contains("nothing runs"), said);
  }

  /** {@code cp -p} and backups keep the date of a file. */
  @Test
  void aConfigurationFileWithAnOldDateIsReadAsItIs() throws IOException, InterruptedException {
    Path file = copy.resolve("conf/synod.conf");
    launch(3, List.of("status"));

    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = String.valueOf(other.getLocalPort());
      String old =
          Files.readString(file).replaceAll("client-port = [0-9]+", "client-port = " + port);
      Files.writeString(file, old);
      Files.setLastModifiedTime(file, FileTime.fromMillis(0));
      String said = launch(1, List.of("start"), "SYNOD_NO_ARCHIVE", "1");
      assertTrue(said.contains("port " + port + " is taken"), said);
    }
  }

  @Test
  void restartsOneReplicaAfterAnotherWhileClientsGoOn() throws IOException, InterruptedException {
    List<String> addresses = configure(3);
    String[] environment = quickStarts();
    AtomicBoolean isEnding = new AtomicBoolean();
    try {
      launch(0, List.of("start"), environment);
      try (SynodClient client = SynodClient.connect(addresses.toArray(String[]::new))) {
        CompletableFuture<Long> writer =
            CompletableFuture.supplyAsync(() -> {
              long count = 0;
              while (!isEnding.get()) {
                count++;
                assertEquals(count, client.increment("sum", 1).join());
                LockSupport.parkNanos(WRITER_PAUSE_NANOS);
              }
              return count;
            });
        String said = launch(0, List.of("restart", "--rolling"), environment);
        isEnding.set(true);

        assertTrue(said.endsWith("ok: all 3 replicas have restarted, and vote\n"), said);
        assertTrue(said.contains(" leads in the place of replica "), said);
        assertTrue(writer.join() > 0);
      }
      launch(0, List.of("stop", "3"), environment);
      String refused = launch(1, List.of("exec", "restart"), environment);
      assertTrue(
          refused.contains("replica 3 does not run here, so nothing was restarted"), refused);

      String needed = launch(0, List.of("exec", "restart 2"), environment);
      assertTrue(needed.contains("warning: there is no quorum without replica 2"), needed);
      String stopped = launch(0, List.of("restart", "3", "--no-wait"), environment);
      assertEquals("replica 3 was not running\nreplica 3 starts\n", stopped);
    } finally {
      launch(0, List.of("stop"));
    }
  }

  /** BusyBox alone, and no tool that macOS lacks, in a Persian locale. */
  @Test
  void neitherBashNorGnuToolsAreNeeded() throws IOException, InterruptedException {
    String script = copy.resolve("run-cluster.sh").toString();
    String shell = tools().resolve("sh").toString();
    String[] environment = {
      "PATH", copy.resolve("tools").toString(),
      "LC_ALL", "fa_IR",
      "JAVA_TOOL_OPTIONS", "-Duser.language=fa -Duser.country=IR",
      "SYNOD_JAVA_OPTS", "-XX:+UseG1GC -Xmx80m -XX:TieredStopAtLevel=1",
      "SYNOD_NO_ARCHIVE", "1"
    };
    try {
      String commands = "put 'a key' 'a value'\nget 'a key'\n";
      String first = execute(0, List.of(script), commands, environment);
      assertTrue(first.contains("replica 1 serves after "), first);
      assertTrue(first.endsWith("ok\na value\n"), first);

      String paused = execute(0, List.of(shell, script, "pause", "1"), "", environment);
      assertTrue(paused.contains("replica 1 is paused"), paused);
      execute(2, List.of(shell, script, "status"), "", environment);
      String resumed = execute(0, List.of(shell, script, "start"), "", environment);
      assertTrue(resumed.contains("replica 1 goes on"), resumed);
    } finally {
      String stopped = execute(0, List.of(shell, script, "stop"), "", environment);
      assertTrue(stopped.contains("stopped: 1 process"), stopped);
    }
  }

  /** All that the script may use. */
  private Path tools() throws IOException {
    Tools.need("busybox", "busybox");
    Path busybox =
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .map(directory -> Path.of(directory, "busybox"))
            .filter(Files::isExecutable)
            .findFirst()
            .orElseThrow();
    Path tools = Files.createDirectory(copy.resolve("tools"));
    for (String tool : TOOLS) {
      Files.createSymbolicLink(tools.resolve(tool), busybox);
    }
    return tools;
  }

  @Test
  void aLinterAcceptsTheScriptAsSh() throws IOException, InterruptedException {
    Tools.need("shellcheck", "shellcheck");
    String script = copy.resolve("run-cluster.sh").toString();
    execute(0, List.of("shellcheck", "--shell=sh", script), "");
  }

  /** For Windows, which has no sh. */
  @Test
  void theJarKnowsTheSameCommands() throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> jar = List.of(java, "-jar", copy.resolve("target/synod.jar").toString());
    String[] environment = {"SYNOD_NO_ARCHIVE", "1", "SYNOD_JAVA_OPTS", "-XX:TieredStopAtLevel=1"};
    try {
      execute(0, with(jar, "start", "1"), "", environment);
      assertEquals("ok\n", execute(0, with(jar, "exec", "put a 1"), "", environment));
      String killed = execute(0, with(jar, "exec", "kill 1"), "", environment);
      assertTrue(killed.contains("java -jar target/synod.jar start 1"), killed);
      execute(3, with(jar, "status"), "", environment);
    } finally {
      execute(0, with(jar, "stop"), "", environment);
    }
  }

  private static List<String> with(List<String> line, String... arguments) {
    return Stream.concat(line.stream(), Stream.of(arguments)).toList();
  }

  @Test
  void aCheckoutWhoseTargetIsALinkKeepsItsConfigurationAndData()
      throws IOException, InterruptedException {
    Path elsewhere = Files.move(copy.resolve("target"), copy.resolveSibling("target"));
    Files.createSymbolicLink(copy.resolve("target"), elsewhere);

    String help = launch(0, List.of("help"));

    assertTrue(help.contains("a copy/conf/synod.conf)"), help);
    assertTrue(help.contains("a copy/run)"), help);
  }

  /** With the package, only the unit has {@code SYNOD_REQUIREPASS}. */
  @Test
  void onlyAStartNeedsThePasswordOfAnOpenClientPort() throws IOException, InterruptedException {
    Files.writeString(
        copy.resolve("conf/synod.conf"),
        "listen.client-host = 0.0.0.0\n",
        StandardOpenOption.APPEND);

    assertTrue(launch(2, List.of("start")).contains("without a password"));
    assertTrue(launch(0, List.of("bootstrap", "1")).contains("begins a new cluster"));
  }

  @Test
  void aReplicaWithADataDirectoryElsewhereIsNotSaidToBeStopped()
      throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket link = new ServerSocket(0, 1, loopback);
        ServerSocket clients = new ServerSocket(0, 1, loopback)) {
      Path file = copy.resolve("conf/synod.conf");
      Files.writeString(
          file,
          Files.readString(file)
              .replaceAll("link-port = [0-9]+", "link-port = " + link.getLocalPort())
              .replaceAll("client-port = [0-9]+", "client-port = " + clients.getLocalPort()));
      for (String command : List.of("stop", "stop 1", "restart 1")) {
        String said = launch(1, List.of(command.split(" ", -1)));
        assertTrue(said.contains("Send it SIGTERM") && !said.contains("nothing runs"), said);
      }
    }
    assertEquals("nothing runs\n", launch(0, List.of("stop")));
  }

  @Test
  void aReplicaOfAServiceIsNotSaidToBeStopped() throws IOException, InterruptedException {
    Path lock =
        Files.createFile(Files.createDirectories(copy.resolve("run/data/1")).resolve("lock"));
    try (FileChannel service = FileChannel.open(lock, StandardOpenOption.WRITE)) {
      service.lock();
      for (String command : List.of("stop", "stop 1", "kill 1", "restart --rolling", "clean")) {
        String said = launch(1, List.of(command.split(" ", -1)));
        assertTrue(said.contains("systemctl stop synod@1"), said);
      }
    }
    assertEquals("nothing runs\n", launch(0, List.of("stop")));
    assertTrue(launch(2, List.of("clean", "2")).contains("unexpected argument"));
    assertTrue(Files.exists(lock));
  }

  @Test
  void logsNamesTheDirectoryInWhichItFindsNoLog() throws IOException, InterruptedException {
    String said = launch(0, List.of("logs"));

    assertTrue(said.contains("no replica has a log"), said);
    assertTrue(said.contains(Path.of("a copy", "run", "logs").toString()), said);
  }

  @Test
  void theLastWordsOfAnEarlierLifeAreNotTold() throws IOException, InterruptedException {
    Files.createDirectories(copy.resolve("run/logs"));
    Files.writeString(copy.resolve("run/logs/replica-1.log"), "words of an earlier life\n");

    // With this option the JVM ends before it says anything.
    String[] environment = {"SYNOD_JAVA_OPTS", "--dry-run", "SYNOD_NO_ARCHIVE", "1"};
    String said = launch(1, List.of("start"), environment);

    assertTrue(said.contains("replica 1 has ended"), said);
    assertFalse(said.contains("earlier life"), said);
  }

  /** The other replicas may serve, and an operator who reads of an outage may turn to recover. */
  @Test
  void aReplicaThatCannotStartIsNotReportedAsAnOutage() throws IOException, InterruptedException {
    String[] environment = {"SYNOD_JAVA_OPTS", "--dry-run", "SYNOD_NO_ARCHIVE", "1"};

    String said = launch(1, List.of("start", "1"), environment);

    assertTrue(said.contains("replica 1 has ended"), said);
    assertFalse(said.contains("the store does not serve"), said);
  }

  @Test
  void theSimulatorRunsFromAJarThatNoReplicaHas() throws IOException, InterruptedException {
    Path simulator = copy.resolve("target/lib/sim/synod-sim.jar");
    Set<String> shared = classes(simulator);
    assertTrue(shared.contains("synod/tools/sim/Main.class"), shared::toString);
    shared.retainAll(classes(copy.resolve("target/synod.jar")));
    assertEquals(Set.of(), shared);

    String simulated = launch(0, List.of("simulate", "--seeds", "1"));
    assertTrue(simulated.contains("1 histories"), simulated);
    assertFalse(simulated.contains("DEBUG"), simulated);
    String compared = launch(0, List.of("compare"));
    assertTrue(compared.contains("answered before the crash"), compared);
    Path history = Files.writeString(copy.resolve("history"), "");
    launch(0, List.of("check", history.toString()));
  }

  private static Set<String> classes(Path jar) throws IOException {
    try (ZipFile file = new ZipFile(jar.toFile())) {
      return file.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.endsWith(".class"))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
