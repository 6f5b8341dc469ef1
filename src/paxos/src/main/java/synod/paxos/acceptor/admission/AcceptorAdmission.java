package synod.paxos.acceptor.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import synod.paxos.DiskStatus;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Event;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Message.Opinion;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * Finds out whether this replica's disk holds every vote that its acceptor has ever sent: before
 * the acceptor votes, and as long as it votes. Disks are wiped, and old copies of them are put
 * back.
 *
 * <p>An <em>incarnation</em> is one process of a replica on one data directory ({@link
 * Incarnation}). A replica has <em>met</em> an incarnation of another one when it has written to
 * its disk that this incarnation may vote. Of n replicas, an acceptor votes only after {@code n /
 * 2} others have met its incarnation.
 *
 * <ol>
 *   <li>A new disk becomes {@code RETURNING} when {@code n - n / 2} others have never met its
 *       replica. It gives the rest of them time to object, and waits while one does.
 *   <li>A disk that returns votes at once when {@code n - n / 2} others vouch for it ({@link
 *       Message.Opinion}). Each such set intersects each set of {@code n / 2}, so one of them would
 *       know of a later incarnation. It also votes at once when all others trust it.
 *   <li>When only {@code n / 2} others trust it, nothing is proven. It then votes only after it has
 *       asked {@link #WAIT_ROUNDS} times without an objection. A doubt restarts the count.
 *   <li>A replica that votes still asks those that have not answered. An objection that arrives
 *       late puts it into quarantine.
 *   <li>A disk that has lost something forgets which incarnations it has met, since it may have
 *       lost the latest of them. It hears of them again from each replica that votes.
 *   <li>A replica in quarantine stays there until the next {@link synod.paxos.Epoch} lists its
 *       directory ({@link EpochEntry}): what the lost disk has said counts only in earlier epochs.
 * </ol>
 *
 * <p><b>No replica that has met an incarnation V trusts an incarnation L that does not know
 * everything that V has said.</b> The incarnations that a replica has met form a chain. Each one
 * follows the one before it, which means that it began on the disk that the earlier one had left
 * ({@link IncarnationHistory#follows}). So the last incarnation in the chain knows everything that
 * V has said, and L is trusted only if it follows that one.
 *
 * <p><b>A disk is trusted if no copy of it was put back.</b> All incarnations that others have met
 * were on this disk before, so they are in its history.
 *
 * <p><b>Limits.</b> An old copy votes if all replicas that have met a later incarnation stay out of
 * reach for the whole waiting period. It stops when the first of them answers. A ballot that was
 * elected with its promise meanwhile may have proposed another batch in a slot that was already
 * chosen, and this cannot be repaired. With five replicas this takes three losses: the disk, and
 * both others that have met its last incarnation. A copy that was taken while a process ran on the
 * disk is not recognised either, if it is put back before a later incarnation was met. Two
 * processes of one replica must never run at the same time.
 */
final class AcceptorAdmission {
  /** The number of request rounds after which an acceptor stops waiting for the missing answers. */
  static final int WAIT_ROUNDS = 8;

  private final JournalView journal;
  private final AdmittedAcceptor.Settings settings;
  private final TreeMap<ReplicaId, Opinion> opinions = new TreeMap<>();

  /**
   * The last incarnation of each replica that was reported as distrusted, so that each is reported
   * once.
   */
  private final TreeMap<ReplicaId, Incarnation> distrusted = new TreeMap<>();

  private Optional<Kind> askedAs = Optional.empty();
  private long askedAt;
  private int roundsLeft;

  AcceptorAdmission(JournalView journal, AdmittedAcceptor.Settings settings) {
    this.journal = journal;
    this.settings = settings;
  }

  // ---------------------------------------------------------------- asking

  /** Asks the other replicas from time to time, until they have all answered. */
  void tick(long now, Outbox out) {
    Kind kind = journal.diskStatus().kind();
    if (askedAs.equals(Optional.of(kind)) && now - askedAt < settings.askMs()) {
      return;
    }
    if (journal.diskStatus().isBounded() && journal.applied() < journal.diskStatus().slot()) {
      return;
    }
    if (!askedAs.equals(Optional.of(kind))) {
      begin(kind, out);
    }
    askedAt = now;
    ask(kind, out);
    conclude(kind, roundsLeft == 0, out);
    roundsLeft = Math.max(0, roundsLeft - 1);
  }

  /**
   * Starts asking with a new disk status. A disk that was just confirmed as new does not wait a
   * second time.
   */
  private void begin(Kind kind, Outbox out) {
    boolean wasFresh = askedAs.equals(Optional.of(Kind.FRESH)) && kind == Kind.RETURNING;
    roundsLeft = wasFresh ? roundsLeft : WAIT_ROUNDS;
    askedAs = Optional.of(kind);
    if (journal.diskStatus().isBounded()) {
      out.forgetMet();
    }
  }

  /**
   * Sends a hello to each peer whose opinion on this disk is still needed. A replica that votes
   * goes on asking until all others have met its incarnation, or one objects.
   */
  private void ask(Kind kind, Outbox out) {
    if (kind == Kind.QUARANTINED) {
      return;
    }
    for (ReplicaId replica : others(out.self())) {
      if (!isEnough(opinions.getOrDefault(replica, Opinion.ABSTAINS), kind)) {
        out.send(replica, new Message.Hello(journal.incarnations(), kind));
      }
    }
  }

  /**
   * Returns whether a peer's opinion is sufficient for a local disk with this status, so that the
   * peer need not be asked again.
   */
  private static boolean isEnough(Opinion opinion, Kind status) {
    boolean needsProof = status != Kind.FRESH && status != Kind.VOTING;
    return needsProof ? opinion == Opinion.VOUCHES : isTrust(opinion);
  }

  private static boolean isTrust(Opinion opinion) {
    return opinion == Opinion.VOUCHES || opinion == Opinion.TRUSTS;
  }

  private List<ReplicaId> others(ReplicaId self) {
    List<ReplicaId> others = new ArrayList<>(settings.replicas());
    others.remove(self);
    return others;
  }

  // ---------------------------------------------------------------- the answers of other replicas

  void met(ReplicaId from, Message.Met met, Outbox out) {
    Kind kind = journal.diskStatus().kind();
    boolean mine =
        met.incarnation().equals(journal.incarnation()) && askedAs.equals(Optional.of(kind));
    if (!mine || met.as() != kind) {
      return;
    }
    opinions.put(from, met.opinion());
    switch (met.opinion()) {
      case OBJECTS -> objected(kind, out);
      case DOUBTS -> roundsLeft = WAIT_ROUNDS;
      case ABSTAINS, TRUSTS, VOUCHES -> conclude(kind, false, out);
    }
  }

  /**
   * Quarantines the disk after an objection. A new disk that has applied nothing keeps asking
   * instead, because the objecting replica may itself have a disk from another cluster.
   */
  private void objected(Kind kind, Outbox out) {
    if (kind != Kind.FRESH || journal.applied() > 0) {
      stand(Kind.QUARANTINED, out);
    }
  }

  private void conclude(Kind kind, boolean hasWaited, Outbox out) {
    int replicas = settings.replicas().size();
    int half = replicas / 2;
    long vouching = opinions.values().stream().filter(Opinion.VOUCHES::equals).count();
    long trusting = opinions.values().stream().filter(AcceptorAdmission::isTrust).count();
    boolean all = trusting >= replicas - 1;
    if (kind == Kind.FRESH) {
      boolean isOpposed = opinions.containsValue(Opinion.OBJECTS);
      if (all || (hasWaited && !isOpposed && trusting >= replicas - half)) {
        stand(Kind.RETURNING, out);
      }
    } else if (kind != Kind.VOTING && kind != Kind.QUARANTINED) {
      boolean proven = all || vouching >= replicas - half;
      if (proven || (hasWaited && trusting >= half)) {
        out.setDiskStatus(DiskStatus.of(Kind.VOTING));
      }
    }
  }

  private void stand(Kind kind, Outbox out) {
    opinions.clear();
    out.setDiskStatus(DiskStatus.of(kind));
  }

  // ---------------------------------------------------------------- the questions of other
  // replicas

  /**
   * Answers a peer that asks whether its disk may vote. A disk that claims to be new is recorded
   * only when it asks again as {@code RETURNING}, because the claim may be false. A voting replica
   * also sends its own incarnation to a peer that may not know it.
   */
  void hello(ReplicaId from, Message.Hello hello, Outbox out) {
    Incarnation incarnation = hello.history().latest();
    Optional<Incarnation> met = journal.met(from);
    boolean forgot = hello.as() == Kind.REPAIRING;
    if (journal.diskStatus().is(Kind.VOTING) && (forgot || !met.equals(Optional.of(incarnation)))) {
      out.send(from, new Message.Hello(journal.incarnations(), Kind.VOTING));
    }
    boolean isNew = hello.as() == Kind.FRESH;
    boolean follows = isNew ? met.isEmpty() : met.map(hello.history()::follows).orElse(true);
    if (follows && !isNew) {
      meet(from, incarnation, out);
    } else if (!follows && !incarnation.equals(distrusted.put(from, incarnation))) {
      out.emit(new Event.Distrusted(from, incarnation, met.orElseThrow()));
    }
    boolean isKnown = met.filter(known -> !known.equals(incarnation)).isPresent();
    Opinion opinion = follows ? trust(hello.as(), isKnown) : distrust(hello.as());
    out.send(from, new Message.Met(incarnation, hello.as(), opinion));
  }

  /**
   * Returns the opinion on a disk without a known conflict. A replica vouches only if it remembers
   * an earlier incarnation. While a whole cluster starts, no replica votes yet, so returning disks
   * trust each other.
   */
  private Opinion trust(Kind as, boolean isKnown) {
    return switch (journal.diskStatus().kind()) {
      case VOTING -> isKnown ? Opinion.VOUCHES : Opinion.TRUSTS;
      case RETURNING -> Opinion.TRUSTS;
      case FRESH -> as == Kind.FRESH ? Opinion.TRUSTS : Opinion.ABSTAINS;
      case QUARANTINED, REPAIRING -> Opinion.ABSTAINS;
    };
  }

  /**
   * Returns the opinion on a disk that conflicts with the recorded incarnation. Any record refutes
   * a claim to be new. For a returning disk, either side may be the old copy, unless this replica
   * votes.
   */
  private Opinion distrust(Kind as) {
    return switch (journal.diskStatus().kind()) {
      case VOTING -> Opinion.OBJECTS;
      case RETURNING -> as == Kind.FRESH ? Opinion.OBJECTS : Opinion.DOUBTS;
      case FRESH, QUARANTINED, REPAIRING -> as == Kind.FRESH ? Opinion.OBJECTS : Opinion.ABSTAINS;
    };
  }

  private void meet(ReplicaId replica, Incarnation incarnation, Outbox out) {
    if (!journal.met(replica).equals(Optional.of(incarnation))) {
      out.meet(replica, incarnation);
    }
  }
}
