package synod.server.call;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.transport.Clock;

/**
 * Counts and logs each time that the server drops a client's requests or closes its connection to
 * protect the store. Without a fault, and within the limits, all counts stay 0. A client that
 * leaves while it is blocked counts as a fault.
 */
public final class Guards {
  private static final Logger LOG = LoggerFactory.getLogger(Guards.class);

  /** A fault hits thousands of clients at once, so each guard logs at most this often. */
  private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Each has a field in {@code INFO}. */
  public enum Guard {
    PAUSE("dropped the writes of a client that had closed during a pause of this replica"),
    CUT_OFF("sent a client away, since this replica is cut off"),
    OUTAGE("dropped the requests of a client that had closed, since its last one had failed"),
    BLOCKED("dropped the requests of a client that had closed while it was blocked"),
    HANDSHAKE("dropped the input of a client that had reset its connection in the TLS handshake"),
    TLS_QUEUE("dropped a TLS handshake that had waited until its client left, or for too long"),
    OVERLOAD("dropped the requests of a client that had closed while this replica was overloaded"),
    SCRIPT("dropped the long script of a client that had closed"),
    RIGHTS("closed a connection, since its user is gone or has lost a right that it used"),
    SUBSCRIBER("closed the connection of a subscriber that would have missed messages"),
    IDLE("closed a connection after the idle timeout"),
    LOGIN("closed a connection that has not logged in");

    private final String text;

    Guard(String text) {
      this.text = text;
    }

    String field() {
      return "guard_" + name().toLowerCase(Locale.ROOT);
    }
  }

  private final Clock clock;
  private final Map<Guard, Long> counts = new EnumMap<>(Guard.class);
  private final Map<Guard, Long> loggedAt = new EnumMap<>(Guard.class);

  Guards(Clock clock) {
    this.clock = clock;
  }

  public void record(Guard guard, Client client) {
    long count = counts.merge(guard, 1L, Long::sum);
    Long last = loggedAt.get(guard);
    if (last == null || clock.now() - last >= LOG_NANOS) {
      loggedAt.put(guard, clock.now());
      LOG.info("{}: {} ({} in INFO is now {})", guard.text, client.label(), guard.field(), count);
    }
  }

  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (Guard guard : Guard.values()) {
      fields.put(guard.field(), counts.getOrDefault(guard, 0L));
    }
    return fields;
  }

  void reset() {
    counts.clear();
  }
}
