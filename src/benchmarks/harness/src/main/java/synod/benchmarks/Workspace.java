package synod.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories, ports and processes of one run. The directories are below {@code target}: the
 * system's temporary directory may be in memory, where a sync costs nothing.
 */
public final class Workspace implements AutoCloseable {
  /** Linux gives outgoing connections ports from 32768 on, so none takes a killed server's port. */
  private static final int FIRST_PORT = 20_000;

  private static final int LAST_PORT = 32_767;

  private final Path home;
  private final Optional<Checkout> baseline;
  private final List<Path> directories = new ArrayList<>();
  private int nextPort = FIRST_PORT;
  private boolean deletes;

  Workspace(Path home, Optional<Checkout> baseline) {
    this.home = home.toAbsolutePath().normalize();
    this.baseline = baseline;
  }

  /** The top directory of the project. */
  public Path home() {
    return home;
  }

  public Checkout own() {
    return new Checkout(home, false);
  }

  /** The versions of Synod to measure: the baseline, if there is one, and then this checkout. */
  public List<Checkout> checkouts() {
    return Stream.concat(baseline.stream(), Stream.of(own())).toList();
  }

  public synchronized Path newDirectory(String name) throws IOException {
    Path runs = Files.createDirectories(home.resolve("target/benchmarks/runs"));
    Path directory = Files.createTempDirectory(runs, name + "-");
    directories.add(directory);
    return directory;
  }

  /** Ports that are free on the loopback address, and that this run has not used. */
  public synchronized List<Integer> newPorts(int count) throws IOException {
    List<Integer> ports = new ArrayList<>();
    while (ports.size() < count) {
      try (ServerSocket socket =
          new ServerSocket(nextPort++, 1, InetAddress.getLoopbackAddress())) {
        ports.add(socket.getLocalPort());
      } catch (BindException taken) {
        if (nextPort > LAST_PORT) {
          throw taken;
        }
      }
    }
    return ports;
  }

  /** The jar of a module of {@code src/benchmarks}, and its libraries. */
  public List<String> classPath(String module) throws IOException {
    String name = home.resolve("target/benchmarks/synod-benchmarks-" + module).toString();
    String libraries = Files.readString(Path.of(name + ".classpath")).strip();
    return Stream.concat(Stream.of(name + ".jar"), Stream.of(libraries.split(File.pathSeparator)))
        .toList();
  }

  /** A server in a JVM with the same heap as a replica of Synod gets. */
  public ProcessBuilder java(String module, Class<?> main, String... arguments) throws IOException {
    ProcessBuilder server =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            Cluster.HEAP,
            // Hessian, which SOFAJRaft uses, reads private fields of the JDK.
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "-cp",
            String.join(File.pathSeparator, classPath(module)),
            main.getName());
    server.command().addAll(List.of(arguments));
    return server;
  }

  /** Runs a program to its end, and returns its output. Throws if its exit status is not 0. */
  public static String output(ProcessBuilder program) throws IOException, InterruptedException {
    Process process = program.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", program.command()) + " failed:\n" + output);
    }
    return output;
  }

  synchronized void deleteAtClose() {
    deletes = true;
  }

  /** Kills all processes that this JVM has started. After a failure, their logs stay. */
  @Override
  public synchronized void close() {
    List<ProcessHandle> started = ProcessHandle.current().descendants().toList();
    started.forEach(ProcessHandle::destroyForcibly);
    if (deletes) {
      ProcessHandle.current().children().forEach(child -> child.onExit().join());
      directories.forEach(Workspace::delete);
    } else {
      directories.forEach(directory -> System.err.println("data and logs are in " + directory));
    }
  }

  /** Deletes a directory with its content. */
  public static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
