package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.storage.files.DurableFiles;
import synod.tools.console.shell.Await;

/**
 * Class-data archives hold the classes that a short life of one of two replicas has loaded, so that
 * five replicas do not parse and verify them five times. Synod starts without them as well.
 *
 * <p>An archive fits one JDK, one build, one place and one layout of objects. The JVM ignores any
 * other without a word, and starts at half the speed. Therefore the file {@code fits} says what
 * they were made for. {@code run-cluster.sh} starts the launcher itself with the archive {@code
 * console.jsa}.
 */
final class ClassArchives {
  /** Since JDK 25 an archive also holds what a run has called most (JEP 514, JEP 515). */
  private static final boolean HAS_PROFILES = Runtime.version().feature() >= 25;

  private static final Duration LOAD_OF_A_ROLE = Duration.ofSeconds(HAS_PROFILES ? 4 : 0);
  private static final String USES = HAS_PROFILES ? "-XX:AOTCache=" : "-XX:SharedArchiveFile=";
  private static final Pattern OWN_ARCHIVE = Pattern.compile("-Xshare|SharedArchiveFile|AOTCache");
  private static final long TRAINING_HEAP = 3L << 30;
  private static final int POLL_MS = 100;

  private final Installation installation;
  private final Path directory;

  /** The container image comes with archives for its own JDK. */
  private final boolean areShipped;

  /** The processes of a training. */
  private final List<Process> trained = new CopyOnWriteArrayList<>();

  /** See {@link HeapOptions#layout}. */
  private final List<String> layout;

  ClassArchives(Installation installation, HeapOptions.Share share) {
    this.layout = Jvm.heap(installation).layout(share);
    this.installation = installation;
    Path target = installation.home().resolve("target");
    // Of a checkout that belongs to another user, each user has archives of its own.
    Path own = Files.isWritable(target) ? target : installation.run().resolve("archives");
    Path shipped = installation.home().resolve("lib/archives");
    this.areShipped = Files.isDirectory(shipped);
    this.directory = areShipped ? shipped : own;
  }

  /** The options that use the replicas' archive, if there is one that fits. */
  List<String> option() throws IOException {
    Path archive = directory.resolve("replica.jsa");
    // The JVM refuses to start with both kinds of option.
    boolean hasOwn = OWN_ARCHIVE.matcher(Jvm.given(installation)).find();
    return !hasOwn && doFit() && Files.exists(archive)
        ? Stream.concat(layout.stream(), Stream.of(USES + archive)).toList()
        : List.of();
  }

  private String wanted() throws IOException {
    Path jar = installation.jar();
    return jar
        + " "
        + Files.getLastModifiedTime(jar)
        + " "
        + Files.size(jar)
        + " "
        + System.getProperty("java.home")
        + " "
        + System.getProperty("java.vm.version")
        + " "
        + layout;
  }

  private boolean doFit() throws IOException {
    return areShipped ? layout.isEmpty() : madeFor().equals(wanted());
  }

  /** Empty if that is unknown. Another start may delete the file at any moment. */
  private String madeFor() {
    try {
      return new String(Files.readAllBytes(directory.resolve("fits")), UTF_8).strip();
    } catch (IOException missingOrUnreadable) {
      return "";
    }
  }

  /** Makes the archives anew if they are missing or do not fit. */
  void prepare(Duration startLimit) throws IOException, Refused {
    if (areShipped
        || doFit()
        || !installation.variable("SYNOD_NO_ARCHIVE").isEmpty()
        || !Installation.canWrite(directory)) {
      return;
    }
    try (FileChannel lock =
        Installation.lock(
            directory.resolve("archives.lock"), "another start prepares " + directory)) {
      if (lock.isOpen() && !doFit()) {
        make(startLimit);
      }
    }
  }

  private void make(Duration startLimit) throws IOException {
    System.out.print(
        "preparing quick starts (class-data archives, once for each build and JDK) ... ");
    System.out.flush();
    long began = System.nanoTime();
    for (String old : List.of("fits", "replica.jsa", "console.jsa")) {
      Files.deleteIfExists(directory.resolve(old));
    }
    Path training = Files.createTempDirectory(directory, "training.");
    // A key or a signal may end the launcher meanwhile.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> clear(training), "clear-the-training"));
    boolean served;
    try {
      served = train(training, startLimit);
    } finally {
      clear(training);
    }
    if (!served) {
      System.out.println(
          "not possible now: this start will be slower, and the next one tries again");
      return;
    }
    Files.writeString(directory.resolve("fits"), wanted() + "\n");
    System.out.println(
        Files.exists(directory.resolve("replica.jsa"))
            ? "done in " + Serving.since(began)
            : "not possible with this JDK: starts will be slower");
  }

