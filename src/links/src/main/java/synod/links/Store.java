package synod.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A replicated store with one server on each host of its own network. No server outlives it. */
public abstract class Store implements AutoCloseable {
  /** Only a fault takes so long, also on a slow and busy machine. */
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final long RETRY_MS = 100;

  // From signal(7), for x86 and ARM.
  private static final int SIGCONT = 18;
  private static final int SIGSTOP = 19;

  private final Path directory;
  private final Network network;
  private final Map<Integer, Process> running = new ConcurrentHashMap<>();
  private final Thread lastResort = new Thread(() -> running.values().forEach(Store::kill));

  /** A blocking connection. An error reply is an exception. */
  public interface Client extends AutoCloseable {
    void put(String key, byte[] value) throws Exception;

    /** A linearizable read. A missing key has an empty value. */
    byte[] get(String key) throws Exception;

    @Override
    void close();
  }

  protected Store(Path directory, int size) throws Exception {
    this.directory = directory.toAbsolutePath();
    this.network = new Network(this.directory, size);
    Runtime.getRuntime().addShutdownHook(lastResort);
  }

  /** The command of a server. A script must end in {@code exec}. */
  protected abstract ProcessBuilder server(int host);

  /** Throws unless the server is ready to vote. */
  protected abstract void checkReady(int host) throws Exception;

  /** Asks for the leadership to move to this server. */
  protected abstract void lead(int host) throws Exception;

  /** Whether this server takes itself for the leader. */
  public abstract boolean leads(int host) throws Exception;

  /** The position in the log up to which the server has applied it. */
  public abstract long applied(int host) throws Exception;

  /** Connects to a server. Only threads of its host may call this, and use the result. */
  protected abstract Client connect(int host) throws Exception;

  public final Network network() {
    return network;
  }

  protected final Path directory() {
    return directory;
  }

  /** Starts all servers, and waits until server 1 leads and each has served a write. */
  public void start() throws Exception {
    for (int host : network.hosts()) {
      launch(host);
    }
    settle();
  }

  /** Waits until all servers vote, makes server 1 the leader, and writes through each. */
  public void settle() throws Exception {
    for (int host : network.hosts()) {
      await("server " + host + " is ready", () -> isReady(host));
    }
    makeLeader(1);
    for (int host : network.hosts()) {
      await("server " + host + " writes", () -> network.at(host, () -> writes(host)));
    }
  }

  /** Asks the server to lead, and repeats that until it does. */
  public final void makeLeader(int host) throws IOException, InterruptedException {
    await("server " + host + " leads", () -> takesOver(host));
  }

  private boolean isReady(int host) throws Exception {
    checkReady(host);
    return true;
  }

  private boolean takesOver(int host) throws Exception {
    if (!leads(host)) {
      lead(host);
    }
    return leads(host);
  }

  private boolean writes(int host) throws Exception {
    try (Client client = connect(host)) {
      client.put("ready", new byte[1]);
      return true;
    }
  }

  /** Waits until all servers have applied the log as far as server 1 has now. */
  public final void awaitAllApplied() throws Exception {
    long last = applied(1);
    for (int host : network.hosts()) {
      await("server " + host + " applies " + last, () -> applied(host) >= last);
    }
  }

  /** Starts one server, and does not wait for it. */
  public final void launch(int host) throws Exception {
    ProcessBuilder server =
        server(host)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(logFile(host).toFile()));
    running.put(host, network.at(host, server::start));
  }

  /** Stops the server's processes for this time. */
  public final void pause(int host, Duration time) throws InterruptedException {
    Process server = Objects.requireNonNull(running.get(host));
    List<ProcessHandle> all =
        Stream.concat(Stream.of(server.toHandle()), server.descendants()).toList();
    all.forEach(process -> Libc.kill((int) process.pid(), SIGSTOP));
    try {
      Thread.sleep(time.toMillis());
    } finally {
      all.forEach(process -> Libc.kill((int) process.pid(), SIGCONT));
    }
  }

  /** Sends SIGKILL, and waits for the end. */
  public final void kill(int host) {
    Process server = running.remove(host);
    if (server != null) {
      kill(server);
    }
  }

  private static void kill(Process server) {
    List<ProcessHandle> children = server.descendants().toList();
    server.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  /** Waits until a condition holds and throws nothing. Fails at once if a server has ended. */
  public final void await(String what, Callable<Boolean> condition)
      throws IOException, InterruptedException {
    Exception last = null;
    for (Stopwatch wait = new Stopwatch(); !wait.hasReached(TIMEOUT); Thread.sleep(RETRY_MS)) {
      checkAlive();
      try {
        if (condition.call()) {
          return;
        }
      } catch (Exception e) {
        last = e;
      }
    }
    throw new IOException("not within " + TIMEOUT.toSeconds() + " s: " + what, last);
  }

  /** Throws if a server has ended by itself. */
  public final void checkAlive() throws IOException {
    for (Map.Entry<Integer, Process> server : running.entrySet()) {
      if (!server.getValue().isAlive()) {
        throw new IOException("a server has ended: see " + logFile(server.getKey()));
      }
    }
  }

  /** The output of all processes that the host has had. */
  public final String log(int host) throws IOException {
    Path file = logFile(host);
    return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
  }

  private Path logFile(int host) {
    return directory.resolve("server-" + host + ".log");
  }

  @Override
  public void close() {
    network.hosts().forEach(this::kill);
    network.close();
    Runtime.getRuntime().removeShutdownHook(lastResort);
  }
}
