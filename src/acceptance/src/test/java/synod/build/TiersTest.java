package synod.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.Shell;

/** Runs {@code .ci/run} with a Maven that only records its calls, and checks what they select. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TiersTest {
  /** A step of a release, which writes into the sources. */
  private static final String RUN_BY_NAME = "ReleasedDataMaker";

  private List<TestMethod> tests;
  private Path copy;
  private Predicate<TestMethod> inEachRun;
  private Predicate<TestMethod> inATier;

  @BeforeAll
  void recordTheTiers(@TempDir Path directory) throws Exception {
    tests = TestMethod.below(Path.of("src"));
    tests.removeIf(test -> test.type().equals(RUN_BY_NAME));
    copy = directory;
    program("target/bin/mvn", "IFS='\t'; echo \"$*\" >>calls");
    for (String unused :
        List.of(".ci/install", ".ci/report", "target/bin/shellcheck", "target/bin/shfmt")) {
      program(unused, "");
    }
    Files.copy(Path.of(".ci/run"), copy.resolve(".ci/run"));
    Files.createSymbolicLink(copy.resolve("src"), Path.of("src").toAbsolutePath());
    inEachRun = selectedBy("");
    inATier = inEachRun;
    for (String area : areas()) {
      inATier = inATier.or(selectedBy(area));
    }
  }

  private void program(String name, String script) throws IOException {
    Files.createDirectories(copy.resolve(name).getParent());
    assertTrue(
        Files.writeString(copy.resolve(name), "#!/bin/sh\n" + script).toFile().setExecutable(true));
  }

  private Shell run(String tier) throws Exception {
    return Shell.run(
        "cd '" + copy + "' && : >calls && : >.ci/models.sha256 && bash .ci/run " + tier);
  }

  private List<String> areas() throws Exception {
    Shell refused = run("no-such-area");
    assertEquals(2, refused.exitCode());
    return List.of(refused.output().replaceAll("(?s).*\\[|\\|all].*", "").split("\\|"));
  }

  private Predicate<TestMethod> selectedBy(String tier) throws Exception {
    Shell run = run(tier);
    assertEquals(0, run.exitCode(), run.output());
    List<MavenCall> calls = new ArrayList<>();
    for (String line : Files.readAllLines(copy.resolve("calls"))) {
      calls.add(new MavenCall(List.of(line.split("\t"))));
    }
    return test -> calls.stream().anyMatch(call -> call.runs(test));
  }

  private List<TestMethod> missedBy(Predicate<TestMethod> tier) {
    return tests.stream().filter(tier.negate()).toList();
  }

  @Test
  void eachTestBelongsToATier() {
    assertEquals(List.of(), missedBy(inATier));
  }

  @Test
  void allRunsEveryTest() throws Exception {
    assertEquals(List.of(), missedBy(selectedBy("all")));
  }

  @ParameterizedTest
  @CsvSource({
    "server,        WrongName, full",
    "server,        AnIT,      slow",
    "server,        ATest,     full alone",
    "libraries,     ATest,     slow",
    "benchmarks,    ATest,     full"
  })
  void aTestWithoutATierIsNoticed(String module, String type, String tags, @TempDir Path modules)
      throws IOException {
    Path sources = Files.createDirectories(modules.resolve(module + "/src/test/java"));
    Files.writeString(
        sources.resolve(type + ".java"),
        "%s abstract class Base { @Test void one() {} } class %s extends Base {}"
            .formatted(tags.replaceAll("\\w+", "@Tag(\"$0\")"), type));

    assertFalse(inATier.test(TestMethod.below(modules).get(0)));
  }

  /**
   * The tests of real processes for the README's guarantees, and those of released data. Only a
   * longer repetition of such a test may move to an area.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "PowerCutIT", "SoakIT", "LeaderTroubleIT", "QueuesIT", "EncryptedProcessesIT",
        "FiveProcessesIT", "VersionsIT", "MigrateIT", "RecordedLogsTest", "FirstReleaseTest",
        "LaterReleasesTest"
      })
  void eachRunHasAllOf(String type) {
    List<TestMethod> ofType = tests.stream().filter(test -> test.type().equals(type)).toList();

    assertFalse(ofType.isEmpty());
    assertEquals(
        List.of(),
        ofType.stream()
            .filter(inEachRun.negate())
            .filter(test -> !test.toString().contains("OutlivesTenLeaders"))
            .toList());
  }

  /** These take minutes, and compare times with the limit of a link. */
  @Test
  void theTestsOnSlowLinksRunOnlyInTheirArea() throws Exception {
    List<TestMethod> onLinks =
        tests.stream().filter(test -> test.module().equals("links")).toList();

    assertFalse(onLinks.isEmpty());
    assertEquals(onLinks, onLinks.stream().filter(selectedBy("links")).toList());
    assertEquals(List.of(), onLinks.stream().filter(inEachRun).toList());
  }

  /** A mistyped tag would leave its test in another tier. */
  @Test
  void theManualExplainsEachTagAndArea() throws Exception {
    Set<String> unexplained = new TreeSet<>(areas());
    tests.forEach(test -> unexplained.addAll(test.tags()));

    Pattern.compile("(?m)^\\| `(\\w+)`")
        .matcher(Files.readString(Path.of("docs/CONTRIBUTING.md")))
        .results()
        .forEach(row -> unexplained.remove(row.group(1)));

    assertEquals(Set.of(), unexplained);
  }
}
