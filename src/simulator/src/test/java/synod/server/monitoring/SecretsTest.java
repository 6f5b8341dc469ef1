package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** No reply, feed or log shows the password of a command, however the command is wrapped. */
final class SecretsTest extends SimulatedFixture {
  private static final List<String> RECORDS =
      List.of(
          "SLOWLOG GET -1",
          "ACL LOG",
          "SYNOD LOG",
          "SYNOD COSTS",
          "SYNOD HISTORY",
          "CLIENT LIST",
          "INFO all");

  private static List<String> wrapped(String command) {
    int words = command.split(" ").length;
    return List.of(
        command,
        "SYNOD DO 1 " + command,
        "SYNOD DO 1 2 ACKED 1 " + command,
        "SYNOD DO 1 2 ACKED 1 AFTER 1 " + command,
        "SYNOD DO 3 SYNOD CALL 2 INCR n " + words + " " + command,
        "SYNOD DO 4 SYNOD CALL x " + command,
        "SYNOD CALL " + words + " " + command,
        "COMMAND GETKEYS " + command,
        "ACL DRYRUN default " + command,
        "MULTI",
        command,
        "SYNOD DO 5 EXEC",
        "MULTI",
        command,
        "EXEC");
  }

  private static String lines(TestClient feed) {
    StringBuilder all = new StringBuilder();
    while (feed.hasReply()) {
      all.append(feed.reply()).append('\n');
    }
    return all.toString();
  }

  private TestClient following(String feed) {
    TestClient client = connect();
    client.ask("CONFIG SET clients.monitor true");
    assertEquals("+OK", client.ask(feed));
    return client;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MIGRATE host 6379 k 0 1000 AUTH hunter2",
        "migrate host 6379 k 0 1000 auth2 user hunter2 KEYS a",
        "SENTINEL SET synod auth-pass hunter2",
        "SENTINEL CONFIG SET sentinel-pass hunter2",
        "CONFIG SET masterauth hunter2",
        "CONFIG SET maxclients 100 requirepass hunter2",
        "SYNOD CONFIGURE clients.rescue hunter2",
        "HELLO 9 AUTH user hunter2",
        "AUTH hunter2"
      })
  void nothingShowsThePassword(String command) {
    TestClient client = connect();
    client.ask("CONFIG SET slowlog-log-slower-than 0");
    client.ask("SYNOD SESSION OPEN");
    TestClient monitor = following("MONITOR");
    TestClient trace = following("SYNOD TRACE");
    StringBuilder shown = new StringBuilder();

    wrapped(command).forEach(request -> shown.append(client.ask(request)).append('\n'));
    String hidden = command.replace(" ", "','").replace("hunter2", "hunter'..'2");
    shown.append(client.ask("EVAL return(redis.call('" + hidden + "')) 0"));
    RECORDS.forEach(request -> shown.append(client.ask(request)).append('\n'));
    shown.append(lines(monitor)).append(lines(trace)).append(takeLog());

    assertTrue(shown.toString().contains("\"(redacted)\""), shown::toString);
    assertFalse(shown.toString().contains("hunter2"), shown::toString);
  }

  @Test
  void aMistypedCommandShowsOnlyItsName() {
    TestClient monitor = following("MONITOR");

    ask("AUHT", "hunter2");
    ask("SYNOD", "DO", "1", "1", "AUHT", "hunter2");
    ask("SYNOD DO 1 1 SYNOD CALL 2 AUHT hunter2".split(" "));
    ask("SYNOD DO 1 1 SYNOD CALL 9 PING MIGRATE h 1 k 0 1 AUTH2 u hunter2".split(" "));

    String shown = lines(monitor);
    assertTrue(shown.contains("] \"AUHT\" \"(redacted)\""), shown);
    assertFalse(shown.contains("hunter2"), shown);
  }

  @Test
  void otherCommandsAreShownWhole() {
    TestClient monitor = following("MONITOR");

    ask("SET", "migrate", "auth");
    ask("SYNOD DO 1 1 ACKED 1 SET k v".split(" "));
    ask("SYNOD DO 1 2 SYNOD CALL 3 SET k 7 2 INCR n".split(" "));
    ask("SENTINEL", "MASTER", "synod");

    String shown = lines(monitor);
    assertTrue(shown.contains("\"MASTER\" \"synod\""), shown);
    assertFalse(shown.contains("redacted"), shown);
  }
}
