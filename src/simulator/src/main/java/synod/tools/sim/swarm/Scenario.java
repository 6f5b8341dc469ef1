package synod.tools.sim.swarm;

import static synod.tools.sim.habits.Habit.CONSUMER_THAT_HAS_GONE;
import static synod.tools.sim.habits.Habit.FAN_OUT;
import static synod.tools.sim.habits.Habit.FEWER_JOBS_THAN_WORKERS;
import static synod.tools.sim.habits.Habit.LARGE_ANSWERS;
import static synod.tools.sim.habits.Habit.READS_IN_A_PIPELINE;
import static synod.tools.sim.habits.Habit.WORKER_THAT_HAS_VANISHED;
import static synod.tools.sim.habits.Habit.WRITES_AND_READS_IN_A_PIPELINE;

import java.util.Locale;
import java.util.function.LongFunction;
import synod.tools.sim.overload.Rush;
import synod.tools.sim.saturation.Situation;
import synod.tools.sim.script.Script;

/**
 * A kind of run that aims at a history which independent faults seldom produce. The seed draws the
 * details. {@link Swarm} gives some of its seeds to these, and planted bugs name them.
 */
public enum Scenario {
  // Ordinary faults, in a world with one more feature.
  PIPELINES(Swarm::drawWithPipelines),
  LEASES(Swarm::drawWithLeases),
  LIMITS(Swarm::drawWithLimits),
  CACHES(Swarm::drawWithCaches),
  DATABASES(Swarm::drawWithDatabases),
  HABITS(Swarm::drawWithHabits),
  LOCKS(seed -> Swarm.withLocks(Swarm.drawPlain(seed))),
  APPLICATIONS(seed -> JavaClientScenarios.addTo(Swarm.drawPlain(seed))),
  DISTANT_QUORUM(Swarm::drawDistant),

  /** Connections break, and clients repeat commands in sessions that may have expired. */
  REPEATS(ClientScenarios::repeats),
  /** The same, while replicas find their disks almost full and refuse commands. */
  REFUSALS(ClientScenarios::refusals),
  /** Gateways give commands up, and clients ask for the outcomes. */
  TIMEOUTS(ClientScenarios::timeouts),
  /** Sessions are evicted while their clients repeat commands, and followers load snapshots. */
  FULL_SESSION_TABLE(ClientScenarios::fullSessionTable),
  /** Copies of messages from and to a process arrive after its restart. */
  LATE_COPIES(ClientScenarios::lateCopies),
  /** The commands of a gateway reach the log twice, or out of order. */
  LOST_ANSWERS(ClientScenarios::lostAnswers),
  /** Transactions and scripts compete for one key. */
  TRANSACTIONS(ClientScenarios::transactions),
  /** Workers read, acknowledge and claim the entries of a stream. */
  CONSUMER_GROUPS(ClientScenarios::consumerGroups),
  /** Workers wait for jobs while replicas restart. */
  WAITERS(ClientScenarios::waiters),
  /** Clients wait for a lock, give up, and die while they hold it. */
  LOCK_QUEUES(ClientScenarios::lockQueues),
  /** A client reads keys around their expiry in an almost idle cluster. */
  EXPIRIES(ClientScenarios::expiries),
  /** Workers outnumber the jobs, leave, and vanish. */
  HABITS_OF_WORKERS(seed ->
      ClientScenarios.habits(
          seed, FEWER_JOBS_THAN_WORKERS, CONSUMER_THAT_HAS_GONE, WORKER_THAT_HAS_VANISHED)),
  /** No fault, but slow scripts, and clients that close early. */
  ORDINARY_DAY(ClientScenarios::ordinaryDay),
  /** Many clients get large replies from a small heap. */
  LARGE_REPLIES(seed -> ClientScenarios.habits(seed, FAN_OUT, LARGE_ANSWERS)),
  /** A client sends a long pipeline before it reads. */
  WHOLE_PIPELINES(
      seed -> ClientScenarios.habits(seed, WRITES_AND_READS_IN_A_PIPELINE, READS_IN_A_PIPELINE)),

