package synod.tools.sim.swarm;

import java.util.List;
import java.util.SplittableRandom;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.WorldLimits;
import synod.tools.sim.script.WorldSettings;

/**
 * Draws a {@link Script} from a seed. Each run has some kinds of faults and not the others, so that
 * each kind is tested alone and together with others (Groce et al., Swarm Testing, 2012).
 */
public final class Swarm {
  /** The first seeds have the simplest worlds, which suffice for most planted bugs. */
  private static final long LAST_PLAIN = 250;

  /** Each fifth later seed runs a {@link Scenario}. A new scenario changes no seed up to here. */
  private static final long LAST_WITHOUT_SCENARIOS = 1_000;

  private final SplittableRandom random;
  private int replicas;

  /** Whether operators often ask for an election. */
  private boolean manyElections;

  private Swarm(long seed) {
    this.random = new SplittableRandom(seed);
  }

  public static Script draw(long seed) {
    if (seed <= LAST_PLAIN) {
      return drawPlain(seed);
    }
    SplittableRandom own = new SplittableRandom(seed + 76).split();
    if (seed > LAST_WITHOUT_SCENARIOS && own.nextInt(5) == 0) {
      List<Scenario> all = List.of(Scenario.values());
      return all.get(own.nextInt(all.size())).draw(seed);
    }
    if (new SplittableRandom(seed + 42).nextInt(25) == 0) {
      return Scenario.ORDINARY_DAY.draw(seed);
    }
    Script drawn =
        switch (new SplittableRandom(seed + 99).nextInt(10)) {
          case 0, 1 -> drawWithPipelines(seed);
          case 2 -> LeaseFaults.addTo(drawWithPipelines(seed));
          case 3 -> LeaseFaults.addTo(drawPlain(seed));
          case 4 -> StrayFaults.draw(seed);
          case 5 -> drawWithHabits(seed);
          case 6 -> drawRareKind(seed);
          case 7 -> own.nextInt(4) == 0 ? Scenario.APPLICATIONS.draw(seed) : drawPlain(seed);
          default -> drawPlain(seed);
        };
    drawn = new SplittableRandom(seed + 62).nextInt(5) == 0 ? withExpiries(drawn) : drawn;
    return new SplittableRandom(seed + 100).nextInt(6) == 0 ? withLocks(drawn) : drawn;
  }

  private static Script drawRareKind(long seed) {
    return switch (new SplittableRandom(seed + 41).nextInt(3)) {
      case 0 -> drawWithLimits(seed);
      case 1 -> drawWithCaches(seed);
      default -> drawWithDatabases(seed);
    };
  }

  /** The faults of this seed in a world whose replicas have the proportions of a server. */
  public static Script drawWithHabits(long seed) {
    Script script = drawPlain(seed);
    WorldSettings settings = script.settings();
    SplittableRandom own = new SplittableRandom(seed + 55).split();
    long heap = pick(own, 16, 16, 256);
    return script.with(
        withAllCommands(settings)
            .with(Knob.HABITS, 3)
            .with(Knob.HEAP, heap)
            .with(Knob.BATCH_BYTES, pick(own, 4 << 10, 64 << 10))
            .with(Knob.PENDING_BYTES, heap << 17)
            .with(Knob.WAITING_BYTES, heap << 17)
            .with(Knob.TIMEOUT, pick(own, 3_000, 10_000))
            .with(Knob.SYNC, Math.min(settings.get(Knob.SYNC), 5_000))
            .with(Knob.CLIENTS, 1)
            .with(Knob.PADDING, 0)
            .with(Knob.LISTENERS, pick(own, 0, 2))
            .with(Knob.SLOW_SOCKETS, 50)
            .with(Knob.ORDEAL, settings.is(Knob.SPARES) ? 0 : pick(own, 0, 0, 7)));
  }

  /** The log knows all commands from its first slot on. */
  private static WorldSettings withAllCommands(WorldSettings settings) {
    return settings.with(Knob.MIXED, 0).with(Knob.UPGRADE, 0).with(Knob.SLOT, 0);
  }

  /** An ordeal measures how long clients wait, and another client would add to that. */
  public static Script withExpiries(Script script) {
    WorldSettings settings = script.settings();
    return script.with(settings.with(Knob.EXPIRIES, settings.is(Knob.ORDEAL) ? 0 : 1));
  }

