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
   * After so many failed rounds, peers are asked directly, and replicas that are behind may win.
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

  /** The highest ballot that the acceptor here has promised. */
  Ballot promised() {
    return promised;
  }

  /**
   * A damaged disk may have lost a change of the members, and kept the promise that it made after
   * it. No candidate of this epoch can go above that ballot, so no token may tell of it.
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

  /** A leader needs the acceptor of its own replica. */
  void voting(boolean may) {
    voting = may;
  }

  /** This replica reached no quorum: another one should try in this round. */
  void bar(long round) {
    barredRound = round;
  }

  /** Has the own proposer try to lead with a round above this one. */
  void stand(long above, long now, Outbox outbox) {
    List<ReplicaId> silent = peers.stream().filter(peer -> !reach.reaches(peer, now)).toList();
    leadership.stand(new Message.Lead(above, chosen, silent), now, outbox);
  }

  // ---------------------------------------------------------------- elections

  boolean hasFailedOften() {
    return timer.failures() >= MANY_FAILURES;
  }

  /** A replica that reaches no quorum could not lead, and does not ask. */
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
   * failure-detection time come first, and among them those that the token has not visited. Only so
   * does it get round a ring with gaps. Otherwise the order of the ring counts.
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
