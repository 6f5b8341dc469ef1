package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The reference pages name every command that the server has, and call none of them missing. */
final class CommandsPageTest extends SimulatedFixture {
  private static final Pattern COMMAND = Pattern.compile("[A-Z][A-Z_-]+");

  @Test
  void listsEveryCommand() throws IOException {
    Set<String> unlisted = new TreeSet<>();
    try (TestClient client = connect()) {
      String names = client.call("COMMAND", "LIST").reply();
      unlisted.addAll(commandsIn(names.replaceAll("\\|[^,]*", "").toUpperCase(Locale.ROOT)));
    }

    unlisted.removeAll(commandsIn(section("commands.md", "Commands of Redis")));

    assertEquals(Set.of("SYNOD"), unlisted);
  }

  @Test
  void theMissingCommandsAreUnknown() throws IOException {
    List<String> missing =
        section("limits.md", "Missing commands")
            .lines()
            .filter(line -> line.startsWith("|") && line.contains("`"))
            .filter(row -> !row.startsWith("| of `"))
            .flatMap(row -> commandsIn(row.substring(row.indexOf('`'))).stream())
            .toList();

    assertTrue(missing.size() > 10, missing::toString);
    TestClient client = connect();
    for (String command : missing) {
      String reply = client.call(command).reply();
      assertTrue(reply.startsWith("-ERR unknown command"), command + ": " + reply);
    }
  }

  private static List<String> commandsIn(String text) {
    return COMMAND.matcher(text).results().map(found -> found.group()).toList();
  }

  private static String section(String page, String heading) throws IOException {
    String text = Files.readString(Path.of("docs", "reference", page));
    int begin = text.indexOf("## " + heading);
    return text.substring(begin, text.indexOf("\n#", begin));
  }
}