  /** The same for clients that wait for a lock. */
  public static Script withLocks(Script script) {
    WorldSettings settings = script.settings();
    return script.with(settings.with(Knob.LOCKS, settings.is(Knob.ORDEAL) ? 0 : 4));
  }

  /** The faults of this seed, without limits, databases, pipelines and leases. */
  public static Script drawPlain(long seed) {
    return new Swarm(seed).script(seed);
  }

  /** The faults of this seed in a world whose clients send pipelines. */
  public static Script drawWithPipelines(long seed) {
    return withPipelines(drawPlain(seed));
  }

  /** The faults of this seed in a world with leases. Every other one has pipelines too. */
  public static Script drawWithLeases(long seed) {
    Script script = drawPlain(seed);
    return LeaseFaults.addTo(
        new SplittableRandom(seed + 46).nextBoolean() ? withPipelines(script) : script);
  }

  /** The first two ordeals stay. The others measure how long few clients wait. */
  private static Script withPipelines(Script script) {
    WorldSettings settings = script.settings();
    long ordeal = settings.get(Knob.ORDEAL);
    return script.with(
        settings
            .with(Knob.PIPELINES, 2)
            .with(Knob.CLIENTS, 1)
            .with(Knob.ORDEAL, ordeal <= 2 ? ordeal : 0));
  }

  /** The faults of this seed in a world whose leaders always find their quorum distant. */
  public static Script drawDistant(long seed) {
    Script script = drawPlain(seed);
    return script.with(script.settings().with(Knob.DELAY, 2_000).with(Knob.THINK, 10));
  }

  /**
   * The faults of this seed on connections with flow control. The values are so large that they
   * leave in pieces, and that links fill up. An ordeal would measure how long clients wait.
   */
  public static Script drawWithThinLinks(long seed) {
    Script script = drawPlain(seed);
    SplittableRandom own = new SplittableRandom(seed + 45).split();
    return script.with(
        script
            .settings()
            .with(Knob.BANDWIDTH, pick(own, 2_000, 20_000, 200_000))
            .with(Knob.DISK_RATE, pick(own, 0, 5_000))
            .with(Knob.LOSS, script.settings().get(Knob.LOSS) / 10)
            .with(Knob.PADDING, pick(own, 0, 5_000, 20_000))
            .with(Knob.PENDING_BYTES, 1 << 20)
            .with(Knob.WAITING_BYTES, 1 << 20)
            .with(Knob.ORDEAL, 0));
  }

  /** The faults of this seed in a world whose log has databases from its first slot on. */
  public static Script drawWithDatabases(long seed) {
    Script script = drawPlain(seed);
    return script.with(
        withAllCommands(script.settings())
            .with(Knob.DATABASES, 2 + (seed & 1))
            .with(Knob.REFUSED, 0)
            .with(Knob.ORDEAL, 0));
  }

  /** The faults of this seed in a world with limits of memory and of messages. */
  public static Script drawWithLimits(long seed) {
    Script script = drawPlain(seed);
    return new Script(
        WorldLimits.limited(script.settings().with(Knob.WAITERS, 0)),
        script.actions(),
        script.ms());
  }

  /** The faults of this seed in a world whose caches are written beyond the limit of memory. */
  public static Script drawWithCaches(long seed) {
    Script script = drawPlain(seed);
    return script.with(WorldLimits.withCaches(script.settings()));
  }

  private Script script(long seed) {
    WorldSettings calm = new WorldSettings(seed);
    WorldSettings settings = sockets(waiters(settings(calm)));
    long ms = pick(random, 1_500, 3_000, 3_000, 5_000, 8_000);
    FaultSchedule schedule = new FaultSchedule(settings, ms, random);
    schedule.addFaults(manyElections);
    schedule.addWrongWallClocks();
    schedule.addOtherMembers();
    schedule.addTakeOvers();
    if (settings.is(Knob.SPARES)) {
      schedule.addChanges();
      schedule.actions().addAll(CarelessOperators.draw(settings, ms));
    }
    long end = Math.max(ms, schedule.addOldCopy());
    return new Script(settings, schedule.actions(), end).until(end);
  }

  public static long pick(SplittableRandom random, long... values) {
    return values[random.nextInt(values.length)];
  }

  private long pick(long... values) {
    return pick(random, values);
  }

  // ---------------------------------------------------------------- the world

