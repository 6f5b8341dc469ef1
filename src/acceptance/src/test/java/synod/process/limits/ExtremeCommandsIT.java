package synod.process.limits;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.process.limits.Hoarders.request;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;
import synod.diagnostics.Status;
import synod.heap.Account;
import synod.paxos.Ballot;
import synod.process.Await;
import synod.process.Processes;

/**
 * Three replicas with small heaps get what would fill them many times over. None may end, none may
 * stand still until there is an election, and their states must stay equal.
 *
 * <p>{@code -Dextreme.seed=N} draws other commands, and {@code -Dextreme.rounds=N} more of each.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
@Tag("limits")
class ExtremeCommandsIT {
  private static final List<Integer> THREE = List.of(1, 2, 3);
  private static final long SEED = Long.getLong("extreme.seed", 1);
  private static final int ROUNDS = Integer.getInteger("extreme.rounds", 1);

  /** Other tests run beside this one. */
  private static final String LONG_TIMEOUTS = "liveness { suspect = 5 s, leader-timeout = 10 s }\n";

  /**
   * A trial that fills the heap slows its replica down with collections. If that replica leads, it
   * rightly hands over, and the new ballot would look like that of a stall.
   */
  private static final String NO_HAND_OVER = "ring.replace-slow-leader = off\n";

  /** Many commands run until a limit ends them, and three replicas share the processors. */
  private static final String SMALL = "links.max-message = 8 MiB\ncommands.max-steps = 5000000\n";

  private final Processes cluster = new Processes("-Xmx256m");
  private Ballot ballot = Ballot.NONE;
  private int leader;

  @BeforeAll
  void start(@TempDir Path directory) {
    cluster.startOnly(directory, THREE, LONG_TIMEOUTS + NO_HAND_OVER + SMALL);
  }

  @AfterAll
  void end() {
    cluster.close();
  }

  @BeforeEach
  void beginEmpty() throws IOException {
    leader = cluster.awaitLeader(THREE);
    send(leader, List.of(List.of("flushall")));
    ballot = cluster.status(leader).ballot();
  }

  @AfterEach
  void allAreWell() {
    assertWell("at the end");
    Await.until("equal states", this::areEqual, cluster::lastLines);
  }

  private void assertWell(String when) {
    for (int id : THREE) {
      assertTrue(cluster.process(id).isAlive(), () -> when + "\n" + cluster.lastLines());
    }
    assertEquals(ballot, cluster.status(leader).ballot(), () -> when + "\n" + cluster.lastLines());
  }

  private boolean areEqual() {
    return THREE.stream()
            .map(cluster::status)
            .map(status -> List.of(status.applied(), status.chain(), status.digest()))
            .distinct()
            .count()
        == 1;
  }

  private List<String> send(int id, List<List<String>> pipeline) throws IOException {
    return send(id, 1, pipeline);
  }

  /** Each connection sends all of its requests before the one before it has read its replies. */
  private List<String> send(int id, int connections, List<List<String>> pipeline)
      throws IOException {
    List<PipeliningClient> clients = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    try {
      for (int i = 0; i < connections; i++) {
        clients.add(new PipeliningClient(cluster.clientPort(id), pipeline));
      }
      for (PipeliningClient client : clients) {
        errors.addAll(client.errors());
      }
    } catch (IOException e) {
      throw new IOException(describe(pipeline) + "\n" + cluster.lastLines(), e);
    } finally {
      for (PipeliningClient client : clients) {
        client.close();
      }
    }
    return errors;
  }

  private static String describe(List<List<String>> pipeline) {
    List<String> arguments = pipeline.get(pipeline.size() / 2);
    return pipeline.size()
        + " times "
        + arguments.stream()
            .limit(12)
            .map(
                argument -> argument.length() > 90 ? "(" + argument.length() + " bytes)" : argument)
            .toList();
  }

  @Test
  void noCommandOfTheTableEndsOrStallsAReplica() throws IOException {
    ExtremeCommands generator = new ExtremeCommands(SEED);
    Random random = new Random(SEED);
    List<RedisCommand> commands = new ArrayList<>(RedisCommands.all());
    Collections.shuffle(commands, random);
    for (int i = 0; i < commands.size(); i++) {
      if (i % 16 == 0) {
        makeRoomAndData(random);
      }
      RedisCommand command = commands.get(i);
      List<List<String>> forms = generator.forms(command);
      for (int round = 0; round < ROUNDS; round++) {
        List<String> form = forms.get(random.nextInt(forms.size()));
        check(1 + random.nextInt(3), generator.pipeline(command.usage(), form));
      }
    }

    cluster.killAllAtOnce();
    THREE.forEach(cluster::start);
    cluster.awaitSettled(THREE);
    Await.until("equal states after a kill", this::areEqual, cluster::lastLines);
    leader = cluster.awaitLeader(THREE);
    ballot = cluster.status(leader).ballot();
  }

  /** One time in three the store is nearly full. */
  private void makeRoomAndData(Random random) throws IOException {
    send(leader, List.of(List.of("flushall")));
    boolean hasMany = random.nextBoolean();
    send(leader, ExtremeCommands.setUp(hasMany ? 5_000 : 400, hasMany ? 20 : 2_500));
    if (random.nextInt(3) == 0) {
      send(leader, growing(80));
    }
  }

  private void check(int id, List<List<String>> pipeline) throws IOException {
    String what = "seed " + SEED + ", replica " + id + ": " + describe(pipeline);
    long began = System.nanoTime();
    List<String> errors = send(id, pipeline);
    long ms = (System.nanoTime() - began) / 1_000_000;
    if (ms > 1_000) {
      System.out.println(what + " took " + ms + " ms");
    }
    assertWell(what);
    for (String error : errors) {
      assertFalse(error.contains("fault of Synod") || error.startsWith("UNKNOWN"), what + error);
    }
  }

  private static List<List<String>> growing(int mebibytes) {
    return IntStream.range(0, mebibytes)
        .mapToObj(i -> List.of("setrange", "filter:" + i, "1048575", "x"))
        .toList();
  }

  @Test
  void aPipelineThatGrowsIsRefusedAtTheLimit() throws IOException {
    for (int id : THREE) {
      assertFalse(send(id, 2, growing(400)).isEmpty());
    }

    Status.Resources resources = cluster.status(leader).resources();
    assertTrue(resources.memory() > resources.maxMemory() / 2, resources::toString);
    assertTrue(resources.memory() < resources.maxMemory() / 5 * 6, resources::toString);
  }

  /** The replies are larger than the heap, and each client reads all the time. */
  @Test
  void aCrowdReadsLargeValuesAndGetsLargeAnswers() throws IOException {
    send(leader, List.of(List.of("setrange", "a", "6000000", "x"), List.of("copy", "a", "b")));
    send(leader, growing(1));

    assertEquals(List.of(), atOnce(40, List.of("mget", "a", "b")));
    assertEquals(List.of(), atOnce(200, List.of("getex", "filter:0")));
  }

  private List<String> atOnce(int connections, List<String> request) {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<List<String>>> all = new ArrayList<>();
      for (int i = 0; i < connections; i++) {
        all.add(threads.submit(() -> send(leader, List.of(request))));
      }
      List<String> errors = new ArrayList<>();
      for (Future<List<String>> each : all) {
        errors.addAll(each.get());
      }
      return errors;
    } catch (InterruptedException | ExecutionException e) {
      throw new AssertionError(cluster.lastLines(), e);
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void longMembersCountForTheCopiesOfTheirNames() throws IOException {
    String add =
        "for i = 1, 1000 do redis.call('sadd', 'c', ARGV[1] .. i .. string.rep('j', 2092)) end";

    var pipeline = IntStream.range(10, 20).mapToObj(i -> List.of("eval", add, "0", "" + i));
    assertEquals(List.of(), send(leader, pipeline.toList()));

    assertTrue(cluster.status(leader).resources().memory() > 10_000 * 2 * 2_100);
  }

  @Test
  void aClientThatBehavesIsServedWhileAllAccountsAndTheStoreAreFull() throws IOException {
    String list = "for i = 1, 5000 do redis.call('rpush', 'list', ('x'):rep(500)) end";
    List<List<String>> data = new ArrayList<>(Collections.nCopies(4, List.of("eval", list, "0")));
    data.add(List.of("setrange", "large", "3000000", "x"));
    data.add(List.of("setrange", "medium", "30000", "x"));
    assertEquals(List.of(), send(leader, data));
    assertFalse(send(leader, growing(120)).isEmpty());

    // Results leave within a pass of the event loop, so INFO seldom sees them.
    Set<Account> unseen = EnumSet.complementOf(EnumSet.of(Account.RESULTS));
    try (Jedis jedis = cluster.connect(leader);
        Hoarders hoarders = new Hoarders(cluster.clientPort(leader))) {
      long evicted = field(jedis.info("stats"), "evicted_clients:");
      for (int round = 0; round < 12 || !unseen.isEmpty(); round++) {
        assertTrue(round < 200, unseen::toString);
        if (round % 6 == 0) {
          hoard(hoarders, round == 0);
          if (field(jedis.info("persistence"), "rdb_bgsave_in_progress:") == 0) {
            jedis.sendCommand(() -> "BGSAVE".getBytes(US_ASCII), "SCHEDULE");
          }
        }
        assertEquals(30_001, jedis.get("medium").length());
        assertEquals(1, jedis.expire("medium", 1000 + round));
        String info = jedis.info("memory");
        unseen.removeIf(each -> field(info, "account_" + each.label() + ":used=") > 0);
        assertWell("round " + round);
      }

      assertTrue(field(jedis.info("stats"), "evicted_clients:") > evicted);
    }
    try (Jedis jedis = cluster.connect(leader)) {
      Await.until(
          "all accounts are empty again",
          () -> field(jedis.info("memory"), "clients_memory:") < 10_000,
          () -> jedis.info("memory"));
    }
  }

  /** Together they ask for gigabytes, and this heap has about 32 MiB for all clients. */
  private static void hoard(Hoarders hoarders, boolean isFirst) {
    String mebibyte = "x".repeat(1 << 20);
    hoarders.deaf(4, request("lrange", "list", "0", "-1"));
    hoarders.deaf(12, request("get", "large"));
    hoarders.deaf(12, (request("get", "medium") + request("del", "none")).repeat(200));
    hoarders.deaf(4, request("getex", "filter:0").repeat(500));
    hoarders.deaf(8, request("del", mebibyte.repeat(5)).substring(0, 4 << 20));
    hoarders.deaf(4, request("subscribe", "news"));
    hoarders.deaf(4, request("subscribe", "notes"));
    hoarders.deaf(
        1,
        IntStream.range(0, 9000)
            .mapToObj(i -> request("subscribe", i + "c".repeat(3500)))
            .collect(joining()));
    if (isFirst) {
      hoarders.busy(1, i -> request("publish", "notes", "x".repeat(100_000)));
      hoarders.flooding(2, request("get", "filter:1").repeat(1000));
      hoarders.busy(8, i -> request("publish", "news", mebibyte));
      hoarders.busy(
          1,
          i ->
              i % 2 == 0
                  ? request("del", "filter:" + (2 + i / 2 % 60))
                  : request("setrange", "filter:" + (2 + i / 2 % 60), "1048575", "x"));
    }
  }

  private static long field(String info, String name) {
    Matcher number = Pattern.compile("(?m)^" + name + "(\\d+)").matcher(info);
    assertTrue(number.find(), info);
    return Long.parseLong(number.group(1));
  }

  @Test
  void aTransactionThatNoLinkCarriesIsRefused() throws IOException {
    List<List<String>> pipeline = new ArrayList<>();
    for (int start = 0; start < 16_000; start += 4_000) {
      List<String> watch = new ArrayList<>(List.of("watch"));
      IntStream.range(start, start + 4_000).forEach(i -> watch.add("k".repeat(620) + i));
      pipeline.add(watch);
    }
    pipeline.addAll(List.of(List.of("multi"), List.of("set", "a", "1"), List.of("exec")));

    List<String> errors = send(leader, pipeline);

    assertEquals(1, errors.size(), errors::toString);
    assertTrue(errors.get(0).matches("ERR the command takes .*links.max-message.*"), errors.get(0));
    assertEquals("OK", cluster.set(leader, "b", "1"));
  }
}
