package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.exceptions.JedisDataException;
import synod.fixtures.RedisServer;
import synod.fixtures.Relay;
import synod.testing.TestStore;
import synod.tools.console.remote.RespReply;
import synod.tools.transfer.copy.ImportSource;

/** {@code import --follow} with real servers as sources. */
@Tag("full")
@Tag("tools")
final class FollowingTest {
  private static final double SOME_SECONDS = 60;
  private static final String CHANGES =
      """
      INCR counter; INCRBYFLOAT float 0.1; APPEND text more; SETRANGE text 2 x; SETBIT bits 70 1
      SETEX a 9000 1; SET b 1 PX 9000000; SET b 2 KEEPTTL; SET c EX; EXPIRE c 9000; SET d 1 EX 9000
      PERSIST d; GETEX text EX 9000; RENAME a renamed; COPY b copied DB 4; MOVE c 5; DEL old
      SET near 1 EXAT 7000000000; EXPIRE near 9000 LT; SETEX up 9000 1; EXPIREAT up 7000000000 GT
      SET far 1 EXAT 253402300799; HSET hash a 1 b 2; HINCRBYFLOAT hash a 0.5; PEXPIRE hash 9000000
      SADD set a b c d; SPOP set 2; ZADD sorted 0.1 a 2 b; BZPOPMAX sorted 1; RPUSH list 3 1 2
      BLMOVE list other LEFT LEFT 1; SORT list STORE ordered; PFADD visitors a b; PFCOUNT visitors
      GEOADD places 13.4 52.5 berlin; PUBLISH news hello
      XADD jobs MAXLEN ~ 100 LIMIT 10 * LIMIT 1; XADD jobs * a 2; XADD jobs * a 3
      XGROUP CREATE jobs workers 0; XREADGROUP GROUP workers ann COUNT 2 STREAMS jobs >
      XAUTOCLAIM jobs workers bob 0 0 COUNT 1; XREADGROUP GROUP workers ann STREAMS jobs 0
      XTRIM jobs MAXLEN 2
      EVAL redis.call('SET',KEYS[1],redis.call('TIME')[2],'EX',9000) 1 scripted
      MULTI; INCR counter; SELECT 2; SET there 1 EX 9000; EXEC; SELECT 6; SET x 1; FLUSHDB
      SELECT 0; SWAPDB 0 7; SET swapped 1
      """;

  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  @TempDir Path directory;
  private TestStore cluster;
  private Jedis store;
  private Jedis redis;
  private Relay link;
  private int sourcePort;