  private WorldSettings settings(WorldSettings calm) {
    replicas = (int) pick(3, 3, 5, 5, 5, 7);
    manyElections = random.nextInt(3) == 0;
    boolean flexibleQuorums = random.nextInt(4) == 0;
    int majority = replicas / 2 + 1;
    WorldSettings settings =
        calm.with(Knob.REPLICAS, replicas)
            .with(Knob.PHASE1, flexibleQuorums ? replicas - 1 : majority)
            .with(Knob.PHASE2, flexibleQuorums ? 2 : majority)
            .with(Knob.WINDOW, pick(1, 2, 4, 4, 16))
            .with(Knob.BATCH_BYTES, pick(100, 100, 1_000))
            .with(Knob.RETAIN, pick(0, 0, 3, 8, 20))
            .with(Knob.TICK, pick(10, 20, 20, 50))
            .with(Knob.VOTED, random.nextInt(4) == 0 ? 0 : 1);
    return queues(
        mixed(
            changed(
                refused(
                    slowSnapshots(
                        composed(crowd(restore(network(clients(clocks(patience(settings))))))))))));
  }

  /** Whether the log has the newest level from its first slot on, and every replica has room. */
  private static boolean mayHaveQueues(WorldSettings settings) {
    boolean beginsAnew =
        !settings.is(Knob.MIXED) && !settings.is(Knob.UPGRADE) && !settings.is(Knob.SLOT);
    return beginsAnew && !settings.is(Knob.REFUSED);
  }

  /** An ordeal measures how long clients wait, and the workers would add to that. */
  private static WorldSettings waiters(WorldSettings settings) {
    SplittableRandom own = new SplittableRandom(settings.seed() + 766);
    return own.nextInt(8) == 0 && mayHaveQueues(settings) && !settings.is(Knob.ORDEAL)
        ? settings.with(Knob.WAITERS, pick(own, 2, 4, 8))
        : settings;
  }

  /** An ordeal measures how long clients wait, and slow sockets would add to that. */
  private static WorldSettings sockets(WorldSettings settings) {
    SplittableRandom own = new SplittableRandom(settings.seed() + 65).split();
    boolean mayListen = mayHaveQueues(settings) && !settings.is(Knob.ORDEAL);
    return settings
        .with(Knob.SLOW_SOCKETS, settings.is(Knob.ORDEAL) ? 0 : pick(own, 0, 30, 100))
        .with(Knob.BREAKS, pick(own, 0, 0, 5, 30))
        .with(Knob.HICCUPS, pick(own, 0, 0, 5, 50))
        .with(Knob.PASSWORD, pick(own, 0, 0, 0, 1))
        .with(Knob.LISTENERS, mayListen ? pick(own, 0, 0, 0, 0, 0, 3) : 0);
  }

  private static WorldSettings queues(WorldSettings settings) {
    return mayHaveQueues(settings) && new SplittableRandom(settings.seed() + 34).nextInt(6) == 0
        ? workers(settings.with(Knob.QUEUES, 30))
        : settings;
  }

  private static WorldSettings workers(WorldSettings settings) {
    boolean any = new SplittableRandom(settings.seed() + 35).nextBoolean();
    return settings.with(Knob.WORKERS, any ? 70 : 0);
  }

  /** The log of a mixed world begins with the level of the version before. */
  private static WorldSettings mixed(WorldSettings settings) {
    return new SplittableRandom(settings.seed() + 32).nextInt(6) == 0 && !settings.is(Knob.UPGRADE)
        ? settings.with(Knob.MIXED, 1).with(Knob.REFUSED, 0)
        : settings;
  }

  /**
   * In one world of four the members change. Then nothing else is tried at the end. A crowd would
   * be too much for the few members that may be left.
   */
  private static WorldSettings changed(WorldSettings settings) {
    SplittableRandom own = new SplittableRandom(settings.seed() + 31);
    return own.nextInt(4) == 0 && !settings.is(Knob.CROWD)
        ? settings
            .with(Knob.SPARES, 2)
            .with(Knob.ERASED, own.nextInt(2))
            .with(Knob.LEARNERS, own.nextInt(3) == 0 ? 1 : 0)
            .with(Knob.ORDEAL, 0)
            .with(Knob.RESTORE, 0)
        : settings;
  }

  /** Only where the log is short, and nothing else is tried at the end. */
  private static WorldSettings slowSnapshots(WorldSettings settings) {
    boolean possible = settings.is(Knob.RETAIN) && !settings.is(Knob.ORDEAL);
    boolean any = new SplittableRandom(settings.seed() + 20).nextInt(12) == 0;
    return possible && any ? settings.with(Knob.ORDEAL, 6) : settings;
  }

