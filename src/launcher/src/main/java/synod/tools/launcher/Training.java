package synod.tools.launcher;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.config.Settings;
import synod.system.PrivateFiles;
import synod.system.Signals;
import synod.tools.certificates.Authority;
import synod.tools.console.shell.Await;

/** A short life of two replicas and a console, which records the {@link ClassArchives}. */
final class Training implements AutoCloseable {
  /** An archive also holds what the run has called most (JEP 514, JEP 515). */
  private static final Duration LOAD_OF_A_ROLE = Duration.ofSeconds(4);

  private static final long TRAINING_HEAP = 3L << 30;
  private static final int POLL_MS = 100;

  private final Installation installation;
  private final List<String> layout;
  private final Path directory;
  private final List<Process> trained = new ArrayList<>();
  private boolean isClosed;

  /** Holds the lock while it waits for {@code keytool}, which can starve at a low priority. */
  private volatile Optional<Thread> configuring = Optional.empty();

  /** {@code directory}: for all its files. It is made by the run, and deleted at the close. */
  Training(Installation installation, List<String> layout, Path directory) {
    this.installation = installation;
    this.layout = layout;
    this.directory = directory;
  }

  /** Moves an archive out of the directory in one step, since a JVM may map it at any time. */
  synchronized void publish(String name) throws IOException {
    requireOpen();
    if (Files.exists(directory.resolve(name))) {
      Files.move(
          directory.resolve(name), directory.resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** Another thread may call this during the run. */
  @Override
  public void close() {
    configuring.ifPresent(Thread::interrupt);
    end();
  }

  private synchronized void end() {
    isClosed = true;
    StartedProcesses.kill(trained.stream().map(Process::toHandle).toList());
    trained.clear();
    try {
      ClassArchives.delete(directory);
    } catch (IOException e) {
      System.err.println("cannot delete " + directory + ": " + e.getMessage());
    }
  }

  private void requireOpen() throws IOException {
    if (isClosed) {
      throw new IOException("the training was stopped");
    }
  }

  /**
   * Whether a replica served, and the archives are whole. A replica that does not serve has not
   * loaded all classes that one needs.
   */
  boolean run(Duration startLimit) throws IOException {
    List<Integer> ports = freePorts();
    configure(
        String.format(
            Locale.ROOT,
            "cluster = training%nreplicas = [%n"
                + "  { id = 1, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port = %d }%n"
                + "  { id = 2, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port = %d }%n]%n",
            ports.toArray()));
    Process recorded = replica("1", making(ClassArchives.REPLICA));
    Process peer = replica("2", List.of());
    Await await = new Await(startLimit, POLL_MS);
    if (!await.until(() -> !recorded.isAlive() || Serving.serves("127.0.0.1", ports.get(2)))
        || !recorded.isAlive()) {
      return false;
    }
    console().onExit().join();
    try {
      // A failover should not have to load the classes of a leader, or those of a follower.
      for (int leader : List.of(ports.get(5), ports.get(2))) {
        TrainingLoad.lead(leader);
        TrainingLoad.run(ports.get(2), LOAD_OF_A_ROLE);
      }
    } catch (IOException notServed) {
      return false;
    }
    Signals.terminate(peer.toHandle(), directory);
    Signals.terminate(recorded.toHandle(), directory);
    // A full disk or a crash can end the JVM while it writes the archive.
    return recorded.onExit().join().exitValue() == Signals.TERMINATED
        && isAccepted(ClassArchives.REPLICA, replicaOptions())
        && isAccepted(ClassArchives.CONSOLE, consoleOptions());
  }

  /** Lets a JVM verify an archive, if this JDK has made one. */
  private boolean isAccepted(String name, List<String> options) throws IOException {
    Path archive = directory.resolve(name);
    if (Files.notExists(archive)) {
      return true;
    }
    List<String> line = new ArrayList<>(options);
    line.addAll(List.of(ClassArchives.USES + archive, "-XX:+VerifySharedSpaces"));
    line.add("-XX:AOTMode=on");
    // A crash must leave no report in the user's directory.
    line.add("-XX:ErrorFile=" + directory.resolve("hs_err.log"));
    return start("check", line, "-version").onExit().join().exitValue() == 0;
  }

  private synchronized void configure(String settings) throws IOException {
    requireOpen();
    configuring = Optional.of(Thread.currentThread());
    try {
      PrivateFiles.createDirectories(directory);
      PrivateFiles.write(directory.resolve("two.conf"), settings + tlsSettings());
    } finally {
      configuring = Optional.empty();
    }
  }

  /** Clusters on several hosts use TLS. The links load the same classes as its clients would. */
  private String tlsSettings() {
    try {
      Authority authority = Authority.in(directory.resolve("certificates"));
      for (String name : List.of("replica-1", "replica-2")) {
        authority.issue(name, List.of("127.0.0.1"));
      }
      return "tls { certificates = certificates, clients = off }";
    } catch (IOException | GeneralSecurityException withoutKeytool) {
      return "";
    }
  }

  /** An archive may move to another processor, so it gets no machine code. */
  private List<String> making(String name) {
    return List.of(
        "-XX:AOTCacheOutput=" + directory.resolve(name),
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-AOTAdapterCaching");
  }

  private List<String> replicaOptions() {
    List<String> options =
        new ArrayList<>(Jvm.replica(installation, memory -> Math.min(memory / 2, TRAINING_HEAP)));
    options.addAll(layout);
    return options;
  }

  private Process replica(String id, List<String> more) throws IOException {
    List<String> options = new ArrayList<>(replicaOptions());
    options.addAll(more);
    options.addAll(List.of("-Dsynod.logs=" + directory, "-Dsynod.stdout=OFF", "-Dsynod.id=" + id));
    return start(id, options, "synod.Main", directory.resolve("two.conf").toString(), id);
  }

  /** With the options that {@code run-cluster.sh} gives the launcher. */
  private List<String> consoleOptions() {
    return List.of(
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Xms96m",
        "-Xlog:disable",
        Jvm.NATIVE_ACCESS,
        "-Dsynod.script=" + installation.script());
  }

  private Process console() throws IOException {
    List<String> options = new ArrayList<>(consoleOptions());
    options.addAll(making(ClassArchives.CONSOLE));
    return start("console", options, "synod.tools.launcher.Main", "train");
  }

  private synchronized Process start(String name, List<String> options, String... program)
      throws IOException {
    requireOpen();
    List<String> line = new ArrayList<>(List.of(Jvm.program()));
    line.addAll(options);
    // The jar names its libraries. The order of lib/* would differ in a copy of the directory.
    line.addAll(List.of("-cp", installation.jar().toString()));
    line.addAll(List.of(program));
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    builder.environment().putAll(installation.environment());
    // A service manager waits for the replica, not for its training.
    builder.environment().remove("NOTIFY_SOCKET");
    builder.environment().remove(Settings.JOIN);
    builder.environment().put("SYNOD_CONF", directory.resolve("two.conf").toString());
    builder.environment().put("SYNOD_RUN", directory.toString());
    builder.environment().put("SYNOD_DATA", directory.resolve("data-" + name).toString());
    Process process = builder.redirectOutput(directory.resolve("out-" + name).toFile()).start();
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
}
