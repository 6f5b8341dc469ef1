package synod.tools.console.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static synod.tools.console.FakeReplica.items;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.client.Access;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.Daemon;
import synod.tools.top.Verdict;

final class ClusterStatusTest {

  /** Of one of five replicas; {@code more} are names and values. */
  private static String status(int id, int leader, String... more) {
    Map<String, String> fields = new TreeMap<>();
    fields.put("leader", leader == 0 ? "" : "" + leader);
    fields.put("ballot", "7." + Math.max(1, leader));
    fields.put("quorums", "3 3");
    fields.put("role.proposer", (id == leader ? "leading" : "idle") + " restarts=0");
    fields.put("role.acceptor", "voting restarts=0");
    for (int i = 0; i < more.length; i += 2) {
      fields.put(more[i], more[i + 1]);
    }
    return items(
        fields.keySet().stream().flatMap(name -> Stream.of(name, fields.get(name))).toList());
  }

  /** One replica is cut off by command, and two are dead. */
  @Test
  void saysThatTheStoreDoesNotServeAndWhyAndWhatToType() throws IOException {
    try (FakeReplica one = new FakeReplica(arguments -> status(1, 1, "cut", "3"));
        FakeReplica two = new FakeReplica(arguments -> status(2, 1, "cut", "3"));
        FakeReplica three = new FakeReplica(arguments -> status(3, 0, "cut", "1 2"))) {
      ClusterStatus status =
          ClusterStatus.query(
              List.of(
                  one.address(1),
                  two.address(2),
                  three.address(3),
                  FakeReplica.closed(4),
                  FakeReplica.closed(5)));

      assertFalse(status.serves());
      assertEquals(
          List.of(
              "the store does not serve: 2 of 5 replicas reach each other, 3 are needed",
              "  cut by command: 1-3 2-3",
              "  down: 4 5",
              "  type in the console: heal, start 4, start 5"),
          status.verdict().lines());
    }
  }

  @Test
  void waitsForTheEndOfAnElection() throws IOException {
    AtomicInteger asked = new AtomicInteger();
    try (FakeReplica one =
        new FakeReplica(any -> status(1, asked.incrementAndGet() > 1 ? 1 : 0, "quorums", "1 1"))) {
      assertTrue(ClusterStatus.querySettled(List.of(one.address(1))).serves());
      assertEquals(2, asked.get());
    }
  }

  @Test
  void showsTheMemoryThatIsLeftAndTheLongTasks() throws IOException {
    String limit = String.valueOf(2188L << 20);
    String task = "loads a snapshot: 40 % of 1300 MiB";
    String fuller =
        status(
            1,
            1,
            "memory",
            String.valueOf(2000L << 20),
            "maxmemory",
            limit,
            "sessions",
            "12",
            "applied",
            "8",
            "memory_caches",
            String.valueOf(1500L << 20));
    String loading =
        status(
            2,
            1,
            "memory",
            "9",
            "maxmemory",
            limit,
            "progress",
            task,
            "sessions",
            "3",
            "applied",
            "2");
    try (FakeReplica one = new FakeReplica(arguments -> fuller);
        FakeReplica two = new FakeReplica(arguments -> loading)) {
      assertEquals(
          List.of(
              "memory: the keys take 2000 of 2188 MiB, 188 MiB are left, and caches can give back 1500",
              "sessions: 12",
              "replica 2 " + task),
          ClusterStatus.query(List.of(one.address(1), two.address(2))).roomLines());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "unfinished, unfinished, true",
    "'', unfinished, true",
    "finished, unfinished, false",
    "finished, finished, false",
    "'', '', false"
  })
  void anUnfinishedUpgradeIsNamed(String ofLeader, String ofFollower, boolean isNamed)
      throws IOException {
    try (FakeReplica one = new FakeReplica(arguments -> status(1, 1, "upgrade", ofLeader));
        FakeReplica two = new FakeReplica(arguments -> status(2, 1, "upgrade", ofFollower))) {
      ClusterStatus status = ClusterStatus.query(List.of(one.address(1), two.address(2)));

      assertEquals(isNamed, status.upgradeLine().orElse("").contains("'upgrade finish'"));
    }
  }

