package synod.tools.console.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.fixtures.Tools;

final class CommandTableTest {
  @Test
  void theOverviewNamesEachCommandAndEachHelpFitsAScreen() throws IOException {
    List<String> overview = List.of(CommandTable.help("").split("\\W+", -1));
    Path table = Path.of("src/tools/src/main/resources/synod/tools/launcher/help.txt");
    for (String line : Files.readAllLines(table)) {
      String name = line.split("\\W", 2)[0];
      assertTrue(line.length() <= 80 && CommandTable.help(name).lines().count() < 24, line);
      assertTrue(name.isEmpty() || overview.contains(name), line);
    }
  }

  @Test
  void aSynopsisIsOneLine() {
    assertTrue(CommandTable.synopsis("restore").matches("restore .*TOKEN] \\[--cluster-id ID]"));
    assertEquals("", CommandTable.synopsis("rest"));
  }

  @Test
  void theScriptGivesTheSameHelpWithoutJava() throws IOException {
    Tools.need("sh", "dash");
    for (String name : List.of("", "start", "demo", "restore", "environment", "rest", "s.*/")) {
      Process script = new ProcessBuilder("sh", "run-cluster.sh", "help", name).start();
      assertEquals(
          CommandTable.help(name), new String(script.getInputStream().readAllBytes(), UTF_8));
    }
  }
}
