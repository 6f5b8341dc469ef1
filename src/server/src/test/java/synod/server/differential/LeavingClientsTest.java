package synod.server.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.RedisServer;
import synod.fixtures.Waits;
import synod.server.ServerFixture;
import synod.server.differential.Farewell.End;

/**
 * A client that leaves in the middle of a random pipeline is freed, and leaves the same data as in
 * Valkey. {@code -Ddifferential.seed} and {@code -Ddifferential.seeds} choose the pipelines.
 */
@Tag("full")
class LeavingClientsTest extends ServerFixture {
  private static final long FIRST_SEED = Long.getLong("differential.seed", 0);
  private static final long SEEDS = Long.getLong("differential.seeds", 150);

  private static final List<String> READS =
      List.of(
          "GET n",
          "LRANGE trace 0 -1",
          "LRANGE source 0 -1",
          "LRANGE moved 0 -1",
          "LRANGE empty 0 -1",
          "ZCARD nothing",
          "XPENDING s g");

  @Test
  void randomPipelinesLeaveTheSameData(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (RedisServer valkey = Reference.VALKEY.start(directory)) {
      for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
        Farewell farewell = Farewell.of(seed);
        String story = "seed " + seed + ": " + farewell;

        assertEquals(
            run(farewell, valkey.port(), story), run(farewell, server.port(), story), story);
      }
    }
  }

  private static Map<String, WireReply> run(Farewell farewell, int port, String story)
      throws IOException {
    try (Peer admin = new Peer(port);
        Peer client = new Peer(port)) {
      fill(admin);
      String id = client.ask("CLIENT", "ID").text();
      if (farewell.isPaused()) {
        ask(admin, Farewell.PAUSE);
      }
      leave(client, farewell);
      Waits.awaitUntil(
          "the server frees the client of " + story,
          () -> ask(admin, "CLIENT LIST ID " + id).text().isEmpty());
      ask(admin, "CLIENT UNPAUSE");
      ask(admin, "RPUSH empty late");
      ask(admin, "ZADD nothing 1 late");
      return data(admin, farewell.end());
    }
  }

  private static void fill(Peer admin) throws IOException {
    Waits.awaitUntil(
        "the pops of the last client are settled",
        () -> !ask(admin, "INFO clients").text().matches("(?s).*held_pops:[^0].*"));
    ask(admin, "FLUSHALL");
    ask(admin, "XGROUP CREATE s g 0 MKSTREAM");
    String script =
        "for i = 1, ARGV[1] do redis.call('rpush', KEYS[1], i) redis.call('rpush', KEYS[2], i)"
            + " redis.call('xadd', KEYS[3], i .. '-0', 'f', 'v') end";
    assertFalse(
        admin
            .ask("EVAL", script, "3", "jobs", "source", "s", "" + Farewell.MAX_REQUESTS)
            .isError());
  }

  private static void leave(Peer client, Farewell farewell) throws IOException {
    client.sendBytes(farewell.bytes());
    for (int i = 0; i < farewell.replies(); i++) {
      client.read();
    }
    switch (farewell.end()) {
      case CLOSE -> client.closeInOrder();
      case HALF_CLOSE -> client.halfClose();
      case RESET -> client.close();
    }
  }

  /** Unlike Valkey, Synod puts a job back if its reply reaches no client (rule 34). */
  private static Map<String, WireReply> data(Peer admin, End end) throws IOException {
    Map<String, WireReply> data = new LinkedHashMap<>();
    for (String read : READS) {
      data.put(read, ask(admin, read));
    }
    if (end == End.HALF_CLOSE) {
      data.put("LLEN jobs", ask(admin, "LLEN jobs"));
    }
    return data;
  }

  private static WireReply ask(Peer admin, String line) throws IOException {
    WireReply reply = admin.ask(line.split(" ", -1));
    assertFalse(reply.isError(), () -> line + ": " + reply);
    return reply;
  }
}
