package synod.tools.sim.saturation;

import synod.base.Invariant;
import synod.paxos.Batch;
import synod.paxos.flow.Progress;
import synod.tools.sim.world.SimulatedReplica;

/** What happens on a {@link Testbed} that has started, and what must hold there (I45). */
public final class Trials {
  private static final long SECOND = Testbed.SECOND;

  /** The time that work may take, as a multiple of the time that the bottleneck needs for it. */
  private static final double MAX_TIME = 1.3;

  /** A value passes its gateway's line, the leader's line and a disk, one after the other. */
  private static final int STAGES = 3;

  /** A budget doubles with each round trip: from 16 KiB to 8 MiB in nine of them. */
  private static final int SLOW_START = 12;

  /** The bytes of a page of the log, and the pages in flight on the thinnest line. */
  private static final long PAGE = 128 << 10;

  private static final int MIN_PAGES = 5;

  private final Testbed bed;

  public Trials(Testbed bed) {
    this.bed = bed;
  }

  /**
   * Clients at one replica write a burst, as fast as they can. Beside them others write small
   * values and read, at the leader and at a follower.
   */
  public void burst(int at, int follower, Writers.Load load) {
    long rate = Math.min(bed.limit(), Math.min(Testbed.rateOf(bed.replica(at)), offered(load)));
    long ofValue = Testbed.timeOf(load.size(), rate);
    long limit =
        load.count() * (Batch.isLarge(load.size()) ? ofLargeValue(at, load.size()) : ofValue);
    Writers atLeader = bed.probe(1);
    Writers atFollower = bed.probe(follower);
    bed.read(1);
    bed.read(follower);
    Writers burst = bed.write(at, load);
    long took = bed.await("the burst is written", 5 * limit + 30 * SECOND, burst::haveEnded);
    atLeader.stop();
    atFollower.stop();
    bed.checkCalm(0);
    bed.checkRatio("time of a burst", took, limit, MAX_TIME, STAGES * ofValue + startUp());
    long values = (STAGES + 1) * ofValue;
    bed.checkRatio("time of a small write", atLeader.slowest(), SECOND + values, 1, startUp());
    checkCopies();
  }

  /** To bound the memory, a gateway has one large value in flight. Its stages do not overlap. */
  private long ofLargeValue(int at, int size) {
    SimulatedReplica gateway = bed.replica(at);
    long upload = gateway.leads() ? 0 : Testbed.timeOf(size, gateway.line().up().rate());
    long write = Testbed.timeOf(size, gateway.diskRate().rate());
    return upload + Testbed.timeOf(size, bed.limit()) + write + 2 * bed.roundTrip();
  }

  /** A client waits for its answer, which takes up to two round trips. */
  private long offered(Writers.Load load) {
    return (long) load.clients() * load.size() * SECOND / (3 * bed.roundTrip() + SECOND / 200);
  }

  private long startUp() {
    return SLOW_START * bed.roundTrip() + SECOND / 2;
  }

  private void checkCopies() {
    for (SimulatedReplica replica : bed.world().alive()) {
      bed.checkReceived(replica, bed.bytesChosen());
      bed.checkWritten(replica, bed.bytesChosen());
    }
  }

  /** A follower is cut off for a while, and returns beside a steady load. */
  public void returns(int follower, long away, Writers.Load load) {
    SimulatedReplica replica = bed.replica(follower);
    Writers writers = bed.write(1, load);
    bed.pass(SECOND);
    bed.world().network().isolate(replica.self());
    long before = writers.bytes();
    bed.pass(away);
    bed.world().network().heal();
    catchUp(replica, writers, writers.bytes() - before, load);
  }

  /** A follower loses its disk, and needs a snapshot of so many bytes beside a steady load. */
  public void losesDisk(int follower, long stateBytes, Writers.Load load) {
    SimulatedReplica replica = bed.replica(follower);
    replica.kill("its disk is lost");
    replica.wipe();
    int size = 1 << 20;
    Writers fill = bed.write(1, Writers.Load.burst(4, size, stateBytes / size).withDistinctKeys());
    bed.await("the state is written", 10_000 * SECOND, fill::haveEnded);
    bed.pass(SECOND);
    replica.start();
    catchUp(replica, bed.write(1, load), fill.bytes(), load);
    Invariant.check(bed.snapshots() == 1, "I45: %s snapshots", bed.snapshots());
  }

