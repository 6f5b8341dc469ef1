package synod.process.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.backup.BackupDirectory;
import synod.fixtures.Tools;
import synod.process.Await;
import synod.process.ConsoleRun;
import synod.process.Processes;
import synod.process.Writers;

/** A FLUSHALL by mistake is found with {@code backups}, and undone by the commands it prints. */
@Tag("full")
@Tag("disks")
class BackToASlotIT {
  private static final List<Integer> THREE = List.of(1, 2, 3);
  private static final int ENOUGH = 100;

  private final Processes processes = new Processes();
  @TempDir private Path directory;
  private Path backups;

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  @Test
  void theSlotBeforeAFlushComesBackForAPrefixAndAsAWhole() throws Exception {
    Tools.need("redis-cli", "redis-tools");
    backups = Files.createDirectory(directory.resolve("backups"));
    processes.startOnly(directory, THREE, "backup.directory = \"" + backups + "\"\n");
    Await.until("there is a snapshot", () -> newestBackedUpSlot() > 0, processes::lastLines);
    int leader = processes.awaitLeader(THREE);
    List<Integer> survivors = THREE.stream().filter(id -> id != leader).toList();
    int at = survivors.get(0);
    Map<String, String> orders;
    Map<String, String> beforeFlush;
    try (Writers writers = new Writers(processes, "load", THREE)) {
      awaitWrites(writers);
      writeOrders(at, "before");
      processes.process(leader).close();
      processes.awaitLeader(survivors);
      awaitWrites(writers);
      writeOrders(at, "after");
      orders = orders(at);
      beforeFlush = new TreeMap<>(writers.acknowledged());
      processes.call(at, "FLUSHALL");
      awaitWrites(writers);
      writers.end();
      assertEquals(List.of(), writers.failures());
    }
    processes.set(at, "late", "written after the mistake");
    long lateVersion = version(at, "late");
    long lateSlot = processes.status(at).applied();
    Await.until(
        "the backups have it", () -> newestBackedUpSlot() >= lateSlot, processes::lastLines);

    String found =
        run("backups", backups.toString(), "--command", "FLUSHALL", "--prefix", "order:");
    long slot = Long.parseLong(find("(?m)^slot (\\d+)", found));
    String[] then = hash(at, slot - 1);
    assertTrue(found.contains("deleted " + orders.size() + " keys"), found);

    putsBackOnlyThePrefix(find("(?m) (export .*)$", found), at, orders);

    processes.killAllAtOnce();
    String restored = restore(find("(?m) (restore .*)$", found));
    String expected = "restored slot " + then[0] + ", " + then[2] + " keys, digest " + then[3];
    assertTrue(restored.contains(expected), restored + " lacks " + expected);
    THREE.forEach(processes::start);
    processes.awaitSettled(THREE);
    assertEquals(orders, orders(leader));
    try (Jedis jedis = processes.connect(leader)) {
      assertEquals(Long.parseLong(then[2]), jedis.dbSize());
      assertEquals(
          List.copyOf(beforeFlush.values()),
          jedis.mget(beforeFlush.keySet().toArray(String[]::new)));
      assertFalse(jedis.exists("late"));
      jedis.set("late", "again");
    }
    assertTrue(version(leader, "late") > lateVersion);
  }

  private void putsBackOnlyThePrefix(String export, int at, Map<String, String> orders)
      throws IOException, InterruptedException {
    assertEquals(Map.of(), orders(at));
    Path file = directory.resolve("lost.resp");
    long keys = (Long) processes.call(at, "DBSIZE");

    run(export.replace("lost.resp", file.toString()).split(" ", -1));
    Process load =
        new ProcessBuilder("redis-cli", "-p", String.valueOf(processes.clientPort(at)), "--pipe")
            .redirectInput(file.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(load.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, load.waitFor(), output);
    assertEquals(orders, orders(at));
    assertEquals(keys + orders.size(), processes.call(at, "DBSIZE"));
    assertEquals(Optional.of("written after the mistake"), processes.get(at, "late"));
  }

  private String restore(String command) {
    String output = run(command.split(" ", -1));
    THREE.forEach(id -> processes.keep(id, processes.run().resolve("data").resolve("" + id)));
    return output;
  }

  private void awaitWrites(Writers writers) {
    long now = System.nanoTime();
    Await.until("writes go on", () -> writers.successesSince(now) > ENOUGH, processes::lastLines);
  }

  private void writeOrders(int at, String name) {
    try (Jedis jedis = processes.connect(at)) {
      jedis.set("order:" + name + ":text", name);
      jedis.hset("order:" + name + ":hash", Map.of("item", "tea", "count", "2"));
      jedis.rpush("order:" + name + ":list", "packed", "sent");
      jedis.zadd("order:" + name + ":scores", 1.5, name);
    }
  }

  /** Each key of the prefix, with its type and value in the form of {@code DUMP}. */
  private Map<String, String> orders(int at) {
    Map<String, String> dumps = new TreeMap<>();
    try (Jedis jedis = processes.connect(at)) {
      for (String key : jedis.keys("order:*")) {
        dumps.put(key, HexFormat.of().formatHex(jedis.dump(key)));
      }
    }
    return dumps;
  }

  /** Slot, chain, number of keys and digest, as the replica had them. */
  private String[] hash(int at, long slot) {
    List<?> lines = (List<?>) processes.synod(at, "HASH", String.valueOf(slot), "1");
    String[] fields = new String((byte[]) lines.get(0), StandardCharsets.UTF_8).split(" ", -1);
    assertEquals(String.valueOf(slot), fields[0]);
    return fields;
  }

  private long version(int at, String key) {
    return (Long) ((List<?>) processes.synod(at, "VERSION", key)).get(0);
  }

  private long newestBackedUpSlot() {
    return BackupDirectory.histories(backups).stream()
        .flatMap(history -> history.ranges().stream())
        .mapToLong(range -> range.last().slot())
        .max()
        .orElse(0);
  }

  private String run(String... arguments) {
    ConsoleRun run = ConsoleRun.script(processes, arguments);
    assertEquals(0, run.exitCode(), run.output());
    return run.output();
  }

  private static String find(String pattern, String output) {
    Matcher found = Pattern.compile(pattern).matcher(output);
    assertTrue(found.find(), output);
    return found.group(1);
  }
}
