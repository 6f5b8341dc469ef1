package synod.server.scripts;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import synod.acl.User;
import synod.store.log.ScriptGrant;

/**
 * Grants of scripts that did less work in the log than in their trials.
 *
 * <p>Time passes during a trial. BullMQ's script returns at once if its job's lock has expired
 * meanwhile. If each retry had a new trial, each would lose its lock, and the backlog would never
 * drain. So the next attempt takes the unused grant, and skips the trial.
 *
 * <p>A grant stays until a run does all the measured work, so a smaller call of the same script
 * does not use it up. A run that exceeds the grant drops it too. An endless attempt therefore holds
 * up other clients once, and only as long as the run after the trial could have.
 */
final class UnusedGrants {
  static final int MAX_GRANTS = 64;
  static final Duration LIFETIME = Duration.ofHours(1);

  private final Map<Owner, Measured> oldestFirst = new LinkedHashMap<>();
  private final LongSupplier nanos;

  /** Omits the script's arguments, since a retry has a new lock token or timestamp. */
  record Owner(int scripts, Optional<User> user, int database) {}

  /** The grant from a trial that did {@code work}, and ended at {@code since} (nanoseconds). */
  record Measured(ScriptGrant grant, long work, long since) {}

  UnusedGrants(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** An owner keeps the larger of two grants. */
  void keep(Owner owner, Measured measured) {
    Measured last = oldestFirst.get(owner);
    if (last != null && isValid(last) && last.work() > measured.work()) {
      return;
    }
    oldestFirst.remove(owner);
    oldestFirst.put(owner, measured);
    if (oldestFirst.size() > MAX_GRANTS) {
      oldestFirst.remove(oldestFirst.keySet().iterator().next());
    }
  }

  Optional<Measured> take(Owner owner) {
    return Optional.ofNullable(oldestFirst.remove(owner)).filter(this::isValid);
  }

  private boolean isValid(Measured measured) {
    return nanos.getAsLong() - measured.since() < LIFETIME.toNanos();
  }
}
