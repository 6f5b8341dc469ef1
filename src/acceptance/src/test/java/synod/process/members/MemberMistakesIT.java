package synod.process.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisException;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.process.Await;
import synod.process.ConsoleRun;
import synod.process.Processes;
import synod.store.log.Command.CallLimits;
import synod.tools.offline.directories.BackupReader;

/**
 * An operator mistypes ports, and works with files that are out of date. The console's file always
 * lists the replicas 1 to 5, in this order.
 */
@Tag("full")
@Tag("protocol")
class MemberMistakesIT {
  private static final int LINK_PORT = 2;

  /** Larger than a piece of the log, so that a newcomer enters each epoch with slots to come. */
  private static final String LARGE = "x".repeat(200_000);

  private final Processes processes = new Processes();

  @TempDir Path directory = Path.of("");

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  private String typed(String command) {
    ConsoleRun run = ConsoleRun.of(processes, command);
    assertEquals(0, run.exitCode(), () -> run.output() + processes.lastLines());
    return run.output();
  }

  private static String[] arguments(String first, List<String> rest) {
    return Stream.concat(Stream.of(first.split(" ", -1)), rest.stream()).toArray(String[]::new);
  }

  private void change(int at, String change, List<String> address) {
    Await.until(
        change, () -> processes.changes(at, arguments(change, address)), processes::lastLines);
  }

  /** An election can take longer than the short timeout of a command. */
  private void put(int at, String key, String value) {
    Await.until(
        key + " is acknowledged",
        () -> {
          try {
            return processes.set(at, key, value).equals("OK");
          } catch (JedisException notYet) {
            return false;
          }
        },
        processes::lastLines);
  }

  private void awaitField(int id, String question, String name) {
    Await.until(
        "replica " + id + " tells " + name,
        () -> {
          try {
            return processes.fields(id, question).containsKey(name);
          } catch (JedisException notYet) {
            return false;
          }
        },
        processes::lastLines);
  }

  @Test
  void aSoleReplicaGivesWayToNewOnes() {
    processes.startOnly(directory, List.of(1));
    processes.join(2, processes.configure("two", List.of(1, 2), ""));
    for (int epoch = 1; epoch <= 2; epoch++) {
      change(1, "REPLACE 1", List.of());
      processes.set(1, "large" + epoch, LARGE);
    }
    awaitField(1, "MEMBERS", "newcomer.2");

    List<String> mistyped = new ArrayList<>(processes.address(2));
    mistyped.set(LINK_PORT, processes.address(5).get(LINK_PORT));
    assertFalse(processes.changes(1, arguments("ADD 2", mistyped)));
    assertFalse(processes.changes(1, arguments("MOVE 1", mistyped)));
    processes.set(1, "key", "value");

    typed("member set 2 " + String.join(" ", processes.address(2)));
    processes.process(1).kill();

    processes.join(3, processes.configure("three", List.of(2, 3), ""));
    awaitField(3, "MEMBERS", "self");
    Await.until(
        "the newcomer passes the epochs of replica 1",
        () -> "3".equals(processes.fields(3, "MEMBERS").get("epoch")),
        processes::lastLines);
    change(2, "ADD 3", processes.address(3));
    processes.awaitSettled(List.of(2, 3));
    assertEquals(Optional.of("value"), processes.get(3, "key"));
  }

  @Test
  void fiveReplicasBecomeTwo() throws IOException {
    processes.startIn(directory, "gateway.command-timeout = 3 s");
    processes.process(3).kill();

    firstReplicaGetsANewDisk();
    change(2, "REMOVE 5", List.of());
    processes.process(5).kill();
    processes.start(3, processes.configure("four", List.of(1, 2, 3, 4), ""));
    processes.awaitSettled(List.of(1, 2, 3, 4));

    backupPassesAReplicaThatHasLeft();
    aVoterThatIsNeededMoves();
    backupWarnsWithoutAQuorum();
  }

  private void firstReplicaGetsANewDisk() {
    processes.process(1).kill();
    processes.keep(1, directory.resolve("new-disk"));
    processes.join(1, processes.conf());
    awaitField(1, "MEMBERS", "self");

    typed("member replace 1");

    processes.awaitSettled(List.of(1, 2, 4, 5));
  }

  private void backupPassesAReplicaThatHasLeft() {
    List.of("2", "3", "4").forEach(other -> processes.synod(1, "CUT", other));
    change(2, "REMOVE 1", List.of());
    List.of("a", "b", "c").forEach(key -> put(2, key, LARGE));
    put(2, "last", "acknowledged");
    Path backup = directory.resolve("backup");

    String said = typed("backup " + backup);

    assertTrue(said.contains("4 keys") && said.contains("on this machine"), said);
    assertEquals(
        new Reply.Bulk(Bytes.utf8("acknowledged")),
        BackupReader.open(backup)
            .read(List.of(Bytes.utf8("get"), Bytes.utf8("last")), CallLimits.NONE));
  }

  /** No link leads to its new address before the change. */
  private void aVoterThatIsNeededMoves() throws IOException {
    String from = processes.address(4).get(LINK_PORT);
    String to = processes.address(5).get(LINK_PORT);
    Path moved = processes.configure("moved", List.of(2, 3, 4), "");
    Processes.write(moved, Files.readString(moved).replace("= " + from + ",", "= " + to + ","));
    List<String> address = new ArrayList<>(processes.address(4));
    address.set(LINK_PORT, to);
    assertFalse(processes.changes(2, arguments("SET 2 4", address)));

    processes.process(4).kill();
    processes.start(4, moved);
    change(2, "SET 2 4", address);

    processes.awaitSettled(List.of(2, 4));
  }

  private void backupWarnsWithoutAQuorum() {
    List.of(1, 3, 4).forEach(id -> processes.process(id).kill());
    Path backup = directory.resolve("unconfirmed");

    ConsoleRun run = ConsoleRun.of(processes, "backup " + backup);

    assertEquals(1, run.exitCode(), run.output());
    assertTrue(run.output().contains("MAY LACK ACKNOWLEDGED WRITES"), run.output());
    assertTrue(Files.isRegularFile(backup));
  }
}
