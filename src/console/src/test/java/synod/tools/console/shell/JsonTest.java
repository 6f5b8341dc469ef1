package synod.tools.console.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.Address;

final class JsonTest {
  /** Without a leader, {@code status} would wait for an election. */
  private static final String LEADER =
      "id,1,leader,1,quorums,1 1,role.proposer,leading restarts=0,role.acceptor,voting restarts=0";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final Screen screen =
      new Screen(new PrintStream(output, true, StandardCharsets.UTF_8), 80, Screen.Style.COLOUR);

  private Commands commands(Address replica) {
    return ConsoleFixture.commands(screen, Path.of("target"), replica);
  }

  /** Parses the output with Jackson, after checking that it is one line. */
  private JsonNode output() throws IOException {
    String text = output.toString(StandardCharsets.UTF_8);
    output.reset();
    assertEquals(1, text.lines().count(), text);
    return new ObjectMapper().readTree(text);
  }

  private static String answer(List<String> arguments) {
    return switch (arguments.get(0)) {
      case "GET" -> arguments.get(1).equals("none") ? "$-1\r\n" : "$11\r\nq\"\\\n\u0001--json\r\n";
      case "DBSIZE" -> ":42\r\n";
      case "SET" -> "+OK\r\n";
      default ->
          arguments.get(1).equals("LOG")
              ? "*1\r\n$10\r\n7 8 1 7.10\r\n"
              : FakeReplica.items(LEADER.split(",", -1));
    };
  }

  @Test
  void printsOneJsonObjectForEachCommand() throws IOException {
    try (FakeReplica replica = new FakeReplica(JsonTest::answer)) {
      Commands commands = commands(replica.address(1));

      assertTrue(commands.run("get a --json"));
      assertTrue(output().get("value").isTextual());
      assertTrue(commands.run("get none --json"));
      assertTrue(output().get("value").isNull());
      assertTrue(commands.run("count --json  "));
      assertEquals(42, output().get("keys").asLong());
      assertTrue(commands.run("status --json"));
      JsonNode row = output().get("rows").get(0);
      assertEquals(1, row.get("id").asInt());
      assertTrue(row.get("ballot").isNull() && row.get("state").isTextual(), row::toString);
      assertTrue(commands.run("log --json"));
      JsonNode slot = output().get("rows").get(0);
      assertTrue(slot.get("slot").isIntegralNumber() && slot.get("text").isTextual());
      assertEquals("7.10", slot.get("text").asText());
    }
  }

  @Test
  void aQuotedJsonOptionIsAValue() throws IOException {
    try (FakeReplica replica = new FakeReplica(JsonTest::answer)) {
      assertTrue(commands(replica.address(1)).run("put a '--json'"));

      assertEquals(List.of("SET", "a", "--json"), replica.requests().get(0));
      assertEquals("ok", output.toString(StandardCharsets.UTF_8).strip());
    }
  }

  @Test
  void aFailureIsAJsonObjectToo() throws IOException {
    Commands commands = commands(FakeReplica.closed(9));

    for (String line : List.of("get a --json", "bogus --json", "status --json", "put 'a --json")) {
      assertFalse(commands.run(line), line);
      assertTrue(output().get("error").isTextual(), line);
    }
    assertFalse(commands.run("events --json"));
    assertTrue(output().get("error").asText().contains("runs until it is ended"));
  }

  @Test
  void ballotsAndDigestsRemainText() throws IOException {
    TextTable table = new TextTable("slot", "ballot", "digest", "p50 ms", "lag");
    table.add(List.of("12", "7.10", "1234567890123456", "0.50", "-"));
    table.add(List.of("", "7.1", "6543210987654321", "12", "3"));

    screen.beginJson();
    screen.print(table);
    screen.print(table);
    screen.endJson();

    String text = output.toString(StandardCharsets.UTF_8);
    String first =
        "[{\"slot\": 12, \"ballot\": \"7.10\", \"digest\": \"1234567890123456\","
            + " \"p50 ms\": 0.50, \"lag\": null},";
    assertTrue(text.startsWith("{\"rows\": " + first), text);
    assertEquals(2, output().get("rows2").size());
  }

  @Test
  void escapesEveryCharacterCorrectly() throws IOException {
    StringBuilder all = new StringBuilder("\uD83D\uDE00");
    for (char c = 0; c < 0x300; c++) {
      all.append(c);
    }

    String read = new ObjectMapper().readTree(Json.write(List.of(all.toString()))).get(0).asText();

    assertEquals(all.toString(), read);
  }

  @Test
  void keepsLettersAndEscapesWhatCouldSteerATerminal() {
    assertEquals(
        "[\"Grüße\\u001b\\u007f\\u202e\", [], {}, true, null, \"PT1S\"]",
        Json.write(
            List.of(
                "Grüße\u001b\u007f\u202e",
                List.of(),
                Map.of(),
                Optional.of(true),
                Optional.empty(),
                Duration.ofSeconds(1))));
  }
}
