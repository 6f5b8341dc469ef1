package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.RedisServer;

/**
 * Random requests for streams get the replies of a real Redis 7. {@code StreamsTest} has what
 * cannot be compared: times, the lag of a group, and the limits.
 */
@Tag("full")
final class SameStreamsAsRedisTest extends ServerFixture {
  private static final int SEQUENCES = Integer.getInteger("redis.sequences", 15);
  private static final int LENGTH = 200;

  /** A capital letter stands for a random argument: see {@link #argument}. */
  private static final List<String> TEMPLATES =
      """
      xadd K A f N; xadd K A f N; xadd K A f N g ''; xadd K A f N f N; xadd K A f N; xadd K A f N
      xadd K maxlen 6 A f N; xadd K nomkstream minid = I A f N; xadd K I f N; xadd K A f N g
      xadd K maxlen N minid I A f N; xadd K maxlen 9 limit N A f N; xadd K limit 1 A f N
      xlen K; xrange K R R; xrange K - + count N; xrevrange K R R; xrevrange K + R count N
      xrange K - + count; xdel K I; xdel K I I; xtrim K maxlen N; xtrim K minid I; xtrim K no N
      xsetid K T; xsetid K T entriesadded N; xsetid K T maxdeletedid I; type K; rename K K
      xread streams K I; xread count N streams K K I I; xread streams K $; xread streams K >
      xread noack streams K I; xread group G C streams K I; xread count x streams K I
      xgroup create K G 0 mkstream; xgroup create K G I; xgroup create K G $ mkstream
      xgroup create K G 0 entriesread N; xgroup create K G 0 no; xgroup setid K G I
      xgroup setid K G $; xgroup destroy K G; xgroup createconsumer K G C; xgroup delconsumer K G C
      xreadgroup group G C streams K >; xreadgroup group G C count N streams K >
      xreadgroup group G C count 1 streams K K > >; xreadgroup group G C noack count 1 streams K >
      xreadgroup group G C streams K 0; xreadgroup count N group G C block 0 streams K K I 0
      xreadgroup count 1 count 2 streams K >; xack K G I; xack K G I I I; xpending K G
      xpending K G R R N; xpending K G - + 9 C; xpending K G idle 9999999 - + 9; xpending K G - +
      xclaim K G C 0 I I; xclaim K G C 0 I I justid; xclaim K G C 9999999 I; xclaim K G C x I
      xclaim K G C 0 I force retrycount N; xclaim K G C 0 I idle 99999999 lastid I
      xautoclaim K G C 0 R; xautoclaim K G C 0 - count N justid; xautoclaim K G C 9999999 0
      xinfo stream K; xinfo groups K; xinfo consumers K G; xinfo stream K no
      eval return~redis.pcall('xread','streams',KEYS[1],0) 1 K
      """
          .lines()
          .flatMap(line -> Arrays.stream(line.split("; ", -1)))
          .toList();

  private SplittableRandom random = new SplittableRandom(0);

  /** No entry has a later ms. */
  private int ms;

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void answersRandomRequestsTheSame(int protocol, @TempDir Path directory) throws Exception {
    try (RedisServer redis = RedisServer.start(directory);
        RawClient real = new RawClient(redis.port());
        RawClient ours = new RawClient(server)) {
      both(real, ours, "HELLO", String.valueOf(protocol));
      for (int i = 0; i < SEQUENCES; i++) {
        compare(2 * i + protocol, real, ours);
      }
    }
  }

  private void compare(int seed, RawClient real, RawClient ours) throws IOException {
    random = new SplittableRandom(seed);
    ms = 1;
    both(real, ours, "FLUSHALL");
    both(real, ours, "SET", "text", "x");
    List<String> before = new ArrayList<>();
    for (int i = 0; i < LENGTH; i++) {
      String[] template = RandomRedisCommands.arguments(one(TEMPLATES.toArray(String[]::new)));
      String[] request = Arrays.stream(template).map(this::argument).toArray(String[]::new);
      createConsumer(List.of(template), request, real, ours);
      String expected = comparable(real.call(request).reply());
      before.add(0, String.join(" ", request) + " => " + expected);
      assertEquals(
          expected,
          comparable(ours.call(request).reply()),
          () -> "seed " + seed + ", the last request first:\n" + String.join("\n", before));
    }
  }

  /** Redis 7.2 and Synod create a consumer when it asks, Redis 7.0 when it gets something. */
  private static void createConsumer(
      List<String> template, String[] request, RawClient real, RawClient ours) throws IOException {
    int consumer = template.indexOf("C");
    if (consumer > 0 && (request[0].equals("xreadgroup") || request[0].endsWith("claim"))) {
      for (String key : List.of("a", "streams")) {
        both(real, ours, "XGROUP", "CREATECONSUMER", key, request[consumer - 1], request[consumer]);
      }
    }
  }

  private static void both(RawClient real, RawClient ours, String... arguments) throws IOException {
    real.call(arguments).reply();
    ours.call(arguments).reply();
  }

  private static String comparable(String reply) {
    return reply
        .replaceAll("(radix-tree-\\w+|entries-read|lag|idle), (:-?\\d+|nil)", "$1")
        .replaceAll(", inactive, :-?\\d+", "")
        .replaceAll("(c\\d), :\\d+, :", "$1, idle, :");
  }

  private String argument(String argument) {
    return switch (argument) {
      case "K" -> random.nextInt(30) == 0 ? "text" : one("a", "a", "a", "streams");
      case "G" -> one("g", "g", "g", "streams");
      case "C" -> "c" + random.nextInt(3);
      case "N" -> String.valueOf(random.nextInt(-1, 7));
      case "A" -> newId();
      case "T" -> ms + "-99";
      case "I" -> id();
      case "R" -> one("-", "+", id(), id(), "(" + id());
      default -> argument;
    };
  }

  private String newId() {
    ms += random.nextInt(2);
    return ms + one("-*", "-*", "-*", "-1", "");
  }

  private String id() {
    return random.nextInt(25) == 0
        ? one("0", "x", "-", "1-", "1-1-1", "18446744073709551616")
        : Math.max(0, ms - random.nextInt(5)) + one("", "-0", "-1");
  }

  private String one(String... arguments) {
    return arguments[random.nextInt(arguments.length)];
  }
}
