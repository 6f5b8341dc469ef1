package synod.paxos.acceptor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Invariant;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.JournalView;
import synod.paxos.Lease;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;

/**
 * Promises ballots and accepts batches.
 *
 * <ol>
 *   <li>A promised ballot never falls, even across restarts (I3).
 *   <li>It accepts nothing below its promise. It answers such an accept with the promise, never
 *       with silence.
 *   <li>Its answers leave after its writes are on disk (I4, kept by {@link Outbox}).
 *   <li>Each promise tells up to which slot the log is truncated here (I8).
 *   <li>While a {@link Lease} binds it, it promises a higher ballot at once, so that the lease is
 *       not renewed. The answer waits until the lease is over.
 * </ol>
 *
 * <p>An acceptor whose disk may have lost earlier votes must not answer. It then gets its messages
 * through {@link #listen}.
 *
 * <p>In a server, {@code synod.replica.actors.RoleActor} runs this role, wrapped in {@code
 * AdmittedAcceptor}, as the Akka actor {@code /user/acceptor}. {@code Guardian} supervises it.
 *
 * <p>Source: Paxos Made Simple, 2.2 and 3.
 */
public final class Acceptor implements Role<Message.ToAcceptor> {
  /** Bytes of accepted batches in a page of a promise, unless a single one is larger. */
  static final int PAGE_BYTES = 128 * 1024;

  /** The largest window of a leader. It bounds the work for one request for votes. */
  private static final int MAX_VOTES = 128;

  private final JournalView journal;
  private final Lease.Grantor leases;
  private final OpenAccepts open = new OpenAccepts();
  private Ballot promised;
  private Ballot prepared = Ballot.NONE;
  private long applied;

  /** The highest ballot of a leader since the last report to the elector. */
  private Ballot heard = Ballot.NONE;

  /** The promise in the last report to the elector. */
  private Ballot reported = Ballot.NONE;

  /** The last prepare whose answer waits for the end of a lease. */
  private Optional<Message.Prepare> delayed = Optional.empty();

  /** Creates an acceptor for an epoch without leases. */
  public Acceptor(JournalView journal) {
    this(journal, Lease.Grantor.NONE);
  }

  public Acceptor(JournalView journal, Lease.Grantor leases) {
    this.journal = journal;
    this.leases = leases;
    this.promised = journal.promised();
  }

  @Override
  public void start(long now, Outbox out) {
    out.emit(new Event.Promised(promised));
  }

  @Override
  public void receive(Envelope<Message.ToAcceptor> envelope, Outbox out) {
    ReplicaId from = envelope.from();
    Message.ToAcceptor message = envelope.message();
    switch (message) {
      case Message.Accept accept -> accept(from, accept, out);
      case Message.Prepare prepare -> prepare(from, prepare, out);
      case Message.AskVotes ask -> vote(from, ask, out);
      case Message.Confirm confirm -> confirm(from, confirm, out);
      case Message.Release release -> {
        leases.release(release.ballot());
        answerDelayed(out);
      }
      case Message.GrantEnded _ -> answerDelayed(out);
      default -> relay(from, message, out);
    }
  }

  /** Handles the messages that need no vote. */
  private void relay(ReplicaId from, Message.ToAcceptor message, Outbox out) {
    if (message instanceof Message.AskGap ask) {
      out.sendSelf(new Message.GapAsked(from, ask.next(), ask.question()));
    } else if (message instanceof Message.Known known && known.chosen() > applied) {
      applied = known.chosen();
      open.forgetUpTo(applied);
    }
  }

  /** Tells the elector once a tick, and not once a message, that the leader is alive. */
  @Override
  public void tick(long now, Outbox out) {
    answerDelayed(out);
    if (!heard.equals(Ballot.NONE) || !reported.equals(promised)) {
      out.sendSelf(new Message.Heard(heard, promised));
      heard = Ballot.NONE;
      reported = promised;
    }
  }

  // ---------------------------------------------------------------- while it may not answer

  /**
   * Handles a message without voting or replying. Proposed batches still go to the local learner.
   */
  public void listen(Envelope<Message.ToAcceptor> envelope, Outbox out) {
    Message.ToAcceptor message = envelope.message();
    switch (message) {
      case Message.Accept accept -> passOn(accept, out);
      case Message.Confirm confirm -> hear(confirm.ballot());
      case Message.AskVotes ask -> hear(ask.ballot());
      default -> relay(envelope.from(), message, out);
    }
  }

  /** Drops a delayed promise and the held accepts, because the acceptor may no longer vote. */
  public void suspend() {
    open.clear();
    delayed = Optional.empty();
  }

  /** Reloads the promised ballot when voting resumes, because a repair may have replaced it. */
  public void resume() {
    promised = journal.promised();
  }

  /**
   * Returns the ballot of the last prepare that this acceptor has answered with a promise since its
   * start, or {@link Ballot#NONE}.
   */
  public Ballot prepared() {
    return prepared;
  }