  /** The machines of Java applications pause, sleep, die and are cut off, while replicas fail. */
  JAVA_FAULTS(JavaClientScenarios::faults),
  /** Two such machines compete for the leases of the same singletons. */
  JAVA_SINGLETONS(JavaClientScenarios::singletons),
  /**
   * One replica is silent, and some renewals get {@code BUSY}. The applications must not notice.
   */
  JAVA_HARMLESS_FAULTS(JavaClientScenarios::harmlessFaults),
  /** The store has no quorum, or is full, for longer than the timeout of the Java client. */
  JAVA_OUTAGE(JavaClientScenarios::outage),
  /**
   * A Java client is cut off while keys and leaders change, and the replicas forget the changes.
   */
  JAVA_GAPS(JavaClientScenarios::gaps),
  /** Threads queue for a semaphore and a read-write lock, under all these faults. */
  JAVA_SHARED_LOCKS(JavaClientScenarios::sharedLocks),
  /** Conditional transactions compete for a few keys, under the faults of {@link #JAVA_FAULTS}. */
  JAVA_TRANSFERS(JavaClientScenarios::transfers),
  /** Applications keep ephemeral entries and wait at barriers, under the faults above. */
  JAVA_RECIPES(RecipeScenarios::faults),
  /** One such application, or its replica, is away for several seconds. */
  JAVA_LONG_GAPS(RecipeScenarios::longGaps),

  /** The leader's disk hangs. */
  HUNG_LEADER(LeaderScenarios::hungLeader),
  /** A candidate prepares at one acceptor, and dies. */
  DEAD_CANDIDATE(seed -> LeaderScenarios.ordeal(seed, 3)),
  /** One replica cannot reach the leader for a while. */
  CUT_LINK(seed -> LeaderScenarios.ordeal(seed, 4)),
  /** An operator asks another replica to lead. */
  HAND_OVER(seed -> LeaderScenarios.ordeal(seed, 5)),
  /** A replica is cut off while it has clients. */
  CUT_OFF(seed -> LeaderScenarios.ordeal(seed, 7)),
  /** Users lose their rights while a replica is paused. */
  OLD_RIGHTS(seed -> LeaderScenarios.pauses(seed, 8)),
  /** Clients give up at a paused replica, and write elsewhere. */
  LATE_WRITES(seed -> LeaderScenarios.pauses(seed, 9)),
  /** Clients leave a replica whose TCP connections are cut, and write elsewhere. */
  WRITES_ACROSS_CUTS(seed -> LeaderScenarios.onConnections(seed, 10)),
  /** Clients time out behind a slow script, and write at the same replica again. */
  WRITES_BEHIND_SCRIPTS(seed -> LeaderScenarios.pauses(seed, 11)),
  /** A replica needs a snapshot that takes long to write. */
  SLOW_SNAPSHOT(LeaderScenarios::slowSnapshot),
  /** Ballots follow each other while answers to the earlier ones are in flight. */
  DUELS(LeaderScenarios::duels),
  /** A proposer crashes just after it has made a ballot. */
  CRASHING_PROPOSERS(LeaderScenarios::crashingProposers),
  /** A write or a sync fails during phase 1. */
  FAILING_DISKS(LeaderScenarios::failingDisks),
  /** Reads arrive while confirmations are open and leaders change. */
  OVERLAPPING_READS(LeaderScenarios::overlappingReads),
  /** The next leader is the replica that has just missed many slots. */
  LAGGING_LEADERS(LeaderScenarios::laggingLeaders),
  /** A replica with a wrong wall clock restarts and leads. */
  WRONG_WALL_CLOCKS(LeaderScenarios::wrongWallClocks),
  /** The leadership moves among replicas whose clocks run at different rates. */
  TAKE_OVERS(LeaderScenarios::takeOvers),
  /** A leader loses one accept and not the next one, and dies. */
  GAPS(LeaderScenarios::gaps),
  /** Rounds and slots pass the largest {@code int}, and some frames lack a field. */
  EDGES_OF_THE_FORMAT(LeaderScenarios::edgesOfTheFormat),
  /** Leaders leave batches behind, and later ones adopt them. */
  STRAYS(StrayFaults::draw),
  /** After an outage of all replicas, leaders disagree about its length. */
  OUTAGE(TimeScenarios::outage),
  /** Wall clocks step while all replicas are down, and clients hold and await a lock. */
  STEPPED_CLOCKS(TimeScenarios::steppedClocks),
  /** Rivals prepare while the leader holds a lease and serves reads. */
  RIVALS_OF_A_LEASE(TimeScenarios::rivalsOfALease),
  /** The same, with clocks that drift as far as leases allow. */
  DRIFT(TimeScenarios::drift),

