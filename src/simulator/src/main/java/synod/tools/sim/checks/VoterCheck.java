package synod.tools.sim.checks;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Invariant;
import synod.diagnostics.RoleName;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * I16: an acceptor answers only while its disk is a voter's, and a disk that has lost something
 * must have been repaired before.
 *
 * <p>There is one excuse. The disk of a replica may be an older copy of itself, and all replicas
 * that met its later incarnation may be out of reach. It may vote then, if it has asked each of
 * them {@link #MIN_QUESTIONS} times and {@code n / 2} other voters have met its new incarnation.
 * From then on the cluster may lose commands, and the run proves nothing more, except that the
 * first objection must stop the replica. The run ends when the copy is recognised. Who was the only
 * voter when the copy was made has nobody to ask.
 */
public final class VoterCheck implements Observer {
  private static final int MIN_QUESTIONS = 8;

  /** Ends the run: an old copy of a disk has voted, was excused, and is recognised now. */
  public static final class Excused extends Error {
    private static final long serialVersionUID = 1;

    Excused() {
      super("an old copy was recognised late", null, false, false);
    }
  }

  /** A replica that knows that this incarnation runs on an old copy. */
  private record Witness(ReplicaId replica, Incarnation of) {}

  private final TreeSet<ReplicaId> haveAnswered = new TreeSet<>();

  /** Replicas that have answered since their disk was copied. */
  private final TreeSet<ReplicaId> answeredSinceBackup = new TreeSet<>();

  /**
   * Replicas whose disk lacks something that they have answered, with the epoch in which they did.
   */
  private final TreeMap<ReplicaId, Integer> forgetful = new TreeMap<>();

  /** The last epoch in which each replica has answered. */
  private final TreeMap<ReplicaId, Integer> answeredIn = new TreeMap<>();

  private final TreeSet<ReplicaId> repaired = new TreeSet<>();

  /**
   * Replicas on an old copy. For each, how often it has asked each other replica since it last
   * heard a witness.
   */
  private final TreeMap<ReplicaId, TreeMap<ReplicaId, Integer>> onOldCopies = new TreeMap<>();

  private final TreeSet<ReplicaId> excused = new TreeSet<>();

  /** Replicas that have received the objection of a witness. */
  private final TreeSet<ReplicaId> objectedTo = new TreeSet<>();

  private final Set<Witness> witnesses = new LinkedHashSet<>();
  private final TreeMap<ReplicaId, Long> highestAccepted = new TreeMap<>();
  private Optional<World> world = Optional.empty();

  @Override
  public void worldStarts(World started) {
    world = Optional.of(started);
  }

  /** Whether a replica votes on an old copy that no other replica could recognise. */
  boolean isExcused() {
    return !excused.isEmpty();
  }

  /** An acceptor sends an answer that other replicas count on. */
  void answers(SimulatedReplica from, Envelope<?> envelope) {
    boolean mayAnswer = from.disk().diskStatus().is(DiskStatus.Kind.VOTING);
    Invariant.check(mayAnswer, "I16: %s with %s", envelope, from.disk().diskStatus());
    boolean isOfEarlierEpoch =
        envelope.message() instanceof Message.AtBallot at
            && at.ballot().epoch() < from.epoch().number();
    Invariant.check(
        isOfEarlierEpoch || from.epoch().isVoter(from.self(), from.disk().incarnation()),
        "I16: %s from a replica that is no voter of its epoch",
        envelope);
    Invariant.check(
        !(envelope.message() instanceof Message.AtBallot at)
            || at.ballot().epoch() <= from.state().epoch().map(Epoch::number).orElse(0),
        "I16: %s from a replica whose log has not led to that epoch",
        envelope);
    Invariant.check(
        !objectedTo.contains(from.self()), "I16: %s in spite of an objection", envelope);
    leaveBehind(from);
    if (forgetful.containsKey(from.self()) && !excused.contains(from.self())) {
      Invariant.check(
          repaired.contains(from.self())
              && from.disk().truncated() >= highestAccepted.getOrDefault(from.self(), 0L),
          "I16: %s from a disk that has lost what it said",
          envelope);
      forgetful.remove(from.self());
    }
    haveAnswered.add(from.self());
    answeredIn.put(from.self(), from.epoch().number());
    answeredSinceBackup.add(from.self());
  }

  /** What a disk has lost counts only in the epochs in which it was said. */
  private void leaveBehind(SimulatedReplica at) {
    if (forgetful.getOrDefault(at.self(), Integer.MAX_VALUE) < at.epoch().number()) {
      forgetful.remove(at.self());
      onOldCopies.remove(at.self());
      objectedTo.remove(at.self());
      highestAccepted.remove(at.self());
    }
  }

  /** The replica has answered that it accepted this slot. */
  void accepted(SimulatedReplica from, long slot) {
    highestAccepted.merge(from.self(), slot, Math::max);
  }

  // ---------------------------------------------------------------- old copies and their witnesses

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    if (envelope.message() instanceof Message.Hello) {
      Optional.ofNullable(onOldCopies.get(from.self()))
          .ifPresent(questions -> questions.merge(envelope.to(), 1, Integer::sum));
    }
  }

  @Override
  public void received(SimulatedReplica at, Envelope<?> envelope, long number) {
    if (envelope.message() instanceof Message.Hello hello) {
      SimulatedReplica asker = world.orElseThrow().replica(envelope.from());
      if (isVoter(at) && at.hasMetLaterLife(asker)) {
        witnesses.add(new Witness(at.self(), hello.history().latest()));
      }
    } else if (envelope.message() instanceof Message.Met met
        && met.incarnation().equals(at.disk().incarnation())
        && witnesses.contains(new Witness(envelope.from(), met.incarnation()))) {
      hearsWitness(at, met);
    }
  }

  private static boolean isVoter(SimulatedReplica one) {
    DiskStatus status = one.disk().diskStatus();
    return status.is(DiskStatus.Kind.VOTING) || status.is(DiskStatus.Kind.RETURNING);
  }

  private void hearsWitness(SimulatedReplica at, Message.Met met) {
    Optional.ofNullable(onOldCopies.get(at.self())).ifPresent(TreeMap::clear);
    // A new disk asks on: the witness may lose its own disk, and the objection with it.
    boolean binds = met.as() != DiskStatus.Kind.FRESH && at.disk().diskStatus().is(met.as());
    if (met.opinion() == Message.Opinion.OBJECTS && binds) {
      objectedTo.add(at.self());
    }
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    if (event instanceof Event.Stands stands) {
      statusChanged(at, stands.status());
    }
  }

  private void statusChanged(SimulatedReplica at, DiskStatus status) {
    leaveBehind(at);
    if (status.isBounded()) {
      repaired.add(at.self());
      onOldCopies.remove(at.self());
      objectedTo.remove(at.self());
    } else if (status.is(DiskStatus.Kind.VOTING)) {
      Optional.ofNullable(onOldCopies.get(at.self())).ifPresent(asked -> excuse(at, asked));
    } else if (excused.contains(at.self())) {
      throw new Excused();
    }
  }

  private void excuse(SimulatedReplica at, Map<ReplicaId, Integer> questions) {
    long supporters = 0;
    List<SimulatedReplica> voters =
        at.epoch().voters().replicas().stream().map(world.orElseThrow()::replica).toList();
    for (SimulatedReplica other : voters) {
      boolean met = other.disk().met(at.self()).equals(Optional.of(at.disk().incarnation()));
      supporters += met && isVoter(other) ? 1 : 0;
      Invariant.check(
          excused.contains(at.self())
              || !isVoter(other)
              || !other.hasMetLaterLife(at)
              || questions.getOrDefault(other.self(), 0) >= MIN_QUESTIONS,
          "I16: %s votes on an old copy, and has not waited for %s",
          at,
          other);
    }
    Invariant.check(
        supporters >= at.epoch().voters().replicas().size() / 2,
        "I16: %s votes on an old copy on the word of those who cannot tell",
        at);
    excused.add(at.self());
  }

  // ---------------------------------------------------------------- crashes and lost disks

  /** A crash of an excused replica ends the run: its votes may have decided slots. */
  @Override
  public void processEnded(SimulatedReplica at) {
    objectedTo.remove(at.self());
    if (excused.contains(at.self())) {
      throw new Excused();
    }
    onOldCopies.computeIfPresent(at.self(), (old, questions) -> new TreeMap<>());
  }

  /** The role has forgotten the objection, and must receive it again. */
  @Override
  public void roleRebuilt(SimulatedReplica at, RoleName role) {
    objectedTo.remove(at.self());
  }

  @Override
  public void diskWiped(SimulatedReplica at) {
    diskDamaged(at);
  }

  @Override
  public void diskDamaged(SimulatedReplica at) {
    if (haveAnswered.contains(at.self())) {
      forgets(at);
    }
  }

  @Override
  public void diskBackedUp(SimulatedReplica at) {
    if (forgetful.containsKey(at.self())) {
      answeredSinceBackup.add(at.self());
    } else {
      answeredSinceBackup.remove(at.self());
    }
  }

  @Override
  public void diskPutBack(SimulatedReplica at) {
    forgetful.remove(at.self());
    if (answeredSinceBackup.contains(at.self())) {
      forgets(at);
      onOldCopies.put(at.self(), new TreeMap<>());
    }
  }

  private void forgets(SimulatedReplica at) {
    forgetful.put(at.self(), answeredIn.getOrDefault(at.self(), 0));
    onOldCopies.remove(at.self());
    repaired.remove(at.self());
  }
}
