package synod.process;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Relay;
import synod.process.RetryingLibraries.Client;
import synod.process.RetryingLibraries.Mode;

/**
 * Each row of docs/reference/commands.md#keep-the-library-from-repeating, in each of its modes. If
 * a row has a setting, a second client runs without it, and must repeat.
 *
 * <p>Each replica announces a relay. A program increments its key once, and the relay breaks the
 * connection in place of the reply. Then the program keeps incrementing {@code KEY:failed} or
 * {@code KEY:answered}, which shows its outcome, and that its client still works.
 */
@Tag("full")
@Tag("libraries")
@Tag("alone")
final class RetriesIT {
  /** No other reply is this number plus one, so only the first attempt loses its reply. */
  private static final long START = 1_000_000;

  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Standalone clients use this follower. */
  private static final int WITNESS = 1;

  private static final int LEADER = 2;

  private final Processes processes = new Processes();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<Client, Program> scripts = new HashMap<>();

  /** By the client port of their replica. */
  private final Map<Integer, Relay> relays = new HashMap<>();

  @TempDir private Path directory;

  @AfterEach
  void stop() throws IOException {
    threads.shutdownNow();
    scripts.values().forEach(Program::close);
    processes.close();
    for (Relay relay : relays.values()) {
      relay.close();
    }
  }

  @Test
  void aClientRepeatsOnlyWhereTheManualSaysSoAndStillFollowsTheLeader() throws IOException {
    Programs.needPythonWithRedis7();
    Map<Client, Boolean> repeats = clientsOfTheManual();
    processes.announce(port -> relays.computeIfAbsent(port, RetriesIT::startRelay).port());
    processes.startThree(directory);
    processes.makeLeader(LEADER);

    try (RetryingLibraries libraries = new RetryingLibraries(announcedPorts())) {
      for (Client client : repeats.keySet()) {
        processes.set(WITNESS, client.key(), String.valueOf(START));
        start(client, libraries);
        Await.until(client + " connects", () -> count(client, ":connected") > 0, () -> log(client));
      }
      repeats.keySet().forEach(this::awaitWrites);
      killTheLeader();
      repeats.keySet().forEach(this::awaitWrites);
      threads.shutdownNow();
    }

    assertAll(
        repeats.entrySet().stream()
            .map(each -> () -> assertOutcome(each.getKey(), each.getValue())));
  }

  /** Says for each client whether it repeats. */
  private static Map<Client, Boolean> clientsOfTheManual() throws IOException {
    Map<Client, Boolean> repeats = new LinkedHashMap<>();
    for (List<String> row :
        ManualPage.read("reference/commands.md").table("Keep the library from repeating")) {
      String setting = row.get(2).startsWith("none") ? "" : row.get(2).split("`", -1)[1];
      for (String name : row.get(1).split(", ", -1)) {
        Mode mode = Mode.valueOf(name.toUpperCase(Locale.ROOT));
        repeats.put(new Client(row.get(0), mode, ""), !setting.isEmpty());
        repeats.put(new Client(row.get(0), mode, setting), false);
      }
    }
    return repeats;
  }

  private void assertOutcome(Client client, boolean repeats) {
    long applied = count(client, "") - START;
    String outcome = count(client, ":failed") > 0 ? "failed" : "answered";
    assertEquals(
        repeats ? "applied 2, answered" : "applied 1, failed",
        "applied " + applied + ", " + outcome,
        client.toString());
  }

  private static Relay startRelay(int port) {
    try {
      Relay relay = new Relay(port);
      relay.loseReplies(bytes -> bytes.contains(":" + (START + 1) + "\r\n"));
      return relay;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Relay relayOf(int replica) {
    return relays.get(processes.clientPort(replica));
  }

  private List<Integer> announcedPorts() {
    return processes.ids().stream().map(id -> relayOf(id).port()).toList();
  }

  private void killTheLeader() throws IOException {
    processes.makeLeader(LEADER);
    processes.process(LEADER).kill();
    relayOf(LEADER).close();
    processes.awaitSettled(processes.others(LEADER));
  }

  private void awaitWrites(Client client) {
    long before = writes(client);
    Await.until(client + " writes", () -> writes(client) > before, () -> log(client));
  }

  private long writes(Client client) {
    return count(client, ":failed") + count(client, ":answered");
  }

  private long count(Client client, String suffix) {
    return processes.get(WITNESS, client.key() + suffix).map(Long::parseLong).orElse(0L);
  }

  private String log(Client client) {
    return scripts.containsKey(client) ? scripts.get(client).lastLines() : processes.lastLines();
  }

  private void start(Client client, RetryingLibraries libraries) throws IOException {
    switch (client.library()) {
      case "redis-py" ->
          startScript(
              client,
              Programs.PYTHON_WITH_REDIS_7,
              Programs.SOURCES.resolve("python/repeat.py").toString());
      case "ioredis", "node-redis" -> {
        Path script = Programs.withNodePackages("node").resolve("repeat.mjs");
        startScript(client, "node", script.toString(), client.library());
      }
      default -> {
        Consumer<String> increment = libraries.connect(client);
        threads.execute(() -> run(client.key(), increment));
      }
    }
  }

  private void startScript(Client client, String... program) {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(List.of(client.mode().name(), client.setting(), client.key()));
    announcedPorts().forEach(port -> command.add(String.valueOf(port)));
    scripts.put(client, Programs.launch(directory, command.toArray(String[]::new)));
  }

  private void run(String key, Consumer<String> increment) {
    while (!threads.isShutdown() && !succeeds(increment, key + ":connected")) {
      LockSupport.parkNanos(PAUSE.toNanos());
    }
    String outcome = succeeds(increment, key) ? ":answered" : ":failed";
    while (!threads.isShutdown()) {
      succeeds(increment, key + outcome);
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private static boolean succeeds(Consumer<String> increment, String key) {
    try {
      increment.accept(key);
      return true;
    } catch (RuntimeException failed) {
      System.out.println(key + ": " + failed);
      return false;
    }
  }
}
