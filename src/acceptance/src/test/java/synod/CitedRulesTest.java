package synod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Comments cite the rules of the design and the simulator's invariants by number. A reader must be
 * able to look each one up.
 */
class CitedRulesTest {
  private static final Path LIST = Path.of("src/paxos/src/main/java/synod/paxos/package-info.java");
  private static final Pattern ENTRY = Pattern.compile("<li>Rule (\\d+)\\.");
  private static final Path INVARIANTS =
      Path.of("src/simulator/src/main/java/synod/tools/sim/checks/package-info.java");
  private static final Pattern INVARIANT_ENTRY = Pattern.compile("<li>I(\\d+):");
  private static final Pattern INVARIANT = Pattern.compile("\\bI(\\d+)\\b");
  private static final Path SCRIPTS = Path.of("src/simulator/src/test/resources/scripts");
  private static final Pattern SCRIPT = Pattern.compile("([\\w/-]+\\.txt)");
  private static final Pattern TEST = Pattern.compile("\\b([A-Z]\\w+(?:Test|IT)(?:\\.\\w+)?)\\b");
  private static final Pattern NUMBER = Pattern.compile("(\\d+)");

  private static final Pattern SOURCE = Pattern.compile(".*\\.(java|tla|txt|conf|sh|md)");

  /** A citation may name several rules, and may continue on the next line of its comment. */
  private static final Pattern CITATION =
      Pattern.compile(
          "\\b[Rr]ules?(?: #?|\\R[\\s*/#\\\\]*)"
              + "(\\d+(?:(?:[-–&,\\s*/#\\\\]|and|or|to|through)+\\d+)*)");

  @Test
  void everyCitedRuleIsInTheList() throws IOException {
    List<String> listed = find(ENTRY, Files.readString(LIST));

    assertEquals(List.of(), unknown(CitedRulesTest::cited, listed), "not in " + LIST);
  }

  @Test
  void everyCitedInvariantIsInTheList() throws IOException {
    List<String> listed = find(INVARIANT_ENTRY, Files.readString(INVARIANTS));

    assertEquals(List.of(), unknown(text -> find(INVARIANT, text), listed), "not in " + INVARIANTS);
  }

  @Test
  void theListIsNumberedWithoutGaps() throws IOException {
    List<String> listed = find(ENTRY, Files.readString(LIST));

    assertFalse(listed.isEmpty());
    assertEquals(
        IntStream.rangeClosed(1, listed.size()).mapToObj(Integer::toString).toList(), listed);
  }

  @Test
  void theListNamesOnlyTestsThatExist() throws IOException {
    List<Path> sources = sources();
    List<String> missing = new ArrayList<>();
    for (String test : find(TEST, Files.readString(LIST))) {
      if (!exists(test, sources)) {
        missing.add(test);
      }
    }
    assertEquals(List.of(), missing);
  }

  @Test
  void theListNamesOnlyScriptsThatExist() throws IOException {
    List<Path> named = find(SCRIPT, Files.readString(LIST)).stream().map(SCRIPTS::resolve).toList();

    assertFalse(named.isEmpty());
    assertEquals(List.of(), named.stream().filter(Files::notExists).toList());
  }

  @Test
  void findsCitationsInListsAndAcrossLines() {
    assertEquals(List.of("1", "2", "35"), cited("(rules 1, 2 and\n * 35). It takes 50 ms."));
    assertEquals(List.of("7", "8"), cited("// Rule 7: see also rule\n  // 8."));
    assertEquals(List.of("3", "5", "7", "9"), cited("rules 3-5 and 7 through 9"));
    assertEquals(List.of("4", "6"), cited("\\* rule\n\\* 4\n# See rule\n# 6."));
  }

  /** Returns each citation in the sources whose number is not listed. */
  private static List<String> unknown(Function<String, List<String>> citations, List<String> listed)
      throws IOException {
    List<String> unknown = new ArrayList<>();
    for (Path file : sources()) {
      // Files.readString would refuse a fixture that is not UTF-8.
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      citations.apply(text).stream()
          .filter(number -> !listed.contains(number))
          .forEach(number -> unknown.add(file + " cites " + number));
    }
    return unknown;
  }

  /** {@code test} names a class, or a class and one of its methods. */
  private static boolean exists(String test, List<Path> sources) throws IOException {
    String[] names = test.split("\\.");
    for (Path file : sources) {
      if (file.endsWith(names[0] + ".java")
          && (names.length == 1 || Files.readString(file).contains("void " + names[1] + "("))) {
        return true;
      }
    }
    return false;
  }

  private static List<String> cited(String text) {
    return find(NUMBER, String.join(" ", find(CITATION, text)));
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String root : List.of("src", "conf", "docs", "README.md", "run-cluster.sh")) {
      try (Stream<Path> files = Files.walk(Path.of(root))) {
        files.filter(file -> SOURCE.matcher(file.toString()).matches()).forEach(sources::add);
      }
    }
    return sources;
  }
}
