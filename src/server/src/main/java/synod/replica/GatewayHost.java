package synod.replica;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import synod.gateway.Gateway;
import synod.gateway.MemberView;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Verdict;
import synod.paxos.flow.LinkView;
import synod.paxos.proposer.BusyReplicas;

/**
 * Gives the gateway access to its replica's state, such as the membership, the read lease and
 * memory pressure.
 */
final class GatewayHost implements MemberView, Gateway.Host {

  private final ReplicaParts parts;
  private final MessageRouter router;

  GatewayHost(ReplicaParts parts, MessageRouter router) {
    this.parts = parts;
    this.router = router;
  }

  @Override
  public BusyReplicas busyReplicas() {
    return router.busyReplicas();
  }

  @Override
  public LinkView links() {
    return router.flow();
  }

  @Override
  public void resetLink(ReplicaId peer) {
    router.resetLink(peer);
  }

  @Override
  public void givesUpTimedOut() {
    parts.writes().countLoss();
  }

  @Override
  public OptionalLong timeUnderLease() {
    return parts.lease().allowsRead()
        ? OptionalLong.of(parts.storage().clock().time())
        : OptionalLong.empty();
  }

  @Override
  public boolean isShortOfMemoryForAnswers() {
    return parts.accounts().isShortOfMemoryForAnswers();
  }

  @Override
  public boolean isWakingUp() {
    return parts.isWakingUp();
  }

  @Override
  public boolean hasServedLevel() {
    return parts.hasServedLevel();
  }

  @Override
  public Epoch epoch() {
    return parts.membership().epoch();
  }

  @Override
  public int level() {
    return parts.storage().machine().level();
  }

  @Override
  public Verdict compared(ReplicaId replica) {
    return parts.checks().verdict(replica);
  }

  @Override
  public Optional<Incarnation> met(ReplicaId replica) {
    return parts.storage().journal().met(replica);
  }

  @Override
  public List<Epoch.Address> announced(ReplicaId replica) {
    return parts.membership().announced(replica);
  }

  @Override
  public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
    parts.membership().askAt(addresses);
  }
}
