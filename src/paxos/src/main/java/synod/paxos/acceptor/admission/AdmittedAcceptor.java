package synod.paxos.acceptor.admission;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.JournalView;
import synod.paxos.Lease;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.acceptor.Acceptor;

/**
 * An acceptor that votes only while its disk is known to hold every vote that it has ever sent.
 * {@link AcceptorAdmission} finds that out.
 *
 * <p>Until then it answers no proposer, and only tells its own learner and elector about the
 * leader.
 *
 * <p>{@link EpochEntry} decides about the first answers of an {@link Epoch}. A replica that is not
 * a voter there never answers.
 *
 * <p>If the disk turns out to be an old copy after all, the acceptor withdraws from two ballots:
 * the last one that it has promised, and its own replica's. A leader at one of them may not know of
 * slots that were chosen, and has to prepare again.
 */
public final class AdmittedAcceptor implements Role<Message.ToAcceptor> {
  private final JournalView journal;
  private final Acceptor acceptor;
  private final AcceptorAdmission admission;
  private final Optional<EpochEntry> entry;
  private final int level;
  private boolean mayVote = true;
  private boolean voting;

  /**
   * The last prepare that arrived while the acceptor could not vote. It is answered when voting
   * begins.
   */
  private Optional<Envelope<Message.ToAcceptor>> early = Optional.empty();

  /**
   * What an acceptor is configured with.
   *
   * @param replicas all replicas, this one too
   * @param askMs a replica that does not answer is asked again after this time
   * @param epoch the epoch in which it answers; empty for the first one, in which all replicas vote
   * @param level the highest {@link Level} that this version knows
   */
  public record Settings(
      List<ReplicaId> replicas, Quorums quorums, long askMs, Optional<Epoch> epoch, int level) {
    public Settings {
      replicas = List.copyOf(replicas);
    }

    /** Creates the settings for the first epoch. */
    public Settings(List<ReplicaId> replicas, Quorums quorums, long askMs) {
      this(replicas, quorums, askMs, Optional.empty(), Level.NEWEST);
    }
  }

  /** Creates an acceptor for an epoch without leases. */
  public AdmittedAcceptor(JournalView journal, Settings settings) {
    this(journal, settings, Lease.Grantor.NONE);
  }

  public AdmittedAcceptor(JournalView journal, Settings settings, Lease.Grantor leases) {
    this.journal = journal;
    this.acceptor = new Acceptor(journal, leases);
    this.admission = new AcceptorAdmission(journal, settings);
    this.level = settings.level();
    this.entry = settings.epoch().map(epoch -> new EpochEntry(journal, epoch));
    this.voting = journal.diskStatus().is(DiskStatus.Kind.VOTING);
  }

  @Override
  public void start(long now, Outbox out) {
    acceptor.start(now, out);
    DiskStatus before = journal.diskStatus();
    entry.ifPresent(epoch -> mayVote = epoch.enter(out));
    voting = mayVote && journal.diskStatus().is(DiskStatus.Kind.VOTING);
    boolean isQuarantined = journal.diskStatus().is(DiskStatus.Kind.QUARANTINED);
    if (!mayVote && !isQuarantined) {
      out.emit(new Event.Listens());
    } else if (journal.diskStatus().equals(before)) {
      out.emit(new Event.Stands(before));
    }
    out.sendSelf(new Message.Voting(voting));
    if (mayVote) {
      admission.tick(now, out);
    }
    followStatus(out);
  }

  @Override
  public void receive(Envelope<Message.ToAcceptor> envelope, Outbox out) {
    if (voting) {
      acceptor.receive(envelope, out);
    } else {
      listen(envelope, out);
    }
    admit(envelope.from(), envelope.message(), out);
  }

  private void listen(Envelope<Message.ToAcceptor> envelope, Outbox out) {
    Message.ToAcceptor message = envelope.message();
    acceptor.listen(envelope, out);
    switch (message) {
      case Message.Prepare _ -> early = Optional.of(envelope);
      case Message.Accept accept -> withdraw(accept.ballot(), out);
      case Message.Confirm confirm -> withdraw(confirm.ballot(), out);
      case Message.AskVotes ask -> withdraw(ask.ballot(), out);
      default -> {}
    }
  }

  private void admit(ReplicaId from, Message.ToAcceptor message, Outbox out) {
    if (message instanceof Message.AskDisk ask) {
      out.send(
          from,
          new Message.DiskIs(ask.question(), journal.incarnation(), journal.applied(), level));
    } else if (message instanceof Message.Hello hello) {
      admission.hello(from, hello, out);
    } else if (message instanceof Message.Met met) {
      admission.met(from, met, out);
      followStatus(out);
    }
  }

  @Override
  public void tick(long now, Outbox out) {
    if (mayVote) {
      admission.tick(now, out);
    }
    followStatus(out);
    if (!voting) {
      out.sendSelf(new Message.Voting(false));
      requestSlot(out);
    }
    acceptor.tick(now, out);
  }

  /** Starts or stops voting when the status of the disk has changed. */
  private void followStatus(Outbox out) {
    boolean now = mayVote && journal.diskStatus().is(DiskStatus.Kind.VOTING);
    if (now && !voting) {
      voting = true;
      acceptor.resume();
      out.sendSelf(new Message.Voting(true));
      early.ifPresent(prepare -> acceptor.receive(prepare, out));
      early = Optional.empty();
    } else if (!now && voting) {
      voting = false;
      acceptor.suspend();
      out.retractAnswers();
      out.sendSelf(new Message.Voting(false));
      withdraw(acceptor.prepared(), out);
      Ballot own = journal.ownBallot();
      if (!own.equals(acceptor.prepared())) {
        out.sendSelf(new Message.Rejected(own, own));
      }
    }
  }

  /**
   * Withdraws the promise for this ballot. This is repeated for each message of the ballot, because
   * the rejection may be lost.
   */
  private void withdraw(Ballot ballot, Outbox out) {
    if (ballot.equals(acceptor.prepared()) && !ballot.equals(Ballot.NONE)) {
      out.send(ballot.replica(), new Message.Rejected(ballot, ballot));
    }
  }

  /**
   * Asks the leader for another slot while the disk is under repair. The disk votes again only
   * after a certain slot, and an idle leader would be slow to reach it.
   */
  private void requestSlot(Outbox out) {
    boolean waits = journal.diskStatus().isBounded();
    Ballot leader = acceptor.heard();
    if (waits && acceptor.applied() < journal.diskStatus().slot() && !leader.equals(Ballot.NONE)) {
      out.send(leader.replica(), new Message.Submit(Bytes.EMPTY));
    }
  }
}