  /** A replica receives a snapshot and restarts. Copies of the offer arrive late. */
  SNAPSHOTS(SnapshotScenarios::snapshots),
  /** A replica with subscribers and pipelines skips to a snapshot. */
  SKIPPED_SLOTS(SnapshotScenarios::skippedSlots),

  /** Ordinary faults on TCP connections, whose lines and disks are slow. */
  THIN_LINKS(Swarm::drawWithThinLinks),
  // Clients fill a link or a disk: see Situation.
  FULL_LINKS(Situation.FULL::draw),
  SLOW_FOLLOWER(Situation.SLOW_FOLLOWER::draw),
  CATCH_UP(Situation.RETURN::draw),
  CATCH_UP_BY_SNAPSHOT(Situation.LOST_DISK::draw),
  NEEDED_LAGGARD(Situation.NEEDED_LAGGARD::draw),
  LARGE_OPEN_SLOTS(Situation.OPEN_SLOTS::draw),

  SLOW_LEADER(Situation.SLOW_LEADER::draw),
  EQUALLY_SLOW(Situation.ALL_SLOW::draw),
  SLOWNESS_FOLLOWS(Situation.SLOWNESS_FOLLOWS::draw),

  // Clients fill the processors: see Rush.
  TOO_MANY_SCRIPTS(Rush.SCRIPTS::draw),
  TOO_MANY_READS(Rush.READS::draw),
  SHORT_BURST(Rush.BURST::draw),
  DASHBOARD(Rush.DASHBOARD::draw),
  BURST_OF_MESSAGES(Rush.MESSAGES::draw),
  FAST_PUBLISHERS(Rush.PUBLISHERS::draw),
  MANY_RENEWALS(Rush.RENEWALS::draw),

  /** Spares join under other quorums, and then first members lose their votes. */
  GROWING_CLUSTER(MemberScenarios::growingCluster),
  /** An operator mistypes the address of a voter that the quorum needs. */
  MISTYPED_ADDRESSES(MemberScenarios::mistypedAddresses),
  /** A replica starts with other members or quorums than the rest. */
  OTHER_MEMBERS(MemberScenarios::otherMembers),
  /** A voter returns with an empty disk. */
  WIPED_DISK(seed -> MemberScenarios.spoiledDisk(seed, "wipe")),
  /** A voter returns without the end of its log. */
  DAMAGED_DISK(seed -> MemberScenarios.spoiledDisk(seed, "damage")),
  /** A voter returns with an older copy of its disk. */
  OLD_COPY(seed -> MemberScenarios.spoiledDisk(seed, "put-back")),
  /** A new cluster begins beside one disk of an earlier one. */
  DISK_OF_A_TRIAL(seed -> MemberScenarios.mistake(seed, 2, 3, 0)),
  /** An operator restores an old backup for one replica of a living cluster. */
  ONE_REPLICA_RESTORED(seed -> MemberScenarios.mistake(seed, 3, 3, 15_000)),
  /** The whole store is lost, and restored from a backup. */
  RESTORE(MemberScenarios::restore),
  /** An operator errs in all the ways of {@code MistakesRun}. */
  MISTAKES(MemberScenarios::mistakes);

  @SuppressWarnings("ImmutableEnumChecker") // static methods
  private final LongFunction<Script> scripts;

  Scenario(LongFunction<Script> scripts) {
    this.scripts = scripts;
  }

  /** By its name in lower case, such as {@code late-copies}. */
  public static Scenario of(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  public Script draw(long seed) {
    return scripts.apply(seed);
  }
}
