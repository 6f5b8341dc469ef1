package synod.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.SetParams;
import synod.fixtures.RedisServer;

/** Keys move from a Redis into the store with {@code import}, and back with {@code export}. */
@Tag("full")
final class MovingTest extends MovingFixture {
  private static final int ALL = 0;
  private static final int NOT_ALL = 1;

  /** So many elements are copied in pieces. */
  private static final int MANY = 1500;

  @Test
  void movesThereAndBack(@TempDir Path directory) throws Exception {
    connect(RedisServer.start(directory));
    fill(redis);
    String address = "127.0.0.1:" + other.port();

    assertEquals(ALL, exitCodeOf("import", address));
    assertEquals(contents(redis), contents(store));

    long version = version(store, "text");
    redis.hset("hash", "b", "changed");
    redis.del("list");
    store.set("only here", "1");
    assertEquals(ALL, exitCodeOf("import", address, "--delete", "--yes"));
    assertEquals(contents(redis), contents(store));
    assertEquals(version, version(store, "text"), "what has not changed is left alone");

    Path file = directory.resolve("exported");
    Map<String, String> before = contents(redis);
    assertEquals(ALL, exitCodeOf("export", file.toString()));
    redis.flushAll();
    send(Files.readAllBytes(file), other.port());
    assertEquals(before, contents(redis));

    redis.set("too long", "x".repeat(limits().maxValueBytes() + 1));
    assertEquals(NOT_ALL, exitCodeOf("import", address));
    assertEquals(before, contents(store));
  }

  /** The source names other addresses than the given one, as it does behind a forwarded port. */
  @Test
  void readsAnotherSynodAtTheGivenAddress() throws Exception {
    try (SoleReplica second = new SoleReplica(loop);
        Server from = Server.open(ExampleSettings.of(limits()), loop, second.service());
        Jedis source = new Jedis("127.0.0.1", from.port(), 60_000);
        Jedis target = new Jedis("127.0.0.1", server.port(), 60_000)) {
      source.set("colour", "blue");

      assertEquals(ALL, exitCodeOf("import", "127.0.0.1:" + from.port()));

      assertEquals("blue", target.get("colour"));
    }
  }

  @Test
  void movesAllDatabases(@TempDir Path directory) throws Exception {
    try (RedisServer other =
            RedisServer.start("redis-server", directory, List.of("--databases", "20"));
        Jedis redis = new Jedis("127.0.0.1", other.port(), 60_000);
        Jedis store = new Jedis("127.0.0.1", server.port(), 60_000)) {
      String address = "127.0.0.1:" + other.port();
      for (int database : List.of(0, 2, 15)) {
        redis.select(database);
        redis.set("name", "in " + database);
      }
      fill(redis);
      store.select(5);
      store.set("only here", "1");
      List<Map<String, String>> before = allContents(redis);

      assertEquals(ALL, exitCodeOf("import", address, "--delete", "--yes"));
      assertEquals(before, allContents(store));

      Path file = directory.resolve("exported");
      assertEquals(ALL, exitCodeOf("export", file.toString()));
      store.aclSetUser("default", "-info");
      assertEquals(NOT_ALL, exitCodeOf("export", file + ".2"), "it could not notice writes");
      redis.flushAll();
      send(Files.readAllBytes(file), other.port());
      assertEquals(before, allContents(redis));

      store.flushAll();
      assertEquals(ALL, exitCodeOf("import", address + "/2"));
      store.select(0);
      assertEquals("in 2", store.get("name"));

      redis.select(16);
      redis.set("beyond", "1");
      store.del("name");
      assertEquals(NOT_ALL, exitCodeOf("import", address));
      assertEquals(before, allContents(store));
    }
  }

  static List<Map<String, String>> allContents(Jedis server) {
    List<Map<String, String>> all = new ArrayList<>();
    for (int database = 0; database < 16; database++) {
      server.select(database);
      all.add(contents(server));
    }
    return all;
  }

  @Test
  void movesFieldsThatExpireAndFunctions(@TempDir Path directory) throws Exception {
    try (RedisServer other = RedisServer.start("valkey-server", directory, List.of());
        Jedis valkey = new Jedis("127.0.0.1", other.port(), 60_000);
        Jedis store = new Jedis("127.0.0.1", server.port(), 60_000)) {
      valkey.functionLoad("#!lua name=lib\nredis.register_function('f', function() return 7 end)");
      fillWithTimes(valkey, "small", 6);
      fillWithTimes(valkey, "large", MANY);
      String address = "127.0.0.1:" + other.port();
      List<Long> times = secondsOfFields(valkey);

      assertEquals(ALL, exitCodeOf("import", address));
      Object token = token(store, "small");
      assertEquals(ALL, exitCodeOf("import", address));
      assertEquals(token, token(store, "small"), "what has not changed is left alone");
      assertEquals(times, secondsOfFields(store));
      assertEquals(7L, store.fcall("f", List.of(), List.of()));

      Path file = directory.resolve("exported");
      assertEquals(ALL, exitCodeOf("export", file.toString()));
      valkey.flushAll();
      valkey.functionFlush();
      send(Files.readAllBytes(file), other.port());
      assertEquals(times, secondsOfFields(valkey));
      assertEquals(7L, valkey.fcall("f", List.of(), List.of()));
    }
  }

