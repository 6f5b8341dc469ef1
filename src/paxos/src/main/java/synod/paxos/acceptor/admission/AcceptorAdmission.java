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
 * Finds out whether this replica's disk holds everything that its acceptor has ever said: before
 * the acceptor votes, and as long as it votes. Disks are wiped, and old copies of them are put
 * back.
 *
 * <p>An <em>incarnation</em> is one process of a replica on one data directory ({@link
 * Incarnation}). A replica has <em>met</em> an incarnation of another one when it has written to
 * its disk that this incarnation may vote. Of n replicas, an acceptor votes only after {@code n /
 * 2} others have met its incarnation.
 *
 * <ol>
 *   <li>A new disk may go on as one that returns when {@code n - n / 2} others have never met its
 *       replica. It gives the rest of them time to object, and waits while one does.
 *   <li>A disk that returns votes at once when {@code n - n / 2} others vouch for it ({@link
 *       Message.Opinion}). Each such set meets each set of {@code n / 2}, so one of them would know
 *       of a later incarnation. It also votes at once when all others trust it.
 *   <li>When only {@code n / 2} others trust it, nothing is proven. It then votes only after it has
 *       asked {@link #TIMEOUT} times without an objection. A doubt restarts the count.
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
 * <p><b>Limits.</b> An old copy votes if all replicas that know better stay out of reach for the
 * whole patience. It stops when the first of them answers. A ballot that was elected with its
 * promise meanwhile may have proposed another batch in a slot that was already chosen, and this
 * cannot be repaired. With five replicas this takes three losses: the disk, and both others that
 * have met its last incarnation. A copy that was taken while a process ran on the disk is not
 * recognised either, if it is put back before a later incarnation was met. Two processes of one
 * replica must never run at the same time.
 */
final class AcceptorAdmission {
  /** So many times a disk asks, and waits, before it votes without the missing answers. */
  static final int TIMEOUT = 8;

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
  private int patience;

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
    conclude(kind, patience == 0, out);
    patience = Math.max(0, patience - 1);
  }

  /** A disk that was just found to be new has waited already. */
  private void begin(Kind kind, Outbox out) {
    boolean wasFresh = askedAs.equals(Optional.of(Kind.FRESH)) && kind == Kind.RETURNING;
    patience = wasFresh ? patience : TIMEOUT;
    askedAs = Optional.of(kind);
    if (journal.diskStatus().isBounded()) {
      out.forgetMet();
    }
  }

  /**
   * A replica that votes goes on asking until all others have met its incarnation, or one objects.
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

  /** Whether a replica with that opinion need not be asked again by a disk of this status. */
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
      case DOUBTS -> patience = TIMEOUT;
      case ABSTAINS, TRUSTS, VOUCHES -> conclude(kind, false, out);
    }
  }

  /**
   * A new disk that has learned nothing stays new, and asks on. The replica that objects may be the
   * one with the wrong disk, left over from another cluster.
   */
  private void objected(Kind kind, Outbox out) {
    if (kind != Kind.FRESH || journal.applied() > 0) {
      stand(Kind.QUARANTINED, out);
    }
  }

  private void conclude(Kind kind, boolean patient, Outbox out) {
    int replicas = settings.replicas().size();
    int half = replicas / 2;
    long vouching = opinions.values().stream().filter(Opinion.VOUCHES::equals).count();
    long trusting = opinions.values().stream().filter(AcceptorAdmission::isTrust).count();
    boolean all = trusting >= replicas - 1;
    if (kind == Kind.FRESH) {
      boolean isOpposed = opinions.containsValue(Opinion.OBJECTS);
      if (all || (patient && !isOpposed && trusting >= replicas - half)) {
        stand(Kind.RETURNING, out);
      }
    } else if (kind != Kind.VOTING && kind != Kind.QUARANTINED) {
      boolean proven = all || vouching >= replicas - half;
      if (proven || (patient && trusting >= half)) {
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
   * A new disk is remembered only when it asks again as one that returns, since it may not be new
   * after all. A replica that votes tells its own incarnation to one that may not know it, or may
   * have forgotten it.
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
   * A replica vouches only if it remembers an earlier incarnation. While a whole cluster starts, no
   * replica votes yet, so disks that return trust each other.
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
   * A disk is not new if any replica has ever met its replica. If a disk that returns is
   * distrusted, the old copy may be on either side, unless this replica votes.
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
