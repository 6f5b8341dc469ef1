package synod.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.ring.Machine.FAST;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.paxos.Figures;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;
import synod.paxos.Slowness.Cause;

/** The first machine of each comparison leads. */
class LeaderComparisonTest {
  private static final Machine SLOW_DISK = FAST.withSync(200);

  private Map<ReplicaId, Integer> priorities = Map.of();

  private Optional<Slowness> compare(Machine... machines) {
    List<ReplicaId> all =
        IntStream.rangeClosed(1, machines.length).mapToObj(ReplicaId::new).toList();
    Map<ReplicaId, Figures> figures = new TreeMap<>();
    for (ReplicaId id : all) {
      List<ReplicaId> peers = all.stream().filter(peer -> !peer.equals(id)).toList();
      figures.put(id, machines[id.number() - 1].figures(peers));
    }
    Ring ring = new Ring(all, priorities, Quorums.majority(all.size()));
    return new LeaderComparison(ring, figures.remove(all.get(0))).compare(figures);
  }

  private static Optional<Slowness> slow(Cause cause, long amount, long leaderMs) {
    return Optional.of(new Slowness(cause, amount, leaderMs, new ReplicaId(3), 3));
  }

  private int successor(Machine... machines) {
    return compare(machines).map(why -> why.successor().number()).orElse(0);
  }

  @Test
  void namesTheCause() {
    assertEquals(slow(Cause.DISK, 200, 400), compare(SLOW_DISK, FAST, FAST));
    assertEquals(slow(Cause.LINKS, 5, 202), compare(FAST.losing(50), FAST, FAST));
    assertEquals(slow(Cause.PROCESSOR, 180, 182), compare(FAST.stalledFor(180), FAST, FAST));
  }

  @Test
  void theDelayMustBeThreeTimesTheTimeAndFortyMsMore() {
    assertEquals(0, successor(FAST.withSync(24), FAST, FAST));
    assertEquals(3, successor(FAST.withSync(25), FAST, FAST));
    assertEquals(0, successor(SLOW_DISK, FAST.withSync(60), FAST.withSync(60)));
    assertEquals(3, successor(SLOW_DISK, FAST.withSync(59), FAST.withSync(59)));
  }

  @Test
  void theWorkTheDistanceAndALittleLossOfTheLeaderAreNoReason() {
    assertEquals(0, successor(FAST.busyFor(900), FAST, FAST));
    assertEquals(0, successor(FAST.withRoundTrip(300), FAST, FAST));
    assertEquals(0, successor(FAST.losing(19), FAST, FAST));
  }

  @Test
  void theyDoCountAgainstASuccessor() {
    Machine far = FAST.withRoundTrip(150);
    assertEquals(2, successor(SLOW_DISK, FAST, FAST.busyFor(150)));
    assertEquals(0, successor(SLOW_DISK, far, far));
    assertEquals(0, successor(FAST.losing(50), FAST, FAST.losing(1)));
  }

  @Test
  void aSuccessorNeedsAFastQuorumWithoutTheLeader() {
    assertEquals(0, successor(SLOW_DISK, FAST));
    assertEquals(0, successor(SLOW_DISK, SLOW_DISK, FAST));
    assertEquals(0, successor(SLOW_DISK, FAST, FAST.stalledFor(200)));
    assertEquals(0, successor(SLOW_DISK, SLOW_DISK, SLOW_DISK, FAST, FAST));
    assertEquals(4, successor(SLOW_DISK, FAST, FAST, FAST, SLOW_DISK));
  }

  @Test
  void priorityDecidesAmongTheClearlyFasterVotersOnly() {
    priorities = Map.of(new ReplicaId(1), 9, new ReplicaId(2), 5);

    assertEquals(2, successor(SLOW_DISK, FAST.busyFor(20), FAST));
    assertEquals(3, successor(SLOW_DISK, FAST.busyFor(200), FAST));
  }
}
