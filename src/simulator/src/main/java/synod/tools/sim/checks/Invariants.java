package synod.tools.sim.checks;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import synod.base.Invariant;
import synod.diagnostics.RoleName;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.tables.StateSummary;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Checks each message that a role sends, each write that is durable and each slot that is applied.
 * The run ends where one of these invariants does not hold:
 *
 * <ol>
 *   <li>I1: in a slot the disks of a phase-2 quorum hold at most one batch at one ballot. What an
 *       epoch has chosen after the change that ends it is void.
 *   <li>I2: a ballot proposes one batch in a slot, and belongs to one incarnation of one proposer.
 *   <li>I3: an acceptor never answers at a ballot below its promise.
 *   <li>I4: a prepare, a promise or an accepted leaves only when the disk holds it.
 *   <li>I5: see {@link AdoptionCheck}.
 *   <li>I6: a replica applies the chosen batches in order, and its log keeps them for the next
 *       process and for peers. A message that calls a slot or a prefix chosen is right.
 *   <li>I7: two states that have applied the same slots are equal, also after a restart or a
 *       snapshot, and give the same answers.
 *   <li>I8: a process starts with every slot that its log has applied, truncated or not. A promise
 *       leaves out no acceptance except in slots that it reports as truncated.
 *   <li>I10: the slot that a leader reports for a read is not before a slot that was chosen when
 *       the read was sent. With leases that holds only of the slots that some replica had applied.
 *   <li>I9, I10: see also {@link synod.tools.sim.clients.SlotOrderCheck} and the history of {@link
 *       synod.tools.sim.clients.SimulatedClients}.
 *   <li>I15: a leader has no more open slots than its window.
 *   <li>I16: see {@link VoterCheck}.
 *   <li>I23: no replica with the right state takes it for wrong. See also {@link HistoryCheck}.
 * </ol>
 */
public final class Invariants implements Observer {
  private record Proposal(long slot, Ballot ballot) implements Comparable<Proposal> {
    @Override
    public int compareTo(Proposal that) {
      return slot != that.slot ? Long.compare(slot, that.slot) : ballot.compareTo(that.ballot);
    }
  }

  private record ReadId(ReplicaId gateway, long id) implements Comparable<ReadId> {
    @Override
    public int compareTo(ReadId that) {
      int byGateway = gateway.compareTo(that.gateway);
      return byGateway != 0 ? byGateway : Long.compare(id, that.id);
    }
  }

  private final Epochs epochs;
  private final int window;
  private final TreeMap<Proposal, Batch> proposed = new TreeMap<>();
  private final TreeMap<Proposal, TreeSet<ReplicaId>> holders = new TreeMap<>();
  private final TreeMap<Long, Batch> chosen = new TreeMap<>();
  private final TreeMap<Long, StateSummary> summaries = new TreeMap<>();
  private final TreeMap<Long, List<CommandResult>> answers = new TreeMap<>();
  private final TreeMap<ReplicaId, Ballot> promised = new TreeMap<>();

  /** The incarnation of the proposer that made each ballot. */
  private final TreeMap<Ballot, Integer> makers = new TreeMap<>();

  /** The incarnation of each proposer that has led last. */
  private final TreeMap<ReplicaId, Integer> lastLed = new TreeMap<>();

  private final TreeMap<ReplicaId, Long> applied = new TreeMap<>();

  /** The slot that each read has to see, as of the moment when its gateway sent it. */
  private final TreeMap<ReadId, Long> chosenAtRead = new TreeMap<>();

  private long chosenPrefix;
  private boolean hadLeases;
  private final AdoptionCheck adoption;
  private final VoterCheck voters = new VoterCheck();

  public Invariants(WorldSettings settings) {
    this.epochs = new Epochs(settings);
    this.window = settings.number(Knob.WINDOW);
    this.chosenPrefix = settings.get(Knob.SLOT);
    this.adoption = new AdoptionCheck(epochs);
  }

  /** Whether a replica votes on an old copy of its disk: see {@link VoterCheck}. */
  public boolean isExcused() {
    return voters.isExcused();
  }

  /** How many slots have a chosen batch. */
  public int chosen() {
    return chosen.size();
  }

  public int ballots() {
    return makers.size();
  }

