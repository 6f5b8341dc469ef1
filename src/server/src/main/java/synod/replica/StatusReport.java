package synod.replica;

import java.util.List;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.diagnostics.StatusBoard;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.store.tables.StateSummary;

/**
 * Gathers the {@link Status} of a replica from the state, the log and the diagnostics. It asks no
 * role, so one that hangs does not delay it.
 */
final class StatusReport {
  private final ReplicaParts parts;
  private final StatusBoard board;
  private final MessageRouter router;
  private final ReplicaHealth health;
  private final long startedAt;

  StatusReport(ReplicaParts parts, StatusBoard board, MessageRouter router, ReplicaHealth health) {
    this.parts = parts;
    this.board = board;
    this.router = router;
    this.health = health;
    this.startedAt = parts.loop().nowMs();
  }

  Status now() {
    StateSummary state = parts.storage().machine().summary();
    return new Status(
        parts.self(),
        board.leader(),
        board.ballot(),
        roles(),
        board.promised(),
        Math.max(board.chosen(), state.applied()),
        state.applied(),
        board.openSlots(),
        state.chain(),
        state.keys(),
        state.wholeDigest(),
        parts.settings().replicas().stream().map(this::peer).toList(),
        parts.storage().incarnation(),
        parts.loop().nowMs() - startedAt,
        board.commands(),
        parts.settings().quorums(),
        router.cutPeers(),
        board.clock(),
        parts.checks().clockRate(),
        health.resources(),
        router.refusedPeers(),
        parts.checks().status());
  }

  /**
   * Returns the status of the roles. It marks the acceptor of a diverged replica, because that role
   * does not know that its messages are filtered out.
   */
  private List<Status.Role> roles() {
    return board.roles().stream()
        .map(role ->
            role.name() == RoleName.ACCEPTOR && parts.checks().isDiverged()
                ? new Status.Role(role.name(), "diverged", role.restarts())
                : role)
        .toList();
  }

  private Status.Peer peer(Settings.Member member) {
    ReplicaId id = member.id();
    Epoch.Announced at =
        parts
            .membership()
            .epoch()
            .member(id)
            .map(parts.membership().configured()::announced)
            .orElse(member.announced());
    return new Status.Peer(
        id,
        at.host(),
        at.clientPort(),
        board.reaches(id),
        board.member(id),
        board.reaches(id) && router.blocksToken(id));
  }
}
