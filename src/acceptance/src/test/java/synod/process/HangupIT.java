package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.fixtures.Tools;

/**
 * SIGHUP asks for a reload, and also tells that a terminal has closed. Meanwhile that terminal
 * takes no output, like a journal that hangs.
 */
@Tag("full")
@Tag("tools")
@EnabledOnOs(OS.LINUX)
class HangupIT {
  private static final char CTRL_S = 0x13;

  @Test
  void aSignalReloadsAndAClosedTerminalStopsTheReplica(@TempDir Path directory) throws IOException {
    Tools.need("bash", "bash");
    Tools.need("script", "bsdutils");
    try (Lone lone = Lone.startOnATerminal(directory)) {
      lone.awaitServing();
      ReplicaProcess terminal = lone.process().orElseThrow();
      ProcessHandle replica =
          ProcessHandle.of(terminal.pid()).orElseThrow().children().findFirst().orElseThrow();
      try {
        terminal.type(CTRL_S);
        Path conf = directory.resolve("synod.conf");
        Files.writeString(conf, "clients.max-connections = 77\n", StandardOpenOption.APPEND);
        Program.signal("HUP", replica);
        Await.until("the reload", () -> lone.info("maxclients") == 77, lone::lastLines);
        try (Jedis jedis = lone.connect()) {
          assertEquals("OK", jedis.flushDB(), "a command that is logged");
        }
        assertEquals(0, lone.told("FLUSHDB"));

        terminal.kill();

        Await.until("the replica ends", () -> hasEnded(replica), lone::lastLines);
      } finally {
        replica.destroyForcibly();
      }
    }
  }

  /** An orphan stays a zombie if the first process of a container does not collect it. */
  private static boolean hasEnded(ProcessHandle process) {
    return !process.isAlive() || process.info().command().isEmpty();
  }
}
