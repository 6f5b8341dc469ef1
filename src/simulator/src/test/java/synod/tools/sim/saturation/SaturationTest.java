package synod.tools.sim.saturation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.commands.Reply;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.tools.sim.Simulation;
import synod.tools.sim.checks.Invariants;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/** Links and disks as people rent them. The scenarios of {@link Situation} draw further ones. */
@Tag("slow")
class SaturationTest {
  private static final long SECOND = Testbed.SECOND;
  private static final long MS = 1_000;
  private static final long MBIT = 125_000;
  private static final int KB = 1_000;
  private static final int MB = 1_000_000;

  private static Testbed testbed(int voters, long line, long roundTrip) {
    WorldSettings settings = Testbed.settings(1, voters);
    Testbed bed = new Testbed(new World(settings, List.of(new Invariants(settings))));
    bed.world().replicas().forEach(replica -> replica.line().set(line, roundTrip / 4));
    return bed;
  }

  private static Trials start(Testbed bed) {
    bed.start();
    return new Trials(bed);
  }

  /** The last replica lies behind 20 Mbit/s and 30 ms. */
  private static Testbed withAFarReplica(int replicas) {
    Testbed bed = testbed(replicas, 1_000 * MBIT, MS);
    bed.replica(replicas).line().set(20 * MBIT, 15 * MS);
    return bed;
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "5, 1", "3, 2"})
  void aBurstOfLargeValuesTakesAsLongAsTheLineNeeds(int voters, int at) {
    start(testbed(voters, 100 * MBIT, 2 * MS)).burst(at, 2, Writers.Load.burst(8, MB, 24));
  }

  @Test
  void manyClientsFillAThinLine() {
    start(testbed(3, 20 * MBIT, 2 * MS)).burst(1, 2, Writers.Load.burst(64, 20 * KB, 600));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theLargestValueOutlastsTheTimeoutOfItsCommand(int at) {
    start(testbed(3, 10 * MBIT, 2 * MS)).burst(at, 2, Writers.Load.burst(1, 16 << 20, 1));
  }

  @Test
  void aSmallWriteWaitsForTwoLargeValuesAtMost() {
    Testbed bed = testbed(3, 20 * MBIT, 2 * MS);
    bed.start();
    Writers large = bed.write(1, Writers.Load.burst(16, MB, 16));
    Writers tiny = bed.probe(1);
    Writers small = bed.write(1, Writers.Load.steady(1, 4 * KB, 4 * KB));

    bed.await("the burst is written", 20 * SECOND, large::haveEnded);

    long ofValue = Testbed.timeOf(MB, bed.limit());
    assertTrue(tiny.slowest() < 2.2 * ofValue, () -> tiny.slowest() + " us");
    assertTrue(small.slowest() < 3.2 * ofValue, () -> small.slowest() + " us");
    bed.checkCalm(0);
  }

  @ParameterizedTest
  @CsvSource({"30, 2000000, 12", "4, 16777216, 2"})
  void aSlowDiskWritesEachValueOnce(int mbPerSecond, int size, int count) {
    Testbed bed = testbed(3, 10_000 * MBIT, 2 * MS);
    bed.world().replicas().forEach(replica -> replica.diskRate().setRate((long) mbPerSecond * MB));
    start(bed).burst(2, 3, Writers.Load.burst(Math.min(6, count), size, count));
  }

  @Test
  void theLeaderWaitsForTheSlowDisksOfItsFollowers() {
    Testbed bed = testbed(3, 10_000 * MBIT, 2 * MS);
    bed.replica(2).diskRate().setRate(4 * MB);
    bed.replica(3).diskRate().setRate(4 * MB);
    start(bed).burst(1, 2, Writers.Load.burst(1, 16 << 20, 1));
  }

  @ParameterizedTest
  @CsvSource({"64, 0.7", "200, 0.9"})
  void batchesGrowWithTheRoundTrip(int clients, double share) {
    Testbed bed = testbed(3, 200 * MBIT, 80 * MS);
    bed.replica(1).line().up().setRate(400 * MBIT);
    bed.start();
    Writers writers = bed.write(1, Writers.Load.burst(clients, 30 * KB, Long.MAX_VALUE));
    bed.pass(3 * SECOND / 2);
    long before = writers.bytes();

    bed.pass(SECOND);

    long rate = writers.bytes() - before;
    assertTrue(rate >= share * 200 * MBIT, () -> rate + " bytes a second");
    bed.checkCalm(0);
  }

  @ParameterizedTest
  @CsvSource({"3, 50", "5, 50", "3, 85"})
  void aFollowerCatchesUpAtTheSpareRateOfItsLine(int voters, int percent) {
    Writers.Load load = Writers.Load.steady(16, 20 * KB, 20 * MBIT * percent / 100);
    start(withAFarReplica(voters)).returns(voters, (percent > 50 ? 2 : 8) * SECOND, load);
  }

  /** The follower first asks another peer (46, 58, 76), or shares the leader's line (56). */
  @ParameterizedTest
  @ValueSource(longs = {46, 56, 58, 76})
  void soDoesItInTheseWorlds(long seed) {
    assertEquals(Optional.empty(), Simulation.of(Situation.RETURN.draw(seed)).failure());
  }

  @Test
  void soDoesAMemberThatDoesNotVote() {
    Testbed bed = withAFarReplica(4);
    Trials trials = start(bed);
    Epoch all = bed.replica(1).epoch();
    List<Epoch.Member> members =
        all.members().stream()
            .map(one ->
                new Epoch.Member(one.id(), one.address(), 0, one.id().number() < 4, one.disk()))
            .toList();
    bed.replica(1)
        .process()
        .orElseThrow()
        .change(all.next(Level.MEMBERS, members, Quorums.majority(3)));
    bed.pass(3 * SECOND);
    assertEquals(3, bed.world().voters().size());

    trials.returns(4, 8 * SECOND, Writers.Load.steady(16, 20 * KB, 10 * MBIT));
  }

  @Test
  void aFollowerWhoseVotesAreNeededGetsEachSlotOnce() {
    Writers.Load load = Writers.Load.steady(16, 20 * KB, 12 * MBIT);
    start(withAFarReplica(3)).leaderDiesBesideALaggard(3, 6 * SECOND, load);
  }

  @Test
  void aCandidateThatLagsGetsTheLogInItsPromises() {
    Testbed bed = withAFarReplica(3);
    bed.start();
    bed.world().network().isolate(new ReplicaId(3));
    Writers missed = bed.write(1, Writers.Load.burst(4, 2 * MB, 4));
    bed.await("the values are written", 5 * SECOND, missed::haveEnded);
    bed.pass(4 * SECOND);
    bed.replica(1).kill("killed");
    bed.world().network().heal();
    bed.restartMeasuring();

    bed.replica(3).process().orElseThrow().inject(new Message.Lead(100, 0));

    Writers first = bed.write(2, Writers.Load.burst(1, 10, 1));
    long limit = Testbed.timeOf(2 * missed.bytes(), 20 * MBIT);
    bed.await("a write is done", 2 * limit, first::haveEnded);
    assertEquals(List.of(), first.errors());
  }

  @Test
  void theLeaderHandsOverOnlyWhenItsSuccessorHasCaughtUp() {
    Testbed bed = withAFarReplica(3);
    bed.start();
    Writers missed = bed.write(1, Writers.Load.burst(4, MB, 8));
    bed.await("the values are written", SECOND, missed::haveEnded);
    Writers probe = bed.probe(1);

    bed.lead(3);

    bed.pass(SECOND);
    long ofBacklog = Testbed.timeOf(missed.bytes(), 20 * MBIT);
    assertTrue(probe.slowest() < ofBacklog, () -> probe.slowest() + " us");
  }

  @Test
  void aWriteWhoseClientLeftAtTheGateDoesNotOverwriteANewerOne() {
    Testbed bed = testbed(3, 20 * MBIT, 2 * MS);
    bed.start();
    Writers others = bed.write(1, Writers.Load.burst(4, MB, 4));
    bed.pass(100 * MS);
    RedisConnection impatient = bed.connect(1);
    impatient.send("SET", "k", "old".repeat(KB * 400));
    bed.pass(100 * MS);
    impatient.close();
    bed.pass(10 * MS);
    RedisConnection next = bed.connect(1);

    next.send("SET", "k", "new");

    bed.await("the others are done", 10 * SECOND, others::haveEnded);
    bed.pass(3 * SECOND);
    List<Reply> replies = new ArrayList<>();
    next.send(List.of("STRLEN", "k"), replies::add);
    bed.pass(SECOND);
    assertEquals(List.of(new Reply.Int(3)), replies);
  }

  @Test
  void aLargeOpenSlotIsAdoptedAtOneBallot() {
    start(testbed(3, 20 * MBIT, 30 * MS)).leaderDiesWithOpenSlots(6 * MB);
  }

  @Test
  void aWinnerWhoseBallotWaitsBehindALongWriteIsNotReplaced() {
    Testbed bed = testbed(3, 10_000 * MBIT, MS);
    bed.replica(3).diskRate().setRate(3 * MB);
    bed.start();
    Writers large = bed.write(1, Writers.Load.burst(1, 12 * MB, 1));
    bed.await("the value is written", SECOND, large::haveEnded);
    bed.pass(200 * MS);
    bed.replica(1).kill("killed");
    bed.restartMeasuring();

    Writers first = bed.write(2, Writers.Load.burst(1, 10, 1));

    bed.await("a write is done", 6 * SECOND, first::haveEnded);
    bed.checkCalm(1);
    assertTrue(bed.replica(3).leads());
  }

  @Test
  void norIsItInTheWorldThatShowedThis() {
    assertEquals(
        Optional.empty(), Simulation.of(Situation.OPEN_SLOTS.draw(393293681655841L)).failure());
  }

  /** The writes outlast the timeouts of the ring and of the candidate. */
  @ParameterizedTest
  @CsvSource({"3, 200", "5, 200", "3, 100000", "5, 100000"})
  void aLongWriteAtTheDeathOfTheLeaderCostsNoSecondBallot(int voters, int mbit) {
    Testbed bed = testbed(voters, mbit * MBIT, MS);
    bed.world().replicas().forEach(replica -> replica.diskRate().setRate(3 * MB));
    start(bed).leaderDiesWithOpenSlots(12 * MB);
  }

  /**
   * Without moving bytes, the leader stands down after 2 s, and the others suspect it within 2 s.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void movingBytesExcuseNoLeaderWhoseDiskHangsOrThatHearsNoAnswers(boolean hangs) {
    Testbed bed = testbed(3, 10 * MBIT, 2 * MS);
    bed.start();
    if (hangs) {
      bed.replica(1).hang();
    } else {
      bed.world().network().cut(new ReplicaId(2), new ReplicaId(1));
      bed.world().network().cut(new ReplicaId(3), new ReplicaId(1));
    }
    bed.write(1, Writers.Load.burst(1, 16 << 20, 1));

    bed.await("another leads", 4_500 * MS, () -> bed.replica(2).leads() || bed.replica(3).leads());
  }

  @Test
  void aFollowerThatIsSlowerThanTheWritesFillsNeitherTheLeadersLogNorItsQueue() {
    Testbed bed = withAFarReplica(3);
    bed.start();
    SimulatedReplica leader = bed.replica(1);
    Writers writers = bed.write(1, Writers.Load.steady(4, MB, 20 * MB));

    bed.pass(9 * SECOND);

    long retained = 64 << 20;
    long held = (leader.state().applied() - leader.disk().truncated()) * MB;
    assertTrue(
        writers.bytes() > 170 * MB && writers.slowest() < 200 * MS,
        () -> writers.slowest() + " us");
    assertTrue(held < 2.4 * retained, () -> held + " bytes of log");
    bed.checkCalm(0);
  }
}
