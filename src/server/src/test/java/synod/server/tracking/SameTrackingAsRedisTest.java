package synod.server.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.server.tracking.CacheDialogue.ask;
import static synod.server.tracking.CacheDialogue.received;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.RedisServer;
import synod.server.RawClient;
import synod.server.ServerFixture;

/** The dialogues of {@code redis/tracking.txt} have the same replies and messages in Redis 7. */
@Tag("full")
final class SameTrackingAsRedisTest extends ServerFixture {
  @Test
  void answersTheSame(@TempDir Path directory) throws Exception {
    List<String> lines =
        Files.readAllLines(Path.of("src/server/src/test/resources/redis/tracking.txt"));
    try (RedisServer redis = RedisServer.start(directory)) {
      for (String dialogue : lines.stream().filter(line -> !line.startsWith("#")).toList()) {
        assertEquals(transcript(redis.port(), dialogue), transcript(server.port(), dialogue));
      }
    }
  }

  private static String transcript(int port, String dialogue) throws IOException {
    try (RawClient first = new RawClient(port);
        RawClient second = new RawClient(port)) {
      String id = ask(second, "FLUSHALL; CLIENT ID").substring(1);
      ask(first, "HELLO 3");
      List<String> said = new ArrayList<>();
      for (String step : dialogue.split("; ", -1)) {
        String request = step.replace("> ", "").replace("SECOND", id).replace(" & ", "; ");
        String reply = ask(step.startsWith(">") ? second : first, request);
        said.add(
            step
                + " => "
                + (step.contains("HELLO") ? "" : reply)
                + received(first)
                + received(second));
      }
      return String.join("\n", said);
    }
  }
}
