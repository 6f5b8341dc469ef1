package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.fixtures.RedisServer;
import synod.server.RawClient;
import synod.server.ServerFixture;

/** A user with the same rules may do the same things here and in Redis 7. */
@Tag("full")
final class SameUsersAsRedisTest extends ServerFixture {
  private static final List<String> OF_DATA =
      List.of("keyspace", "string", "hash", "set", "sortedset", "read");

  private static final String SINCE_7_2 = "since 7.2; ";

  private static Optional<RedisServer> redis = Optional.empty();
  private static int port;

  /** Whether the real Redis is older than 7.2, which words a refusal differently. */
  private static boolean isOld;

  @BeforeAll
  static void startRedis(@TempDir Path directory) throws Exception {
    RedisServer server = RedisServer.start(directory);
    redis = Optional.of(server);
    port = server.port();
    try (RawClient client = new RawClient(port)) {
      isOld = client.call("INFO", "server").reply().contains("redis_version:7.0.");
    }
  }

  @AfterAll
  static void stopRedis() {
    redis.ifPresent(RedisServer::close);
  }

  static List<String> dialogues() throws IOException {
    try (InputStream file = SameUsersAsRedisTest.class.getResourceAsStream("/redis/users.txt")) {
      String all = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
      return all.lines().filter(line -> !line.startsWith("#")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("dialogues")
  void answersTheSame(String dialogue, @TempDir Path directory) throws Exception {
    if (isOld && dialogue.startsWith(SINCE_7_2)) {
      try (RedisServer newer = RedisServer.start(RedisServer.REDIS_8, directory, List.of())) {
        compare(dialogue, newer.port());
      }
    } else {
      compare(dialogue, port);
    }
  }

  private void compare(String dialogue, int realPort) throws IOException {
    try (RawClient real = new RawClient(realPort);
        RawClient ours = new RawClient(server)) {
      real.call("ACL", "DELUSER", "bob").reply();
      List<String> expected = new ArrayList<>();
      List<String> said = new ArrayList<>();
      for (String request : dialogue.replace(SINCE_7_2, "").split("; ", -1)) {
        String[] arguments = request.replace("''", "").split(" ", -1);
        expected.add(request + " => " + plain(real.call(arguments).reply()));
        said.add(request + " => " + plain(ours.call(arguments).reply()));
      }

      assertEquals(String.join("\n", expected), String.join("\n", said));
    }
  }

  /** Removes a flag that is for values from dumps, and hashes of passwords. */
  private static String plain(String reply) {
    String text = reply.replaceAll(",? sanitize-payload", "").replaceAll("#[0-9a-f:]{64,}", "#");
    boolean isRefusal = text.matches("(?is).*(no permissions|executing the script).*");
    return isOld && isRefusal ? "refused" : text;
  }

  /** The categories of each command. */
  private static Map<String, List<String>> categories(RawClient client) throws IOException {
    Map<String, List<String>> all = new TreeMap<>();
    for (String category : list(client.call("ACL", "CAT").reply())) {
      for (String command : list(client.call("ACL", "CAT", category).reply())) {
        all.computeIfAbsent(command, unseen -> new ArrayList<>()).add(category);
      }
    }
    all.values().forEach(each -> each.sort(null));
    return all;
  }

  private static List<String> list(String reply) {
    String items = reply.substring(1, reply.length() - 1);
    return items.isEmpty() ? List.of() : Arrays.asList(items.split(", "));
  }

  @Test
  void commandsHaveTheSameCategories() throws IOException {
    try (RawClient real = new RawClient(port);
        RawClient ours = new RawClient(server)) {
      Map<String, List<String>> expected = categories(real);
      Map<String, List<String>> actual = categories(ours);
      expected.keySet().retainAll(actual.keySet());
      actual.keySet().retainAll(expected.keySet());
      // Later versions count WAIT as blocking.
      expected.put("wait", List.of("blocking", "connection", "slow"));

      assertFalse(actual.size() < 150, actual::toString);
      assertEquals(lines(expected), lines(actual));
    }
  }

  private static String lines(Map<String, List<String>> map) {
    return String.join("\n", map.entrySet().stream().map(Map.Entry::toString).toList());
  }

  @Test
  void commandsNeedTheSameRightsToTheirKeys(@TempDir Path directory) throws Exception {
    try (RedisServer redis8 = RedisServer.start(RedisServer.REDIS_8, directory, List.of());
        RawClient newer = new RawClient(redis8.port());
        RawClient real = new RawClient(port);
        RawClient ours = new RawClient(server)) {
      TreeSet<String> commands = new TreeSet<>();
      for (String category : OF_DATA) {
        commands.addAll(list(ours.call("ACL", "CAT", category).reply()));
      }
      commands.removeIf(name -> name.startsWith("synod") || name.startsWith("del"));
      commands.addAll(List.of("del", "watch", "eval", "publish", "subscribe", "psubscribe"));
      for (String rules : List.of("%R~k*", "%W~k*", "~k* &k", "%R~k* %W~1*", "%W~k* %R~1* %R~2*")) {
        for (RawClient client : List.of(real, newer, ours)) {
          client.call(("ACL SETUSER bob reset on +@all " + rules).split(" ")).reply();
        }
        for (String command : commands) {
          List<String> expected = dryRun(command, real);
          List<String> ofNewer = dryRun(command, newer);
          List<String> actual = dryRun(command, ours);
          for (int i = 0; i < expected.size(); i++) {
            // Redis 7 lacks some commands and options.
            String reference = expected.get(i).startsWith("-") ? ofNewer.get(i) : expected.get(i);
            assertEquals(plain(reference), plain(actual.get(i)), rules + " for " + command);
          }
        }
      }
    }
  }

  /** Tries several numbers of arguments: some are wrong for the command. */
  private static List<String> dryRun(String command, RawClient client) throws IOException {
    List<String> replies = new ArrayList<>();
    for (String arguments :
        List.of("k", "k 1", "k 1 2", "k 1 2 3", "k 1 k2 get", "k k2", "k 2 1 k")) {
      String request = "ACL DRYRUN bob " + command.replace('|', ' ') + " " + arguments;
      String reply = client.call(request.split(" ")).reply();
      replies.add(reply);
    }
    return replies;
  }
}
