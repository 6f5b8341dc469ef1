package synod.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.MovingTest.allContents;
import static synod.server.MovingTest.contents;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.fixtures.RedisServer;
import synod.fixtures.Waits;
import synod.store.SnapshotWriter;
import synod.store.tables.Tables;
import synod.tools.console.Commands;
import synod.tools.console.remote.Address;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.transfer.TransferFixture;

/** {@code import} of the files that real servers write. */
@Tag("full")
@Tag("tools")
final class MovingFilesTest extends MovingFixture {
  private TransferFixture last;

  @TempDir Path directory;

  private void start(String program, String... options) throws Exception {
    connect(RedisServer.start(program, directory, List.of(options)));
  }

  private Path saved() {
    redis.save();
    return directory.resolve("dump.rdb");
  }

  /** Runs lines in one console, and returns whether all have succeeded. */
  private boolean console(String... lines) {
    last = new TransferFixture();
    Commands commands = last.commands(new Address(1, "127.0.0.1", server.port()));
    return Arrays.stream(lines).allMatch(commands::run);
  }

  private void assertSays(String... parts) {
    String text = last.output() + "\n";
    Arrays.stream(parts).forEach(part -> assertTrue(text.contains(part), part + " in " + text));
  }

  @Test
  void copiesAllDatabasesAndThenWhatHasChanged() throws Exception {
    start("redis-server", "--databases", "20", "--maxmemory-policy", "allkeys-lfu");
    for (int database : List.of(0, 2, 15)) {
      redis.select(database);
      redis.set("name", "in " + database);
    }
    MovingTest.fill(redis);

    assertTrue(console("import " + saved()), last::output);
    assertEquals(allContents(redis), allContents(store));

    redis.hset("hash", "b", "changed");
    redis.del("list", "large:hash", "large:set", "large:sorted", "large:list", "long");
    store.select(5);
    store.set("name", "only here");
    List<Map<String, String>> before = allContents(redis);
    assertTrue(console("import " + saved() + " --delete --yes"), last::output);
    assertSays("copied: 1\n", "the same already: 12\n", "deleted: 7\n");
    assertEquals(before, allContents(store));

    store.select(7);
    store.set("only here", "1");
    assertTrue(console("select 7", "import " + saved() + "/2 --delete --yes"), last::output);
    assertSays("database 2 into 7", "not read: 1 key in database 0", "deleted: 1\n");
    assertEquals(before.set(7, before.get(2)), Map.of());
    assertEquals(before, allContents(store));

    redis.select(16);
    redis.set("beyond", "1");
    assertFalse(console("import " + saved()));
    assertSays("database 16 could not be copied", "beyond");
    assertEquals(before, allContents(store));
  }

  @Test
  void readsValkeyWithFieldsThatExpireAndFunctions() throws Exception {
    start("valkey-server", "--rdbchecksum", "no", "--maxmemory-policy", "allkeys-lru");
    redis.functionLoad("#!lua name=lib\nredis.register_function('f', function() return 7 end)");
    MovingTest.fill(redis);
    MovingTest.fillWithTimes(redis, "small", 6);
    MovingTest.fillWithTimes(redis, "large", 1500);

    assertTrue(console("import " + saved()), last::output);

    assertSays("no checksum", "libraries of functions: 1");
    assertEquals(contents(redis), contents(store));
    assertEquals(MovingTest.secondsOfFields(redis), MovingTest.secondsOfFields(store));
    assertEquals(7L, store.fcall("f", List.of(), List.of()));
  }

  /** The file has no checksum, so its times can be moved into the past. */
  @Test
  void leavesOutKeysAndFieldsThatHaveExpired() throws Exception {
    start("valkey-server", "--rdbchecksum", "no", "--rdbcompression", "no");
    String time = String.valueOf(0x0303_0303_0303L);
    redis.set("gone", "1");
    redis.pexpireAt("gone", Long.parseLong(time));
    redis.hset("some", Map.of("gone", "1", "stays", "2"));
    redis.hset("all", "gone", "1");
    for (String key : List.of("some", "all")) {
      redis.sendCommand(() -> "HPEXPIREAT".getBytes(UTF_8), key, time, "FIELDS", "1", "gone");
    }
    Path file = saved();
    String past = Files.readString(file, ISO_8859_1).replace("\3".repeat(6), "\1\0\0\0\0\0");
    Files.writeString(file, past, ISO_8859_1);
    store.set("gone", "older");

    assertTrue(console("import " + file + " --delete --yes"), last::output);

    assertSays("copied: 1\n", "expired, and left out: 2\n");
    assertEquals(Set.of("some"), store.keys("*"));
    assertEquals(Map.of("stays", "2"), store.hgetAll("some"));
  }

