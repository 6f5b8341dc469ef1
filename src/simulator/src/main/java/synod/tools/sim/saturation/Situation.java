package synod.tools.sim.saturation;

import java.util.List;
import java.util.SplittableRandom;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * The kinds of runs with {@link Knob#SATURATION}. The seed draws the rates of lines and disks over
 * three orders of magnitude, the distances, and the size of the values.
 */
public enum Situation {
  /** Clients write faster than the lines or the disks allow. */
  FULL,
  /** The same, while a member outside the quorum is much slower than the others. */
  SLOW_FOLLOWER,
  /** A follower was away, and catches up beside the writes. */
  RETURN,
  /** A follower needs a snapshot. */
  LOST_DISK,
  /** The leader dies, and the quorum needs a follower that lags. */
  NEEDED_LAGGARD,
  /** The leader dies with a large open slot. */
  OPEN_SLOTS,
  /** The leader's disk, line or processor becomes slow, on machines that are fast otherwise. */
  SLOW_LEADER,
  /** The same happens to all machines. */
  ALL_SLOW,
  /** The same happens to each machine that leads. */
  SLOWNESS_FOLLOWS;

  private static final long SECOND = Testbed.SECOND;
  private static final int MAX_VALUE = 16 << 20;
  private static final long MIN_LINE = 250_000;
  private static final long MIN_DISK = 3_000_000;

  /** Bounds the memory and the processor time of a run. */
  private static final long MAX_VOLUME = 24 << 20;

  private static final int MAX_WRITES = 1_500;

  /** The state for a snapshot. The log keeps a quarter of that in its world. */
  private static final long STATE_BYTES = 16 << 20;

  @SuppressWarnings("EnumOrdinal") // a knob is a number
  public Script draw(long seed) {
    int voters = this == LOST_DISK || seed % 2 == 1 ? 3 : 5;
    WorldSettings settings = Testbed.settings(seed, voters).with(Knob.SATURATION, ordinal() + 1);
    return new Script(
        settings.with(Knob.RETAIN_BYTES, this == LOST_DISK ? STATE_BYTES / 4 : 0), List.of(), 0);
  }

  /** Runs the situation that the world's settings name. */
  public static Testbed run(World world) {
    Testbed bed = new Testbed(world);
    SplittableRandom random = new SplittableRandom(world.settings().seed()).split();
    values()[world.settings().number(Knob.SATURATION) - 1].run(bed, random);
    return bed;
  }

  private void run(Testbed bed, SplittableRandom random) {
    int last = bed.world().replicas().size();
    if (compareTo(SLOW_LEADER) < 0) {
      drawMachines(bed, random);
    }
    bed.start();
    Trials trials = new Trials(bed);
    long away = random.nextLong(4 * SECOND, 10 * SECOND);
    switch (this) {
      case FULL -> trials.burst(random.nextInt(1, 3), 2, drawBurst(bed, random));
      case SLOW_FOLLOWER -> {
        slowDown(bed.replica(last), bed.limit() / random.nextInt(2, 20), random);
        trials.burst(1, 2, drawBurst(bed, random));
      }
      case RETURN -> trials.returns(last, away, drawSteady(bed, last, random));
      case LOST_DISK -> trials.losesDisk(last, STATE_BYTES, drawSteady(bed, last, random));
      case NEEDED_LAGGARD ->
          trials.leaderDiesBesideALaggard(last, away, drawSteady(bed, last, random));
      case OPEN_SLOTS -> trials.leaderDiesWithOpenSlots(drawSize(100_000, bed, random));
      case SLOW_LEADER -> new SlowMachines(bed, random).leaderIsSlow();
      case ALL_SLOW -> new SlowMachines(bed, random).allAreSlow();
      case SLOWNESS_FOLLOWS -> new SlowMachines(bed, random).slownessFollowsTheLeader();
    }
  }

  /** The last replica may differ from the others, except where it has to be a fast one. */
  private void drawMachines(Testbed bed, SplittableRandom random) {
    long line = between(MIN_LINE, 1_000 * MIN_LINE, random);
    long disk = between(MIN_DISK, 1_000 * MIN_DISK, random);
    long delay = between(50, 20_000, random);
    List<SimulatedReplica> all = bed.world().replicas();
    for (SimulatedReplica replica : all) {
      replica.line().set(line, delay);
      replica.diskRate().setRate(disk);
    }
    if ((this == RETURN || this == LOST_DISK) && random.nextBoolean()) {
      long thinner = Math.max(MIN_LINE, line / random.nextInt(2, 10));
      all.getLast().line().set(thinner, between(delay, 25_000, random));
    }
  }

  private static void slowDown(SimulatedReplica replica, long rate, SplittableRandom random) {
    if (rate >= MIN_DISK && random.nextBoolean()) {
      replica.diskRate().setRate(rate);
    } else {
      replica.line().set(Math.max(MIN_LINE / 4, rate), replica.line().delay());
    }
  }

  private static Writers.Load drawBurst(Testbed bed, SplittableRandom random) {
    int size = drawSize(3_000, bed, random);
    long volume = Math.min(MAX_VOLUME, 15 * bed.limit());
    long count = Math.max(1, Math.min(MAX_WRITES, volume / size));
    return Writers.Load.burst((int) Math.min(count, between(8, 200, random)), size, count);
  }

  /** A value takes 20 s at most, which is twice the timeout of a command. */
  private static int drawSize(int least, Testbed bed, SplittableRandom random) {
    return (int)
        Math.min(MAX_VALUE, between(least, Math.min(2 * MAX_VALUE, 20 * bed.limit()), random));
  }

  /** A load of up to 60 % of the rate that the follower can get. */
  private static Writers.Load drawSteady(Testbed bed, int follower, SplittableRandom random) {
    long rate = Math.min(bed.limit(), Testbed.rateOf(bed.replica(follower)));
    long load = Math.min(MAX_VOLUME / 16, rate * random.nextInt(20, 61) / 100);
    return Writers.Load.steady(64, (int) between(Math.max(2_000, load / 50), load, random), load);
  }

  /** Draws a number whose logarithm is uniform. */
  private static long between(long least, long most, SplittableRandom random) {
    return (long) (least * StrictMath.pow((double) most / least, random.nextDouble()));
  }
}