  // ---------------------------------------------------------------- messages

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    voters.sent(from, envelope, number);
    Message message = envelope.message();
    switch (message) {
      case Message.Prepare prepare -> {
        checkOnDisk(from.disk().holdsBallot(prepare.ballot()), envelope);
        checkMaker(from, prepare.ballot());
      }
      case Message.Accept accept -> {
        checkMaker(from, accept.ballot());
        checkProposal(accept, from.state().applied());
      }
      case Message.Promise promise -> {
        voters.answers(from, envelope);
        checkOnDisk(from.disk().holdsPromise(promise.ballot()), envelope);
        checkNothingLeftOut(from, promise);
        checkPromise(from.self(), promise.ballot());
      }
      case Message.Confirmed _ -> voters.answers(from, envelope);
      case Message.Accepted accepted -> {
        voters.answers(from, envelope);
        checkOnDisk(from.disk().holdsPromise(accepted.ballot()), envelope);
        checkOnDisk(from.disk().holdsAcceptance(accepted.slot(), accepted.ballot()), envelope);
        voters.accepted(from, accepted.slot());
        checkPromise(from.self(), accepted.ballot());
      }
      case Message.SlotChosen one -> checkChosen(one);
      case Message.Chosen prefix -> checkChosenPrefix(prefix.chosen());
      case Message.Learned learned -> checkLearned(from, learned);
      case Message.ReadIndex _ -> {
        boolean leads = lastLed.getOrDefault(from.self(), 0) == from.proposerIncarnation();
        Invariant.check(leads, "I10: %s serves reads before its own no-op is chosen", from.self());
      }
      case Message.Read read -> {
        long highest = chosen.isEmpty() ? 0 : chosen.lastKey();
        boolean mayUseLease = hadLeases && !answers.isEmpty();
        chosenAtRead.put(
            new ReadId(from.self(), read.id()), mayUseLease ? answers.lastKey() : highest);
      }
      default -> {}
    }
  }

  private static void checkOnDisk(boolean held, Envelope<?> envelope) {
    Invariant.check(held, "I4: not on disk: %s", envelope);
  }

  private void checkMaker(SimulatedReplica from, Ballot ballot) {
    Invariant.check(ballot.replica().equals(from.self()), "I2: %s of %s", ballot, from.self());
    makers.putIfAbsent(ballot, from.proposerIncarnation());
    Invariant.check(
        makers.getOrDefault(ballot, 0) == from.proposerIncarnation(),
        "I2: %s of two lives",
        ballot);
  }

  private void checkProposal(Message.Accept accept, long applied) {
    Proposal proposal = new Proposal(accept.slot(), accept.ballot());
    Batch before = proposed.putIfAbsent(proposal, accept.batch());
    Invariant.check(before == null || before.equals(accept.batch()), "I2: two in %s", proposal);
    if (before == null) {
      adoption.proposes(accept, applied);
    }
    Invariant.check(
        accept.slot() <= accept.chosen() + window,
        "I15: slot %s is open, and only %s is chosen",
        accept.slot(),
        accept.chosen());
    checkChosenPrefix(accept.chosen());
  }

  private void checkPromise(ReplicaId acceptor, Ballot ballot) {
    Ballot before = promised.getOrDefault(acceptor, Ballot.NONE);
    Invariant.check(!ballot.isBelow(before), "I3: %s: %s after %s", acceptor, ballot, before);
    promised.put(acceptor, ballot);
  }

  private static void checkNothingLeftOut(SimulatedReplica from, Message.Promise page) {
    long end = page.next() == 0 ? Long.MAX_VALUE : page.next();
    for (long slot : from.disk().acceptedBelow(page.ballot(), page.from(), end)) {
      boolean told =
          slot <= page.truncated() || page.accepted().stream().anyMatch(a -> a.slot() == slot);
      Invariant.check(told, "I8: %s leaves out slot %s: %s", from.self(), slot, page);
    }
  }

  private void checkChosen(Message.SlotChosen one) {
    Set<ReplicaId> held =
        holders.getOrDefault(new Proposal(one.slot(), one.ballot()), new TreeSet<>());
    Batch batch = proposed.get(new Proposal(one.slot(), one.ballot()));
    boolean right =
        held.size() >= epochs.quorums(one.ballot()).phase2() || isChosen(one.slot(), batch);
    Invariant.check(right, "I6: not chosen: %s, which %s hold", one, held);
  }

  /** Whether the batch was chosen, even if the disks have truncated the slot since. */
  private boolean isChosen(long slot, @Nullable Batch batch) {
    return batch != null && batch.equals(chosen.get(slot));
  }

  private void checkChosenPrefix(long prefix) {
    while (chosen.containsKey(chosenPrefix + 1)) {
      chosenPrefix++;
    }
    Invariant.check(prefix <= chosenPrefix, "I6: not all chosen up to %s", prefix);
  }

  private void checkLearned(SimulatedReplica from, Message.Learned learned) {
    long slot = learned.from();
    for (Batch batch : learned.batches()) {
      Invariant.check(isChosen(slot, batch), "I6: %s tells slot %s wrongly", from.self(), slot);
      slot++;
    }
  }

  @Override
  public void received(SimulatedReplica at, Envelope<?> envelope, long number) {
    voters.received(at, envelope, number);
    if (envelope.message() instanceof Message.Promise promise) {
      adoption.promised(envelope.from(), promise);
    } else if (envelope.message() instanceof Message.ReadIndex index) {
      long before = chosenAtRead.getOrDefault(new ReadId(at.self(), index.id()), 0L);
      Invariant.check(
          index.slot() >= before, "I10: %s had been chosen when %s was asked", before, index);
    }
  }

  // ---------------------------------------------------------------- processes and disks

  @Override
  public void worldStarts(World world) {
    voters.worldStarts(world);
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    voters.happened(at, event);
    if (event instanceof Event.Led) {
      lastLed.put(at.self(), at.proposerIncarnation());
    }
  }

  @Override
  public void processEnded(SimulatedReplica at) {
    voters.processEnded(at);
  }

  @Override
  public void roleRebuilt(SimulatedReplica at, RoleName role) {
    voters.roleRebuilt(at, role);
  }

  /** I7 has found all states equal. */
  @Override
  public void diverged(SimulatedReplica at) {
    Invariant.check(false, "I23: %s stops, and its state is right", at.self());
  }

  @Override
  public void diskWiped(SimulatedReplica at) {
    voters.diskWiped(at);
    forgetPromises(at);
  }

  @Override
  public void diskBackedUp(SimulatedReplica at) {
    voters.diskBackedUp(at);
  }

  @Override
  public void diskPutBack(SimulatedReplica at) {
    voters.diskPutBack(at);
    forgetPromises(at);
  }

  @Override
  public void diskDamaged(SimulatedReplica at) {
    voters.diskDamaged(at);
  }

  /**
   * Another disk knows neither the promises of the replica nor its ballots. It may make a ballot
   * again at which nothing was proposed.
   */
  private void forgetPromises(SimulatedReplica at) {
    promised.remove(at.self());
    TreeSet<Ballot> used = new TreeSet<>();
    proposed.keySet().forEach(proposal -> used.add(proposal.ballot()));
    makers.keySet().removeIf(b -> b.replica().equals(at.self()) && !used.contains(b));
  }

  @Override
  public void durable(SimulatedReplica at, Acceptance held) {
    Proposal proposal = new Proposal(held.slot(), held.ballot());
    Invariant.check(held.batch().equals(proposed.get(proposal)), "I2: not proposed: %s", held);
    TreeSet<ReplicaId> set = holders.computeIfAbsent(proposal, p -> new TreeSet<>());
    set.add(at.self());
    if (set.size() >= epochs.quorums(held.ballot()).phase2()
        && !epochs.isVoid(held.ballot(), held.slot())) {
      Batch before = chosen.putIfAbsent(held.slot(), held.batch());
      Invariant.check(before == null || before.equals(held.batch()), "I1: two chosen: %s", held);
    }
  }

  // ---------------------------------------------------------------- states

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    Invariant.check(batch.equals(chosen.get(slot)), "I6: %s applied %s", at.self(), slot);
    epochs.applied(slot, batch).ifPresent(next -> forgetVoid(slot));
    hadLeases |= batch.endsEpoch() && Epoch.decode(batch.commands()).leases();
    boolean logged = at.disk().applied(slot, 0).equals(List.of(batch));
    Invariant.check(logged, "I6: the log of %s has another batch in slot %s", at.self(), slot);
    // Only some replicas collect the notifications of a command.
    List<CommandResult> common =
        results.stream().map(each -> each.with(each.clearings(), List.of())).toList();
    List<CommandResult> before = answers.putIfAbsent(slot, common);
    Invariant.check(
        before == null || before.equals(common), "I7: %s answers slot %s so", at.self(), slot);
    checkOrder(at, slot);
    checkState(at);
  }

  /** The epoch has ended with this slot. */
  private void forgetVoid(long last) {
    chosen.tailMap(last, false).clear();
    chosenPrefix = Math.min(chosenPrefix, last);
    chosenAtRead.replaceAll((read, slot) -> Math.min(slot, last));
  }

  private void checkOrder(SimulatedReplica at, long slot) {
    long before = applied.getOrDefault(at.self(), 0L);
    Invariant.check(slot > before, "I6: %s applied %s after %s", at.self(), slot, before);
    applied.put(at.self(), slot);
  }

  @Override
  public void installed(SimulatedReplica at, long before) {
    checkOrder(at, at.state().applied());
    recounts(at);
  }

  @Override
  public void processStarted(SimulatedReplica at) {
    applied.put(at.self(), at.state().applied());
    long truncated = at.disk().truncated();
    Invariant.check(
        truncated <= at.state().applied(),
        "I8: %s begins with slot %s, and has truncated %s",
        at.self(),
        at.state().applied(),
        truncated);
    Invariant.check(
        at.disk().applied() == at.state().applied(),
        "I8: %s begins with slot %s, and its log has applied %s",
        at.self(),
        at.state().applied(),
        at.disk().applied());
    recounts(at);
  }

  /** Checks the summary of the state against its records, and against the other replicas. */
  public void recounts(SimulatedReplica at) {
    StateSummary summary = at.state().summary();
    StateSummary counted = at.state().recount();
    Invariant.check(
        counted.equals(summary), "I7: %s holds %s and says %s", at.self(), counted, summary);
    checkState(at);
  }

  private void checkState(SimulatedReplica at) {
    StateSummary summary = at.state().summary();
    StateSummary before = summaries.putIfAbsent(summary.applied(), summary);
    Invariant.check(
        before == null || before.equals(summary),
        "I7: %s at slot %s",
        at.self(),
        summary.applied());
  }
}
