package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.fixtures.RedisServer;
import synod.process.Processes;

/** The lines of 0.4.0 that need a disk, a configuration file, a Redis or the launcher. */
@Tag("full")
@Tag("tools")
class ReleasedConsoleLinesIT {
  private static final String PRINTS_ITS_ARGUMENTS =
      "#!/bin/sh\nprintf launcher; printf ' [%s]' \"$@\"\n";

  @Test
  void linesThatUseOtherProgramsKeepTheirOutput(@TempDir Path directory) throws Exception {
    Transcript transcript = new Transcript(directory);
    Files.writeString(transcript.launcher(), PRINTS_ITS_ARGUMENTS);
    assertTrue(transcript.launcher().toFile().setExecutable(true));
    List<String> options = List.of("--repl-diskless-sync-delay", "0");
    try (RedisServer source = RedisServer.start("redis-server", directory, options);
        Jedis redis = new Jedis("127.0.0.1", source.port(), 60_000);
        Processes processes = new Processes()) {
      redis.set("imported", "1");
      redis.save();
      processes.startOnly(directory, List.of(1));
      transcript.define("<redis>", "127.0.0.1:" + source.port());

      transcript.replay("other-programs.txt", processes.clientPort(1));
    }
  }
}
