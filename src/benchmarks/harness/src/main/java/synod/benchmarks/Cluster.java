package synod.benchmarks;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** The server processes of one store. Each server keeps its data when it is started again. */
public final class Cluster {
  public static final int SIZE = 5;
  public static final List<Integer> ALL = IntStream.range(0, SIZE).boxed().toList();
  public static final String HEAP = "-Xmx512m";

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final long RETRY_MS = 20;

  private final Path directory;
  private final List<ProcessBuilder> servers;
  private final Placement network;
  private final Map<Integer, Process> running = new TreeMap<>();

  /** A script among the servers must end in {@code exec}, so that its process is the server. */
  public Cluster(Path directory, List<ProcessBuilder> servers, Placement network) {
    this.directory = directory;
    this.servers = List.copyOf(servers);
    this.network = network;
  }

  public void start() throws Exception {
    for (int server = 0; server < servers.size(); server++) {
      start(server);
    }
  }

  public void start(int server) throws Exception {
    ProcessBuilder program =
        servers
            .get(server)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(log(server).toFile()));
    running.put(server, network.at(server, program::start));
  }

  /** Sends SIGKILL, and waits for the end. */
  public void kill(int server) {
    Process process = running.remove(server);
    if (process != null) {
      // A script that is still starting its server has children, which write to the directory.
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly().onExit().join();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  public void kill() {
    List.copyOf(running.keySet()).forEach(this::kill);
  }

  /** Stops all servers gracefully. */
  public void stop() {
    running.values().forEach(Process::destroy);
    running.values().forEach(process -> process.onExit().join());
    running.clear();
  }

  public ResourceUsage usage() throws IOException {
    checkAlive();
    return ResourceUsage.of(pids());
  }

  /** The process ids of the running servers. */
  public List<Long> pids() {
    return running.values().stream().map(Process::pid).toList();
  }

  /** The greatest resident size that one of the running servers has had. */
  public double peakResidentMb() throws IOException {
    checkAlive();
    double peak = 0;
    for (Process server : running.values()) {
      peak = Math.max(peak, ResourceUsage.peakResidentMb(server.pid()));
    }
    return peak;
  }

  /** Repeats an attempt until it throws nothing. Gives up at once if a server has ended. */
  public <T> T await(Callable<T> attempt) throws IOException, InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      checkAlive();
      try {
        return attempt.call();
      } catch (Exception e) {
        if (System.nanoTime() > end) {
          throw new IOException("the servers in " + directory + " do not answer", e);
        }
        Thread.sleep(RETRY_MS);
      }
    }
  }

  private void checkAlive() throws IOException {
    for (Map.Entry<Integer, Process> server : running.entrySet()) {
      if (!server.getValue().isAlive()) {
        throw new IOException("a server has ended: see " + log(server.getKey()));
      }
    }
  }

  private Path log(int server) {
    return directory.resolve("server-" + server + ".log");
  }
}
