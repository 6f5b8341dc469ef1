package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.script.ScriptFile;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.swarm.Swarm;
import synod.tools.sim.world.Observer;

class ScriptTest {
  @Test
  void readsWhatItWrites() {
    for (long seed = 1; seed <= 50; seed++) {
      Script drawn = Swarm.draw(seed);

      assertEquals(drawn, Script.parse(drawn.lines()));
    }
  }

  @Test
  void namesAWrongLine() {
    assertRefused("word seed=1", "begins with world, at or run");
    assertRefused("world seed=1 loss", "loss is not a name");
    assertRefused("world seed=1 los=3", "there is no knob los; there are replicas");
    assertRefused("at noon kill 1", "at noon kill 1");
    assertRefused("run 100", "no line begins with world");
  }

  private static void assertRefused(String line, String why) {
    var refused = assertThrows(IllegalArgumentException.class, () -> Script.parse(List.of(line)));
    assertTrue(String.valueOf(refused.getMessage()).contains(why), refused.getMessage());
  }

  @Test
  void shrinksAFailingScript() {
    Script large =
        Script.parse(
            List.of(
                "world seed=1 replicas=3 phase1=2 phase2=2 loss=20 double=10 clients=6",
                "at 10 kill 1",
                "at 20 start 1",
                "at 300 kill 3",
                "at 400 heal",
                "at 800 pause 2 100",
                "run 3000"));

    Script small = new Shrinker(ScriptTest::run, "I4", 1_000).shrink(large);

    assertEquals("world seed=1 replicas=3 phase1=2 phase2=2 loss=20", small.settings().toString());
    assertEquals(List.of(Action.at(300, "kill", "3")), small.actions());
    assertTrue(small.ms() < 400, small::toString);
  }

  /** A run that fails if replica 3 is killed in a network that loses messages. */
  private static Simulation.Result run(Script script) {
    boolean fails =
        script.settings().is(Knob.LOSS) && script.actions().contains(Action.at(300, "kill", "3"));
    Optional<Simulation.Failure> failure =
        fails ? Optional.of(new Simulation.Failure("I4", "I4: no", new Error())) : Optional.empty();
    return new Simulation.Result(failure, 1, 1, 1, 0, 0, false, Map.of());
  }

  static List<String> failedOnce() {
    return ScriptFile.names("sim");
  }

  @ParameterizedTest
  @MethodSource("failedOnce")
  @Tag("slow")
  void doesNotFailAgain(String name) {
    ScriptFile.load(name).run(lines -> transcript(Script.parse(lines)));
  }

  /** What operators are told who change the members, and the result. */
  private static String transcript(Script script) {
    List<String> lines = new ArrayList<>();
    Observer operators =
        new Observer() {
          @Override
          public void logged(Supplier<String> text) {
            String line = text.get();
            if (line.contains(" changes the members: ")) {
              lines.add(line);
            }
          }
        };
    lines.add(new Simulation(script, List.of(operators)).go().toString());
    return String.join("\n", lines);
  }
}
