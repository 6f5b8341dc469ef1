package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.fixtures.RedisServer;

/** The server and a real Redis 7 give the same replies to the same requests. */
@Tag("full")
@Tag("limits")
final class SameAsRedisTest extends ServerFixture {
  private static final long SEQUENCES = 200;
  private static final int LENGTH = 100;

  private static Optional<RedisServer> redis = Optional.empty();
  private static int port;

  @BeforeAll
  static void startRedis(@TempDir Path directory) throws Exception {
    RedisServer server = RedisServer.start(directory);
    redis = Optional.of(server);
    port = server.port();
  }

  @AfterAll
  static void stopRedis() {
    redis.ifPresent(RedisServer::close);
  }

  static List<String> dialogues() throws IOException {
    try (InputStream file = SameAsRedisTest.class.getResourceAsStream("/redis/dialogues.txt")) {
      String all = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
      return all.lines().filter(line -> !line.startsWith("#")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("dialogues")
  void answersTheSame(String dialogue) throws IOException {
    try (RawClient real = new RawClient(port);
        RawClient ours = new RawClient(server)) {
      for (RawClient each : List.of(real, ours)) {
        each.call("FLUSHALL").reply();
        each.call("SCRIPT", "FLUSH").reply();
        // On a busy machine any command can be slow.
        assertEquals("+OK", each.call("CONFIG", "SET", "slowlog-log-slower-than", "-1").reply());
        each.call("SLOWLOG", "RESET").reply();
      }
      List<String> expected = new ArrayList<>();
      List<String> said = new ArrayList<>();
      for (String request : dialogue.split("; ", -1)) {
        String[] arguments = RandomRedisCommands.arguments(request);
        expected.add(request + " => " + plain(real.call(arguments).reply()));
        said.add(request + " => " + plain(ours.call(arguments).reply()));
      }

      assertEquals(String.join("\n", expected), String.join("\n", said));
    }
  }

  /** {@code -Dredis.seed=N} repeats one sequence, which the message of a failure names. */
  @Test
  void answersRandomRequestsTheSame() throws IOException {
    long only = Long.getLong("redis.seed", 0);
    for (long seed = Math.max(1, only); seed <= Math.max(SEQUENCES, only); seed++) {
      try (RawClient real = new RawClient(port);
          RawClient ours = new RawClient(server)) {
        compare(seed, real, ours);
      }
      if (seed == only) {
        return;
      }
    }
  }

  private static void compare(long seed, RawClient real, RawClient ours) throws IOException {
    real.call("FLUSHALL").reply();
    ours.call("FLUSHALL").reply();
    RandomRedisCommands commands = new RandomRedisCommands(seed);
    List<String> before = new ArrayList<>();
    for (int i = 0; i < LENGTH; i++) {
      String[] request = commands.next();
      String expected = RandomRedisCommands.ordered(request, real.call(request).reply());
      String actual = RandomRedisCommands.ordered(request, ours.call(request).reply());
      before.add(String.join(" ", request) + " => " + expected);
      assertEquals(expected, actual, () -> "seed " + seed + "\n" + String.join("\n", before));
    }
  }

  /** Removes the name, version and id of the server, and the advice to use EVAL. */
  private static String plain(String reply) {
    return reply
        .replaceAll("server, .*, proto, (:.), id, :\\d+", "server, proto, $1")
        .replace(" Please use EVAL.", "");
  }
}