  @Test
  void aFullReplicaIsNoProblemOfTls() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Daemon.start("full", () -> refuseAll(server));
      Access encrypted = new Access(Optional.empty(), "default", "", true);
      String host = server.getInetAddress().getHostAddress();

      ClusterStatus status =
          ClusterStatus.query(List.of(new Address(1, host, server.getLocalPort(), encrypted)));

      assertTrue(String.valueOf(status.verdict().lines()).contains("a full replica"));
    }
  }

  private static void refuseAll(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.getOutputStream().write("-ERR max number of clients reached\r\n".getBytes(UTF_8));
        client.getInputStream().readAllBytes();
      } catch (IOException closed) {
        // Either side has ended.
      }
    }
  }

  /** The console's {@code start} would run all of them on this machine. */
  @Test
  void advisesNoStartInTheConsoleWhileAllReplicasOfSeveralHostsAreDown() throws IOException {
    Address first = FakeReplica.closed(1);
    ConsoleFixture console = new ConsoleFixture() {};

    ClusterStatus.query(List.of(first, new Address(2, "localhost", first.port())))
        .printTo(console.screen, replica -> false);

    assertTrue(console.output().contains("start replica 2 on localhost"), console.output());
    assertFalse(console.output().contains("type in the console"), console.output());
  }

  /** A read would wait for the quorum. */
  @Test
  void looksForNoImportWhileTheStoreDoesNotServe() throws IOException {
    try (FakeReplica one = new FakeReplica(arguments -> status(1, 1))) {
      ClusterStatus.query(List.of(one.address(1), FakeReplica.closed(2), FakeReplica.closed(3)))
          .printTo(new ConsoleFixture() {}.screen, replica -> fail("it looks at " + replica));

      assertEquals(List.of(List.of("SYNOD", "STATUS")), one.requests());
    }
  }

  @Test
  void withoutThePasswordItReportsNoOutage() throws IOException {
    try (FakeReplica one = new FakeReplica(arguments -> "-NOAUTH Authentication required.\r\n")) {
      ClusterStatus status = ClusterStatus.query(List.of(one.address(1), FakeReplica.closed(2)));

      assertEquals(
          List.of("whether the store serves is unknown: the replicas refuse this console"),
          status.verdict().lines());
      String said = String.join("\n", status.ringLines());
      assertTrue(said.contains("SYNOD_PASSWORD"), said);
    }
  }

  /** A replica that only learns has the newest state, but no write waits for it. */
  @Test
  void countsNoNonVotingMembersForAQuorum() throws IOException {
    String[] two = {"quorums", "2 2"};
    String[] learner = {"quorums", "2 2", "role.acceptor", "learning restarts=0"};
    try (FakeReplica one = new FakeReplica(arguments -> status(1, 1, two));
        FakeReplica three = new FakeReplica(arguments -> status(3, 1, learner))) {
      ClusterStatus status =
          ClusterStatus.query(List.of(one.address(1), FakeReplica.closed(2), three.address(3)));

      assertFalse(status.serves());
      assertTrue(status.verdict().lines().get(0).contains(": 1 of 2 replicas"), status::toString);
    }
  }

  @Test
  void aDeadLearnerIsNeitherCountedNorARemedy() throws IOException {
    try (FakeReplica one =
        new FakeReplica(arguments -> status(1, 0, "quorums", "2 2", "learners", "3"))) {
      ClusterStatus status =
          ClusterStatus.query(
              List.of(one.address(1), FakeReplica.closed(2), FakeReplica.closed(3)));

      assertEquals(
          List.of(
              "the store does not serve: 1 of 2 replicas reach each other, 2 are needed",
              "  down: 2",
              "  type in the console: start 2",
              "  if no quorum can come back: 'recover' makes a cluster of the survivors"
                  + " (docs/operate/recovery.md)"),
          status.verdict().lines());
    }
  }

  /** Its file lists only itself, and the real cluster serves. */
  @Test
  void aFounderThatHasGuessedWrongIsNotToldToRecover() throws IOException {
    String[] fields = {"role.acceptor", "diverged", "diverged", "alone", "refused.2", "other id"};
    try (FakeReplica one = new FakeReplica(arguments -> status(1, 0, fields))) {
      String said = ClusterStatus.query(List.of(one.address(1))).verdict().lines().toString();

      assertTrue(said.contains("does not serve") && !said.contains("recover"), said);
    }
  }

  @Test
  void saysWhereTheTokenDoesNotPass() throws IOException {
    String blocked = "host=h client_port=2 reachable=yes member=absent token=blocked";
    try (FakeReplica one = new FakeReplica(arguments -> status(1, 1, "peer.2", blocked));
        FakeReplica two = new FakeReplica(arguments -> status(2, 1))) {
      assertEquals(
          List.of(
              "ring: 1 > 2 > 1",
              "  the token of 1 does not reach 2: check artery-port, firewall and certificates"),
          ClusterStatus.query(List.of(one.address(1), two.address(2))).ringLines());
    }
  }

  @Test
  void aRollingRestartHandsOverToAVoter() throws IOException {
    String[] learning = {"role.acceptor", "learning restarts=0"};
    try (FakeReplica learner = new FakeReplica(arguments -> status(1, 3, learning));
        FakeReplica voter = new FakeReplica(arguments -> status(2, 3))) {
      List<Address> others = List.of(learner.address(1), voter.address(2));
      ClusterStatus status = ClusterStatus.query(others);

      assertEquals(Optional.of(voter.address(2)), RollingRestart.successor(others, status));
      assertEquals(Optional.empty(), RollingRestart.successor(others.subList(0, 1), status));
    }
  }

  /** A replica that was away still names the leader of an earlier epoch. */
  @Test
  void theLeaderIsThatOfTheLatestEpoch() throws IOException {
    try (FakeReplica one = new FakeReplica(arguments -> status(1, 1, "ballot", "9.1"));
        FakeReplica two = new FakeReplica(arguments -> status(2, 2, "ballot", "3.1.2"))) {
      assertEquals(
          Optional.of(2), ClusterStatus.query(List.of(one.address(1), two.address(2))).leader());
    }
  }

  @Test
  void aReplicaThatRefusesWritesIsNotWhole() throws IOException {
    String reason = "only 30 MiB are left; its directory is /data, where old-logs.tar lies";
    String pauses = "did not run 12 times in the last 5 minutes, for 0.7 s at most";
    try (FakeReplica one = new FakeReplica(arguments -> status(1, 1));
        FakeReplica two =
            new FakeReplica(arguments -> status(2, 1, "full", "disk", "disk", reason));
        FakeReplica three =
            new FakeReplica(arguments ->
                status(3, 1, "full", "memory", "memory", "9000000", "maxmemory", "8000000"));
        FakeReplica four = new FakeReplica(arguments -> status(4, 1, "pauses", pauses))) {
      ClusterStatus status =
          ClusterStatus.query(
              List.of(one.address(1), two.address(2), three.address(3), four.address(4)));

      assertTrue(status.serves());
      assertEquals(Verdict.Service.DEGRADED, status.verdict().service());
      assertTrue(status.table().lines(80).get(2).contains(" read-only "));
      assertEquals(
          List.of(
              "disk: replica 2: refuses to store more: " + reason,
              "memory: replica 3: refuses to store more: its keys take 8 MiB, and 7 MiB are allowed"
                  + " (store.max-memory)",
              "pauses: replica 4: " + pauses),
          status.ringLines().subList(1, 4));
    }
  }

  private static String status(int id, String leader, String ballot, int applied) {
    return items(
        "id",
        "" + id,
        "leader",
        leader,
        "ballot",
        ballot,
        "promised",
        ballot,
        "chosen",
        "" + applied,
        "applied",
        "" + applied,
        "keys",
        "4",
        "quorums",
        "4 2",
        "unknown-field",
        "x",
        "clock",
        id == 2 ? "it is 3600 s ahead" : "right",
        "clock_rate",
        id == 1 ? "it runs 8.0 % faster" : "right",
        "role.proposer",
        id == 2 ? "leading restarts=3" : "idle restarts=0",
        "role.acceptor",
        "voting restarts=0",
        "role.learner",
        "following restarts=0",
        "role.elector",
        "following restarts=0",
        "peer.1",
        "host=h client_port=1 reachable=yes member=up",
        "peer.2",
        "host=h client_port=2 reachable=yes member=up",
        "peer.3",
        "host=h client_port=3 reachable=no member=absent");
  }

  @Test
  void showsARowForEveryReplica() throws IOException {
    Address down = FakeReplica.closed(3);
    try (FakeReplica one = new FakeReplica(arguments -> status(1, "2", "7.2", 90));
        FakeReplica two = new FakeReplica(arguments -> status(2, "2", "7.2", 100))) {
      ClusterStatus status = ClusterStatus.query(List.of(one.address(1), two.address(2), down));
      List<String> lines = status.table().lines(80);

      assertEquals(List.of(1, 2), status.up());
      assertEquals(Optional.of(2), status.leader());
      assertTrue(status.serves());
      assertTrue(lines.get(1).matches(" 1 +up +7.2 +7.2 +90 +90 +10 +4 +idle .*"), lines::toString);
      assertTrue(lines.get(2).matches(" 2 +up \\* .* 0 +4 +leading \\+3 .*"), lines::toString);
      assertEquals(" 3 down", lines.get(3).replaceAll(" +", " "));
      assertEquals(
          List.of(
              "ring: 1 > 2 > (3) > 1",
              "  1 does not reach 3",
              "  2 does not reach 3",
              "clock: replica 2: it is 3600 s ahead",
              "clock: replica 1: it runs 8.0 % faster"),
          status.ringLines());
    }
  }

  /** The system accepts connections for a process that SIGSTOP has paused. */
  @Test
  void distinguishesSilentFullAndDownReplicas() throws IOException {
    try (ServerSocket paused = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
        FakeReplica full = new FakeReplica(arguments -> "-ERR max number of clients reached\r\n");
        FakeReplica dying = new FakeReplica(arguments -> "")) {
      Address silent =
          new Address(1, paused.getInetAddress().getHostAddress(), paused.getLocalPort());
      List<Address> all = List.of(silent, FakeReplica.closed(2), full.address(3), dying.address(4));

      ClusterStatus status = ClusterStatus.query(all, 300);

      assertEquals(
          List.of("1 silent", "2 down", "3 full", "4 down"),
          status.table().lines(80).stream()
              .skip(1)
              .map(it -> it.strip().replaceAll(" +", " "))
              .toList());
      assertEquals(List.of(), status.up());
      assertFalse(status.serves() || status.areAllDown());
      assertEquals(Verdict.Service.UNKNOWN, status.verdict().service());
    }
  }

  @Test
  void takesTheLeaderFromTheHighestBallot() throws IOException {
    try (FakeReplica one = new FakeReplica(arguments -> status(1, "1", "7.1", 9));
        FakeReplica two = new FakeReplica(arguments -> status(2, "2", "12.2", 9))) {
      assertEquals(
          Optional.of(2), ClusterStatus.query(List.of(one.address(1), two.address(2))).leader());
      ClusterStatus alone = ClusterStatus.query(List.of(one.address(1), FakeReplica.closed(3)));
      assertEquals(Optional.of(1), alone.leader());
      assertFalse(alone.serves(), "a phase-2 quorum is two");
    }
    try (FakeReplica two = new FakeReplica(arguments -> status(2, "1", "7.1", 9))) {
      assertEquals(Optional.empty(), ClusterStatus.query(List.of(two.address(2))).leader());
    }
  }
}