  /** The highest ballot of a leader since the last tick, or {@link Ballot#NONE}. */
  public Ballot heard() {
    return heard;
  }

  /** The last slot that the learner is known to have applied. */
  public long applied() {
    return applied;
  }

  // ---------------------------------------------------------------- phase 1

  private void prepare(ReplicaId from, Message.Prepare prepare, Outbox out) {
    if (refused(prepare.ballot(), from, out)) {
      return;
    }
    promise(prepare.ballot(), out);
    long delayMs = leases.delayMs(prepare.ballot());
    if (delayMs > 0) {
      delayed = Optional.of(prepare);
      out.sendSelf(new Message.GrantEnded(delayMs));
      return;
    }
    delayed = Optional.empty();
    prepared = prepare.ballot();
    List<Acceptance> page = journal.accepted(prepare.from(), PAGE_BYTES);
    out.send(
        from,
        new Message.Promise(
            prepare.ballot(), prepare.from(), page, slotAfter(page), applied, journal.truncated()));
  }

  private void answerDelayed(Outbox out) {
    if (delayed.isPresent() && leases.delayMs(delayed.get().ballot()) == 0) {
      Message.Prepare prepare = delayed.get();
      delayed = Optional.empty();
      prepare(prepare.ballot().replica(), prepare, out);
    }
  }

  /** The first slot of the page after this one, or 0 if there is none. */
  private long slotAfter(List<Acceptance> page) {
    if (page.isEmpty()) {
      return 0;
    }
    long next = page.getLast().slot() + 1;
    return journal.accepted(next, 1).isEmpty() ? 0 : next;
  }

  private void promise(Ballot ballot, Outbox out) {
    if (!ballot.equals(promised)) {
      Invariant.check(ballot.isAbove(promised), "a promise never falls: %s, %s", promised, ballot);
      promised = ballot;
      out.promise(ballot);
      out.emit(new Event.Promised(ballot));
    }
    hear(ballot);
  }

  // ---------------------------------------------------------------- phase 2

  /**
   * Handles phase 2a. A truncated slot is chosen, so every ballot proposes the same batch in it. It
   * can be accepted without a write.
   */
  private void accept(ReplicaId from, Message.Accept accept, Outbox out) {
    Ballot ballot = accept.ballot();
    if (refused(ballot, from, out)) {
      return;
    }
    boolean isNew = open.hold(accept);
    if (!accept.requestsVote()) {
      passOn(accept, out);
      return;
    }
    promise(ballot, out);
    leases.grant(ballot);
    long slot = accept.slot();
    if (isNew && slot > journal.truncated()) {
      out.accept(new Acceptance(slot, ballot, accept.batch()));
    }
    out.emit(new Event.Accepted(ballot, slot));
    out.send(ballot.replica(), new Message.Accepted(ballot, slot));
    out.sendSelf(new Message.Journaled(ballot, slot, accept.batch(), accept.chosen()));
  }

  /** Accepts the batches that it holds for these slots, and names the slots that it lacks. */
  private void vote(ReplicaId from, Message.AskVotes ask, Outbox out) {
    if (refused(ask.ballot(), from, out)) {
      return;
    }
    hear(ask.ballot());
    List<Long> missing = new ArrayList<>();
    long count = Math.min(MAX_VOTES, ask.last() - ask.first() + 1);
    for (long slot = ask.first(); slot - ask.first() < count; slot++) {
      Optional<Message.Accept> held = open.request(ask.ballot(), slot);
      if (held.isPresent()) {
        accept(from, held.get(), out);
      } else {
        missing.add(slot);
      }
    }
    if (!missing.isEmpty()) {
      out.send(from, new Message.Missing(ask.ballot(), ask.question(), List.copyOf(missing)));
    }
  }

  /**
   * Forwards a batch to the local learner without accepting it. Other replicas form the quorum
   * ({@code QuorumSelector}).
   */
  private void passOn(Message.Accept accept, Outbox out) {
    hear(accept.ballot());
    out.sendSelf(
        new Message.Proposed(accept.ballot(), accept.slot(), accept.batch(), accept.chosen()));
  }

  /**
   * Confirms a leader's ballot for reads. A later leader needs the promises of a phase-1 quorum,
   * which intersects the phase-2 quorum that confirms here. So no later leader had its quorum when
   * the read began.
   */
  private void confirm(ReplicaId from, Message.Confirm confirm, Outbox out) {
    if (refused(confirm.ballot(), from, out)) {
      return;
    }
    hear(confirm.ballot());
    leases.grant(confirm.ballot());
    out.send(from, new Message.Confirmed(confirm.ballot(), confirm.number()));
  }

  // ---------------------------------------------------------------- both

  private boolean refused(Ballot ballot, ReplicaId from, Outbox out) {
    if (!ballot.isBelow(promised)) {
      return false;
    }
    out.emit(new Event.Rejected(ballot, promised));
    out.send(from, new Message.Rejected(ballot, promised));
    return true;
  }

  private void hear(Ballot leader) {
    if (leader.isAbove(heard)) {
      heard = leader;
    }
  }
}
