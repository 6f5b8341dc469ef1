package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.MovingTest.contents;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ListDirection;
import synod.fixtures.RedisServer;
import synod.tools.console.Commands;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.Question;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.TransferCommands;

/** Exit code 0 means that a move has the right result, and has replaced nothing newer (rule 30). */
@Tag("full")
@Tag("tools")
final class MovingAgainTest extends MovingFixture {
  private static final String LIBRARY =
      "#!lua name=lib\nredis.register_function('f', function() return 1 end)";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private Question question = Question.NOBODY;
  private Consumer<String> onOutput = text -> {};

  @TempDir Path directory;

  @BeforeEach
  void startSource() throws Exception {
    connect(RedisServer.start("valkey-server", directory, List.of("--rdbcompression", "no")));
  }

  private String source(boolean isFile) {
    redis.save();
    return isFile ? directory.resolve("dump.rdb").toString() : "127.0.0.1:" + other.port();
  }

  private boolean run(String line) {
    output.reset();
    PrintStream out =
        new PrintStream(output, true, UTF_8) {
          @Override
          public void flush() {
            super.flush();
            onOutput.accept(output());
          }
        };
    Commands commands =
        new Commands(
            new ClusterClient(List.of(new Address(1, "127.0.0.1", server.port()))),
            new Screen(out, 0, Screen.Style.PLAIN),
            new Commands.Locations(Path.of("run-cluster.sh"), directory),
            TransferCommands::new);
    commands.askWith(question);
    return commands.run(line);
  }

  private String output() {
    return output.toString(UTF_8);
  }

  private void assertSays(String part) {
    assertTrue(output().contains(part), this::output);
  }

  /** {@code atFirstRead} runs after the import has begun, and before it has seen a key. */
  private boolean runWithPipe(String line, byte[] data, Runnable atFirstRead) {
    InputStream before = System.in;
    System.setIn(
        new ByteArrayInputStream(data) {
          @Override
          public synchronized int read(byte[] into, int from, int count) {
            if (pos == 0) {
              atFirstRead.run();
            }
            return super.read(into, from, count);
          }
        });
    try {
      return run(line);
    } finally {
      System.setIn(before);
    }
  }

