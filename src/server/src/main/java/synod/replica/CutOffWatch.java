package synod.replica;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.diagnostics.Contact;
import synod.diagnostics.StatusBoard;
import synod.diagnostics.Subscription;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.replica.peers.Isolation;

/** Tells the log and the server when this replica is {@linkplain Isolation cut off}. */
final class CutOffWatch {
  private static final Logger LOG = LoggerFactory.getLogger(CutOffWatch.class);

  private final Isolation isolation;
  private final List<Runnable> followers = new CopyOnWriteArrayList<>();
  private Contact last = Contact.IN_TOUCH;

  private record Peers(ReplicaParts parts, StatusBoard board, MessageRouter router)
      implements Isolation.View {
    @Override
    public Members voters() {
      return parts.membership().gate().voters();
    }

    @Override
    public Optional<ReplicaId> leader() {
      return board.leader();
    }

    @Override
    public boolean reaches(ReplicaId replica) {
      return board.reaches(replica)
          || router.busyReplicas().isInGracePeriod(replica)
          || router.hasAnsweredWithin(replica, parts.settings().liveness().suspect());
    }

    /** A replica that is no member, or is diverged, hears nobody, and tells its clients why. */
    @Override
    public boolean hasEnded(ReplicaId replica) {
      return router.hasEnded(replica)
          || !parts.membership().isMember()
          || parts.checks().isDiverged();
    }
  }

  CutOffWatch(ReplicaParts parts, StatusBoard board, MessageRouter router) {
    var peers = new Peers(parts, board, router);
    this.isolation = new Isolation(parts.self(), peers, parts.settings().liveness().suspect());
  }

  Contact contact() {
    return isolation.contact();
  }

  boolean lacksQuorum() {
    return isolation.lacksQuorum();
  }

  void healed() {
    isolation.restart();
  }

  Subscription follow(Runnable follower) {
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  /** Runs with each tick. {@code now}: in ms. */
  void check(long now) {
    isolation.check(now);
    Contact before = last;
    last = contact();
    if (last == before) {
      return;
    }
    followers.forEach(Runnable::run);
    if (last == Contact.CUT_OFF) {
      LOG.warn("is cut off, and closes the connections of clients so that they use other replicas");
    } else if (before == Contact.CUT_OFF) {
      LOG.info("keeps its clients again");
    }
  }
}
