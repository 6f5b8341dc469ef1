package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.tools.console.shell.Options.WrongUse;

/** The output and the exit codes of {@code simulate} and {@code compare}. */
class MainTest {
  private static final String SCRIPT = Path.of("docs", "scripts", "plain-round.txt").toString();

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(bytes, true, UTF_8);
  private final PrintStream err = new PrintStream(errors, true, UTF_8);

  private int simulate(String... args) {
    return Main.run("simulate", List.of(args), out, err);
  }

  private int compare(String... args) {
    return Main.run("compare", List.of(args), out, err);
  }

  private String output() {
    return bytes.toString(UTF_8);
  }

  private String errorOutput() {
    return errors.toString(UTF_8);
  }

  // ---------------------------------------------------------------- one run, shown

  @Test
  void drawsALadderAfterTheRun() {
    assertEquals(0, simulate("--script", SCRIPT, "--ladder"), this::errorOutput);

    String ladder = output().substring(output().indexOf("----"));
    String accept = "<------|<------o   accept 1.3 s31 x=1  3 to 1 2";
    String chosen = "*   learner slot 31 is chosen at ballot 1.3 by ";
    assertTrue(ladder.contains(accept) && ladder.contains(chosen), ladder);
    assertTrue(ladder.indexOf(accept) < ladder.indexOf(chosen), ladder);
  }

  @ParameterizedTest
  @CsvSource({"--transcript", "--ladder"})
  void noCharacterOfAScriptSteersTheTerminal(String option, @TempDir Path directory)
      throws IOException {
    String text = Files.readString(Path.of(SCRIPT)).replace("put 2 x 1", "put 2 x\033[2J 1\033c");
    Path script = Files.writeString(directory.resolve("script.txt"), text);

    assertEquals(0, simulate("--script", script.toString(), option), this::errorOutput);

    assertTrue(output().contains("put 2 x\\x1b[2J 1\\x1bc"), this::output);
    assertEquals(List.of(), output().lines().filter(line -> line.contains("\033")).toList());
  }

  @Test
  void printsCommandsAsWords() {
    assertEquals(0, simulate("--script", SCRIPT, "--transcript"), this::errorOutput);

    assertTrue(output().contains("2>3 Submit[set x 1]"), this::output);
    assertTrue(output().contains("-- the client of 2 is told OK: x=1"), this::output);
  }

  @Test
  @Tag("slow")
  @Tag("protocol")
  void showsTheRunOfASeed() {
    assertEquals(0, simulate("--seed", "3", "--ladder"), this::errorOutput);

    assertTrue(output().contains(" prepare ") && output().contains(" promise "), "no phase 1");
  }

  @Test
  @SuppressWarnings("SystemConsoleNull") // from Java 22 on, what is no terminal ends at once
  void refusesToStepWithoutATerminal() {
    assumeTrue(System.console() == null, "this is one");

    assertEquals(2, simulate("--script", SCRIPT, "--step"));
    assertEquals(
        "simulate: --step waits for Enter and needs a terminal: take --transcript instead\n",
        errorOutput());
  }

  @Test
  void theLastValueOfAFlagCounts() throws WrongUse {
    assertEquals(
        Optional.of(Long.MAX_VALUE),
        parse("--seed 1 --step --step --seed " + Long.MAX_VALUE).seed());
    assertEquals(3, parse("--seconds 9 --seeds 3").seedRange().seeds());
    assertEquals(Long.MAX_VALUE / 2, parse("--seeds 3 --seconds 9").seedRange().seeds());
  }

  private static SimulateOptions parse(String line) throws WrongUse {
    return SimulateOptions.parse(List.of(line.split(" ", -1)));
  }

  @Test
  void printsTheUsageAfterAWrongCommandLine() {
    for (List<String> wrong :
        List.of(
            List.of("--fly"),
            List.of("--seed"),
            List.of("--seed", "0"),
            List.of("--seeds", "x"),
            List.of("--threads", "4294967297"),
            List.of("--script", "no/such/file"),
            List.of("--step"))) {
      errors.reset();
      assertEquals(2, Main.run("simulate", wrong, out, err), wrong::toString);
      assertTrue(errorOutput().startsWith("simulate: "), this::errorOutput);
    }
    assertTrue(errorOutput().contains("name it by --seed or --script\nusage: simulate "));
    assertEquals("", output());
  }

  // ---------------------------------------------------------------- two-phase commit and Paxos

  @Test
  @Tag("slow")
  @Tag("protocol")
  void compareWritesATableAndThreePictures(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("a.svg");

    int code = compare("--crash-ms", "500", "--back-ms", "700", "--svg", file.toString());

    assertEquals(0, code, this::errorOutput);
    assertTrue(
        output().matches("(?s)seed 1: .*back after 700 ms; end at 3200 ms\\R.*"), this::output);
    assertTrue(
        output().matches("(?s).*\\nstill locked at the end +no +no +yes +no\\n.*"), this::output);
    for (String name : List.of("a.svg", "a-2pc.svg", "a-paxos.svg")) {
      assertTrue(Files.readString(directory.resolve(name)).startsWith("<svg "), name);
      assertTrue(output().contains("drawn: " + directory.resolve(name)), this::output);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--fly            | there is no option '--fly'",
        "fly              | unexpected argument: 'fly'",
        "--seed           | --seed needs a value",
        "--seed x         | --seed needs a number from 1 to 60000, not 'x'",
        "--crash-ms 0     | --crash-ms needs a number from 1 to 60000, not '0'",
        "--back-ms 60001  | --back-ms needs a number from 1 to 60000, not '60001'",
        "--back-ms 9999999999999999999 | --back-ms needs a number from 1 to 60000,"
            + " not '9999999999999999999'",
      })
  void compareRefusesAWrongOption(String args, String why) {
    assertEquals(2, compare(args.split(" ", -1)));
    assertEquals(
        "compare: "
            + why
            + "\nusage: compare [--seed N] [--crash-ms N] [--back-ms N] [--svg FILE]\n",
        errorOutput());
    assertEquals("", output());
  }

  @Test
  void refusesAnUnwritablePictureBeforeTheRun(@TempDir Path directory) {
    Path nowhere = directory.resolve("none");

    assertEquals(2, compare("--svg", nowhere.resolve("a.svg").toString()));
    assertEquals(2, compare("--svg", directory.toString()));

    assertEquals(
        List.of(
            String.format(
                Locale.ROOT, "compare: --svg %s/a.svg: there is no directory %s", nowhere, nowhere),
            String.format(Locale.ROOT, "compare: --svg %s: it cannot be written", directory)),
        errorOutput().lines().toList());
    assertEquals("", output());
  }

  @Test
  @Tag("slow")
  @Tag("protocol")
  void exitsWithOneIfAPictureCannotBeWritten(@TempDir Path directory) throws IOException {
    Files.createDirectory(directory.resolve("a-2pc.svg"));

    assertEquals(1, compare("--crash-ms", "500", "--svg", directory.resolve("a.svg").toString()));

    assertTrue(errorOutput().startsWith("compare: cannot write the picture: "), this::errorOutput);
    assertTrue(errorOutput().contains("a-2pc.svg"), this::errorOutput);
  }
}
