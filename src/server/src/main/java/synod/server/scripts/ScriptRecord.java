package synod.server.scripts;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import synod.acl.User;
import synod.store.log.ScriptGrant;

/** What this replica knows of one script, or of the scripts of one transaction. */
final class ScriptRecord {
  static final int MAX_GRANTS = 64;
  static final Duration GRANT_LIFETIME = Duration.ofHours(1);

  private Standing standing = Standing.UNKNOWN;
  private OptionalLong failedAt = OptionalLong.empty();
  private long maxSteps;
  private long lastSteps;

  /** The oldest comes first. */
  private final Map<Caller, Measured> unusedGrants = new LinkedHashMap<>();

  /** In the order in which waiting scripts are served. */
  enum Standing {
    /** Its last run has ended, and none has exceeded the full budget of a first attempt. */
    ORDINARY,
    UNKNOWN,
    /** A run has exceeded that budget. */
    LONG,
    /** Its last trial has failed, or was killed. */
    FAILED
  }

  /** Omits the script's arguments, since a retry has a new lock token or timestamp. */
  record Caller(Optional<User> user, int database) {}

  /** The grant from a trial that did {@code work}, and ended at {@code since} (nanoseconds). */
  record Measured(ScriptGrant grant, long work, long since) {
    private boolean isValidAt(long now) {
      return now - since < GRANT_LIFETIME.toNanos();
    }
  }

  // ---------------------------------------------------------------- runs

  /** A run has ended by itself. */
  void ended(long steps) {
    standing = isLong() ? Standing.LONG : Standing.ORDINARY;
    maxSteps = Math.max(maxSteps, steps);
    lastSteps = steps;
  }

  /** A run has exceeded the full budget, or only a small one. */
  void exceeded(boolean isFull) {
    if (!isLong()) {
      standing = isFull ? Standing.LONG : Standing.UNKNOWN;
    }
  }

  void failed(long now) {
    standing = Standing.FAILED;
    failedAt = OptionalLong.of(now);
    maxSteps = 0;
    lastSteps = 0;
  }

  Standing standing() {
    return standing;
  }

  boolean isLong() {
    return standing.compareTo(Standing.LONG) >= 0;
  }

  /** {@code time} is by the clock of the loop. */
  boolean hasFailedAfter(long time) {
    return failedAt.isPresent() && failedAt.getAsLong() - time > 0;
  }

  /** The steps of the longest run that has ended since the last failure, or 0. */
  long maxSteps() {
    return maxSteps;
  }

  /** The steps of the last run that has ended since the last failure, or 0. */
  long lastSteps() {
    return lastSteps;
  }

  // ---------------------------------------------------------------- unused grants

  /**
   * Keeps the grant of a run that did less work in the log than in its trial. A caller keeps the
   * larger of two grants.
   *
   * <p>Time passes during a trial. BullMQ's script returns at once if its job's lock has expired
   * meanwhile. If each retry had a new trial, each would lose its lock, and the backlog would never
   * drain. So the next attempt takes the unused grant, and skips the trial.
   *
   * <p>A grant stays until a run does all the measured work, so a smaller call of the same script
   * does not use it up. A run that exceeds the grant drops it too. An endless attempt therefore
   * holds up other clients once, and only as long as the run after the trial could have.
   */
  void keepGrant(Caller caller, Measured measured, long now) {
    Measured larger =
        takeGrant(caller, now).filter(last -> last.work() > measured.work()).orElse(measured);
    unusedGrants.put(caller, larger);
    if (unusedGrants.size() > MAX_GRANTS) {
      unusedGrants.remove(unusedGrants.keySet().iterator().next());
    }
  }

  Optional<Measured> takeGrant(Caller caller, long now) {
    return Optional.ofNullable(unusedGrants.remove(caller)).filter(kept -> kept.isValidAt(now));
  }

  boolean hasGrants() {
    return !unusedGrants.isEmpty();
  }
}
