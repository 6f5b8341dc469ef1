package synod.tools.console.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import synod.tools.console.Commands;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.Address;

final class LinkCommandsTest extends ConsoleFixture {
  private static final String THREE_LEADS = FakeReplica.items("leader", "3", "ballot", "7.3");

  private final List<FakeReplica> running = new ArrayList<>();

  /** A console for five replicas, of which the first {@code count} run. */
  private Commands consoleWithRunning(int count) throws IOException {
    Address[] replicas = new Address[5];
    for (int i = 0; i < count; i++) {
      running.add(new FakeReplica(asked -> asked.contains("STATUS") ? THREE_LEADS : "+OK\r\n"));
      replicas[i] = running.get(i).address(i + 1);
    }
    for (int i = count; i < replicas.length; i++) {
      replicas[i] = FakeReplica.closed(i + 1);
    }
    return commands(replicas);
  }

  @AfterEach
  void closeReplicas() {
    running.forEach(FakeReplica::close);
  }

  /** For each running replica, the peers that it was told to cut. */
  private List<String> cuts() {
    return running.stream()
        .map(replica -> replica.requests().stream().filter(asked -> asked.contains("CUT")))
        .map(cuts -> String.join(" ", cuts.map(asked -> asked.get(2)).toList()))
        .toList();
  }

  @Test
  void aPartitionCutsBothEndsOfEachLinkBetweenItsSides() throws IOException {
    assertTrue(consoleWithRunning(5).run("partition 2 1 2"), this::output);

    assertEquals(List.of("3 4 5", "3 4 5", "1 2", "1 2", "1 2"), cuts());
    assertEquals(
        "ok: no message passes between replicas 1 2 and replicas 3 4 5; 'heal' ends that",
        output());
  }

  @Test
  void isolatesTheLeaderUntilAllAreHealed() throws IOException {
    Commands console = consoleWithRunning(5);

    assertTrue(console.run("isolate leader") && console.run("heal"), this::output);

    assertEquals(List.of("3", "3", "1 2 4 5", "3", "3"), cuts());
    IntStream.range(0, 5)
        .forEach(i -> assertTrue(running.get(i).requests().contains(List.of("SYNOD", "HEAL"))));
  }

  @Test
  void healNamesEachCutAndEachDelayThatItHasUndone() throws IOException {
    List<String> statuses =
        List.of(
            FakeReplica.items("cut", "2 3", "sync_delay_ms", "0"),
            FakeReplica.items("cut", "1", "sync_delay_ms", "0"),
            FakeReplica.items("cut", "", "sync_delay_ms", "200"));
    for (String status : statuses) {
      running.add(new FakeReplica(asked -> asked.contains("STATUS") ? status : "+OK\r\n"));
    }
    Commands console =
        commands(running.get(0).address(1), running.get(1).address(2), running.get(2).address(3));

    assertTrue(console.run("heal"), this::output);

    assertEquals(
        List.of("undone: cut 1 2, cut 1 3, slow 3 200", "ok: no link is cut"), outputLines());
  }

  @Test
  void slowsTheDiskOfTheLeaderByABoundedTime() throws IOException {
    Commands console = consoleWithRunning(5);

    assertTrue(console.run("slow leader") && console.run("slow 3 1000"), this::output);
    List.of("slow 3 1001", "slow 3 0", "slow 3 2s", "slow 9", "slow")
        .forEach(line -> assertFalse(console.run(line), line));

    assertEquals(
        List.of(List.of("SYNOD", "SLOW", "200"), List.of("SYNOD", "SLOW", "1000")),
        running.get(2).requests().stream().filter(asked -> asked.contains("SLOW")).toList());
  }

  @Test
  void aWrongLineCutsNothing() throws IOException {
    Commands console = consoleWithRunning(5);

    for (String line :
        List.of("partition", "partition 1 9", "partition 1 2 3 4 5", "isolate 1 2")) {
      assertFalse(console.run(line), line);
    }

    assertEquals(List.of("", "", "", "", ""), cuts());
  }

  @Test
  void aPartitionNeedsOneRunningEndOfEachLink() throws IOException {
    Commands console = consoleWithRunning(3);

    assertTrue(console.run("partition 1"), this::output);
    assertFalse(console.run("partition 1 4"));

    assertTrue(output().contains("error: replicas 4 5 do not answer"), this::output);
  }
}
