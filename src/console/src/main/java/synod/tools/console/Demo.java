package synod.tools.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import synod.tools.console.cluster.ClusterStatus;
import synod.tools.console.cluster.ReplicaCommands;
import synod.tools.console.cluster.StoreComparison;
import synod.tools.console.keys.StoreWriter;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.EventStream;
import synod.tools.console.remote.Launcher;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/**
 * {@code demo}: shows in a minute that the store survives crashes of roles and of the leader. Fails
 * if an acknowledged write is missing at the end.
 */
final class Demo {
  private static final int FILL = 1000;
  private static final int RECOVERY_MS = 30_000;
  private static final int OBSERVE_MS = 2000;

  private final ClusterClient client;
  private final List<Address> replicas;
  private final Screen screen;
  private final Launcher launcher;
  private final Acknowledged acknowledged;
  private final String prefix = "demo:" + Long.toString(System.currentTimeMillis(), 36) + ":";
  private Optional<Address> killed = Optional.empty();
  private int step;

  Demo(ClusterClient client, Screen screen, Launcher launcher) {
    this.client = client;
    this.replicas = client.replicas();
    this.screen = screen;
    this.launcher = launcher;
    this.acknowledged = new Acknowledged(client);
  }

  void run() throws ConsoleCommand.Failed {
    new DemoSetup(replicas, screen, launcher).run();
    CountDownLatch ended = new CountDownLatch(1);
    Thread hook = endWithTheConsole(Thread.currentThread(), ended);
    try {
      show();
    } catch (ConsoleCommand.Failed e) {
      // The flag is cleared: what follows must not be interrupted again.
      String reason = Thread.interrupted() ? "ended early" : e.getMessage();
      tidyUp(reason);
      throw new ConsoleCommand.Failed(reason + "; the demo has removed its keys");
    } finally {
      ended.countDown();
      forget(hook);
    }
  }