  private static Object token(Jedis store, String key) {
    return store.sendCommand(() -> "SYNOD".getBytes(UTF_8), "TOKEN", key);
  }

  /** Every third field stays, and the others expire in pairs. */
  static void fillWithTimes(Jedis server, String key, int fields) {
    Pipeline many = server.pipelined();
    for (int i = 0; i < fields; i++) {
      many.hset(key, "field" + i, "value");
      if (i % 3 > 0) {
        String second = String.valueOf(4_000_000_000L + i / 3);
        many.sendCommand(
            () -> "HEXPIREAT".getBytes(UTF_8), key, second, "FIELDS", "1", "field" + i);
      }
    }
    many.sync();
  }

  static List<Long> secondsOfFields(Jedis server) {
    List<Long> seconds = new ArrayList<>();
    for (String key : List.of("small", "large")) {
      List<String> question = new ArrayList<>(List.of(key, "FIELDS", String.valueOf(MANY)));
      IntStream.range(0, MANY).forEach(i -> question.add("field" + i));
      Object answer =
          server.sendCommand(() -> "HEXPIRETIME".getBytes(UTF_8), question.toArray(String[]::new));
      ((List<?>) answer).forEach(second -> seconds.add((Long) second));
    }
    return seconds;
  }

  private static long version(Jedis store, String key) {
    Object answer = store.sendCommand(() -> "SYNOD".getBytes(UTF_8), "VERSION", key);
    return (Long) ((List<?>) answer).get(0);
  }

  static void fill(Jedis redis) {
    redis.set("text", "a");
    redis.set("", "the empty name");
    redis.set("two words\r\n", "");
    redis.set("schlüssel", "Wörter");
    redis.set(new byte[] {0, (byte) 0xff, '*'}, new byte[] {(byte) 0x80, 0});
    redis.set("ending", "x", SetParams.setParams().px(3_000_000));
    redis.set("long", "0123456789".repeat(40_000));
    redis.hset("hash", Map.of("a", "1", "b", "", "", "c"));
    redis.sadd("numbers", "1", "-70000");
    redis.sadd("set", "1", "a", "");
    redis.zadd("sorted", Map.of("a", 0.1, "b", -2.0, "c", Double.POSITIVE_INFINITY));
    redis.rpush("list", "b", "a", "", "b");
    Pipeline many = redis.pipelined();
    for (int i = 0; i < MANY; i++) {
      many.hset("large:hash", "field" + i, "value" + i);
      many.sadd("large:set", "member" + i);
      many.zadd("large:sorted", i / 8.0, "member" + i);
      many.rpush("large:list", "item" + i % 7);
    }
    many.pexpire("large:list", 4_000_000);
    many.sync();
  }

  /** The type, the time of expiry and the value of each key. */
  static Map<String, String> contents(Jedis server) {
    Map<String, String> all = new TreeMap<>();
    for (byte[] key : server.keys("*".getBytes(UTF_8))) {
      String type = server.type(key);
      List<String> value = new ArrayList<>();
      switch (type) {
        case "string" -> value.add(text(server.get(key)));
        case "hash" ->
            server.hgetAll(key).forEach((name, one) -> value.add(text(name) + "=" + text(one)));
        case "set" -> server.smembers(key).forEach(member -> value.add(text(member)));
        case "zset" ->
            server
                .zrangeWithScores(key, 0, -1)
                .forEach(one -> value.add(one.getScore() + " " + text(one.getBinaryElement())));
        case "list" -> server.lrange(key, 0, -1).forEach(item -> value.add(text(item)));
        default -> {
          continue;
        }
      }
      Object ordered = type.equals("list") ? value : new TreeSet<>(value);
      all.put(text(key), type + " until " + server.pexpireTime(key) + ": " + ordered);
    }
    return all;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  /** As {@code redis-cli --pipe} does it. */
  static void send(byte[] commands, int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Thread writer =
          new Thread(() -> {
            try {
              socket.getOutputStream().write(commands);
              socket.getOutputStream().write("ECHO the-end\r\n".getBytes(UTF_8));
            } catch (IOException e) {
              throw new java.io.UncheckedIOException(e);
            }
          });
      writer.start();
      StringBuilder replies = new StringBuilder();
      while (replies.indexOf("the-end", replies.length() - 7) < 0) {
        replies.append((char) socket.getInputStream().read());
      }
      assertTrue(
          replies.toString().lines().noneMatch(line -> line.startsWith("-")), replies::toString);
    }
  }

  @Test
  void importsValuesOfTheGreatestSize(@TempDir Path directory) throws Exception {
    String value = "0123456789abcdef".repeat(limits().maxValueBytes() / 16);
    connect(RedisServer.start("redis-server", directory, List.of()));
    redis.set("string", value);
    redis.hset("hash", "field", value);

    assertEquals(ALL, exitCodeOf("import", "127.0.0.1:" + other.port()));
    assertTrue(value.equals(store.get("string")));
    assertTrue(value.equals(store.hget("hash", "field")));
  }
}