  @Test
  void listsEachKeyThatTheStoreRefusesAndGoesOn() throws Exception {
    start("redis-server");
    String[] many = IntStream.range(0, 600).mapToObj(i -> "m" + i).toArray(String[]::new);
    String name = "k".repeat(limits().maxKeyBytes());
    String value = "v".repeat(limits().maxValueBytes() + 1);
    redis.set(name, "fits");
    redis.set(name + "1", "small");
    redis.sadd(name + "2", many);
    redis.set(value, "a name longer than any value");
    redis.rpush("k:late", many);
    redis.rpush("k:late", value);
    redis.set("denied", "1");
    redis.sadd("k:large", many);
    store.aclSetUser("default", "resetkeys", "~k*", "~v*", "~synod:import:*");

    for (Object source : List.of("127.0.0.1:" + other.port(), saved())) {
      store.flushAll();

      assertFalse(console("import " + source));

      assertSays("copied: 2\n", "5 keys could not be copied", "(4097 bytes)", "k:late", "denied");
      assertTrue(last.output().matches("(?s).*clients.max-key +3 .*"), last::output);
      assertTrue(last.output().getBytes(UTF_8).length < 2000, "long names are cut");
      assertEquals(2, store.dbSize());
      assertEquals("fits", store.get(name));
      assertEquals(many.length, store.scard("k:large"));
    }
  }

  @Test
  void namesWhatIsWrongWithAFileAndWritesNothing() throws Exception {
    start("redis-server", "--appendonly", "yes", "--rdbcompression", "no");
    redis.functionLoad("#!lua name=lib\nredis.register_function('f', function() return 7 end)");
    MovingTest.fill(redis);
    byte[] whole = Files.readAllBytes(saved());
    String text = new String(whole, ISO_8859_1);
    Path aof = directory.resolve("appendonlydir");
    String commands = Files.readString(aof.resolve("appendonly.aof.1.incr.aof"), ISO_8859_1);
    store.set("only here", "1");

    assertRefuses(text.substring(0, whole.length / 2), "is truncated");
    assertRefuses(text.substring(0, whole.length - 1), "is truncated");
    assertRefuses(text.replace("value77", "value78"), "checksum does not match");
    assertRefuses("REDIS0099c" + text.substring(9), "has a newer format");
    assertRefuses(gzipped(whole), "gunzip");
    assertRefuses(commands, "(AOF)");
    assertRefuses(text + commands, "(AOF)");
    assertRefuses(backup(), "a backup of Synod");
    assertRefuses("", "is empty");
    assertRefuses("port 6379\n", "is not an RDB file");
    assertRefuses(aof, "a directory of append-only files");
    assertRefuses(aof.resolve("appendonly.aof.manifest"), "lists append-only files");
    assertRefuses(directory, "is a directory");
    assertRefuses(directory.resolve("none.rdb"), "there is no file");
    assertRefuses(directory.resolve("dump-10:30"), "there is no file");
    // No name server is asked for a label of more than 63 bytes.
    assertRefuses(Path.of("dump-" + "1".repeat(64) + ":30"), "there is no file");

    assertRefuses(aof.resolve("appendonly.aof.1.base.rdb"), "changes in appendonly.aof.1.incr.aof");
  }

  @Test
  void importsTheBaseOfAnAofUnaskedOnlyIfItIsComplete() throws Exception {
    start("valkey-server", "--appendonly", "yes", "--appendfsync", "always");
    redis.set("name", "value");
    redis.bgrewriteaof();
    Path aof = directory.resolve("appendonlydir");
    Path base = aof.resolve("appendonly.aof.2.base.rdb");
    Waits.awaitUntil(
        "the AOF is rewritten",
        () -> Files.exists(base) && Files.notExists(aof.resolve("appendonly.aof.1.incr.aof")));
    Path alone = Files.copy(base, directory.resolve("alone.rdb"));

    assertFalse(console("import " + alone));
    assertSays("*.incr.aof", "--yes");
    InputStream before = System.in;
    System.setIn(Files.newInputStream(base));
    try {
      assertFalse(console("import -"));
    } finally {
      System.setIn(before);
    }
    assertEquals(0, store.dbSize());

    assertTrue(console("import " + alone + " --yes"), last::output);
    assertEquals("value", store.getDel("name"));
    assertTrue(console("import " + base), last::output);
    assertEquals("value", store.get("name"));
  }

