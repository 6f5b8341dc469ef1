package synod.benchmarks.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.benchmarks.redis.RawClient.Requests;

/** The leader of a store, with the processor time and the slots that it uses for some work. */
final class Metered {
  private static final Pattern APPLIED = Pattern.compile("(?m)^applied:(\\d+)");

  private final String title;
  private final int port;
  private final long pid;
  private final BlockingClient control;
  private final List<RawClient> clients = new ArrayList<>();

  /** Returns the number of units, such as requests, that it has done. */
  interface Work {
    int run() throws Exception;
  }

  /**
   * {@code micros} and {@code slots} are those of one unit of work.
   *
   * @param micros leaves out the compilers of the JVM, whose work would hide that of a short turn
   * @param compiling the share of the time in which those compilers ran or waited for a core
   */
  record Cost(double units, double seconds, double micros, double slots, double compiling) {
    double rate() {
      return units / seconds;
    }
  }

  private record Task(Path directory, boolean isCompiler) {}

  Metered(String title, Servers servers) throws Exception {
    int leader = servers.leader();
    this.title = title;
    this.port = servers.port(leader);
    this.pid = servers.cluster().pids().get(leader);
    this.control = servers.open(leader);
  }

  String title() {
    return title;
  }

  long pid() {
    return pid;
  }

  /** Opens a connection in RESP3. It stays open until {@link #disconnectAll}. */
  RawClient connect() throws IOException {
    RawClient client = connectInResp2();
    client.call(Requests.of("HELLO 3"));
    return client;
  }

  RawClient connectInResp2() throws IOException {
    RawClient client = new RawClient(port);
    clients.add(client);
    return client;
  }

  /** Returns when the server has noticed it. */
  void disconnectAll() throws Exception {
    for (RawClient client : clients) {
      client.close();
    }
    clients.clear();
    while (!control.call("INFO", "clients").contains("connected_clients:1\r")) {
      Thread.sleep(10);
    }
  }

  /** The cost of all these requests together. */
  Cost measure(Duration length, RawClient client, Requests requests) throws Exception {
    return measure(
        length,
        () -> {
          client.call(requests);
          return 1;
        });
  }

  /** Repeats the work for this long, and at least once. */
  Cost measure(Duration length, Work work) throws Exception {
    long slot = applied();
    Map<Task, Long> before = nanosOfThreads();
    long began = System.nanoTime();
    double units = 0;
    do {
      units += work.run();
    } while (System.nanoTime() - began < length.toNanos());
    double seconds = (System.nanoTime() - began) / 1e9;
    double serving = 0;
    double compiling = 0;
    for (Map.Entry<Task, Long> thread : nanosOfThreads().entrySet()) {
      long nanos = thread.getValue() - before.getOrDefault(thread.getKey(), 0L);
      if (thread.getKey().isCompiler()) {
        compiling += nanos / 1e9;
      } else {
        serving += nanos / 1e3;
      }
    }
    double slots = (applied() - slot) / units;
    return new Cost(units, seconds, serving / units, slots, compiling / seconds);
  }

  /** Valkey has no slots. */
  private long applied() {
    Matcher slot = APPLIED.matcher(control.call("INFO", "paxos"));
    return slot.find() ? Long.parseLong(slot.group(1)) : 0;
  }

  private Map<Task, Long> nanosOfThreads() throws IOException, InterruptedException {
    // The kernel updates the time of a thread when the thread goes to sleep.
    Thread.sleep(1);
    Map<Task, Long> nanos = new HashMap<>();
    try (Stream<Path> all = Files.list(Path.of("/proc/" + pid + "/task"))) {
      for (Path thread : all.toList()) {
        try {
          String name = Files.readString(thread.resolve("comm"));
          boolean isCompiler = name.contains("CompilerThre") || name.startsWith("Sweeper");
          String[] times = Files.readString(thread.resolve("schedstat")).split(" ", -1);
          // On a busy machine, a compiler with much work may mostly wait for a core.
          long waiting = isCompiler ? Long.parseLong(times[1]) : 0;
          nanos.put(new Task(thread, isCompiler), Long.parseLong(times[0]) + waiting);
        } catch (IOException e) {
          if (Files.exists(thread)) {
            throw e;
          }
        }
      }
    }
    return nanos;
  }
}
