package synod.server.call;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.config.LiveSettings;
import synod.paxos.ReplicaId;
import synod.transport.Clock;

/** The open connections of a server, and their limits. */
public final class Connections {
  private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

  /** Warnings about HTTP appear at most this often. */
  private static final long HTTP_WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The last digits of an id name the replica, whose own id is 1,000 at most. */
  private static final int REPLICAS = 10_000;

  private final ServerStats stats;
  private final Clock clock;
  private final Map<Long, Connection> open = new LinkedHashMap<>();
  private long lastId;
  private long lastHttpWarning;

  /** Whether the log says that the server refuses new clients. */
  private boolean refusalLogged;

  private int max;
  private Duration idleLimit;

  public Connections(
      ReplicaId replica, ServerSettings.Limits limits, ServerStats stats, Clock clock) {
    this.lastId = replica.number();
    this.clock = clock;
    this.lastHttpWarning = clock.now() - 2 * HTTP_WARNING_NANOS;
    this.max = limits.maxConnections();
    this.idleLimit = limits.idleLimit();
    this.stats = stats;
  }

  public int max() {
    return max;
  }

  /** The idle timeout; zero for none. */
  public Duration idleLimit() {
    return idleLimit;
  }

  /** Applies new limits. Connections beyond the new maximum stay open. */
  public void apply(LiveSettings settings) {
    max = settings.maxConnections();
    idleLimit = settings.idleTimeout();
  }

  /** Ids increase, and are unique across replicas: a program may be connected to several. */
  public long nextId() {
    lastId += REPLICAS;
    return lastId;
  }

  /** The other replica that could have given this id. */
  public Optional<ReplicaId> otherReplicaOf(long id) {
    int number = (int) (id % REPLICAS);
    return id > REPLICAS && number != lastId % REPLICAS
        ? Optional.of(new ReplicaId(number))
        : Optional.empty();
  }

  public Optional<Connection> find(long id) {
    return Optional.ofNullable(open.get(id));
  }

  /** A copy, so the caller may close connections. */
  public Collection<Connection> all() {
    return List.copyOf(open.values());
  }

  /** The connections that lists and counts show. Closing ones are omitted, as after QUIT. */
  public Stream<Connection> present() {
    return all().stream().filter(connection -> !connection.isClosing());
  }

  /** Adds a connection, or returns false if there are too many. */
  public boolean add(Connection connection) {
    if (open.size() < max) {
      open.put(connection.client().id(), connection);
      stats.connections.increment();
      return true;
    }
    stats.rejectedConnections.increment();
    if (!refusalLogged) {
      refusalLogged = true;
      LOG.warn("refuses new clients: {} are connected, the most allowed", max);
    }
    return false;
  }

  public void remove(Connection connection) {
    open.remove(connection.client().id());
    if (refusalLogged && isBelowLimit()) {
      refusalLogged = false;
      LOG.info(
          "accepts new clients again: {} were refused since the start", stats.rejectedConnections);
    }
  }

  /** A tenth must be free: at the limit itself, each client that reconnects would log two lines. */
  private boolean isBelowLimit() {
    return open.size() <= max - (max + 9) / 10;
  }

  public void warnOfHttp(Client client) {
    long now = clock.now();
    if (now - lastHttpWarning > HTTP_WARNING_NANOS) {
      lastHttpWarning = now;
      LOG.warn(
          "{} speaks HTTP to this port; the server has executed none of its requests. If the client"
              + " is a browser, a web page may be trying to reach the store: do not let browsers"
              + " connect here",
          client.address());
    }
  }
}
