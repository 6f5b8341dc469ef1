package synod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Comments cite the rules of the design by number. A reader must be able to look each one up. */
class CitedRulesTest {
  private static final Path LIST = Path.of("src/paxos/src/main/java/synod/paxos/package-info.java");
  private static final Pattern ENTRY = Pattern.compile("<li>Rule (\\d+)\\.");
  private static final Pattern TEST = Pattern.compile("\\b([A-Z]\\w+(?:Test|IT))\\b");
  private static final Pattern NUMBER = Pattern.compile("(\\d+)");

  /** A citation may name several rules, and may continue on the next line of its comment. */
  private static final Pattern CITATION =
      Pattern.compile("\\b[Rr]ules?(?: |\\R[\\s*/]*)(\\d+(?:(?:[,\\s*/]|and|or|to)+\\d+)*)");

  @Test
  void everyCitedRuleIsInTheList() throws IOException {
    List<String> listed = find(ENTRY, Files.readString(LIST));
    List<String> unknown = new ArrayList<>();
    for (Path file : sources()) {
      for (String rule : cited(Files.readString(file))) {
        if (!listed.contains(rule)) {
          unknown.add(file + " cites rule " + rule);
        }
      }
    }
    assertEquals(List.of(), unknown, "not in " + LIST);
  }

  @Test
  void theListIsNumberedWithoutGaps() throws IOException {
    List<String> listed = find(ENTRY, Files.readString(LIST));

    assertFalse(listed.isEmpty());
    assertEquals(
        IntStream.rangeClosed(1, listed.size()).mapToObj(Integer::toString).toList(), listed);
  }

  @Test
  void theListNamesOnlyTestClassesThatExist() throws IOException {
    List<String> files = sources().stream().map(file -> file.getFileName().toString()).toList();
    List<String> named = find(TEST, Files.readString(LIST));

    assertEquals(
        List.of(), named.stream().filter(test -> !files.contains(test + ".java")).toList());
  }

  @Test
  void findsCitationsInListsAndAcrossLines() {
    assertEquals(List.of("1", "2", "35"), cited("(rules 1, 2 and\n * 35). It takes 50 ms."));
    assertEquals(List.of("7", "8"), cited("// Rule 7: see also rule\n  // 8."));
  }

  private static List<String> cited(String text) {
    return find(NUMBER, String.join(" ", find(CITATION, text)));
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static List<Path> sources() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src"))) {
      return files
          .filter(file -> file.toString().endsWith(".java") || file.toString().endsWith(".tla"))
          .toList();
    }
  }
}
