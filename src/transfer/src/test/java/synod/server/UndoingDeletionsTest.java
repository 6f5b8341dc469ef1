package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.backup.WrittenHistory;
import synod.tools.console.shell.Times;
import synod.tools.offline.backups.BackupsCommand;
import synod.tools.transfer.BackupExport;

/** Follows the advice of a search in the backups, while the store has newer writes. */
final class UndoingDeletionsTest extends ServerFixture {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(printed, true, UTF_8);

  @TempDir private Path directory;
  private WrittenHistory history;

  @BeforeEach
  void write() throws IOException {
    history = new WrittenHistory(directory, 0xa, Instant.now());
    history.slot("set o:kept old", "set o:lock ann", "set o:again old", "hset o:hash a 1");
    history.slot("xadd o:stream 1-1 f v", "xgroup create o:stream g 0", "set o:brief 1 ex 9000");
    history.snapshot();
  }

  /** Loads the export with these options, as {@code redis-cli --pipe} does. */
  private void load(String options) throws IOException {
    Path file = directory.resolve("lost.resp");
    List<String> line = new ArrayList<>(List.of(file.toString(), directory.toString()));
    line.addAll(List.of(options.split(" ", -1)));
    assertEquals(0, BackupExport.run(line, out, out), () -> printed.toString(UTF_8));
    try (Socket socket = new Socket("127.0.0.1", server.port())) {
      socket.getOutputStream().write(Files.readAllBytes(file));
      socket.getOutputStream().write("ECHO end\r\n".getBytes(UTF_8));
      new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
          .lines()
          .takeWhile(reply -> !reply.equals("end"))
          .forEach(reply -> assertFalse(reply.startsWith("-"), reply));
    }
  }

  @Test
  void bringsBackOnlyTheKeysOfThatWriteThatAreStillMissing() throws IOException {
    history.slot("del o:lock", "unlink o:again o:hash o:stream o:brief");
    List<String> search = List.of(directory.toString(), "--command", "unlink", "--prefix", "o:");
    assertEquals(0, BackupsCommand.run(search, new Times(ZoneOffset.UTC), out, out));
    String advice =
        Pattern.compile("export .* (--until-slot .*)")
            .matcher(printed.toString(UTF_8))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    try (Jedis store = new Jedis("127.0.0.1", server.port())) {
      store.mset("o:kept", "new", "o:again", "new");

      load(advice);

      assertEquals(Set.of("o:kept", "o:again", "o:hash", "o:stream", "o:brief"), store.keys("*"));
      assertEquals(List.of("new", "new"), store.mget("o:kept", "o:again"));
      assertEquals(Map.of("a", "1"), store.hgetAll("o:hash"));
      assertEquals("g", store.xinfoGroups("o:stream").get(0).getName());
      assertEquals(-1, store.ttl("o:stream"));
      assertTrue(store.ttl("o:brief") > 0);
    }
  }

  @Test
  void afterManyDeletionsAllMissingKeysComeBackAndNoOtherChanges() throws IOException {
    try (Jedis store = new Jedis("127.0.0.1", server.port())) {
      store.set("o:hash", "new");

      load("--missing");

      assertEquals(6, store.dbSize());
      assertEquals(List.of("old", "new"), store.mget("o:kept", "o:hash"));
    }
  }

  @Test
  void aWriteThatHasDeletedNothingGivesNoFile() throws IOException {
    history.slot("set a 1", "del o:lock");
    Path file = directory.resolve("lost.resp");
    List<String> line = List.of("" + file, "" + directory, "--until-slot=2", "--deleted-by=1");

    assertEquals(1, BackupExport.run(line, out, out));
    assertFalse(Files.exists(file));
  }
}
