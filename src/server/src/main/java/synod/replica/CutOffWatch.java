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

/**
 * Notifies the server when this replica is {@linkplain Isolation cut off}, and logs a warning. It
 * resets the links first. The server then sends its clients away, and their writes in the links
 * must not arrive after those that they make elsewhere.
 */
final class CutOffWatch {
  private static final Logger LOG = LoggerFactory.getLogger(CutOffWatch.class);

  private final Isolation isolation;
  private final Runnable resetLinks;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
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

    /**
     * Returns whether the peer's process counts as ended. A non-member or a diverged replica treats
     * all peers as ended, so it never counts as cut off. It keeps its clients, and tells them why
     * it does not serve.
     */
    @Override
    public boolean hasEnded(ReplicaId replica) {
      return router.hasEnded(replica)
          || !parts.membership().isMember()
          || parts.checks().isDiverged();
    }
  }

  CutOffWatch(ReplicaParts parts, StatusBoard board, MessageRouter router) {
    this.resetLinks = () -> parts.membership().others().forEach(router::resetLink);
    var peers = new Peers(parts, board, router);
    this.isolation = new Isolation(parts.self(), peers, parts.settings().liveness().suspect());
  }

  Contact contact() {
    return isolation.contact();
  }

  boolean lacksQuorum() {
    return isolation.lacksQuorum();
  }

  boolean tooManyHaveEnded() {
    return isolation.tooManyHaveEnded();
  }

  void healed() {
    isolation.restart();
  }

  Subscription follow(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** Updates the connectivity on each tick, and reports a change. {@code now} is in ms. */
  void check(long now) {
    isolation.check(now);
    Contact before = last;
    last = contact();
    if (last == before) {
      return;
    }
    if (last == Contact.CUT_OFF) {
      resetLinks.run();
    }
    listeners.forEach(Runnable::run);
    if (last == Contact.CUT_OFF) {
      LOG.warn("is cut off, and closes the connections of clients so that they use other replicas");
    } else if (before == Contact.CUT_OFF) {
      LOG.info("keeps its clients again");
    }
  }
}
