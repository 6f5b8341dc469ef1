package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.tools.console.shell.Options;
import synod.tools.sim.output.Recording;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.swarm.Swarm;

class RunOutputTest {
  private final Path directory;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  RunOutputTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
  }

  private RunOutput output(String file) throws Exception {
    var options = SimulateOptions.parse(List.of("--seed", "7", "--svg", file));
    return new RunOutput(
        new Script(new WorldSettings(7), List.of(), 200),
        options,
        new PrintStream(out, true, UTF_8));
  }

  @Test
  void drawsTheRunIntoTheFile() throws Exception {
    Path file = directory.resolve("a.svg");
    RunOutput output = output(file.toString());

    new Simulation(new Script(new WorldSettings(7), List.of(), 200), output.observers()).go();
    output.finish();

    assertTrue(Files.readString(file).startsWith("<svg "));
    assertTrue(out.toString(UTF_8).contains(file.toString()));
  }

  @Test
  void refusesAnUnwritableFileBeforeTheRun() {
    String nowhere = directory.resolve("none").resolve("a.svg").toString();

    var refused = assertThrows(IllegalArgumentException.class, () -> output(nowhere));
    assertTrue(String.valueOf(refused.getMessage()).contains("there is no directory"));
    assertThrows(IllegalArgumentException.class, () -> output(directory.toString()));
  }

  @Test
  void refusesToDrawManySeeds() {
    var refused =
        assertThrows(
            Options.WrongUse.class,
            () -> SimulateOptions.parse(List.of("--seeds", "9", "--svg", "a.svg")));

    assertTrue(String.valueOf(refused.getMessage()).contains("show one run"));
  }

  @Test
  void recordingDoesNotChangeTheRun() {
    Script script = Swarm.draw(4);
    Recording recording = new Recording(script);

    Simulation.Result watched = new Simulation(script, List.of(recording)).go();

    assertEquals(Simulation.of(script), watched);
    assertTrue(recording.entries().size() > 1_000);
  }
}
