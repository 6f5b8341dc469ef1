package synod.process.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.process.Await;
import synod.process.ConsoleRun;
import synod.process.Processes;

/** The exercise with a minority gives the answers that its page names. */
@Tag("full")
@Tag("tools")
class MinorityIT {
  private final Processes processes = new Processes();
  private final String page;

  MinorityIT() throws IOException {
    page = Files.readString(Path.of("docs", "internals", "learn.md"));
  }

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  private ConsoleRun type(String... lines) {
    List.of(lines).forEach(line -> assertTrue(page.contains(line), line));
    return ConsoleRun.of(processes, List.of(lines));
  }

  private void assertPrints(String text, ConsoleRun run) {
    assertEquals(0, run.exitCode(), run::output);
    assertTrue(run.output().contains(text), run::output);
  }

  private void awaitBlue() {
    Await.until(
        "replica 5 reads blue",
        () -> type("use 5", "get x").output().endsWith("\nblue\n"),
        () -> type("status").output());
  }

  @Test
  void onlyTheMajorityServesUntilThePartitionIsHealed(@TempDir Path directory) throws IOException {
    processes.startIn(directory);
    processes.awaitLeader(Processes.ALL);
    assertPrints(
        "\nred\n", ConsoleRun.of(processes, List.of("lead 5", "use 5", "put x red", "get x")));

    assertPrints("replicas 4 5 and replicas 1 2 3", type("partition 4 5"));
    processes.awaitLeader(List.of(1, 2, 3));
    assertPrints("\nok\n", type("use 1", "put x blue"));
    assertEquals(1, type("use 5", "get x").exitCode());
    assertPrints("\"red\"", type("use 5", "synod stale get x"));
    assertTrue(type("use 5", "put y green").output().contains("outcome is unknown"));
    assertPrints("no link is cut", type("heal"));
    awaitBlue();

    int leader = processes.awaitLeader(Processes.ALL);
    assertPrints("between replica " + leader + " and", type("isolate leader"));
    processes.awaitLeader(processes.others(leader));
    assertPrints("no link is cut", type("heal", "partition 1 2", "partition 3 4"));
    assertEquals(1, type("use 1", "get x").exitCode());
    assertPrints("no link is cut", type("heal"));
    awaitBlue();
  }
}