  /** A signal may end the console without a key, such as when its terminal is closed. */
  private static Thread endWithTheConsole(Thread demo, CountDownLatch ended) {
    Thread hook =
        new Thread(
            () -> {
              demo.interrupt();
              try {
                ended.await(RECOVERY_MS, TimeUnit.MILLISECONDS);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "end-the-demo");
    Runtime.getRuntime().addShutdownHook(hook);
    return hook;
  }

  private static void forget(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // It runs.
    }
  }

  private void show() throws ConsoleCommand.Failed {
    fillStore();
    useEveryReplica();
    try (DemoWriters writers = new DemoWriters(replicas, prefix + "load:")) {
      crashRoles(writers);
      killLeader(writers);
      acknowledged.putAll(writers.finish());
    }
    begin("Compare all " + replicas.size() + " stores, slot by slot, and read each whole");
    new StoreComparison(replicas, screen).run();
    countWrites();
  }

  /** Starts the replica that was killed, and removes all keys of this demo. */
  private void tidyUp(String reason) throws ConsoleCommand.Failed {
    screen.print("");
    screen.print(reason + ": removes the keys of the demo ...");
    try {
      if (killed.isPresent()) {
        launcher.run("start", killed.get());
      }
      removeKeys();
    } catch (ConsoleCommand.Failed e) {
      throw new ConsoleCommand.Failed(
          reason + "; keys that begin with " + prefix + " may be left: " + e.getMessage());
    }
  }

  private void removeKeys() throws ConsoleCommand.Failed {
    try (StoreWriter store = new StoreWriter(client)) {
      store.scan(prefix, store::delete);
    }
  }

  private boolean isHealthy() {
    return DemoSetup.isReady(ClusterStatus.query(replicas), replicas);
  }

  private void begin(String text) throws ConsoleCommand.Failed {
    Await.failIfInterrupted("interrupted");
    screen.print("");
    screen.print(screen.style().good(++step + ". " + text));
  }

  private void fillStore() throws ConsoleCommand.Failed {
    begin("Fill the store: " + FILL + " puts, through each replica in turn");
    for (int i = 0; i < FILL; i++) {
      put(replicas.get(i % replicas.size()), prefix + "fill:" + i, "value " + i);
    }
    screen.print("   " + FILL + " acknowledged");
  }

  private void put(Address replica, String key, String value) throws ConsoleCommand.Failed {
    Await.failIfInterrupted("interrupted");
    client.callReplica(replica, "SET", key, value);
    acknowledged.put(key, value);
  }

  private void useEveryReplica() throws ConsoleCommand.Failed {
    begin("Any replica serves: put at one, get at the next, delete at a third");
    for (int i = 0; i < replicas.size(); i++) {
      Address first = replicas.get(i);
      Address second = replicas.get((i + 1) % replicas.size());
      Address third = replicas.get((i + 2) % replicas.size());
      String key = prefix + "tour:" + i;
      put(first, key, "from " + first.id());
      String value = client.callReplica(second, "GET", key).text();
      client.callReplica(third, "DEL", key);
      acknowledged.delete(key);
      boolean deleted = client.callReplica(first, "GET", key) instanceof RespReply.Nil;
      screen.print(
          String.format(
              Locale.ROOT,
              "   put at %d; get at %d: '%s'; delete at %d; get at %d: %s",
              first.id(),
              second.id(),
              value,
              third.id(),
              first.id(),
              deleted ? "gone" : "STILL THERE"));
    }
  }

  private void crashRoles(DemoWriters writers) throws ConsoleCommand.Failed {
    begin("Crash each role of the leader under load: its supervisor restarts it");
    String row = "   %-8s  %-21s  %-8s  %6s  %7s  %11s";
    screen.print(
        String.format(
            Locale.ROOT, row, "role", "state", "leader", "puts", "refused", "longest gap"));
    for (String role : ReplicaCommands.ROLES) {
      ClusterStatus before = ClusterStatus.query(replicas);
      Address leader = client.find(String.valueOf(before.leader().orElse(0)));
      int puts = writers.acknowledged();
      int refused = writers.refused();
      writers.takeLongestGapMs();
      client.callReplica(leader, "SYNOD", "CRASH", role);
      await(OBSERVE_MS, () -> false);
      ClusterStatus after = ClusterStatus.query(replicas);
      screen.print(
          String.format(
              Locale.ROOT,
              row,
              role,
              after.field(leader.id(), "role." + role),
              (after.leader().equals(before.leader()) ? "still " : "now ")
                  + after.leader().map(String::valueOf).orElse("none"),
              writers.acknowledged() - puts,
              writers.refused() - refused,
              writers.takeLongestGapMs() + " ms"));
    }
  }

  private void killLeader(DemoWriters writers) throws ConsoleCommand.Failed {
    Address leader = client.find(String.valueOf(ClusterStatus.query(replicas).leader().orElse(0)));
    List<Address> others = replicas.stream().filter(r -> !r.equals(leader)).toList();
    begin("Kill the leader, replica " + leader.id() + ": the others elect another");
    int puts = writers.acknowledged();
    writers.takeLongestGapMs();
    ElectionStory story = new ElectionStory();
    EventStream events =
        new EventStream(
            others,
            (id, event) -> story.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), id, event));
    try (events) {
      killed = Optional.of(leader);
      launcher.run("kill", leader);
      await(RECOVERY_MS, () -> ClusterStatus.query(others).leader().isPresent());
      await(OBSERVE_MS, () -> false);
    }
    story.lines().forEach(line -> screen.print("   " + line));
    screen.print(
        String.format(
            Locale.ROOT,
            "   replica %s leads; %d puts since, longest gap %d ms",
            ClusterStatus.query(others).leader().map(String::valueOf).orElse("none"),
            writers.acknowledged() - puts,
            writers.takeLongestGapMs()));
    begin("Start it again: it catches up");
    launcher.run("start", leader);
    killed = Optional.empty();
    await(RECOVERY_MS, this::isHealthy);
  }

  private void countWrites() throws ConsoleCommand.Failed {
    begin("Count the acknowledged writes that are in the store");
    List<String> missing = acknowledged.missing();
    int count = acknowledged.size();
    screen.print(
        String.format(
            Locale.ROOT,
            "   acknowledged %d, there %d, missing %d",
            count,
            count - missing.size(),
            missing.size()));
    if (!missing.isEmpty()) {
      throw new ConsoleCommand.Failed(
          "not as acknowledged: " + missing.stream().limit(10).toList());
    }
    removeKeys();
    screen.print("   no acknowledged write was lost; the demo has removed its keys");
  }

  /** Waits until a condition holds, or until the time is over. */
  private static void await(int timeoutMs, BooleanSupplier condition) throws ConsoleCommand.Failed {
    if (!new Await(Duration.ofMillis(timeoutMs), 50).until(condition::getAsBoolean)) {
      Await.failIfInterrupted("interrupted");
    }
  }

  /** The writes that the store has acknowledged: keys with their values, and deleted keys. */
  private static final class Acknowledged {
    private static final int KEYS_PER_REQUEST = 200;

    private final ClusterClient client;
    private final Map<String, String> values = new TreeMap<>();
    private final List<String> deleted = new ArrayList<>();

    private Acknowledged(ClusterClient client) {
      this.client = client;
    }

    private void put(String key, String value) {
      values.put(key, value);
    }

    private void putAll(Map<String, String> written) {
      values.putAll(written);
    }

    private void delete(String key) {
      values.remove(key);
      deleted.add(key);
    }

    private int size() {
      return values.size();
    }

    /** Reads all keys, through each replica in turn, and returns those with a wrong value. */
    private List<String> missing() throws ConsoleCommand.Failed {
      List<String> missing = new ArrayList<>();
      int turn = 0;
      for (List<String> keys : requests()) {
        Address replica = client.replicas().get(turn++ % client.replicas().size());
        List<RespReply> found = client.callReplica(replica, request("MGET", keys)).items();
        for (int i = 0; i < keys.size(); i++) {
          String value = values.get(keys.get(i));
          RespReply expected = value == null ? new RespReply.Nil() : new RespReply.Text(value);
          if (i >= found.size() || !expected.equals(found.get(i))) {
            missing.add(keys.get(i));
          }
        }
      }
      return missing;
    }

    /** All keys, divided into requests. */
    private List<List<String>> requests() {
      List<String> keys = new ArrayList<>(values.keySet());
      keys.addAll(deleted);
      List<List<String>> requests = new ArrayList<>();
      for (int from = 0; from < keys.size(); from += KEYS_PER_REQUEST) {
        requests.add(keys.subList(from, Math.min(keys.size(), from + KEYS_PER_REQUEST)));
      }
      return requests;
    }

    private static String[] request(String name, List<String> keys) {
      List<String> arguments = new ArrayList<>(List.of(name));
      arguments.addAll(keys);
      return arguments.toArray(String[]::new);
    }
  }
}
