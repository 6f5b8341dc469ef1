package synod.benchmarks.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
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
  private final Path threads;
  private final BlockingClient control;
  private final List<RawClient> clients = new ArrayList<>();

  /** Returns the number of units, such as requests, that it has done. */
  interface Work {
    int run() throws Exception;
  }

  /** {@code micros} and {@code slots} are those of one unit of work. */
  record Cost(double units, double seconds, double micros, double slots) {
    double rate() {
      return units / seconds;
    }
  }

  Metered(String title, Servers servers) throws Exception {
    int leader = servers.leader();
    this.title = title;
    this.port = servers.port(leader);
    this.threads = Path.of("/proc/" + servers.cluster().pids().get(leader) + "/task");
    this.control = servers.open(leader);
  }

  String title() {
    return title;
  }

  /** The connection stays open until {@link #disconnectAll}. */
  RawClient connect() throws IOException {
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
    Map<Path, Long> before = nanosOfThreads();
    long began = System.nanoTime();
    double units = 0;
    do {
      units += work.run();
    } while (System.nanoTime() - began < length.toNanos());
    double seconds = (System.nanoTime() - began) / 1e9;
    long nanos =
        nanosOfThreads().entrySet().stream()
            .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
            .sum();
    return new Cost(units, seconds, nanos / 1e3 / units, (applied() - slot) / units);
  }

  /** Valkey has no slots. */
  private long applied() {
    Matcher slot = APPLIED.matcher(control.call("INFO", "paxos"));
    return slot.find() ? Long.parseLong(slot.group(1)) : 0;
  }

  /** Leaves out the compilers of the JVM, whose work would hide that of a short turn. */
  private Map<Path, Long> nanosOfThreads() throws IOException {
    Map<Path, Long> nanos = new HashMap<>();
    try (Stream<Path> all = Files.list(threads)) {
      for (Path thread : all.toList()) {
        try {
          if (!Files.readString(thread.resolve("comm")).contains("CompilerThre")) {
            String times = Files.readString(thread.resolve("schedstat"));
            nanos.put(thread, Long.parseLong(times.substring(0, times.indexOf(' '))));
          }
        } catch (NoSuchFileException ended) {
          nanos.remove(thread);
        }
      }
    }
    return nanos;
  }
}