  /** The leader dies while a follower lags. The next one needs that follower's votes. */
  public void leaderDiesBesideALaggard(int follower, long away, Writers.Load load) {
    SimulatedReplica laggard = bed.replica(follower);
    bed.world().network().isolate(laggard.self());
    Writers before = bed.write(1, load);
    bed.pass(away);
    before.stop();
    bed.await("the writes have ended", 30 * SECOND, before::haveEnded);
    int voters = bed.world().voters().size();
    for (int number = 1; number <= voters / 2; number++) {
      bed.replica(number).kill("killed");
    }
    bed.world().network().heal();
    int survivor = voters / 2 + 1;
    Writers first = bed.write(survivor, Writers.Load.burst(1, 10, 1));
    bed.await("a write is done", 5 * SECOND + 2 * startUp(), first::haveEnded);
    catchUp(laggard, bed.write(survivor, load), before.bytes(), load);
  }

  private void catchUp(
      SimulatedReplica follower, Writers writers, long backlog, Writers.Load load) {
    SimulatedReplica leader = bed.world().leader().orElseThrow();
    long rate = rateBeside(load, follower, leader);
    long limit = Testbed.timeOf(backlog, rate - load.bytesPerSecond());
    long before = writers.bytes();
    bed.restartMeasuring();
    long took = awaitShortLag(follower, leader, 5 * limit + 30 * SECOND);
    long extra =
        (long) STAGES * load.size() + Math.min(bed.pagesOfFollowers(), window(follower, load));
    long slack = Testbed.timeOf(extra, rate - load.bytesPerSecond()) + 2 * startUp() + 2 * SECOND;
    bed.checkRatio("time to catch up", took, limit, MAX_TIME, slack);
    bed.checkReceived(follower, backlog + writers.bytes() - before + extra);
    Invariant.check(writers.errors().isEmpty(), "I45: %s", writers.errors());
    bed.checkCalm(0);
  }

  /**
   * The mean rate that the follower can get. While the leader sends a value to the others, all
   * connections get equal shares of its line. The follower cannot make up for that above its rate.
   */
  private long rateBeside(Writers.Load load, SimulatedReplica follower, SimulatedReplica leader) {
    int others = bed.world().alive().size() - 2;
    long line = leader.line().up().rate();
    long alone = Math.min(Testbed.rateOf(follower), line);
    long shared = Math.min(alone, line / (others + 1));
    double partShared = others == 0 ? 0 : (double) others * load.bytesPerSecond() / (line - shared);
    return (long) (alone - partShared * (alone - shared));
  }

  /**
   * The pages that one peer can have in flight. A follower that hears no leader yet asks another
   * peer. When it changes to the leader, it gets those pages twice.
   */
  private long window(SimulatedReplica follower, Writers.Load load) {
    long inFlight = follower.line().down().rate() * (2 * bed.roundTrip() + SECOND / 10) / SECOND;
    return Math.min(Progress.MAX_BUDGET, inFlight) + MIN_PAGES * Math.max(PAGE, load.size());
  }

  /** Waits until the follower has all that the leader had applied half a second earlier. */
  private long awaitShortLag(SimulatedReplica follower, SimulatedReplica leader, long timeout) {
    long since = bed.now();
    long goal;
    do {
      Invariant.check(
          bed.now() - since < timeout, "I45: no catch-up: %s, and %s", follower, leader);
      goal = leader.state().applied();
      bed.pass(SECOND / 2);
    } while (follower.state().applied() < goal);
    return bed.now() - since - SECOND / 2;
  }

  /**
   * The leader dies when its followers have accepted large values, which they do not know to be
   * chosen. Each crosses a line twice: in a promise, and in an accept.
   */
  public void leaderDiesWithOpenSlots(int size) {
    SimulatedReplica leader = bed.replica(1);
    long limit = Testbed.timeOf(size, bed.limit());
    long slot = leader.disk().highest() + 1;
    bed.write(1, Writers.Load.burst(1, size, 1));
    bed.await(
        "a follower accepts",
        STAGES * limit + 2 * startUp(),
        () -> bed.replica(2).disk().accepted(slot).isPresent());
    leader.kill("killed");
    bed.restartMeasuring();
    Writers first = bed.write(2, Writers.Load.burst(1, 10, 1));
    long took = bed.await("a write is done", 10 * limit + 60 * SECOND, first::haveEnded);
    bed.checkRatio("time of a failover", took, STAGES * limit, MAX_TIME, 3 * (SECOND + startUp()));
    bed.checkCalm(1);
  }
}
