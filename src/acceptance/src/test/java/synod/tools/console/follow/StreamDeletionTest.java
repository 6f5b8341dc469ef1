package synod.tools.console.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.XPendingParams;
import synod.testing.TestStore;

final class StreamDeletionTest {
  /** Group g has 1 to 3 pending. Group h has read 1 and 2, and has 1 pending. */
  private static final String STREAM =
      """
      DEL s
      XADD s 1 a b
      XADD s 2 a b
      XADD s 3 a b
      XADD s 4 a b
      XGROUP CREATE s g 0
      XGROUP CREATE s h 0
      XREADGROUP GROUP g ann COUNT 3 STREAMS s >
      XREADGROUP GROUP h bob COUNT 2 STREAMS s >
      XACK s h 2
      """;

  /** A command, and what Redis 8.8 has after it: the entries, and those pending in g and in h. */
  private static final String CASES =
      """
      XDELEX s IDS 2 1-0 9-0 => 234 123 1
      XDELEX s IDS 2 1 3 delref => 24 2\s
      XDELEX s ACKED IDS 4 1 2 3 4 => 1234 123 1
      XACKDEL s g KEEPREF IDS 2 1 4 => 234 23 1
      XACKDEL s g DELREF IDS 2 1 4 => 234 23\s
      XACKDEL s g ACKED IDS 4 1 2 3 4 => 134  1
      XACKDEL s none IDS 1 1 => 1234 123 1
      """;

  private final Translator translator =
      new Translator(new Scope(Optional.empty(), 0, 16), 0, () -> 0);

  @Test
  void leavesTheEntriesAndPendingEntriesThatRedisLeaves() {
    try (TestStore cluster = TestStore.start(1);
        Jedis store = new Jedis("127.0.0.1", cluster.port(1), 60_000)) {
      for (String line : CASES.lines().toList()) {
        String[] parts = line.split(" => ", -1);
        STREAM.lines().forEach(command -> apply(store, command));

        apply(store, parts[0]);

        String entries =
            store.xrange("s", "-", "+").stream()
                .map(entry -> "" + entry.getID().getTime())
                .collect(joining());
        assertEquals(
            parts[1], entries + " " + pending(store, "g") + " " + pending(store, "h"), parts[0]);
      }
    }
  }

  @Test
  void passesOnTheOptionsOfTrimmingThatMatter() {
    assertEquals(
        new Translator.Writes(List.of(Write.of(0, "XTRIM", "s", "DELREF", "MAXLEN", "=", "3"))),
        translate("XTRIM s DELREF MAXLEN = 3 LIMIT 1"));
    assertEquals(
        new Translator.Writes(List.of(Write.of(0, "XADD", "s", "4-0", "ACKED", "1"))),
        translate("XADD s KEEPREF 4-0 ACKED 1"));
  }

  private Translator.Effect translate(String command) {
    return translator.translate(0, List.of(command.split(" ", -1)));
  }

  private void apply(Jedis store, String command) {
    for (Write write : ((Translator.Writes) translate(command)).writes()) {
      store.sendCommand(
          () -> write.name().getBytes(UTF_8),
          write.arguments().stream().skip(1).toArray(String[]::new));
    }
  }

  private static String pending(Jedis store, String group) {
    return store.xpending("s", group, new XPendingParams("-", "+", 9)).stream()
        .map(entry -> "" + entry.getID().getTime())
        .collect(joining());
  }
}
