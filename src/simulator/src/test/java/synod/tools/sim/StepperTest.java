package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.tools.sim.output.Transcript;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.WorldSettings;

/** {@code simulate --step} waits for Enter where {@code <} stands in the output. */
class StepperTest {
  private static final Script PLAIN = new Script(new WorldSettings(7), List.of(), 200);

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(bytes, true, UTF_8);

  private List<String> shown(Script script, String... typed) {
    Deque<String> left = new ArrayDeque<>(List.of(typed));
    Transcript.Stepper stepper = new Transcript.Stepper(out, script, () -> enter(left));
    stepper.accept("1 a");
    stepper.recordingSwitched(true);
    List.of("2 b", "3 c", "4 d").forEach(stepper);
    stepper.recordingSwitched(false);
    stepper.accept("5 e");
    return bytes.toString(UTF_8).lines().skip(1).toList();
  }

  private Optional<String> enter(Deque<String> left) {
    out.println(" <");
    return Optional.ofNullable(left.poll());
  }

  private static Script watched() {
    return Script.parse(
        List.of("world seed=1 replicas=3 phase1=2 phase2=2", "at 2 watch", "run 9"));
  }

  @Test
  void waitsAfterEachLineUntilTheScriptLooksAway() {
    assertEquals(List.of("1 a <", "2 b <", "3 c <", "4 d <"), shown(PLAIN, "", "", "", ""));
  }

  @Test
  void printsOnlyTheSceneIfTheScriptHasOne() {
    assertEquals(List.of("2 b <", "3 c <", "4 d <"), shown(watched(), "", "", ""));
  }

  @Test
  void showsTheSceneOfARun() {
    Script script =
        Script.parse(
            List.of(
                "world seed=1 replicas=3 phase1=2 phase2=2",
                "at 1 elect 1",
                "at 2 watch",
                "at 3 elect 2",
                "at 4 look-away",
                "at 5 elect 3",
                "run 9"));

    new Simulation(script, new Transcript.Stepper(out, script, Optional::empty).observers()).go();

    assertEquals(
        List.of("3.000 -- elect 2"),
        bytes
            .toString(UTF_8)
            .lines()
            .filter(line -> line.contains("-- elect"))
            .map(String::strip)
            .toList());
  }

  @Test
  void printsTheRestAfterQ() {
    assertEquals(List.of("2 b <", "3 c <", "4 d"), shown(watched(), "", "q"));
  }

  @Test
  void printsTheRestAtTheEndOfTheInput() {
    assertEquals(List.of("2 b <", "3 c", "4 d"), shown(watched()));
  }
}
