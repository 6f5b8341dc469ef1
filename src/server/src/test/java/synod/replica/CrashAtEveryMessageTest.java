package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;
import static synod.fixtures.Waits.holdsWithin;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.diagnostics.Fact;
import synod.diagnostics.RoleName;
import synod.paxos.Ballot;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Figures;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;

/**
 * Crashes each role at each type of message, on five replicas under load: once before the role has
 * handled the message, and once after it, but before the outbox is released. No client notices.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CrashAtEveryMessageTest {
  private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);

  /** The slots in the log. A replica that has missed more of them gets a snapshot. */
  private static final int KEPT_SLOTS = 40;

  /** A provocation is repeated after this time, since its message may have been lost. */
  private static final Duration REPEAT_AFTER = Duration.ofMillis(200);

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final String SETTINGS =
      """
      supervision.restarts = 1000
      gateway { retry = 100 ms, command-timeout = 60 s }
      proposer.retransmit = 100 ms
      """
          + "log.max-slots = "
          + KEPT_SLOTS;

  /** A learner also waits this long for each piece of a snapshot that a crash has lost. */
  private static final String SUSPECT = "liveness.suspect = 5 s\n";

  /** With the usual timeouts a busy machine causes elections, which no crash has called for. */
  private final Crashes underOneLeader =
      new Crashes(faults -> TestCluster.withSteadyLeader(5, SUSPECT + SETTINGS, faults));

  private final Crashes inElections = new Crashes(faults -> TestCluster.ofFive(SETTINGS, faults));

  @AfterAll
  void close() {
    underOneLeader.cluster.close();
    inElections.cluster.close();
  }

  /** Makes replicas send messages that the load alone does not cause. */
  private enum Provocation {
    /** The load causes the message. */
    LOAD,
    CRASH_OF_A_PROPOSER,
    CRASH_OF_AN_ACCEPTOR,
    CRASH_OF_A_LEARNER,
    ELECTION,
    /** A replica misses some slots. */
    SHORT_ABSENCE,
    /** A replica misses more slots than the others keep. */
    LONG_ABSENCE,
    /** A delayed message of an old election. */
    OLD_QUESTION,
    /** Delayed questions about payloads that have arrived, and outdated answers. */
    LATE_INQUIRY,
    /** The delayed messages of a former leader that was slow. */
    OLD_NOMINATION,
    /** A delayed prepare with a higher ballot reaches one acceptor. */
    OLD_CANDIDATE,
    /** An operator asks for another leader. */
    HANDOVER,
    /** The transport of one replica wrongly reports that the leader has ended. */
    WRONG_HINT,
    /** An operator replaces all disks by the same ones. */
    CHANGE_OF_MEMBERS,
    /** An operator turns leases on and off again. */
    LEASES
  }

  private static final Map<Class<?>, Provocation> PROVOCATIONS =
      Map.ofEntries(
          Map.entry(Message.Lead.class, Provocation.CRASH_OF_A_PROPOSER),
          Map.entry(Message.Prepare.class, Provocation.CRASH_OF_A_PROPOSER),
          Map.entry(Message.Promise.class, Provocation.CRASH_OF_A_PROPOSER),
          Map.entry(Message.ProposerStarted.class, Provocation.CRASH_OF_A_PROPOSER),
          Map.entry(Message.Leading.class, Provocation.CRASH_OF_A_PROPOSER),
          Map.entry(Message.Hello.class, Provocation.CRASH_OF_AN_ACCEPTOR),
          Map.entry(Message.Met.class, Provocation.CRASH_OF_AN_ACCEPTOR),
          Map.entry(Message.Voting.class, Provocation.CRASH_OF_AN_ACCEPTOR),
          Map.entry(Message.Recalled.class, Provocation.CRASH_OF_A_LEARNER),
          Map.entry(Message.Elect.class, Provocation.ELECTION),
          Map.entry(Message.Token.class, Provocation.ELECTION),
          Map.entry(Message.TokenAck.class, Provocation.ELECTION),
          Map.entry(Message.Coordinator.class, Provocation.ELECTION),
          Map.entry(Message.StepDown.class, Provocation.ELECTION),
          Map.entry(Message.StoodDown.class, Provocation.ELECTION),
          Map.entry(Message.Rejected.class, Provocation.ELECTION),
          Map.entry(Message.Fetch.class, Provocation.SHORT_ABSENCE),
          Map.entry(Message.Learned.class, Provocation.SHORT_ABSENCE),
          Map.entry(Message.PageRead.class, Provocation.SHORT_ABSENCE),
          Map.entry(Message.AskVotes.class, Provocation.LATE_INQUIRY),
          Map.entry(Message.Missing.class, Provocation.LATE_INQUIRY),
          Map.entry(Message.Writing.class, Provocation.LATE_INQUIRY),
          Map.entry(Message.AskReceipt.class, Provocation.LATE_INQUIRY),
          Map.entry(Message.AskGap.class, Provocation.LATE_INQUIRY),
          Map.entry(Message.GapAsked.class, Provocation.LATE_INQUIRY),
          Map.entry(Message.Gap.class, Provocation.LATE_INQUIRY),
          Map.entry(Message.SnapshotOffer.class, Provocation.LONG_ABSENCE),
          Map.entry(Message.FetchSnapshot.class, Provocation.LONG_ABSENCE),
          Map.entry(Message.SnapshotPiece.class, Provocation.LONG_ABSENCE),
          Map.entry(Message.AskSuspicion.class, Provocation.OLD_QUESTION),
          Map.entry(Message.Suspicion.class, Provocation.OLD_QUESTION),
          Map.entry(Message.AskFigures.class, Provocation.OLD_NOMINATION),
          Map.entry(Message.Measured.class, Provocation.OLD_NOMINATION),
          Map.entry(Message.Nominate.class, Provocation.OLD_NOMINATION),
          Map.entry(Message.Outbid.class, Provocation.OLD_CANDIDATE),
          Map.entry(Message.TakeOver.class, Provocation.HANDOVER),
          Map.entry(Message.HandOver.class, Provocation.HANDOVER),
          Map.entry(Message.Successor.class, Provocation.HANDOVER),
          Map.entry(Message.Release.class, Provocation.LEASES),
          Map.entry(Message.Gone.class, Provocation.WRONG_HINT),
          Map.entry(Message.AskDisk.class, Provocation.CHANGE_OF_MEMBERS),
          Map.entry(Message.Change.class, Provocation.CHANGE_OF_MEMBERS),
          Map.entry(Message.FetchFrom.class, Provocation.CHANGE_OF_MEMBERS));

  @ParameterizedTest
  @MethodSource
  void crashedAcceptorsKeepTheirPromises(Class<? extends Message> kind) {
    crashAt(kind);
  }

  static Stream<Class<?>> crashedAcceptorsKeepTheirPromises() {
    // A grant ends in this way only if the leader fails within 100 ms of its last answer.
    return Arrays.stream(Message.ToAcceptor.class.getPermittedSubclasses())
        .filter(kind -> kind != Message.GrantEnded.class);
  }

  @ParameterizedTest
  @MethodSource
  void crashedProposersLoseNoCommandAndStayLeader(Class<? extends Message> kind) {
    crashAt(kind);
  }

  static Stream<Class<?>> crashedProposersLoseNoCommandAndStayLeader() {
    // Only a leader with a distant quorum sets alarms.
    return Arrays.stream(Message.ToProposer.class.getPermittedSubclasses())
        .filter(kind -> kind != Message.Alarm.class);
  }

  @ParameterizedTest
  @MethodSource
  void crashedLearnersApplyEachSlotOnce(Class<? extends Message> kind) {
    crashAt(kind);
  }

  static Stream<Class<?>> crashedLearnersApplyEachSlotOnce() {
    return Arrays.stream(Message.ToLearner.class.getPermittedSubclasses());
  }

  @ParameterizedTest
  @MethodSource
  void crashedElectorsFindTheLeaderAgain(Class<? extends Message> kind) {
    crashAt(kind);
  }

  static Stream<Class<?>> crashedElectorsFindTheLeaderAgain() {
    // The elector gets a checked ping as a plain one.
    return Arrays.stream(Message.ToElector.class.getPermittedSubclasses())
        .filter(kind -> kind != Message.CheckedPing.class);
  }

  private void crashAt(Class<? extends Message> kind) {
    Provocation provocation = PROVOCATIONS.getOrDefault(kind, Provocation.LOAD);
    if (keepsItsLeader(kind, provocation)) {
      int leader = underOneLeader.cluster.awaitLeader();
      underOneLeader.run(kind, provocation);
      assertEquals(List.of(), underOneLeader.elections, "no election was called for");
      assertEquals(leader, underOneLeader.cluster.awaitLeader());
    } else {
      inElections.run(kind, provocation);
    }
  }

  /** If proposer and elector crash together, the replica does not know that it was the leader. */
  private static boolean keepsItsLeader(Class<?> kind, Provocation provocation) {
    return provocation != Provocation.ELECTION
        && provocation != Provocation.HANDOVER
        && kind != Message.ProposerStarted.class;
  }

  private static List<Integer> without(int one) {
    return ALL.stream().filter(id -> id != one).toList();
  }

  /** A cluster whose roles crash. */
  private static final class Crashes {
    private final Faults faults = new Faults();
    private final TestCluster cluster;

    /** Those that have named a winner during the last run. */
    private final List<Fact.Happened> elections = new CopyOnWriteArrayList<>();

    Crashes(Function<Faults, TestCluster> start) {
      cluster = start.apply(faults);
      ALL.forEach(id -> cluster.replica(id).follow(this::notice));
    }

    private void notice(Fact.Happened event) {
      if (event.kind().equals(Event.Elected.class.getSimpleName())) {
        elections.add(event);
      }
    }

    void run(Class<? extends Message> kind, Provocation provocation) {
      CountingClients clients = CountingClients.start(cluster, ALL, kind.getSimpleName());
      clients.awaitProgress(1);
      int other = cluster.awaitLeader() % 5 + 1;
      elections.clear();

      Faults.Trap trap = faults.crashAt(kind);
      long began = System.nanoTime();
      do {
        assertTrue(System.nanoTime() - began < TIMEOUT.toNanos(), "no such message: " + kind);
        provoke(provocation, other);
      } while (!holdsWithin(REPEAT_AFTER, trap::hasCrashedBothWays));

      clients.awaitProgress(10);
      faults.disarm();
      clients.end();
      assertTrue(trap.crashes() >= 2);
      cluster.awaitEqualStores();
    }

    private void provoke(Provocation provocation, int other) {
      switch (provocation) {
        case LOAD -> {}
        case CRASH_OF_A_PROPOSER -> crashAndAwaitRestart(cluster.awaitLeader(), RoleName.PROPOSER);
        case CRASH_OF_AN_ACCEPTOR -> crashAndAwaitRestart(other, RoleName.ACCEPTOR);
        case CRASH_OF_A_LEARNER -> crashAndAwaitRestart(other, RoleName.LEARNER);
        case ELECTION -> cluster.replica(other).elect();
        case SHORT_ABSENCE -> cutOff(other, KEPT_SLOTS / 4);
        case LONG_ABSENCE -> {
          restartLearners();
          cutOff(other, 2 * KEPT_SLOTS);
        }
        case OLD_QUESTION -> cluster.send(other, other % 5 + 1, new Message.AskSuspicion(1));
        case LATE_INQUIRY -> inquireLate(cluster.awaitLeader(), other);
        case OLD_NOMINATION -> nominateLate(other, other % 5 + 1);
        case OLD_CANDIDATE -> {
          long round = cluster.replica(other).status().ballot().round() + 1;
          Ballot ballot = new Ballot(round, new ReplicaId(other));
          cluster.send(other, other, new Message.Prepare(ballot, 1_000_000));
        }
        case HANDOVER -> cluster.replica(other).lead(why -> {});
        case WRONG_HINT -> {
          Message hint = new Message.Gone(new ReplicaId(cluster.awaitLeader()));
          cluster.send(other, other, hint);
        }
        case CHANGE_OF_MEMBERS -> {
          Epoch now = cluster.replica(other).members();
          Epoch next = now.next(now.level(), now.members(), now.quorums());
          cluster.replica(other).change(next, Set.of(), outcome -> {});
        }
        case LEASES -> {
          cluster.turnLeases(other, true);
          cluster.turnLeases(other, false);
        }
      }
    }

    /** The acceptor no longer holds the accept of slot 1, so it answers that this is missing. */
    private void inquireLate(int leader, int follower) {
      Ballot ballot = cluster.replica(leader).status().ballot();
      long outdated = -1;
      cluster.send(leader, follower, new Message.AskVotes(ballot, 1, 1, outdated));
      cluster.send(leader, follower, new Message.AskGap(1, outdated));
      cluster.send(follower, leader, new Message.Gap(outdated, 1));
      cluster.send(follower, leader, new Message.AskReceipt(outdated));
      cluster.send(follower, leader, new Message.Writing(ballot));
    }

    private void nominateLate(int from, int to) {
      var why = new Slowness(Slowness.Cause.DISK, 200, 400, new ReplicaId(to), 3);
      cluster.send(from, to, new Message.AskFigures());
      cluster.send(to, from, new Message.Measured(Figures.NONE));
      cluster.send(from, to, new Message.Nominate(new Ballot(0, new ReplicaId(from)), why, 0));
    }

    private void crashAndAwaitRestart(int id, RoleName role) {
      int before = cluster.restarts(id, role);
      cluster.replica(id).crash(role);
      awaitUntil("a restart", () -> cluster.restarts(id, role) > before);
      cluster.awaitLeader();
    }

    /**
     * Learners keep the log for a replica that has recently taken a snapshot. A restart ends that.
     */
    private void restartLearners() {
      ALL.forEach(id -> crashAndAwaitRestart(id, RoleName.LEARNER));
    }

    private void cutOff(int id, int slots) {
      long before = applied(id);
      cluster.split(List.of(id), without(id));
      awaitUntil("more slots", () -> applied(id % 5 + 1) > before + slots);
      long chosen = applied(id % 5 + 1);
      cluster.heal();
      awaitUntil(id + " has caught up", () -> applied(id) >= chosen);
    }

    private long applied(int id) {
      return cluster.replica(id).status().applied();
    }
  }
}
