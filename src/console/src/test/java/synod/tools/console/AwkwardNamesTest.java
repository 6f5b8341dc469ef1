package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import synod.fixtures.Awkward;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings;
import synod.tools.console.remote.Address;
import synod.tools.console.shell.RawText;

/** What the console and a server print about each of the {@link Awkward} names. */
final class AwkwardNamesTest extends ServerFixture {
  private static final List<String> NAMES =
      Awkward.names().stream().map(name -> RawText.fromBytes(name.array())).toList();

  private static final Pattern ADVICE = Pattern.compile("free it +'([^']*)' lets others");

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  /** The output of a command, which has been checked for control characters. */
  private String console(String line) {
    ConsoleFixture console = new ConsoleFixture() {};
    console.commands(new Address(1, "127.0.0.1", server.port())).run(line);
    Awkward.assertHarmless(console.output());
    return console.output();
  }

  private JsonNode json(String line) throws IOException {
    return new ObjectMapper().readTree(console(line + " --json"));
  }

  private static String raw(JsonNode name) throws IOException {
    return name.isTextual()
        ? RawText.encode(name.textValue())
        : RawText.fromBytes(name.get("base64").binaryValue());
  }

  private static void putAll(RawClient client) throws IOException {
    for (String name : NAMES) {
      assertEquals("+OK", client.call("SET", name, name, "NX", "PX", "600000").reply());
    }
  }

  @Test
  void theAdviceForALockDeletesThatLockAlone() throws IOException {
    try (RawClient client = new RawClient(server)) {
      putAll(client);
      client.call("MSET", "job", "1", "job:2", "2").reply();
      int left = NAMES.size() + 2;

      for (String name : NAMES) {
        String explanation = console("explain " + RawText.quote(name));
        Matcher advice = ADVICE.matcher(explanation);
        assertTrue(advice.find(), explanation);

        assertEquals("deleted", console(advice.group(1)));
        assertEquals(":0", client.call("EXISTS", name).reply());
        assertEquals(":" + --left, client.call("DBSIZE").reply());
      }
    }
  }

  @Test
  void eachNameTakesOneLine() throws IOException {
    try (RawClient client = new RawClient(server)) {
      putAll(client);

      assertEquals(NAMES.size() + 1, console("keys ''").lines().count());
      console("costs 999")
          .lines()
          .forEach(line -> assertTrue(line.matches("(what|client|command|key)  .*"), line));
      for (String name : NAMES) {
        for (String command :
            List.of("get", "version", "", "help", "select", "use", "history", "incr a", "trace")) {
          String output = console(command + " " + RawText.quote(name));
          assertEquals(1, output.lines().count(), output);
        }
      }
    }
  }

  @Test
  void jsonHasTheNamesThemselves() throws IOException {
    try (RawClient client = new RawClient(server)) {
      putAll(client);
      TreeSet<String> listed = new TreeSet<>();
      TreeSet<String> costly = new TreeSet<>();

      for (JsonNode key : json("keys ''").get("said")) {
        listed.add(raw(key));
      }
      for (JsonNode row : json("costs 999").get("rows")) {
        if (row.get("what").textValue().equals("key")) {
          costly.add(raw(row.get("name")));
        }
      }

      assertEquals(new TreeSet<>(NAMES), listed);
      assertEquals(new TreeSet<>(NAMES), costly);
      for (String name : NAMES) {
        assertEquals(name, raw(json("get " + RawText.quote(name)).get("value")));
      }
    }
  }

  @Test
  void theErrorCodeOfAScriptIsOneFieldOfInfoAndOfTheMetrics() throws IOException {
    try (RawClient client = new RawClient(server)) {
      for (String name : NAMES) {
        client.call("EVAL", "return {err = ARGV[1] .. ' why'}", "0", name).reply();
      }

      String info = RawText.decode(client.call("INFO", "errorstats").reply()).replace("\r\n", "\n");

      Awkward.assertHarmless(info);
      assertTrue(info.contains("errorstat_csi\\xc2\\x9b31m"), info);
      info.lines().skip(1).forEach(line -> assertTrue(line.matches("[^:]+:count=\\d+"), line));
      assertTrue(console("metrics").contains("csi\\\\xc2\\\\x9b31m"));
    }
  }

  /** Fields that hold one name, such as those of ACL LOG and SLOWLOG, are data and stay exact. */
  @Test
  void theNameOfAUserIsHarmlessInListsAndLogs() throws IOException {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    Logger logger = (Logger) LoggerFactory.getLogger("synod");
    Level level = logger.getLevel();
    log.start();
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    logger.addAppender(log);
    List<String> outputs = new ArrayList<>();
    try (RawClient admin = new RawClient(server)) {
      admin.call("AUTH", RawText.encode("csi\u009b31m\n"), "wrong").reply();
      for (String name : NAMES) {
        if (admin
            .call("ACL", "SETUSER", name, "on", "nopass", "+@all", "-get")
            .reply()
            .equals("+OK")) {
          try (RawClient user = new RawClient(server)) {
            assertEquals("+OK", user.call("AUTH", name, "any").reply());
            user.call("GET", "refused").reply();
            outputs.add(admin.call("CLIENT", "LIST").reply());
            outputs.add(
                admin.call("ACL", "LOG", "1").reply().replaceFirst("(?s).*client-info", ""));
            user.call("SYNOD", "HEAL").reply();
          }
        }
      }
      outputs.add(admin.call("SYNOD", "COSTS", "999").reply());
    } finally {
      logger.detachAppender(log);
      logger.setAdditive(true);
      logger.setLevel(level);
    }

    outputs.forEach(output -> Awkward.assertHarmless(RawText.decode(output)));
    assertTrue(String.join("", outputs).contains(" user=\"csi\\xc2\\x9b31m\\xc2\\x85\" "));
    List<String> lines = log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    lines.forEach(line -> Awkward.assertHarmless(line.replace('\n', '\0')));
    assertTrue(lines.toString().contains("a log-in as 'csi\\xc2\\x9b31m\\n'"), lines::toString);
    assertTrue(lines.toString().contains("right\\xe2\\x80\\xaeleft"), lines::toString);
  }
}
