package synod.ring;

import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Message.TokenEntry;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * What one incarnation of an elector knows: of the leader, of the other replicas, and of its own
 * replica, which it describes in a {@link TokenEntry}.
 */
final class ElectorState {
  /**
   * After this many failed rounds, peers are asked directly, and replicas that are behind may win.
   */
  private static final int MANY_FAILURES = 2;

  final ReplicaId self;
  final Ring ring;
  final List<ReplicaId> peers;
  final Leadership leadership;
  final SuspectTimer timer;
  final Reachability reach;
  final WallClocks clocks;
  final Rounds rounds = new Rounds();
  private final int epoch;
  private final long timeoutMs;

  private Ballot promised = Ballot.NONE;
  private long chosen;
  private boolean behind;
  private boolean voting = true;
  private long barredRound;

  ElectorState(Elector.Origin origin, Ring ring, ElectorSettings settings, RandomGenerator random) {
    this.self = origin.self();
    this.ring = ring;
    this.peers = ring.after(self);
    this.leadership = new Leadership(self, 2 * settings.backoff().maxMs());
    this.timer = new SuspectTimer(settings, random);
    this.reach = new Reachability(self, ring, settings.detection());
    this.clocks = new WallClocks(self, ring, origin.clock());
    this.timeoutMs = settings.lap().takeoverMs() / 2;
    this.epoch = origin.epoch();
    promised(origin.promised());
  }

  // ---------------------------------------------------------------- this replica

  /** The highest ballot that the local acceptor has promised. */
  Ballot promised() {
    return promised;
  }

  /**
   * Records a promise, unless it belongs to a later epoch. A damaged disk may have lost a
   * membership change but kept a promise made after it. No candidate of this epoch can exceed that
   * ballot, so tokens must not carry it.
   */
  void promised(Ballot ballot) {
    if (ballot.epoch() <= epoch && ballot.isAbove(promised)) {
      promised = ballot;
      rounds.heard(ballot);
    }
  }

  void progress(Message.Progress progress) {
    chosen = Math.max(chosen, progress.chosen());
    behind = progress.behind();
  }

  boolean isBehind() {
    return behind;
  }

  boolean isVoting() {
    return voting;
  }

  /** Records whether the local acceptor may vote. If it may not, this replica cannot be elected. */
  void voting(boolean may) {
    voting = may;
  }

  /** Makes this replica ineligible up to this round, because its proposer reached no quorum. */
  void bar(long round) {
    barredRound = round;
  }

  /** Asks the local proposer to lead with a round greater than {@code above}. */
  void stand(long above, long now, Outbox outbox) {
    List<ReplicaId> silent = peers.stream().filter(peer -> !reach.reaches(peer, now)).toList();
    leadership.stand(new Message.Lead(above, chosen, silent), now, outbox);
  }

  // ---------------------------------------------------------------- elections

  boolean hasFailedOften() {
    return timer.failures() >= MANY_FAILURES;
  }

  /**
   * Returns whether to poll the peers instead of sending a token. A replica that reaches no quorum
   * could not lead, so it does not poll.
   */
  boolean shouldAskDirectly(long now) {
    return hasFailedOften() && ring.canLead(reach.at(now));
  }

  /**
   * Describes this replica in a token. A replica that is behind lets others lead. But if elections
   * keep failing, perhaps all are behind, and phase 1 brings what is missing.
   *
   * @param forced an operator asked for the election, so every replica counts as a suspecter
   */
  TokenEntry entry(long round, boolean forced, long now) {
    boolean suspects = forced || timer.agrees(now);
    boolean answering = !leadership.isIgnored(timeoutMs, now);
    boolean current = hasFailedOften() || !behind;
    boolean eligible = round > barredRound && voting && answering && current;
    return new TokenEntry(self, suspects, promised, chosen, eligible, reach.at(now));
  }

  /**
   * The replicas that a token should try, in this order. Those that have answered within the
   * failure-detection time come first, and among them those that the token has not visited. That
   * lets it get round a ring with broken links. Otherwise the order of the ring counts.
   */
  List<ReplicaId> order(List<TokenEntry> path, long now) {
    List<ReplicaId> visited = Tokens.replicas(path);
    return peers.stream()
        .sorted(
            Comparator.comparing((ReplicaId replica) -> !reach.reaches(replica, now))
                .thenComparing(visited::contains))
        .toList();
  }
}
