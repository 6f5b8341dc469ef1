package synod.tools.sim.saturation;

import static synod.tools.sim.saturation.Testbed.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import synod.base.Invariant;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;
import synod.paxos.Slowness.Cause;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/** Slows machines down beside a light load, and makes the checks of I47. */
final class SlowMachines implements Observer {
  private static final long MS = 1_000;

  /** The time by which the cluster must be fast again. */
  private static final long RECOVERY = 25 * SECOND;

  private static final long MEASURED = 5 * SECOND;

  private final Testbed bed;
  private final SplittableRandom random;
  private final Cause cause;

  /** In the unit of {@link Slowness#amount}. */
  private final long amount;

  private final Set<ReplicaId> slow = new TreeSet<>();
  private final List<Slowness> nominations = new ArrayList<>();

  SlowMachines(Testbed bed, SplittableRandom random) {
    this.bed = bed;
    this.random = random;
    this.cause = List.of(Cause.values()).get(random.nextInt(Cause.values().length));
    this.amount =
        switch (cause) {
          case DISK -> random.nextLong(50, 250);
          case LINKS -> random.nextLong(5, 10);
          case PROCESSOR -> random.nextLong(150, 400);
        };
    bed.world().addObserver(this);
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    if (event instanceof Event.Nominates nomination) {
      nominations.add(nomination.why());
    }
  }

  /** The leader hands over once, and names the cause. The writes are then as fast as before. */
  void leaderIsSlow() {
    int at = random.nextInt(2, bed.world().replicas().size() + 1);
    Writers writers = begin(at);
    long healthy = p90(writers);
    slowDown(bed.replica(1));
    bed.pass(RECOVERY);
    long after = p90(writers);
    bed.pass(20 * SECOND);
    Invariant.check(
        nominations.stream().map(Slowness::cause).toList().equals(List.of(cause)),
        "I47: %s by %s, and the nominations are %s",
        cause,
        amount,
        nominations);
    Invariant.check(after <= 2 * healthy, "I47: p90 was %s us, and is %s", healthy, after);
    bed.checkCalm(1);
  }

  /** No voter is faster than the leader, so it stays. */
  void allAreSlow() {
    begin(random.nextInt(1, 3));
    bed.world().replicas().forEach(this::slowDown);
    bed.pass(60 * SECOND);
    Invariant.check(nominations.isEmpty(), "I47: all are slow, and yet %s", nominations);
  }

  /** Each leader becomes slow after a while, and recovers as a follower. The moves must stop. */
  void slownessFollowsTheLeader() {
    begin(2);
    long delay = random.nextBoolean() ? 0 : random.nextLong(30 * SECOND);
    int allowed = delay <= 10 * SECOND ? 1 : 2;
    for (int move = 0; move <= allowed; move++) {
      SimulatedReplica leader = bed.world().leader().orElseThrow();
      bed.pass(delay);
      slowDown(leader);
      bed.world().timeline().runUntil(() -> !leader.leads(), bed.now() + 2 * RECOVERY);
      mend(leader);
      bed.await("a replica leads", 5 * SECOND, () -> bed.world().leader().isPresent());
    }
    Invariant.check(
        !nominations.isEmpty() && nominations.size() <= allowed,
        "I47: the slowness follows after %s ms, and the nominations are %s",
        delay / MS,
        nominations);
  }

  private Writers begin(int at) {
    new LockHolder(bed, at);
    return bed.write(at, Writers.Load.steady(8, 4_000, 100_000));
  }

  private long p90(Writers writers) {
    writers.forgetTimes();
    bed.pass(MEASURED);
    return writers.p90();
  }

  private void slowDown(SimulatedReplica machine) {
    slow.add(machine.self());
    switch (cause) {
      case DISK -> machine.slow(2 * amount * MS);
      case LINKS -> machine.line().lose(10 * (int) amount, random.split());
      case PROCESSOR -> bed.world().timeline().in(random.nextLong(SECOND), () -> throttle(machine));
    }
  }

  /** The process runs for 100 ms between two stalls. */
  private void throttle(SimulatedReplica machine) {
    if (slow.contains(machine.self())) {
      machine.pause(amount * MS);
      bed.world().timeline().in((amount + 100) * MS, () -> throttle(machine));
    }
  }

  private void mend(SimulatedReplica machine) {
    slow.remove(machine.self());
    machine.slow(0);
    machine.line().lose(0, random.split());
  }
}
