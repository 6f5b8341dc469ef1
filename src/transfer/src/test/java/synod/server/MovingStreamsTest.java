package synod.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.fixtures.RedisServer;
import synod.server.call.ServerSettings;

/** Streams move between a real Redis 7 and the store, with their groups and pending entries. */
@Tag("full")
@Tag("tools")
final class MovingStreamsTest extends MovingFixture {
  private static final long HOUR = 3_600_000;

  /** A request has at most 8 MiB. */
  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(4096, 4 * MIB, 8 * MIB, 48 * MIB, MIB, 64);
  }

  @BeforeEach
  void startRedis(@TempDir Path directory) throws Exception {
    connect(RedisServer.start(directory));
  }

  @Test
  void eachTakesThePayloadsOfTheOther() {
    redis.configSet("sanitize-dump-payload", "yes");
    fill();
    List<String> before = contents(redis);

    redis.keys("*").forEach(key -> store.restore(key, 0, redis.dump(key)));
    assertEquals(before, contents(store));

    redis.flushAll();
    store.keys("*").forEach(key -> redis.restore(key, 0, store.dump(key)));
    assertEquals(before, contents(redis));
  }

  @Test
  void importsAndExportsAgainAndAgain(@TempDir Path directory) throws IOException {
    fill();
    assertEquals(0, importAll());
    assertEquals(contents(redis), contents(store));

    store.watch("trimmed", "empty", "new");
    call(redis, "xack small g 3-0");
    call(redis, "xgroup destroy large late");
    assertEquals(1, importAll());
    assertEquals(0, exitCodeOf("import", "127.0.0.1:" + other.port(), "--yes"));
    List<String> before = contents(redis);
    assertEquals(before, contents(store));
    assertEquals(List.of(), store.multi().exec(), "what has not changed is left alone");

    Path file = directory.resolve("exported");
    assertEquals(0, exitCodeOf("export", file.toString()));
    redis.flushAll();
    for (int i = 0; i < 2; i++) {
      MovingTest.send(Files.readAllBytes(file), other.port());
      assertEquals(before, contents(redis));
    }
  }

  @Test
  void importsAFile() throws IOException {
    fill();
    call(redis, "xadd spooled 1 f " + "x".repeat(2 * MIB));
    call(redis, "xgroup create spooled g 0");
    call(redis, "xreadgroup group g one streams spooled >");

    assertEquals(0, importFile());
    assertEquals(contents(redis), contents(store));

    store.watch("small", "empty", "new");
    assertEquals(0, importFile());
    assertEquals(List.of(), store.multi().exec(), "what has not changed is left alone");
  }

  private int importFile() throws IOException {
    redis.save();
    return exitCodeOf("import", redis.configGet("dir").get("dir") + "/dump.rdb");
  }

  @Test
  void importsNoPartOfAStreamBeyondALimitAndGoesOn() throws IOException {
    call(redis, "xadd fits 1 f v");
    call(redis, "xadd entry 1" + (" f " + "x".repeat(MIB)).repeat(9));
    call(redis, "xadd value 1 f v");
    call(redis, "xadd value 2 f " + "x".repeat(limits().maxValueBytes() + 1));
    call(redis, "xgroup create name " + "g".repeat(limits().maxKeyBytes() + 1) + " 0 mkstream");
    fillQueue("large", 600);
    call(redis, "xgroup createconsumer large g " + "c".repeat(limits().maxKeyBytes() + 1));

    assertEquals(1, importAll());
    assertEquals(Set.of("fits"), store.keys("*"));

    store.flushAll();
    assertEquals(1, importFile());
    assertEquals(Set.of("fits"), store.keys("*"));
  }

  private void fill() {
    fillQueue("small", 12);
    fillQueue("large", 700);
    fillQueue("trimmed", 12);
    call(redis, "xtrim trimmed maxlen 0");
    call(redis, "xdel small 5 6 10 12");
    call(redis, "xdel large 5 500 698 700");
    call(redis, "xadd empty maxlen 0 7-7 f v");
    call(redis, "xgroup create new g $ mkstream");
    call(redis, "xgroup create bare g $ mkstream");
    call(redis, "xgroup destroy bare g");
    call(redis, "xadd odd 1-18446744073709551615 f -70000 f 007  \u00ff\0\r\n");
    for (int size : List.of(63, 64, 125, 126, 4095, 4096, 16_377, 16_379, 300_000)) {
      call(redis, "xadd odd 2-* f " + "x".repeat(size));
    }
    call(redis, "xadd odd 3" + " f v".repeat(2_000));
    call(redis, "xadd odd 4-40000 f v");
    call(redis, "xadd odd 18446744073709551615-18446744073709551615 f v");
  }

  private void fillQueue(String key, int length) {
    for (int i = 1; i <= length; i++) {
      call(redis, "xadd " + key + " " + i + (i % 4 == 0 ? " a 1 b " : " job ") + i);
    }
    Stream.of(
            "xgroup create K g 0",
            "xgroup create K all 0",
            "xgroup create K late 4",
            "xgroup createconsumer K g waiting",
            "xreadgroup group g first count " + (length - 2) + " streams K >",
            "xreadgroup group all \u00e9 streams K >",
            "xack K g 2 7",
            "xclaim K g second 0 1 4 5 retrycount 7 idle " + 5 * HOUR,
            "xtrim K minid 3")
        .forEach(request -> call(redis, request.replace("K", key)));
  }

  private int importAll() throws IOException {
    return exitCodeOf("import", "127.0.0.1:" + other.port());
  }

  /** Idle times are in hours. */
  private static List<String> contents(Jedis server) {
    List<String> all = new ArrayList<>();
    for (String key : new TreeSet<>(server.keys("*"))) {
      all.add(key + list(server, "xinfo stream " + key).subList(6, 14));
      all.add(list(server, "xrange " + key + " - +").toString());
      all.add(list(server, "xrevrange " + key + " + -").toString());
      for (Object group : list(server, "xinfo groups " + key)) {
        all.add(((List<?>) group).subList(0, 10).toString());
        String names = key + " " + ((List<?>) group).get(1);
        for (Object consumer : list(server, "xinfo consumers " + names)) {
          all.add(((List<?>) consumer).subList(0, 4).toString());
        }
        for (Object pending : list(server, "xpending " + names + " - + 9999")) {
          List<Object> row = new ArrayList<>((List<?>) pending);
          row.set(2, ((Long) row.get(2) + HOUR / 2) / HOUR);
          all.add(row.toString());
        }
      }
    }
    return all;
  }

  private static List<?> list(Jedis server, String request) {
    return (List<?>) call(server, request);
  }

  private static Object call(Jedis server, String request) {
    List<byte[]> arguments =
        Stream.of(request.split(" ", -1)).map(argument -> argument.getBytes(ISO_8859_1)).toList();
    return decoded(
        server.sendCommand(
            () -> arguments.get(0), arguments.stream().skip(1).toArray(byte[][]::new)));
  }

  private static Object decoded(Object reply) {
    if (reply instanceof List<?> items) {
      return items.stream().map(MovingStreamsTest::decoded).toList();
    }
    return reply instanceof byte[] bytes ? new String(bytes, ISO_8859_1) : reply;
  }
}
