package synod.tools.console.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import synod.tools.console.shell.Screen;
import synod.tools.load.Interval;
import synod.tools.load.LoadPlan;
import synod.tools.load.Result;

final class LoadOutputTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  private LoadOutput progress(int width, int seconds) {
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    return new LoadOutput(
        new Screen(out, width, Screen.Style.PLAIN),
        new LoadPlan(LoadPlan.Kind.PUT, 16, seconds, 100));
  }

  private String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  private static Result.Progress at(int second, long done) {
    long now = TimeUnit.SECONDS.toNanos(second);
    Interval.Latency latency = new Interval.Latency(1, 2.34, 3, 4);
    Interval last =
        new Interval(
            now - TimeUnit.SECONDS.toNanos(1), now, new Interval.Counts(done, 0, 0), latency);
    return new Result.Progress(last, new Interval(0, now, new Interval.Counts(9, 3, 4), latency));
  }

  @Test
  void aFileGetsOneLineASecond() {
    LoadOutput progress = progress(0, 10);

    progress.accept(at(1, 1234));
    progress.accept(at(2, 0));
    progress.clearProgress();

    assertEquals(
        List.of(
            "1 of 10 s    1234 ops/s  p99 2.3 ms  errors 7",
            "2 of 10 s       0 ops/s  p99 none  errors 7"),
        output().lines().toList());
  }

  @Test
  void aLongLoadPrintsAboutTenLines() {
    LoadOutput progress = progress(0, 60);

    for (int second = 1; second < 60; second++) {
      progress.accept(at(second, 1));
    }

    List<String> lines = output().lines().toList();
    assertTrue(lines.size() >= 9 && lines.size() <= 11, this::output);
  }

  @Test
  void aTerminalGetsOneLineThatIsOverwritten() {
    LoadOutput progress = progress(40, 10);

    progress.accept(at(5, 1234));
    progress.accept(at(6, 1234));
    progress.clearProgress();

    assertEquals(-1, output().indexOf('\n'));
    assertTrue(output().contains("[##########..........] 5 of 10 s"), this::output);
    assertTrue(output().contains("[############........] 6 of 10 s"), this::output);
    for (String line : output().split("\r", -1)) {
      assertTrue(line.length() < 40, line);
    }
    assertTrue(output().endsWith("\r" + " ".repeat(39) + "\r"), this::output);
  }
}