  private static WorldSettings composed(WorldSettings settings) {
    boolean any = new SplittableRandom(settings.seed() + 19).nextInt(3) == 0;
    return settings.with(Knob.COMPOSED, any ? 50 : 0);
  }

  /**
   * In some worlds more sessions expire together than one slot removes. In others the log begins at
   * a level that the first upgraded voter raises.
   */
  private static WorldSettings crowd(WorldSettings settings) {
    return new SplittableRandom(settings.seed() + 66).nextInt(12) == 0
        ? settings.with(Knob.CROWD, 40).with(Knob.SESSION_TIME, 300).with(Knob.SESSION_COUNT, 100)
        : settings.with(Knob.UPGRADE, (settings.seed() & 3) == 2 ? 1 : 0);
  }

  /** Only at the newest level: the others refuse a script or a transaction in part. */
  private static WorldSettings refused(WorldSettings settings) {
    boolean any = new SplittableRandom(settings.seed() + 21).nextInt(6) == 0;
    return any && !settings.is(Knob.UPGRADE) && !settings.is(Knob.SLOT)
        ? settings.with(Knob.REFUSED, 25).with(Knob.SESSIONS, 100).with(Knob.COMPOSED, 50)
        : settings;
  }

  private static WorldSettings patience(WorldSettings settings) {
    int choice = new SplittableRandom(settings.seed() + 3).nextInt(4);
    return settings.with(Knob.PATIENCE, choice < 2 ? 0 : 30L * (choice - 1));
  }

  private WorldSettings clocks(WorldSettings settings) {
    long skew = pick(0, 50, 240);
    return settings.with(Knob.SKEW, manyElections ? pick(0, skew, skew) : pick(0, 0, 20, 300));
  }

  private WorldSettings clients(WorldSettings settings) {
    // Born old: just below 2^31 or 2^32.
    long edge = (1L << (31 + (settings.seed() & 1))) - 1;
    return settings
        .with(Knob.CLIENTS, pick(1, 2, 4, 6))
        .with(Knob.KEYS, pick(1, 2, 4))
        .with(Knob.THINK, pick(10, 60, 200))
        .with(Knob.SESSIONS, pick(0, 50, 100))
        .with(Knob.SESSION_TIME, pick(300, 2_000, 60_000, 60_000))
        .with(Knob.SESSION_COUNT, pick(1, 3, 100, 100))
        .with(Knob.PADDING, random.nextInt(40) == 0 ? 40_000 : 0)
        .with(Knob.ROUND, random.nextInt(8) == 0 ? edge - 2 : 0)
        .with(Knob.SLOT, random.nextInt(12) == 0 ? edge - 20 : 0)
        .with(Knob.UPTIME, settings.seed() % 5 == 0 ? edge - 3_000 : Knob.UPTIME.calm())
        .with(Knob.ORDEAL, random.nextInt(12) == 0 ? pick(1, 2) : 0);
  }

  private WorldSettings network(WorldSettings settings) {
    return settings
        .with(Knob.LOSS, pick(0, 0, 10, 50, 150))
        .with(Knob.DOUBLE, pick(0, 0, 20, 100))
        .with(Knob.DELAY, pick(100, 200, 2_000))
        .with(Knob.JITTER, pick(300, 1_000, 10_000, 100_000))
        .with(Knob.LATE, pick(0, 0, 5, 30))
        .with(Knob.OLD, pick(0, 0, 0, 10))
        .with(Knob.SYNC, pick(300, 500, 5_000, 30_000));
  }

  private static WorldSettings restore(WorldSettings settings) {
    SplittableRandom own = new SplittableRandom(settings.seed() + 13);
    WorldSettings restored = settings.with(Knob.RESTORE, own.nextInt(8) == 0 ? 1 : 0);
    boolean harmless = own.nextInt(8) == 0 && !settings.is(Knob.ORDEAL);
    return harmless ? withHarmlessFault(restored, 3L + own.nextInt(3)) : restored;
  }

  /**
   * After a cut link is back, all that has waited for it must fit into one message. Of several
   * messages one may overtake another, and each time costs a retry.
   */
  private static WorldSettings withHarmlessFault(WorldSettings settings, long fault) {
    WorldSettings changed = settings.with(Knob.ORDEAL, fault);
    return fault == 4
        ? changed.with(Knob.CLIENTS, 1).with(Knob.BATCH_BYTES, 1_000).with(Knob.PADDING, 0)
        : changed;
  }
}
