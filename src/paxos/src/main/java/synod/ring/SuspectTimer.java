package synod.ring;

import java.util.random.RandomGenerator;
import synod.paxos.Ballot;
import synod.paxos.ReplicaId;

/**
 * Measures how long no leader was heard, and tells when to start a token.
 *
 * <p>There are two thresholds. A replica <em>starts</em> a token when the whole timeout, with its
 * random part, has passed. It <em>agrees</em> in another replica's token when half of the fixed
 * part has passed. Otherwise the first replica to suspect a dead leader would always be alone.
 */
final class SuspectTimer {
  /** Failures are counted up to this number, at which the back-off has its greatest length. */
  private static final int MANY = 16;

  private static final ReplicaId NONE = Ballot.NONE.replica();

  private final ElectorSettings settings;
  private final RandomGenerator random;
  private long heardAt;
  private long trustedUntil;
  private long startAt;

  /** The time that the last announced winner has to take over, with its random part. */
  private long takeoverMs;

  private ReplicaId gone = NONE;
  private long goneUntil;
  private int failures;

  SuspectTimer(ElectorSettings settings, RandomGenerator random) {
    this.settings = settings;
    this.random = random;
  }

  /**
   * Starts the timer. A restarted elector waits one whole timeout before it starts a token. In the
   * tokens of other replicas, it reports at once that it suspects the leader.
   */
  void start(long now) {
    heardAt = now;
    trustedUntil = now;
    startAt = now + drawn(settings.detection().suspectMs());
  }

  void heard(ReplicaId leader, long now) {
    if (leader.equals(gone) && now < goneUntil) {
      return;
    }
    start(now);
    trustedUntil = now + settings.detection().suspectMs() / 2;
  }

  /**
   * Resets the back-off once a leader is established. The local candidate's prepares do not reset
   * it.
   */
  void settled() {
    failures = 0;
  }

  /**
   * Shortens the timeout, because the leader's process seems to have ended. The replicas start
   * tokens at staggered times, and {@code before} of them precede this one. Even the first waits
   * until all can have noticed. Late messages from that leader are ignored for a while.
   */
  void gone(ReplicaId leader, int before, long now) {
    trustedUntil = now;
    startAt = Math.min(startAt, now + (before + 1) * settings.lap().hopMs() / 2);
    gone = leader;
    goneUntil = now + settings.detection().suspectMs() / 2;
  }

  /** Postpones the next election, so that the announced winner has time to take over. */
  void announced(long now) {
    takeoverMs = settings.lap().takeoverMs() + random.nextLong(settings.detection().suspectMs());
    announcedAgain(now);
  }

  /** Gives the announced winner the same time once more. */
  void announcedAgain(long now) {
    trustedUntil = Math.max(trustedUntil, now + settings.lap().takeoverMs() / 2);
    startAt = Math.max(startAt, now + takeoverMs);
  }

  /** Counts a failed election, and postpones the next one by the back-off. */
  void failed(long now) {
    startAt = now + drawn(backoff());
    lost();
  }

  /** Counts a token that did not come back as a failure, without postponing the next one. */
  void lost() {
    failures = Math.min(failures + 1, MANY);
  }

  /**
   * Backs off after the local ballot has failed, but agrees at once with other replicas' suspicion.
   */
  void abandoned(long now) {
    failed(now);
    trustedUntil = now;
  }

  /**
   * Counts a failure and postpones the next election, so that a replica with a higher ballot has
   * time to take over.
   */
  void outbid(long now) {
    long wait = drawn(backoff());
    failed(now);
    trustedUntil = now + settings.detection().suspectMs() / 2;
    startAt = now + drawn(settings.detection().suspectMs()) + wait;
  }

  boolean isDue(long now) {
    return now >= startAt;
  }

  boolean agrees(long now) {
    return now >= trustedUntil;
  }

  long silence(long now) {
    return now - heardAt;
  }

  int failures() {
    return failures;
  }

  private long backoff() {
    return Math.min(settings.backoff().maxMs(), settings.backoff().minMs() << failures);
  }

  /** A random time between {@code base} and twice that. */
  private long drawn(long base) {
    return base + random.nextLong(base);
  }

  /**
   * Restarts the timer for a leader that is silent because it is busy, unless its process has
   * ended.
   */
  void excuse(ReplicaId leader, long now) {
    if (!leader.equals(gone) || heardAt >= goneUntil) {
      heard(leader, now);
    }
  }
}
