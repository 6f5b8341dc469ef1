package synod.tools.console.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.fixtures.Tools;

final class HelpTableTest {
  private static final Path TABLE =
      Path.of("src/console/src/main/resources/synod/tools/console/shell/help.txt");

  @Test
  void theOverviewNamesEachCommandAndEachHelpFitsAScreen() throws IOException {
    List<String> overview = List.of(HelpTable.help("").split("\\W+", -1));
    for (String line : Files.readAllLines(TABLE)) {
      String name = line.split("\\W", 2)[0];
      assertTrue(line.length() <= 80 && HelpTable.help(name).lines().count() < 24, line);
      assertTrue(name.isEmpty() || overview.contains(name), line);
    }
  }

  @Test
  void onlyAFlagWithoutAValueMayBeRepeated() throws Options.WrongUse {
    Options flags = HelpTable.options("recover", List.of("--dry-run", "1", "--dry-run"));
    assertTrue(flags.flag("--dry-run"));
    assertEquals(List.of("1"), flags.operands());

    Options values = HelpTable.options("recover", List.of("--to", "a", "--to", "b"));
    assertThrows(Options.WrongUse.class, () -> values.text("--to"));
  }

  @Test
  void theTableHasExactlyTheFlagsThatTheCodeReads() throws IOException {
    Set<String> read = new TreeSet<>();
    for (String code : List.of("console", "offline", "transfer", "launcher", "simulator")) {
      try (Stream<Path> files = Files.walk(Path.of("src", code, "src/main"))) {
        for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
          read.addAll(found("(?<=\")--[a-z][a-z-]*(?=\")", file));
        }
      }
    }
    // Two other names of commands, a flag of the console's 'delete', and two of git.
    read.removeAll(Set.of("--help", "--version", "--all", "--always", "--dirty"));

    assertEquals(found("(?<=\\[|\\| )--[a-z-]+", TABLE), read);
  }

  private static Set<String> found(String pattern, Path file) throws IOException {
    Stream<MatchResult> all = Pattern.compile(pattern).matcher(Files.readString(file)).results();
    return new TreeSet<>(all.map(MatchResult::group).toList());
  }

  @Test
  void aSynopsisIsOneLine() {
    assertTrue(HelpTable.synopsis("restore").matches("restore .*TOKEN] \\[--cluster-id ID]"));
    assertEquals("", HelpTable.synopsis("rest"));
  }

  @Test
  @Tag("full")
  void theFlagHelpAfterACommandRunsNothing() throws IOException {
    Tools.need("sh", "dash");
    Process script = new ProcessBuilder("sh", "run-cluster.sh", "restart", "--help").start();

    assertEquals(
        HelpTable.help("restart"), new String(script.getInputStream().readAllBytes(), UTF_8));
  }

  @Test
  @Tag("full")
  void theScriptGivesTheSameHelpWithoutJava() throws IOException {
    Tools.need("sh", "dash");
    for (String name : List.of("", "start", "demo", "restore", "environment", "rest", "s.*/")) {
      Process script = new ProcessBuilder("sh", "run-cluster.sh", "help", name).start();
      assertEquals(HelpTable.help(name), new String(script.getInputStream().readAllBytes(), UTF_8));
    }
  }
}
