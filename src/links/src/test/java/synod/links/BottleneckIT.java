package synod.links;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The console and the log name the cause of a slow cluster, and all exit with 0 (rule 47). */
class BottleneckIT extends OnSlowLinks {
  /** Returns the first output of the command that has a match. */
  private String awaitOutput(String command, String regex) throws Exception {
    Pattern wanted = Pattern.compile(regex, Pattern.DOTALL);
    StringBuilder output = new StringBuilder();
    replicas.await(
        command + " prints " + regex,
        () -> {
          Thread.sleep(2_000); // each console is a JVM, which takes the replicas' processors
          output.replace(0, output.length(), replicas.console(1, command));
          return wanted.matcher(output).find();
        });
    System.out.println(output);
    return output.toString();
  }

  @Test
  void statusNamesTheSlowDiskOfTheLeaderAndExplainTellsOfTheHandOver() throws Exception {
    create(3);
    replicas.start();
    Load writes = load(2, Requests.SMALL_WRITES);

    replicas.console(1, "slow leader");

    awaitOutput(
        "status", "the cluster is limited by leader 1: its disk takes 2\\d\\d ms for a sync");
    replicas.await("the hand-over", () -> !replicas.leads(1));
    awaitOutput("explain leader", "leader 1 was slow.*its disk takes 2\\d\\d ms");
    awaitOutput("status", "slow: replica 1: its disk.*slowed: replica 1: by command");
    stopWithoutErrors(writes);
  }

  @Test
  void statusNamesALinkThatIsTooThinAndReportsNoOutage() throws Exception {
    create(3);
    network.site(3, LinkQuality.of(ofMillis(30), 20));
    replicas.start();

    Load writes = load(1, Requests.flood(100 * KB, 4).pacedTo(4 * MB));

    String status =
        awaitOutput(
            "status",
            "slow: replica 1: its link to replica 3 is full .(1[5-9]|20)[.]\\d Mbit/s.*"
                + "behind: replica 3: .*falls further behind");
    assertFalse(status.contains("does not reach") || status.contains("cut off"), status);
    replicas.await("a warning", () -> logged(1, "is limited: its link to replica 3 is full") == 1);
    assertEquals(0, logged(3, "cut off"));
    stopWithoutErrors(writes);
  }
}
