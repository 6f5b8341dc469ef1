package synod.benchmarks.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import synod.benchmarks.Benchmark;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Workspace;

/**
 * Clients come and go at three replicas with TLS, and use each name only once. The certificates are
 * renewed after a third of the time. It fails if a resource still grows in the second half.
 */
final class Churn implements Benchmark {
  private static final int REPLICAS = 3;
  private static final int SAMPLES = 24;
  private static final int CLIENTS_PER_SECOND = 8;
  private static final int KEYS_PER_CLIENT = 40;
  private static final int LOGINS = 30;
  private static final String VALUE = "v".repeat(2_000);

  /** The last quarter's peak may be this many times that of the third quarter. */
  private static final double MAX_GROWTH = 1.1;

  private long clients;

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    var layout =
        new SynodStore.Layout(Placement.LOOPBACK, true, REPLICAS, "-Xmx256m " + Footprint.OPTION);
    SynodStore store = new SynodStore(workspace, workspace.own(), layout);
    store.start();
    Duration interval = options.turn(1_800).dividedBy(SAMPLES);
    MarkdownTable table = MarkdownTable.print("seconds, clients", Footprint.COLUMNS);
    List<List<Double>> samples = new ArrayList<>();
    long begin = System.nanoTime();
    for (int sample = 1; sample <= SAMPLES; sample++) {
      serveUntil(store, begin + interval.toNanos() * sample);
      if (sample == SAMPLES / 3) {
        store.renewCertificates();
      }
      samples.add(Footprint.largest(store));
      table.row(
          interval.multipliedBy(sample).toSeconds() + ", " + clients, samples.get(sample - 1));
    }
    List<Double> growth =
        IntStream.range(0, Footprint.COLUMNS.size())
            .mapToObj(column -> peak(samples, 3, column) / peak(samples, 2, column))
            .toList();
    table.row("peak of the last quarter / of the third", growth);
    measureLogins(store);
    if (growth.stream().anyMatch(ratio -> ratio > MAX_GROWTH)) {
      throw new IllegalStateException(
          "a resource still grows; the log and the history need about ten minutes to fill");
    }
  }

  private static double peak(List<List<Double>> samples, int quarter, int column) {
    return samples.subList(quarter * SAMPLES / 4, (quarter + 1) * SAMPLES / 4).stream()
        .mapToDouble(sample -> sample.get(column))
        .max()
        .orElseThrow();
  }

  private void serveUntil(SynodStore store, long end) throws Exception {
    for (long next = System.nanoTime(); System.nanoTime() < end; clients++) {
      try (BlockingClient client = store.open((int) (clients % REPLICAS))) {
        visit(client, "client" + clients);
      }
      next += TimeUnit.SECONDS.toNanos(1) / CLIENTS_PER_SECOND;
      TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
    }
  }

  /** The client leaves with a lock, a watched key and subscriptions. */
  private static void visit(BlockingClient client, String name) {
    client.send("CLIENT", "SETNAME", name);
    client.send("ACL", "SETUSER", name, "on", "nopass", "~" + name + ":*", "+@read");
    client.send("MULTI");
    for (int key = 0; key < KEYS_PER_CLIENT; key++) {
      client.send("SET", name + ":" + key, VALUE, "PX", "2000");
    }
    client.send("XADD", name + ":stream", "*", "job", name);
    client.send("XGROUP", "CREATE", name + ":stream", name, "0");
    client.send("PEXPIRE", name + ":stream", "2000");
    client.send("RPUSH", name + ":jobs", name);
    client.send("EXEC");
    client.send("BLPOP", name + ":jobs", "1");
    client.send("EVAL", "return '" + name + "'", "0");
    client.send("SYNOD", "LOCK", name + ":lock", name, "PX", "2000");
    client.send("ACL", "DELUSER", name);
    client.send("WATCH", name + ":0");
    client.send("SUBSCRIBE", name);
    client.send("PSUBSCRIBE", name + ":*");
    client.receive();
  }

  /** After a failover, each user logs in at a replica that has never checked its password. */
  private static void measureLogins(SynodStore store) throws Exception {
    for (int user = 0; user < LOGINS; user++) {
      store.call(0, "ACL", "SETUSER", "user" + user, "on", ">password" + user);
    }
    MarkdownTable table = MarkdownTable.print("a user's login at a replica", List.of("mean, ms"));
    try (BlockingClient client = store.open(1)) {
      for (String login : List.of("first", "second")) {
        long begin = System.nanoTime();
        for (int user = 0; user < LOGINS; user++) {
          client.call("AUTH", "user" + user, "password" + user);
        }
        table.row(login, List.of((System.nanoTime() - begin) / 1e6 / LOGINS));
      }
    }
  }
}
