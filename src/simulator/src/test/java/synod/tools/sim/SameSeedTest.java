package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.ProcessorBudget;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.swarm.Scenario;
import synod.tools.sim.world.Observer;

/** I17: the same seed gives the same run. */
@Tag("slow")
@Tag("protocol")
class SameSeedTest {
  /** Its world has habits. */
  private static final String SEED = "283";

  private final Path directory;

  SameSeedTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void twoProcessesWriteTheSameTranscriptByteForByte() throws IOException, InterruptedException {
    byte[] first = transcript("-XX:hashCode=2", "-XX:TieredStopAtLevel=1");
    byte[] second = transcript("-XX:hashCode=0", "-XX:+UseParallelGC");

    assertTrue(new String(first, UTF_8).lines().count() > 1_000);
    assertArrayEquals(first, second);
  }

  @Test
  void theThreadsOfApplicationsRunInTheSameOrder() {
    List<String> first = transcriptWithApplications();

    assertTrue(first.stream().anyMatch(line -> line.contains("app1 sends")));
    assertEquals(first, transcriptWithApplications());
  }

  private static List<String> transcriptWithApplications() {
    List<String> lines = new ArrayList<>();
    Observer log =
        new Observer() {
          @Override
          public void logged(Supplier<String> line) {
            lines.add(line.get());
          }
        };
    Script script = Scenario.JAVA_FAULTS.draw(1);
    Script withAllFeatures = script.with(script.settings().with(Knob.FEATURES, -1));
    lines.add(new Simulation(withAllFeatures, List.of(log)).go().toString());
    return lines;
  }

  private byte[] transcript(String... options) throws IOException, InterruptedException {
    Path out = directory.resolve("out" + options[0].length() + options[1].length());
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        List.of(
            java,
            "-XX:+UnlockExperimentalVMOptions",
            options[0],
            options[1],
            "-cp",
            System.getProperty("java.class.path", ""),
            "synod.tools.sim.Main",
            "simulate",
            "--seed",
            SEED,
            "--transcript");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(new File(out.toString()))
            .start();
    try {
      assertTrue(
          new ProcessorBudget(process, Duration.ofMinutes(3)).awaitExit(), "it does not end");
      assertEquals(0, process.exitValue(), () -> tail(out));
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllBytes(out);
  }

  private static String tail(Path out) {
    try {
      String text = Files.readString(out);
      return text.substring(Math.max(0, text.length() - 2_000));
    } catch (IOException e) {
      return e.toString();
    }
  }
}