  private byte[] dump() throws IOException {
    return Files.readAllBytes(Path.of(source(true)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void asksBeforeItReplacesValuesThatDiffer(boolean isFile) {
    MovingTest.fill(redis);
    redis.functionLoad(LIBRARY);
    assertTrue(run("import " + source(isFile)), this::output);
    store.append("text", "newer");
    store.hset("hash", "a", "newer");
    store.hset("large:hash", "field7", "newer");
    store.persist("large:list");
    store.del("list");
    store.functionLoadReplace(LIBRARY.replace("1", "2"));
    Map<String, String> newer = contents(store);

    assertFalse(run("import " + source(isFile)));
    assertSays("replace 5 keys");
    assertSays("--yes");
    question = any -> false;
    assertFalse(run("import " + source(isFile)));
    assertEquals(newer, contents(store));
    assertEquals(2L, store.fcall("f", List.of(), List.of()));

    question = any -> true;
    assertTrue(run("import " + source(isFile)), this::output);
    assertEquals(contents(redis), contents(store));
    assertEquals(1L, store.fcall("f", List.of(), List.of()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void asksNothingAndWritesNothingIfAllIsEqual(boolean isFile) {
    MovingTest.fill(redis);
    MovingTest.fillWithTimes(redis, "small", 6);
    MovingTest.fillWithTimes(redis, "large", 1500);
    redis.functionLoad(LIBRARY);
    redis.pfadd("visitors", "ann");
    String stream =
        """
        for i = 1, ARGV[1] do redis.call('XADD', KEYS[1], i, 'f', 'v') end
        redis.call('XGROUP', 'CREATE', KEYS[1], 'g', 0)
        redis.call('XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', 3, 'STREAMS', KEYS[1], '>')
        redis.call('XDEL', KEYS[1], 2)
        """;
    redis.eval(stream, 1, "small:stream", "3");
    redis.eval(stream, 1, "large:stream", "600");
    assertTrue(run("import " + source(isFile)), this::output);
    redis.pfcount("visitors");

    assertTrue(run("import " + source(isFile)), this::output);
    assertSays("copied: 0\n");

    redis.set("new", "1");
    question = asked -> asked.startsWith("copy 1 key that Synod lacks");
    assertTrue(run("import " + source(isFile)), this::output);
    assertSays("copied: 1\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void asksBeforeItBringsBackAJobThatWasDone(boolean isFile) {
    redis.set("setting", "on");
    redis.rpush("jobs", "send the invoice");
    assertTrue(run("import " + source(isFile)), this::output);
    store.lpop("jobs");

    assertFalse(run("import " + source(isFile)), this::output);
    assertSays("may have deleted");
    assertFalse(store.exists("jobs"));

    assertTrue(run("import " + source(isFile) + " --yes"), this::output);
    assertTrue(store.exists("jobs"));
  }

  @Test
  void asksNothingForASecondSourceWithOtherKeys() {
    store.set("ours", "1");
    redis.set("theirs", "2");

    assertTrue(run("import " + source(false)), this::output);

    assertEquals("2", store.get("theirs"));
  }

  @Test
  void comparesWithTheDatabaseThatGetsTheKeys() {
    redis.select(2);
    redis.set("name", "old");
    store.set("name", "newer");

    assertFalse(run("import " + source(false) + "/2"));
    assertEquals("newer", store.get("name"));
    assertTrue(run("import " + source(false)), this::output);
  }

  @Test
  void aPipeReplacesNothingWithoutConsent() throws IOException {
    MovingTest.fill(redis);
    store.set("text", "newer");
    store.set("large:set", "newer");

    assertFalse(runWithPipe("import -", dump(), () -> {}));

    assertSays("--yes");
    assertEquals(List.of("newer", "newer"), store.mget("text", "large:set"));
  }

  @Test
  void consentDoesNotCoverWritesDuringTheImport() throws IOException {
    MovingTest.fill(redis);
    assertTrue(run("import " + source(true)), this::output);
    store.set("text", "given up");
    store.set("extra", "given up");

    Runnable program =
        () -> {
          store.hset("hash", "a", "newer");
          store.hset("large:hash", "field7", "newer");
          store.set("created", "newer");
        };
    assertFalse(runWithPipe("import - --delete --yes", dump(), program));

    assertSays("written in Synod during the import");
    assertEquals("newer", store.hget("hash", "a"));
    assertEquals("newer", store.hget("large:hash", "field7"));
    assertEquals("newer", store.get("created"));
    assertEquals("a", store.get("text"));
    assertFalse(store.exists("extra"));
  }

  /** Each key gets one write at an arbitrary moment, from before the import to after it. */
  @Test
  void keepsEachWriteThatRacesWithAnImportIntoAnEmptyStore() throws IOException {
    String[] keys = IntStream.range(0, 1500).mapToObj(i -> "k" + i).toArray(String[]::new);
    Stream.of(keys).forEach(key -> redis.set(key, "old"));
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> program =
        begun.thenRunAsync(() -> Stream.of(keys).forEach(key -> store.set(key, "newer")));

    runWithPipe("import -", dump(), () -> begun.complete(null));

    program.join();
    assertEquals(Set.of("newer"), Set.copyOf(store.mget(keys)));
  }

  private void interruptAnImport() throws IOException {
    MovingTest.fill(redis);
    redis.select(1);
    redis.set("last", "x".repeat(1000));
    redis.select(0);
    byte[] whole = dump();
    assertFalse(runWithPipe("import -", Arrays.copyOf(whole, whole.length - 500), () -> {}));
    redis.append("text", "changed");
    redis.hset("hash", "a", "changed");
    redis.sadd("large:set", "changed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInterruptedImportResumesUnaskedAfterTheSourceHasChanged(boolean isFile)
      throws IOException {
    interruptAnImport();
    store.set("of another program", "1");

    assertTrue(run("import " + source(isFile)), this::output);

    store.del("of another program");
    assertEquals(MovingTest.allContents(redis), MovingTest.allContents(store));
  }

  @Test
  void aResumedImportAsksAboutWhatProgramsHaveWrittenSince() throws IOException {
    interruptAnImport();
    store.hset("hash", "b", "newer");

    assertFalse(run("import " + source(false)));

    assertSays("replace 1 key");
    assertEquals("newer", store.hget("hash", "b"));
  }

  @Test
  void aSwapDoesNotMakeAllKeysThoseOfTheImport() throws IOException {
    interruptAnImport();
    store.set("text", "newer");
    store.swapDB(0, 5);
    store.swapDB(0, 5);

    assertFalse(run("import " + source(false)));
    assertEquals("newer", store.get("text"));
  }

  @Test
  void failsIfAJobMovesAtTheSourceAndThenResumes() {
    redis.set("stays", "1");
    redis.rpush("jobs", "job");
    redis.select(1);
    redis.set("stays", "1");
    redis.select(0);
    onOutput =
        text -> {
          if (text.contains("database 0:")) {
            redis.move("jobs", 1);
          }
        };

    assertFalse(run("import " + source(false)));
    assertSays("was written during the copy");

    onOutput = text -> {};
    assertTrue(run("import " + source(false)), this::output);
    assertEquals(MovingTest.allContents(redis), MovingTest.allContents(store));
  }

  @Test
  void aReplicaAsTheSourceMayLoseKeysDuringTheCopy() throws Exception {
    redis.configSet("repl-diskless-sync-delay", "0");
    List<String> options = List.of("--replicaof", "127.0.0.1", String.valueOf(other.port()));
    try (RedisServer replica =
        RedisServer.start(
            "valkey-server", Files.createDirectory(directory.resolve("r")), options)) {
      assertEquals(1, redis.waitReplicas(1, 50_000)); // it is connected
      redis.mset("stays", "1", "also", "1", "expires", "1", "revoked", "1");
      assertEquals(1, redis.waitReplicas(1, 50_000));
      onOutput =
          text -> {
            redis.pexpireAt("expires", 1);
            redis.del("revoked");
            redis.waitReplicas(1, 50_000);
          };

      assertTrue(run("import 127.0.0.1:" + replica.port()), this::output);
      assertEquals(Set.of("stays", "also"), store.keys("*"), this::output);

      onOutput =
          text -> {
            redis.rename(redis.exists("stays") ? "stays" : "moved", "moved");
            redis.waitReplicas(1, 50_000);
          };
      store.flushAll();
      assertFalse(run("import 127.0.0.1:" + replica.port()), this::output);
    }
  }

  @Test
  void asksIfItCannotNoticeWritesAtTheSource() {
    redis.set("name", "value");
    redis.aclSetUser("default", "-info");

    assertFalse(run("import " + source(false)));
    assertSays("+info");
    assertEquals(0, store.dbSize());

    assertTrue(run("import " + source(false) + " --yes"), this::output);
  }

  @Test
  void aUserWithoutTransactionsBringsBackNoJobUnasked() {
    store.aclSetUser("default", "-@transaction");

    redis.set("setting", "on");
    redis.rpush("jobs", "send the invoice");
    assertTrue(run("import " + source(false)), this::output);
    store.lpop("jobs");

    assertFalse(run("import " + source(false)), this::output);
    assertFalse(store.exists("jobs"));
  }

  @Test
  void aUserThatOnlyReadsCanExportAStoreThatIsNotWritten() throws IOException {
    MovingTest.fill(store);
    MovingTest.fillWithTimes(store, "small", 6);
    Map<String, String> all = contents(store);
    store.aclSetUser("default", "-@all", "+@read", "+@connection", "+info", "+function|list");
    Path file = directory.resolve("exported");

    assertTrue(run("export " + file), this::output);

    MovingTest.send(Files.readAllBytes(file), other.port());
    assertEquals(all, contents(redis));
  }

  @Test
  void anExportWithoutASnapshotFailsIfAJobMoves() {
    store.rpush("a", "job");
    store.set("large", "x".repeat(2 << 20));
    store.aclSetUser("default", "-@admin");
    PrintStream before = System.out;
    System.setOut(
        new PrintStream(
            new ByteArrayOutputStream() {
              @Override
              public synchronized void write(byte[] bytes, int from, int count) {
                store.lmove("a", "z", ListDirection.LEFT, ListDirection.RIGHT);
              }
            },
            false,
            UTF_8));
    try {
      assertFalse(run("export -"));
    } finally {
      System.setOut(before);
    }
    assertTrue(store.exists("z"));
  }

  @Test
  void anExportFailsIfItMayNotReadTheLibraries() {
    store.functionLoad(LIBRARY);
    store.aclSetUser("default", "-function|list");
    Path file = directory.resolve("exported");

    assertFalse(run("export " + file));

    assertSays("+function|list");
    assertFalse(Files.exists(file));
  }

  @Test
  void aSaveAtTheSourceIsNoWrite() {
    redis.set("name", "value");
    onOutput = text -> redis.save();

    assertTrue(run("import 127.0.0.1:" + other.port()), this::output);
  }

  @Test
  void failsIfTheSourceHasLibrariesThatItDoesNotShow() {
    redis.aclSetUser("default", "-function|list");
    assertTrue(run("import " + source(false)), this::output);

    redis.functionLoad(LIBRARY);
    assertFalse(run("import " + source(false)));
  }

  @Test
  void followingAsksBeforeItReplacesALibrary() {
    redis.functionLoad(LIBRARY);
    store.functionLoad(LIBRARY.replace("1", "2"));

    assertFalse(run("import " + source(false) + " --follow --finish"));

    assertSays("--yes");
    assertEquals(2L, store.fcall("f", List.of(), List.of()));
  }

  @Test
  void exportsOneMomentWhileJobsMove() throws IOException {
    store.eval("for i = 1, 3000 do redis.call('SET', 'm:' .. i, i) end");
    store.rpush("a", IntStream.range(0, 100).mapToObj(String::valueOf).toArray(String[]::new));
    AtomicBoolean ends = new AtomicBoolean();
    CompletableFuture<Void> mover = CompletableFuture.runAsync(() -> moveJobs(ends));
    Path file = directory.resolve("exported");

    boolean isExported = run("export " + file);
    ends.set(true);
    mover.join();

    assertTrue(isExported, this::output);
    MovingTest.send(Files.readAllBytes(file), other.port());
    List<String> jobs = new ArrayList<>(redis.lrange("a", 0, -1));
    jobs.addAll(redis.lrange("z", 0, -1));
    assertEquals(List.of(100, 100), List.of(jobs.size(), Set.copyOf(jobs).size()));
  }

  private void moveJobs(AtomicBoolean ends) {
    try (Jedis worker = new Jedis("127.0.0.1", server.port(), 60_000)) {
      for (int n = 0; !ends.get(); n++) {
        boolean goesBack = n / 100 % 2 == 1;
        worker.lmove(
            goesBack ? "z" : "a", goesBack ? "a" : "z", ListDirection.LEFT, ListDirection.RIGHT);
      }
    }
  }
}