  private synchronized void clear(Path training) {
    trained.forEach(process -> process.destroyForcibly().onExit().join());
    trained.clear();
    try {
      delete(training);
    } catch (IOException e) {
      System.err.println("cannot delete " + training + ": " + e.getMessage());
    }
  }

  /** Whether a replica served. One that does not has not loaded all classes that one needs. */
  private boolean train(Path training, Duration startLimit) throws IOException {
    List<Integer> ports = freePorts();
    Path configuration = training.resolve("two.conf");
    Files.writeString(
        configuration,
        String.format(
            Locale.ROOT,
            "cluster = training%nreplicas = [%n"
                + "  { id = 1, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port = %d }%n"
                + "  { id = 2, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port = %d }%n]%n",
            ports.toArray()));
    Process recorded = replica(training, "1", making("replica.jsa"));
    Process peer = replica(training, "2", List.of());
    Await await = new Await(startLimit, POLL_MS);
    if (!await.until(() -> !recorded.isAlive() || Serving.serves("127.0.0.1", ports.get(2)))
        || !recorded.isAlive()) {
      return false;
    }
    console(training).onExit().join();
    try {
      // A failover should not have to load the classes of a leader, or those of a follower.
      for (int leader : List.of(ports.get(5), ports.get(2))) {
        TrainingLoad.lead(leader);
        TrainingLoad.run(ports.get(2), LOAD_OF_A_ROLE);
      }
    } catch (IOException notServed) {
      return false;
    }
    peer.destroy();
    recorded.destroy();
    recorded.onExit().join();
    return true;
  }

  /** An archive may move to another processor, so it gets no machine code. */
  private List<String> making(String name) {
    Path archive = directory.resolve(name);
    return HAS_PROFILES
        ? List.of(
            "-XX:AOTCacheOutput=" + archive,
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTAdapterCaching")
        : List.of("-XX:ArchiveClassesAtExit=" + archive);
  }

  private Process replica(Path training, String id, List<String> more) throws IOException {
    List<String> options =
        new ArrayList<>(Jvm.replica(installation, memory -> Math.min(memory / 2, TRAINING_HEAP)));
    options.addAll(layout);
    options.addAll(more);
    options.addAll(List.of("-Dsynod.logs=" + training, "-Dsynod.stdout=OFF", "-Dsynod.id=" + id));
    return start(training, id, options, "synod.Main", training.resolve("two.conf").toString(), id);
  }

  /** With the options that {@code run-cluster.sh} gives the launcher. */
  private Process console(Path training) throws IOException {
    List<String> options =
        new ArrayList<>(
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xms96m", "-Xlog:disable"));
    options.addAll(making("console.jsa"));
    options.addAll(Jvm.nativeAccess());
    options.add("-Dsynod.script=" + installation.script());
    return start(training, "console", options, "synod.tools.launcher.Main", "train");
  }

  private Process start(Path training, String name, List<String> options, String... program)
      throws IOException {
    List<String> line = new ArrayList<>(List.of(Jvm.program()));
    line.addAll(options);
    // The jar names its libraries. The order of lib/* would differ in a copy of the directory.
    line.addAll(List.of("-cp", installation.jar().toString()));
    line.addAll(List.of(program));
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    builder.environment().putAll(installation.environment());
    // A service manager waits for the replica, not for its training.
    builder.environment().remove("NOTIFY_SOCKET");
    builder.environment().put("SYNOD_CONF", training.resolve("two.conf").toString());
    builder.environment().put("SYNOD_RUN", training.toString());
    builder.environment().put("SYNOD_DATA", training.resolve("data-" + name).toString());
    Process process = builder.redirectOutput(training.resolve("out-" + name).toFile()).start();
    trained.add(process);
    process.getOutputStream().close();
    return process;
  }

  private static List<Integer> freePorts() throws IOException {
    List<ServerSocket> held = new ArrayList<>();
    try {
      for (int i = 0; i < 6; i++) {
        held.add(new ServerSocket(0));
      }
      return held.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : held) {
        socket.close();
      }
    }
  }

  /** With all that is in it. */
  static void delete(Path directory) throws IOException {
    if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      for (Path file : DurableFiles.list(directory)) {
        delete(file);
      }
    }
    Files.deleteIfExists(directory);
  }
}
