package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Libraries clear a backlog in one script, with the default settings and without an election. A
 * script of the test writes each backlog: the libraries would take minutes for it. {@code
 * -Dbacklog.entries=1000000} gives all backlogs that size. Laravel's jobs are then shortened,
 * unless {@code -Dbacklog.heap=GIB} gives each replica more than 2 GiB.
 */
@Tag("full")
@Tag("limits")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BacklogsIT {
  private static final int TIMEOUT_MS = 180_000;
  private static final int FIRST = 1_000_000;
  private static final int PART = 50_000;
  private static final int HEAP_GIB = Integer.getInteger("backlog.heap", 2);

  private final Processes processes =
      new Processes("-Xms" + HEAP_GIB + "g", "-Xmx" + HEAP_GIB + "g");
  private Path directory;
  private int leader;
  private List<String> ballots;

  /** The libraries are at a follower, which hears last of a slot. */
  private int port;

  private Jedis jedis;

  @BeforeAll
  void start(@TempDir Path home) {
    directory = home;
    processes.startThree(home);
    leader = processes.awaitLeader(Processes.THREE);
    port = processes.clientPort(processes.others(leader).get(0));
    jedis = new Jedis("127.0.0.1", processes.clientPort(leader), TIMEOUT_MS);
    // On a busy machine the first script loads classes for longer than a leader may be silent.
    repeat(1000, "redis.call('zadd', 'warm', i, struct.pack('L', i))", "");
    ballots = ballots();
  }

  /** Each replica answers once it has applied all slots. */
  private List<String> ballots() {
    return processes.ids().stream()
        .map(id -> {
          try (Jedis at = new Jedis("127.0.0.1", processes.clientPort(id), TIMEOUT_MS)) {
            at.dbSize();
          }
          return processes.fields(id, "STATUS").get("ballot");
        })
        .toList();
  }

  @AfterEach
  void theBallotHasStayed() {
    jedis.flushAll();
    List<String> before = ballots;
    ballots = ballots();
    assertEquals(before, ballots, processes::lastLines);
  }

  @AfterAll
  void stop() {
    jedis.close();
    processes.close();
  }

  /**
   * Runs the statements for so many numbers {@code i} of seven digits, and waits for all replicas.
   * {@code ARGV[3]} is the argument.
   */
  private void repeat(int times, String statements, String argument) {
    String script = "for i = tonumber(ARGV[1]), tonumber(ARGV[2]) do " + statements + " end";
    for (int from = FIRST; from < FIRST + times; from += PART) {
      jedis.eval(script, 0, "" + from, "" + (Math.min(FIRST + times, from + PART) - 1), argument);
    }
    ballots();
  }

  // ---------------------------------------------------------------- libraries

  private static int entries(int usual) {
    return Integer.getInteger("backlog.entries", usual);
  }

  @Test
  void bullMqRemovesItsFinishedJobs() throws Exception {
    Path program = Programs.withNodePackages("queues").resolve("backlog.mjs");
    repeat(
        entries(45_000),
        "redis.call('hset', 'bull:jobs:old' .. i, 'name', 'job') "
            + "redis.call('zadd', 'bull:jobs:completed', i, 'old' .. i)",
        "");

    // On a slow machine, the job's lock expires during a trial, and BullMQ repeats the job.
    int timeoutSeconds = Math.max(180, entries(0) / 1000);
    Programs.finish(
        Programs.launch(directory, "node", program.toString(), "" + port), timeoutSeconds);

    assertEquals(1000, jedis.zcard("bull:jobs:completed"));
    assertEquals(999, jedis.keys("bull:jobs:old*").size());
  }

  @Test
  void laravelQueuesAllJobsThatAreDue() {
    int jobs = entries(100_000);
    boolean haveAllFields = jobs <= 100_000 || HEAP_GIB > 2;
    Programs.needPhp("Illuminate/Redis", "php-illuminate-redis");
    String program = Programs.SOURCES.resolve("queues/backlog.php").toString();
    Programs.run(directory, "php", program, "" + port, "later");
    String job = jedis.zrange("queues:default:delayed", 0, 0).get(0);
    repeat(
        jobs,
        "redis.call('zadd', 'queues:default:delayed', i, '{\"n\":' .. i .. ',' .. ARGV[3])",
        haveAllFields ? job.substring(1) : "\"job\":\"Mail\",\"attempts\":0}");

    assertEquals("Mail", Programs.run(directory, "php", program, "" + port, "pop"));

    assertEquals(jobs, jedis.llen("queues:default"));
    assertEquals(0, jedis.zcard("queues:default:delayed"));
  }

  @Test
  @SuppressWarnings("deprecation") // its successor is in no free edition
  void redissonDeliversTheItemsThatAreDueBehindLaterOnes() {
    int later = entries(55_000);
    String add =
        "local id = ARGV[3] .. i local item = struct.pack('Bc0Lc0', #id, id, #id, id) "
            + "redis.call('zadd', 'redisson_delay_queue_timeout:{items}', %s, item) "
            + "redis.call('rpush', 'redisson_delay_queue:{items}', item)";
    repeat(later, add.formatted("9e12"), "later");
    repeat(100, add.formatted("i"), "due");

    RedissonClient redisson = LibraryClients.redisson(port);
    try {
      redisson.getDelayedQueue(redisson.getQueue("items"));
      Await.until("the items arrive", () -> jedis.llen("items") == 100, processes::lastLines);
    } finally {
      redisson.shutdown(0, 5, TimeUnit.SECONDS);
    }

    assertEquals("due" + FIRST, jedis.lindex("items", 0));
    assertEquals(later, jedis.llen("redisson_delay_queue:{items}"));
  }

  /** The followers begin the slot when the leader has ended it, and need their links for that. */
  @Test
  void aSlotMayLastLongerThanTheTimeoutOfALink() {
    String script = "for i = 1, 4e8 do end return redis.call('incr', 'runs')";

    assertEquals(1L, jedis.eval(script));
    assertEquals(2L, jedis.incr("runs"));
  }

  // ---------------------------------------------------------------- limits

  @Test
  void anOperatorLearnsWhichLimitAScriptHasMetAndRaisesIt() {
    String hash = jedis.scriptLoad("for i = 1, 1.1e8 do end return 1");

    setSteps(1_000_000); // its trial has a hundred times as many
    try {
      assertThrows(JedisDataException.class, () -> jedis.evalsha(hash));
    } finally {
      setSteps(25_000_000);
    }

    String line = "the script " + hash + " has met the limit commands.max-steps";
    Await.until(line, () -> !processes.told(leader, line).isEmpty(), processes::lastLines);
    assertHas(
        "last_script_limit:script=" + hash + ",setting=commands.max-steps\r",
        processes.call(leader, "INFO", "stats"));
    assertHas(
        "script=\"" + hash + "\",setting=\"commands.max-steps\"} 1\n",
        processes.synod(leader, "METRICS"));
    assertEquals(1L, jedis.evalsha(hash));
  }

  @Test
  void aLoopThatCallsCommandsWithoutEndIsEndedWithoutAnElection() {
    String script = "while true do redis.call('exists', 'flag') end";

    setSteps(2_500_000); // it runs a hundred times as many
    try {
      String error = assertThrows(JedisDataException.class, () -> jedis.eval(script)).getMessage();

      assertTrue(error.endsWith("(commands.max-steps)"), error);
    } finally {
      setSteps(25_000_000);
    }
  }

  private void setSteps(long steps) {
    processes
        .ids()
        .forEach(id -> processes.call(id, "CONFIG", "SET", "commands.max-steps", "" + steps));
  }

  private static void assertHas(String part, Object reply) {
    String text = new String((byte[]) reply, UTF_8);
    assertTrue(text.contains(part), text);
  }
}
