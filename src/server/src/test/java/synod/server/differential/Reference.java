package synod.server.differential;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import synod.fixtures.RedisServer;

/** A real server with which Synod is compared. */
enum Reference {
  VALKEY("Valkey", "valkey-server", 360),
  REDIS("Redis", RedisServer.REDIS_8, 290);

  /** Its name in the manual and in the templates. */
  final String title;

  private final String program;

  /** How many sequences a build tries. */
  final long seeds;

  Reference(String title, String program, long seeds) {
    this.title = title;
    this.program = program;
    this.seeds = seeds;
  }

  /** A wait of one ms ends at the next tick, so the ticks are short. */
  RedisServer start(Path directory) throws IOException, InterruptedException {
    return RedisServer.start(
        program, directory, List.of("--notify-keyspace-events", "KEA", "--hz", "500"));
  }

  /** The families without those that are only for the other server. */
  List<Family> families() throws IOException {
    return Family.readAll().stream()
        .filter(family -> family.only().isEmpty() || family.only().contains(title))
        .toList();
  }
}
