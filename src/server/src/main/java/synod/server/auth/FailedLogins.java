package synod.server.auth;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.base.UserText;
import synod.transport.Clock;

/**
 * Counts the wrong guesses of each origin, and makes the next ones wait. The pause begins at 25 ms,
 * doubles with each wrong password up to 5 s, and ends with a successful log-in.
 */
final class FailedLogins {
  private static final Logger LOG = LoggerFactory.getLogger(FailedLogins.class);

  /** Beyond it, the origin with the oldest failure is forgotten. */
  static final int MAX_ORIGINS = 1000;

  private static final int MAX_SHOWN_BYTES = 128;

  private static final long FIRST_DELAY_MS = 25;
  private static final long MAX_DELAY_MS = 5000;
  private static final int MAX_DOUBLINGS = 16;

  /** An origin is forgotten after this time without a failure. */
  private static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Log-ins that would have to wait longer are refused. */
  static final long MAX_WAIT_MS = 30_000;

  /**
   * One address that tries to log in as one user. Its neighbours and other users are not slowed.
   */
  record Origin(String host, String user) {}

  /** The failures of one origin, the time of the last one, and that of the next check. */
  private record Failures(int count, long lastAt, long nextAt) {
    long delayMs() {
      return Math.min(MAX_DELAY_MS, FIRST_DELAY_MS << Math.min(count - 1, MAX_DOUBLINGS));
    }

    long waitMs(long now) {
      long pauseBegins = Math.max(lastAt - now, nextAt - now);
      return Math.max(0, TimeUnit.NANOSECONDS.toMillis(pauseBegins) + delayMs());
    }
  }

  private final Map<Origin, Failures> failed = new LinkedHashMap<>();

  /** How many guesses of an origin are being checked. */
  private final Map<Origin, Integer> checked = new HashMap<>();

  private final Clock clock;
  private long loggedAt;
  private long notLogged;

  FailedLogins(Clock clock) {
    this.clock = clock;
    this.loggedAt = clock.now() - LOG_NANOS;
  }

  private Optional<Failures> find(Origin origin, long now) {
    return Optional.ofNullable(failed.get(origin))
        .filter(failures -> now - failures.lastAt() < MEMORY_NANOS);
  }

  /**
   * How many ms a guess of this origin has to wait. A pause separates it from the last failure and
   * from the guesses that wait already. The pause is twice as long after each failure.
   */
  long waitMs(Origin origin) {
    long now = clock.now();
    return find(origin, now).map(failures -> failures.waitMs(now)).orElse(0L);
  }

  /**
   * Like {@link #waitMs}, and queues later guesses behind this one, unless it would wait too long.
   */
  long reserve(Origin origin) {
    long now = clock.now();
    Optional<Failures> found = find(origin, now);
    if (found.isEmpty()) {
      return 0;
    }
    Failures failures = found.get();
    long waitMs = failures.waitMs(now);
    if (waitMs <= MAX_WAIT_MS) {
      long nextAt = now + TimeUnit.MILLISECONDS.toNanos(waitMs);
      failed.put(origin, new Failures(failures.count(), failures.lastAt(), nextAt));
    }
    return waitMs;
  }

  /**
   * Whether a password that was right before may be compared at once. If that were always allowed,
   * an attacker could recognise the password by the latency of the reply, and try thousands a
   * second.
   */
  boolean isTrusted(Origin origin) {
    return !checked.containsKey(origin) && find(origin, clock.now()).isEmpty();
  }

  void begin(Origin origin) {
    checked.merge(origin, 1, Integer::sum);
  }

  void end(Origin origin, boolean succeeded) {
    checked.computeIfPresent(origin, (same, count) -> count == 1 ? null : count - 1);
    if (succeeded) {
      failed.remove(origin);
    } else {
      add(origin);
    }
  }

  private void add(Origin origin) {
    long now = clock.now();
    Failures before = find(origin, now).orElse(new Failures(0, now, now));
    failed.remove(origin);
    failed.put(origin, new Failures(before.count() + 1, now, before.nextAt()));
    if (failed.size() > MAX_ORIGINS) {
      failed.remove(failed.keySet().iterator().next());
    }
  }

  /** A client has failed to log in, perhaps with a guess that has been counted before. */
  void log(Origin origin) {
    long now = clock.now();
    notLogged++;
    if (now - loggedAt >= LOG_NANOS) {
      LOG.warn(
          "a log-in as '{}' from {} failed; failures since the last such line: {}",
          UserText.inLine(UserText.start(Bytes.utf8(origin.user()), MAX_SHOWN_BYTES)),
          origin.host(),
          notLogged);
      loggedAt = now;
      notLogged = 0;
    }
  }
}
