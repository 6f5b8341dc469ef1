package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.tools.sim.saturation.Testbed.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.commands.Reply;
import synod.replica.api.Replica;
import synod.server.admin.MemberCommands;
import synod.tools.sim.net.Replies;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.saturation.Writers;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.World;
import synod.tools.top.Bottlenecks;
import synod.tools.top.Problem;
import synod.tools.top.ReplicaStatus;
import synod.tools.top.Verdict;

/** What the operator is told about three simulated replicas (rule 47). Replica 1 leads first. */
@Tag("slow")
class SlowMachinesInStatusTest implements Observer {
  private static final long MS = 1_000;
  private static final String SLOW_DISK = "its disk takes \\d{3} ms for a sync";

  private final List<String> log = new ArrayList<>();
  private final Testbed bed = new Testbed(new World(Testbed.settings(1, 3), List.of(this)));

  @Override
  public void logged(Supplier<String> line) {
    if (line.get().contains(" limited")) {
      log.add(line.get());
    }
  }

  /** Each replica must also reach all others. */
  private List<String> status() {
    Map<Integer, ReplicaStatus> statuses = new TreeMap<>();
    for (int id = 1; id <= 3; id++) {
      Replica replica = bed.replica(id).process().orElseThrow().service();
      var fields = MemberCommands.statusFields(replica, replica.status(), Instant.EPOCH);
      statuses.put(id, ReplicaStatus.up(fields, 0));
    }
    Verdict verdict = new Verdict(statuses, Set.of());
    assertEquals(Verdict.Service.WHOLE, verdict.service());
    Bottlenecks bottlenecks = new Bottlenecks(statuses, verdict);
    List<String> lines = new ArrayList<>(bottlenecks.sentence().stream().toList());
    bottlenecks.problems().forEach(problem -> lines.add(problem.line()));
    Problem.of(statuses).forEach(problem -> lines.add(problem.line()));
    return lines;
  }

  private Reply ask(int replica, List<String> request) {
    List<Reply> reply = new ArrayList<>();
    bed.connect(replica).send(request, reply::add);
    bed.await("the reply", SECOND, () -> !reply.isEmpty());
    return reply.get(0);
  }

  private void assertAnswers(int replica, List<String> request, String... parts) {
    String reply = Replies.text(ask(replica, request));
    List.of(parts).forEach(part -> assertTrue(reply.contains(part), reply));
  }

  private List<String> explained(int replica, String field) {
    Reply.Array reply = (Reply.Array) ask(replica, List.of("SYNOD", "EXPLAIN", "LEADER"));
    List<String> words = reply.items().stream().map(Replies::text).toList();
    return words.stream().dropWhile(word -> !word.equals(field)).skip(1).limit(1).toList();
  }

  @Test
  void saysNothingOnAnOrdinaryDay() {
    bed.start();
    bed.write(2, Writers.Load.steady(8, 4_000, 400_000));

    for (int second = 0; second < 20; second++) {
      bed.pass(SECOND);
      assertEquals(List.of(), status());
    }

    assertEquals(List.of(), log);
  }

  @Test
  void namesTheSlowDiskOfTheLeaderBeforeAndAfterTheHandOver() {
    bed.start();
    bed.probe(2);
    bed.pass(5 * SECOND);
    bed.replica(1).slow(400 * MS);

    bed.pass(8 * SECOND);
    assertLinesMatch(List.of("the cluster is limited by leader 1: " + SLOW_DISK), status());
    assertAnswers(1, List.of("INFO", "paxos"), "bottleneck:disk\r\n", "link_2:round_trip_ms=");
    assertAnswers(1, List.of("SYNOD", "METRICS"), "kind=\"disk\"} 1", "kind=\"link\"} 0");

    bed.pass(12 * SECOND);
    assertLinesMatch(
        List.of("slow: replica 1: " + SLOW_DISK + "; a quorum does without it"), status());

    int successor = bed.world().leader().orElseThrow().self().number();
    assertLinesMatch(List.of(SLOW_DISK), explained(successor, "nominated.why"));

    bed.replica(1).slow(0);
    bed.pass(40 * SECOND);
    assertEquals(List.of(), status());
    assertLinesMatch(
        List.of("1 logs: .*is limited: " + SLOW_DISK, "1 logs: .*is no longer limited by its disk"),
        log);
  }

  @Test
  void aDiskThatIsSlowByCommandLosesTheLeadershipAndIsShownUntilItIsHealed() {
    bed.start();
    bed.probe(2);
    assertAnswers(1, List.of("SYNOD", "SLOW", "200"), "OK");

    bed.await("another one leads", 20 * SECOND, () -> !bed.replica(1).leads());
    bed.pass(2 * SECOND);
    assertLinesMatch(
        List.of(
            "slow: replica 1: " + SLOW_DISK + ".*",
            "slowed: replica 1: by command, each sync takes 200 ms longer; 'heal' ends that"),
        status());

    assertAnswers(1, List.of("SYNOD", "HEAL"), "OK");
    bed.pass(7 * SECOND);
    assertEquals(List.of(), status());
  }

  @Test
  void namesAThinLinkAndPredictsTheEndOfTheCatchUp() {
    String link =
        "slow: replica 1: its link to replica 3 is full .(3.[6-9]|4.0) Mbit/s, \\d+ KiB queued,"
            + " round trip \\d+ ms.; a quorum does without it";
    bed.replica(3).line().set(500_000, 15 * MS);
    bed.start();
    Writers writers = bed.write(1, Writers.Load.steady(8, 20_000, 1_000_000));

    bed.pass(25 * SECOND);
    assertLinesMatch(List.of(link, "behind: replica 3: .* falls further behind"), status());
    assertAnswers(
        1,
        List.of("SYNOD", "METRICS"),
        "synod_link_full{cluster_name=\"synod\",replica_id=\"1\",peer=\"3\"} 1");

    writers.stop();
    bed.pass(10 * SECOND);
    List<String> lines = status();
    assertLinesMatch(List.of(link, "behind: replica 3: .* caught up in about \\d+ s"), lines);
    long predicted = Long.parseLong(lines.get(1).replaceAll(".* about | s$", "")) * SECOND;
    long chosen = bed.replica(1).state().applied();
    long took =
        bed.await("3 has caught up", 60 * SECOND, () -> bed.replica(3).state().applied() >= chosen);
    assertEquals(predicted, took, 0.25 * took);
    bed.checkCalm(0);
  }

  @Test
  void theFullUplinkOfTheLeaderLimitsTheCluster() {
    bed.replica(1).line().set(500_000, MS);
    bed.start();
    bed.write(1, Writers.Load.steady(8, 20_000, 1_000_000));

    bed.pass(15 * SECOND);

    assertLinesMatch(
        List.of("the cluster is limited by leader 1: its links to replicas 2 3 are full .*"),
        status());
  }

  @Test
  void namesALossyLink() {
    bed.start();
    bed.write(3, Writers.Load.steady(8, 4_000, 100_000));
    bed.replica(3).line().lose(80, new SplittableRandom(1));

    bed.pass(12 * SECOND);

    assertLinesMatch(
        List.of("slow: replica 1: its link to replica 3 loses \\d+ % of its packets; .*", ">>>>"),
        status());
  }
}