  private void assertRefuses(String content, String cause) throws IOException {
    assertRefuses(Files.writeString(directory.resolve("given"), content, ISO_8859_1), cause);
  }

  private void assertRefuses(Path file, String cause) {
    assertFalse(console("import " + file + " --delete --yes"));
    assertSays(file.toString(), cause, "Nothing was written");
    assertEquals(Set.of("only here"), store.keys("*"));
    assertEquals(List.of(), store.functionList());
  }

  private static String gzipped(byte[] content) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(content);
    }
    return packed.toString(ISO_8859_1);
  }

  private static String backup() {
    try (SnapshotWriter writer = new SnapshotWriter(new Tables())) {
      return new String(writer.next().orElseThrow().array(), ISO_8859_1);
    }
  }

  @Test
  void copiesTheWholeKeysThatComeThroughAPipe() throws Exception {
    start("redis-server", "--rdbcompression", "no");
    redis.set("small", "1");
    redis.select(1);
    redis.rpush("large", IntStream.range(0, 9000).mapToObj(i -> "i" + i).toArray(String[]::new));
    Path file = saved();
    Path pipe = directory.resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    Process writer =
        new ProcessBuilder("sh", "-c", "head -c 40000 \"$0\" >\"$1\"", "" + file, "" + pipe)
            .start();
    store.set("only here", "1");

    try {
      assertFalse(console("import " + pipe + " --delete --yes"));
    } finally {
      writer.destroy();
    }

    assertSays("is truncated", "Written before that: 1 key; nothing was deleted");
    assertEquals(Set.of("small", "only here", "synod:import:versions"), store.keys("*"));
    store.select(1);
    assertEquals(Set.of(), store.keys("*"));
  }

  /** Such a copy has no checksum, and ends with the mark of a replica's connection. */
  @Test
  void readsWhatRedisCliSendsIntoAPipe() throws Exception {
    start(RedisServer.REDIS_8, "--rdbchecksum", "no", "--repl-diskless-sync-delay", "0");
    redis.set("name", "value");
    Path file = directory.resolve("piped.rdb");
    ProcessBuilder cli = new ProcessBuilder("redis-cli", "-p", "" + other.port(), "--rdb", "-");
    try (InputStream sent =
        cli.redirectError(ProcessBuilder.Redirect.DISCARD).start().getInputStream()) {
      Files.copy(sent, file);
    }

    assertTrue(console("import " + file), last::output);
    assertEquals("value", store.getDel("name"));

    InputStream before = System.in;
    System.setIn(Files.newInputStream(file));
    try {
      assertTrue(console("select 2", "import -/0"), last::output);
    } finally {
      System.setIn(before);
    }
    store.select(2);
    assertEquals("value", store.get("name"));
  }

  @Test
  void keepsTheReleasedEntriesOfSmallAndLargeStreams() throws Exception {
    start(RedisServer.REDIS_8);
    String script =
        """
        for i = 1, ARGV[1] do redis.call('XADD', KEYS[1], i, 'f', 'v') end
        redis.call('XGROUP', 'CREATE', KEYS[1], 'g', 0)
        redis.call('XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', 3, 'STREAMS', KEYS[1], '>')
        redis.call('XNACK', KEYS[1], 'g', 'FAIL', 'IDS', 2, 3, 2, 'RETRYCOUNT', 7)
        redis.call('XDEL', KEYS[1], 2)
        """;
    redis.eval(script, 1, "small", "3");
    redis.eval(script, 1, "large", "600");
    String released = "return redis.call('XPENDING', KEYS[1], 'g', 2, '+', 9)";

    for (String source : List.of(saved().toString(), "127.0.0.1:" + other.port())) {
      store.flushAll();
      assertTrue(console("import " + source), last::output);
      for (String key : List.of("small", "large")) {
        assertEquals(redis.eval(released, 1, key), store.eval(released, 1, key), source);
        assertEquals(1, store.xinfoConsumers2(key, "g").size());
      }
    }
  }

  @Test
  void aRestoreNamesTheImport() throws Exception {
    start("redis-server");
    Path file = saved();

    String error = assertThrows(StoreException.class, () -> BackupRestore.read(file)).getMessage();

    assertTrue(error.endsWith(": import " + file), error);
  }
}