  @BeforeEach
  void connect() {
    cluster = keep(TestStore.start(1));
    store = keep(new Jedis("127.0.0.1", cluster.port(1), 60_000));
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"redis-server, no", "redis-server, yes", "valkey-server, yes"})
  void followsEachKindOfChange(String program, String diskless) throws Exception {
    startSource(program, "--repl-diskless-sync " + diskless);
    run(
        redis,
        "SET counter 5; SET old 1 EX 9000; SET stays 1 EX 9000; SELECT 3; SET k v; SELECT 0");
    RunningImport first = follow("").await("caught up");

    run(redis, CHANGES);
    redis.restore("restored", 9_000_000, redis.dump("swapped"));
    redis.functionLoad("#!lua name=lib\nredis.register_function('f', function() return 7 end)");
    first.await(() -> !store.functionList().isEmpty());
    follow("--finish").succeeds();

    first.failsWith("another import has");
    assertFalse(first.output().contains("not applied"), first::output);
    run(redis, "SELECT 7; DEL visitors"); // Redis has cached the count in it
    run(store, "SELECT 7; DEL visitors");
    assertEquals(contents(redis), contents(store));
  }

  @Test
  void takesTheWritesOfRedis8AsTheyAre() throws Exception {
    startSource(RedisServer.REDIS_8, "");
    RunningImport running = follow("").await("caught up");

    run(
        redis,
        """
        SET a old; SET a new IFDNE 0000000000000000; MSET x abc y abd; BITOP DIFF b x y
        HSETEX c FIELDS 1 f v EX 9000; ZADD z 5 m; ZUNIONSTORE u 2 z z AGGREGATE COUNT
        XADD s 1 a 1; XADD s 2 a 1; XADD s 3 a 1; XADD s 4 a 1; XGROUP CREATE s g 0
        XREADGROUP GROUP g ann STREAMS s >; XACKDEL s g ACKED IDS 1 4; XDELEX s DELREF IDS 1 3
        XTRIM s MAXLEN 1 DELREF; XADD once IDMP producer 1 * a 1; XCFGSET once IDMP-DURATION 50
        """);
    RunningImport finish = follow("--finish");

    finish.succeeds();
    String output = running.output() + finish.output();
    assertTrue(output.contains("copied again: 0") && !output.contains("not applied"), output);
    assertEquals(contents(redis), contents(store));
  }

  @Test
  void keepsNoOutdatedCopyOfAKeyThatItCanNoLongerCopy() throws Exception {
    startSource(RedisServer.REDIS_8, "");
    run(redis, "SET stays 1; SET changed 1");
    follow("").await("caught up");

    run(redis, "ARSET array 0 x; RENAME array changed");

    follow("--finish").failsWith("type array 1 changed");
    assertEquals(Set.of("stays"), store.keys("*"));
  }

  @Test
  void raisesNoAlarmForKeysThatTheSourceEvictsWhileTheyAreCompared() throws Exception {
    startSource("redis-server", "--maxmemory 1gb --maxmemory-policy allkeys-random");
    run(redis, "CONFIG SET maxmemory-eviction-tenacity 100; DEBUG POPULATE 600 key 5000");
    AtomicInteger reads = new AtomicInteger();
    link.beforeEachRequest(bytes -> {
      if (bytes.contains("DUMP\r\n$") && bytes.contains("key:") && reads.incrementAndGet() == 1) {
        run(redis, "CONFIG SET maxmemory 3mb; CONFIG SET maxmemory 1gb");
      }
    });

    RunningImport finish = follow("--finish").await("evicts keys when it is full");

    finish.succeeds();
    assertTrue(finish.output().contains("copied again: 0"), finish::output);
    assertTrue(store.dbSize() > 0 && store.dbSize() < 600, finish::output);
    assertEquals(redis.keys("*"), store.keys("*"));
  }

  /** Times of expiry count only by their size: the test may run at any second. */
  private static String contents(Jedis server) {
    return MovingTest.allContents(server).toString().replaceAll("(until \\d{2})\\d+", "$1");
  }

  @Test
  void onlyTheSourceLetsKeysAndFieldsExpireUntilTheEnd() throws Exception {
    startSource("valkey-server", "");
    run(redis, "SET copied 1; HSET old a 1 b 1; HPEXPIRE old 9000000 FIELDS 1 b");
    RunningImport running = follow("").await("caught up");
    // The times pass at once, but the source sends no DEL: to the store, it is a late source.
    run(redis, "DEBUG SET-ACTIVE-EXPIRE 0");
    run(redis, "MULTI; SET session 1 PX 1; HSETEX h PX 1 FIELDS 1 f 1; SET end 1 PX 1");
    // Else the reads of the comparison would make the source delete them.
    run(redis, "CLIENT PAUSE 600000 WRITE; EXEC");
    running.await(() -> store.exists("session") && store.hexists("h", "f") && store.exists("end"));
    redis.clientUnpause();
    run(redis, "SET sliding 1 PX 9000000; MSETEX 2 m 1 n 2 EX 9000; HSETEX g EX 9000 FIELDS 1 f 1");
    redis.restore("new", 0, redis.dump("old"));
    follow("--finish").succeeds();

    running.await(() -> store.pttl("end") == -2 && store.pttl("session") == -2);
    assertFalse(store.hexists("h", "f"));
    for (String key : List.of("sliding", "m", "n")) {
      assertEquals(redis.ttl(key), store.ttl(key), SOME_SECONDS);
    }
    for (String field : List.of("old FIELDS 1 b", "new FIELDS 1 b", "g FIELDS 1 f")) {
      assertEquals(secondsLeft(redis, field), secondsLeft(store, field), SOME_SECONDS);
    }
  }

  private static long secondsLeft(Jedis server, String arguments) {
    return (Long) ((List<?>) run(server, "HTTL " + arguments)).get(0);
  }

  @Test
  void appliesNothingTwiceWhenRepliesOfTheStoreAreLost() throws Exception {
    startSource("redis-server", "");
    Relay toStore = keep(new Relay(cluster.port(1)));
    RunningImport running =
        keep(new RunningImport(toStore.port(), line -> {}, command(""))).await("caught up");
    AtomicInteger sent = new AtomicInteger();
    toStore.loseRepliesTo(bytes -> bytes.contains("RPUSH") && sent.incrementAndGet() % 2 == 1);

    run(redis, "SELECT 2; RPUSH list a");
    store.select(2);
    running.await(() -> store.exists("list") && sent.get() == 2);
    link.cut();
    run(redis, "RPUSH list b");
    link.heal();
    running.await(() -> store.llen("list") > 1 && sent.get() == 4);
    follow("--finish").succeeds();

    assertEquals(List.of("a", "b"), store.lrange("list", 0, -1));
    assertTrue(running.output().contains("continuing at offset"), running::output);
  }

  @Test
  void copiesAgainWhenTheBacklogHasRunOutUnlessTheSourceIsEmpty() throws Exception {
    startSource("redis-server", "--repl-backlog-size 16384");
    run(redis, "SET gone 1; SET stays 1 EX 9000");
    run(store, "SELECT 5; SET own 1; SELECT 0");
    RunningImport running = follow("").await("caught up");
    link.cut();
    redis.del("gone");
    overflowBacklog(running);
    link.heal();
    running.await(() -> store.exists("large"));
    running.await(() -> running.output().split("caught up", -1).length > 2);
    assertEquals("1", store.get("stays"));
    assertFalse(store.exists("gone"));

    link.cut();
    overflowBacklog(running);
    redis.flushAll();
    link.heal();
    running.failsWith("copying again", "lost most of its keys", "and delete 2 of them");
    link.cut();
    follow("--abandon").succeeds();
    assertEquals(Set.of("large", "stays"), store.keys("*"));
    assertTrue(store.ttl("stays") <= 9000);
    assertEquals("1", run(store, "SELECT 5; EXISTS own").toString());
  }

  @Test
  void aSourceThatHasLostItsDataReplacesTheOnlyCopyOnlyWithANewConsent() throws Exception {
    startSource("redis-server", "");
    run(redis, "MSET a 1 b 1");
    RunningImport running = follow("--delete --yes").await("caught up");
    link.cut();
    run(redis, "DEBUG CHANGE-REPL-ID; FLUSHALL; MSET a 0 b 0 heartbeat 1");
    link.heal();

    running.failsWith("has lost its history", "Nothing was replaced");
    follow("--finish").failsWith("has lost its history", "--abandon");
    assertEquals(List.of("1", "1"), store.mget("a", "b"));
    JedisDataException refused = assertThrows(JedisDataException.class, () -> store.incr("a"));
    assertTrue(refused.getMessage().matches("IMPORTING .*--abandon.*"), refused::getMessage);

    follow("--finish --delete --yes").succeeds();
    assertEquals(1, store.incr("a"));
    follow("--finish").failsWith("the store has 3 keys");
  }

  @Test
  void keepsWhatArrivesOnDiskWhileTheStoreIsSlow() throws Exception {
    startSource("redis-server", "--repl-backlog-size 16384");
    redis.configSet("client-output-buffer-limit", "replica 1mb 0 0");
    Consumer<String> stall =
        line -> {
          for (int i = 0; i < 100 && line.contains("copying 127"); i++) {
            redis.set("large", i + "x".repeat(200_000));
            awaitSent();
          }
        };

    String command = "import 127.0.0.1:" + sourcePort + " --follow --finish";
    RunningImport running = keep(new RunningImport(cluster.port(1), stall, command));

    running.succeeds();
    assertTrue(redis.info("stats").contains("sync_full:1\r"), running::output);
    assertTrue(store.get("large").startsWith("99x"));
  }

  /** Until the source keeps less than 100,000 bytes for its replica. */
  private void awaitSent() {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (redis.clientList(ClientType.REPLICA).matches("(?s).* omem=\\d{6}.*")) {
      assertTrue(System.nanoTime() < end, "the import does not read");
    }
  }

  private void overflowBacklog(RunningImport running) {
    running.await(() -> redis.info("replication").contains("connected_slaves:0"));
    for (int i = 0; i < 20; i++) {
      redis.set("large", "x".repeat(20_000));
    }
  }

  @Test
  void followsOneDatabaseOfAReplicaAndGoesOnAfterItsPromotion() throws Exception {
    startSource("redis-server", "");
    Jedis master = redis;
    startSource("redis-server", "--replicaof 127.0.0.1 " + sourcePort);
    run(store, "SET own 1; SELECT 1");
    String command = "import 127.0.0.1:" + link.port() + "/3 --follow";
    RunningImport running =
        keep(new RunningImport(cluster.port(1), line -> {}, "select 1", command));
    running.await(() -> redis.info("replication").contains("master_link_status:up"));
    running.await("caught up");

    run(master, "SET elsewhere 1; FLUSHALL; SET moved 1; MOVE moved 3; SELECT 3; INCR counter");
    running.await(() -> store.exists("counter", "moved") == 2);
    run(master, "INCR counter; SET leaves 1; MOVE leaves 0");
    assertEquals(1, master.waitReplicas(1, 60_000));
    run(redis, "REPLICAOF NO ONE; SELECT 3; INCR counter");
    running.await(() -> "3".equals(store.get("counter")));
    keep(new RunningImport(cluster.port(1), line -> {}, "select 1", command + " --finish"))
        .succeeds();

    assertFalse(running.output().contains("copying again"), running::output);
    assertEquals(Set.of("counter", "moved"), store.keys("*"));
    store.select(0);
    assertEquals(Set.of("own"), store.keys("*"));
  }

  @Test
  void givesNoGoAheadWhileAKeyCannotBeCopied() throws Exception {
    startSource("redis-server", "--databases 20");
    follow("").await("caught up").close();
    link.cut();
    run(redis, "MULTI; INCR n; SET " + "k".repeat(5000) + " 1; INCR n; EXEC");
    redis.set("huge", "x".repeat(ExampleSettings.DEFAULTS.limits().maxValueBytes() + 1));
    run(redis, "SELECT 17; INCR n; SELECT 0; INCR n");
    link.heal();

    RunningImport finish = follow("--finish");
    finish.failsWith(
        "different: 3",
        "names longer than clients.max-key 1",
        "values longer than clients.max-value 1 huge",
        "databases beyond clients.databases 1 n (db17)");
    assertFalse(finish.output().contains("start the programs"), finish::output);
    assertEquals("3", store.get("n"));
    assertEquals(Set.of("n"), store.keys("*"));

    run(redis, "DEL huge " + "k".repeat(5000) + "; SELECT 17; DEL n");
    follow("--finish").succeeds();
  }

  @Test
  void copiesAKeyAgainWhoseChangeTheStoreRefuses() throws Exception {
    startSource("redis-server", "");
    run(redis, "EVAL for~i=1,3000~do~redis.call('ZADD','day',i,i)~end 0");
    RunningImport running = follow("").await("caught up");

    run(redis, "ZUNIONSTORE week 900" + " day".repeat(900) + "; RENAME week renamed");
    running.await("not applied, so its keys are copied again: ZUNIONSTORE week").close();
    follow("--finish").succeeds();

    assertEquals(3000, store.zcard("renamed"));
    assertEquals(Set.of("day", "renamed"), store.keys("*"));
  }

  @Test
  void findsEachKindOfDifferenceAndCopiesItsKeyAgain() throws Exception {
    startSource(RedisServer.REDIS_8, "");
    List<String> plants =
        List.of(
            "INCR counter",
            "DEL missing",
            "SET extra 1",
            "PERSIST timed",
            "EXPIRE later 99000",
            "LSET long 599 x",
            "ZINCRBY scores 1e-9 a",
            "HPERSIST lasting FIELDS 1 a",
            "HEXPIRE times 99000 FIELDS 1 a",
            "XACK pending g 1-1",
            "XGROUP SETID position g 2-1",
            "XSETID last 9-9",
            "XSETID added 2-1 ENTRIESADDED 7",
            "XCLAIM deliveries g w 0 1-1 RETRYCOUNT 9");
    run(redis, "MSET counter 1 missing 1; SETEX timed 9000 1; SETEX later 9000 1; ZADD scores 1 a");
    run(redis, "HSETEX lasting EX 9000 FIELDS 1 a 1; HSETEX times EX 9000 FIELDS 1 a 1");
    run(redis, "EVAL for~i=1,600~do~redis.call('RPUSH','long',i)~end 0; SET same 1");
    run(redis, "XADD last 1-1 a 1; XADD last 2-1 a 1; XGROUP CREATE last g 0");
    run(redis, "XREADGROUP GROUP g w COUNT 1 STREAMS last >");
    for (String stream : List.of("pending", "position", "added", "deliveries", "idle")) {
      run(redis, "COPY last " + stream);
    }
    String library = "#!lua name=lib\nredis.register_function('f', function() return 7 end)";
    redis.functionLoad(library);
    follow("").await("caught up").close();
    run(redis, "XAUTOCLAIM idle g other 9000000 0"); // Redis tells no replica of this consumer
    store.functionDelete("lib");
    run(store, "MULTI; SYNOD IMPORT STEP all * planted; " + String.join("; ", plants) + "; EXEC");

    RunningImport finish = follow("--finish");

    finish.succeeds();
    assertTrue(finish.output().contains("copied again: " + (plants.size() + 1)), finish::output);
    assertEquals(7L, store.fcall("f", List.of(), List.of()));
    assertEquals(contents(redis), contents(store));
  }

  @Test
  void theEndReadsOnlyASampleAndNoticesAProgramThatStays() throws Exception {
    startSource("redis-server", "");
    run(redis, "EVAL for~i=1,6000~do~redis.call('SETEX',i,9000,i)~end 0");
    follow("").await("caught up").close();
    redis.configResetStat();
    Consumer<String> programs =
        line -> {
          if (line.contains("start the programs")) {
            run(store, "INCR 1");
            run(redis, "SET late 7");
          }
        };

    keep(new RunningImport(cluster.port(1), programs, command("--finish")))
        .failsWith("compared: 6000", "different: 0", "still writes to the source: SET late");

    String dumps = redis.info("commandstats").replaceAll("(?s).*cmdstat_dump:calls=(\\d+).*", "$1");
    assertTrue(Integer.parseInt(dumps) < 2000, dumps);
  }

  private void leaveBookmarkOfTheVersionBefore() {
    Map<String, String> info =
        ImportSource.fieldsOfInfo(new RespReply.Text(redis.info("replication")));
    run(
        store,
        "HSET synod:import:follow scope all database 0 source x:1"
            + (" replication-id " + info.get("master_replid"))
            + (" offset " + info.get("master_repl_offset")));
  }

  @Test
  void anImportOfVersion020CanOnlyBeAbandoned() throws Exception {
    startSource("valkey-server", "");
    long time = System.currentTimeMillis() + 9_000_000;
    String keys = "SET k 1 PXAT T; HSETEX h PXAT T FIELDS 1 f 1; SELECT 2; SET n 1; SELECT 0";
    run(redis, keys.replace(" T", " " + time));
    run(store, keys.replace(" T", " " + (time + (1L << 45))));
    run(store, "SADD synod:import:expiring kk fh; INCR k");
    leaveBookmarkOfTheVersionBefore();
    awaitStatus("status", "its keys do not expire until 'import --follow --abandon'");
    var before = contents(store);

    follow("--finish").failsWith("version 0.2.0", "--abandon");
    follow("--finish --delete --yes").failsWith("version 0.2.0", "--abandon");
    assertEquals(before, contents(store));

    follow("--abandon").succeeds();
    store.select(0);
    assertEquals(Set.of("k", "h"), store.keys("*"));
    assertEquals(3, store.incr("k"));
    assertEquals(9000, store.ttl("k"), SOME_SECONDS);
    assertEquals(9000, secondsLeft(store, "h FIELDS 1 f"), SOME_SECONDS);

    follow("--finish --delete --yes").succeeds();
    assertEquals(contents(redis), contents(store));
  }

  @Test
  void checksTheRightsFirstAndListsAKeyThatItMayNotRead() throws Exception {
    startSource("redis-server", "");
    run(redis, "MSET open 1 secret 1; EVAL for~i=1,600~do~redis.call('SADD','os',i)~end 0");
    String once = "import 127.0.0.1:" + link.port();

    redis.aclSetUser("default", "-sscan", "-xrange");
    follow("").failsWith("lacks rights (NOPERM): +sscan +xrange");
    keep(new RunningImport(cluster.port(1), line -> {}, once)).failsWith("(NOPERM): +sscan.");
    redis.aclSetUser("default", "+sscan", "resetkeys", "~o*");
    store.aclSetUser("default", "-restore");
    keep(new RunningImport(cluster.port(1), line -> {}, once)).failsWith("of Synod", "+restore");
    assertEquals(0, store.dbSize());

    store.aclSetUser("default", "+restore");
    keep(new RunningImport(cluster.port(1), line -> {}, once)).failsWith("NOPERM", "1 secret");
    assertEquals(Set.of("open", "os"), store.keys("*"));
  }

  @Test
  void asksForTheRightToSelectOnlyWhereItNeedsIt() throws Exception {
    startSource("redis-server", "");
    run(redis, "SET first 1; SELECT 3; SET other 1");
    redis.aclSetUser("default", "-select");
    String once = "import 127.0.0.1:" + link.port();

    follow("").failsWith("lacks rights (NOPERM): +select.");
    keep(new RunningImport(cluster.port(1), line -> {}, once)).failsWith("(NOPERM): +select.");
    assertEquals(0, store.dbSize());

    redis.flushDB();
    keep(new RunningImport(cluster.port(1), line -> {}, once)).succeeds();
    assertEquals(Set.of("first"), store.keys("*"));
  }

  @ParameterizedTest
  @CsvSource({"DEL token:%d", "HDEL tokens %d"})
  void doesNotFinishWhileAProgramDeletes(String deletion) throws Exception {
    startSource("redis-server", "");
    run(
        redis,
        "EVAL for~i=1,2000~do~redis.call('SETEX','token:'..i,9000,1)redis.call('HSET','tokens',i,1)~end 0");
    follow("").await("caught up").close();
    AtomicInteger revoked = new AtomicInteger();
    // The import asks the source for its offset five times a second.
    link.beforeEachRequest(bytes -> {
      if (bytes.contains("replication") && revoked.get() >= 0) {
        run(redis, String.format(Locale.ROOT, deletion, revoked.incrementAndGet()));
      }
    });

    RunningImport finish =
        follow("--finish").await("writes still arrive, such as " + deletion.substring(0, 4));
    revoked.set(Integer.MIN_VALUE);

    finish.succeeds();
  }

  @Test
  void finishesWhileKeysOfAnotherDatabaseExpire() throws Exception {
    startSource("redis-server", "");
    run(redis, "DEBUG POPULATE 3000; SELECT 3");
    run(redis, "EVAL for~i=1,6000~do~redis.call('PSETEX',i,100*i,1)~end 0");

    RunningImport finish = follow("--finish");

    finish.succeeds();
    assertTrue(finish.output().contains("copied again: 0"), finish::output);
  }

  @Test
  void changesNothingInAStoreWithKeysOrForASourceWithoutPsync() throws Exception {
    startSource("redis-server", "");
    run(redis, "SET theirs 1; ACL SETUSER default -psync");
    store.set("own", "1");

    follow("").failsWith("the store has 1 key", "--delete");
    follow("--delete").failsWith("this needs a yes");
    follow("--delete --yes").failsWith("refuses PSYNC", "import without --follow");
    assertEquals(Set.of("own"), store.keys("*"));

    run(redis, "ACL SETUSER default +psync");
    follow("--delete --yes --finish").succeeds();
    assertEquals(Set.of("theirs"), store.keys("*"));
  }

  @Test
  void statusShowsAnImportUntilItEnds() throws Exception {
    startSource("redis-server", "");
    String source = "127.0.0.1:" + link.port();
    follow("").await("caught up");
    awaitStatus("status", "database 0 takes no writes, and nothing expires there, until 'import");
    awaitStatus("status", source + " --follow --finish' or 'import --follow --abandon'");
    follow("--finish").succeeds();
    assertFalse(console("status").contains("unfinished"));

    keep(new RunningImport(
            cluster.port(1), line -> {}, "select 2", "import " + source + "/3 --follow"))
        .await("caught up");
    awaitStatus("status", "until 'select 2', then 'import " + source + "/3 --follow --finish'");
    awaitStatus(
        "status --json",
        "\"unfinished_imports\": [{\"source\": \"" + source + "/3\", \"database\": 2}]");

    store.aclSetUser("default", "-synod|imports", "resetkeys", "~own:*");
    String withoutRight = console("status");
    assertFalse(withoutRight.contains("import") || withoutRight.contains("NOPERM"), withoutRight);
  }

  /** On a busy machine, {@code status} may give up on the line. */
  private void awaitStatus(String command, String text) throws Exception {
    String output = console(command);
    for (int tries = 1; tries < 30 && !output.contains(text); tries++) {
      output = console(command);
    }
    assertTrue(output.contains(text), output);
  }

  private String console(String line) throws Exception {
    RunningImport console = keep(new RunningImport(cluster.port(1), output -> {}, line));
    console.succeeds();
    return console.output();
  }

  @Test
  void refusesToFollowAFile() throws Exception {
    Path file = Files.writeString(directory.resolve("dump.rdb"), "REDIS0009");

    keep(new RunningImport(cluster.port(1), line -> {}, "import " + file + " --follow"))
        .failsWith("a file has no changes to follow");
  }

  private void startSource(String program, String options) throws Exception {
    String all = "--enable-debug-command yes --repl-diskless-sync-delay 0 " + options;
    Path home = Files.createTempDirectory(directory, "source");
    sourcePort = keep(RedisServer.start(program, home, List.of(all.strip().split(" ")))).port();
    redis = keep(new Jedis("127.0.0.1", sourcePort, 90_000));
    link = keep(new Relay(sourcePort));
  }

  private String command(String options) {
    return "import 127.0.0.1:" + link.port() + " --follow " + options;
  }

  private RunningImport follow(String options) {
    return keep(new RunningImport(cluster.port(1), line -> {}, command(options)));
  }

  /** Returns the reply to the last command. A tilde within a word is a blank. */
  static Object run(Jedis server, String commands) {
    Object reply = "";
    for (String command : commands.strip().split("; |\n", -1)) {
      String[] words = command.split(" ", -1);
      Arrays.setAll(words, i -> words[i].length() > 1 ? words[i].replace('~', ' ') : words[i]);
      reply =
          server.sendCommand(
              () -> words[0].getBytes(UTF_8), Arrays.copyOfRange(words, 1, words.length));
    }
    return reply;
  }

  private <T extends AutoCloseable> T keep(T resource) {
    open.push(resource);
    return resource;
  }
}
