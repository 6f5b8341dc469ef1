package synod.server.call;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.config.LiveSettings;
import synod.paxos.ReplicaId;
import synod.transport.Clock;

/** The open connections of a server, and their limits. */
public final class Connections {
  /** The error for a client beyond the limit. Libraries know it by this text. */
  public static final String FULL = "ERR max number of clients reached";

  private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

  /** Warnings about HTTP appear at most this often. */
  private static final long HTTP_WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The last digits of an id name the replica, whose own id is 1,000 at most. */
  private static final int REPLICAS = 10_000;

  private final ServerStats stats;
  private final Clock clock;
  private final Map<Long, Connection> open = new LinkedHashMap<>();
  private final Set<Connection> closing = new HashSet<>();
  private long lastId;
  private long lastHttpWarning;

  /** Whether the log says that the server refuses new clients. */
  private boolean refusalLogged;

  private int max;
  private Duration idleLimit;
  private Optional<Reserve> reserve = Optional.empty();

  /** The open connections that count against {@link #max}. The others are of the reserve. */
  private int ordinary;

  /** Takes the connections beyond the limit, and counts each as accepted or as refused. */
  public interface Reserve {
    /** {@code sendError} sends {@link #FULL} without a request. */
    void add(Connection connection, Runnable sendError);

    void remove(Connection connection);
  }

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
    return all().stream().filter(connection -> !connection.state().isClosing());
  }

  /** The number of {@link #present} connections. */
  public int presentCount() {
    return open.size() - closing.size();
  }

  /** The connection {@linkplain ConnectionState#isClosing is closing} from now on. */
  public void markClosing(Connection connection) {
    if (open.containsKey(connection.client().id())) {
      closing.add(connection);
    }
  }

  public void keepReserve(Reserve beyondLimit) {
    reserve = Optional.of(beyondLimit);
  }

  public int ordinary() {
    return ordinary;
  }

  /** How many further clients it would accept. */
  public int free() {
    return Math.max(0, max - ordinary);
  }

  public boolean usesReserve() {
    return open.size() > ordinary;
  }

  /**
   * Adds a connection, or returns false if there are too many and there is no reserve.
   *
   * @param sendError see {@link Reserve#add}
   */
  public boolean add(Connection connection, Runnable sendError) {
    if (ordinary < max) {
      ordinary++;
      countAccepted();
    } else if (reserve.isPresent()) {
      connection.client().setInReserve(true);
      reserve.get().add(connection, sendError);
    } else {
      countRefusal();
      return false;
    }
    open.put(connection.client().id(), connection);
    return true;
  }

  /** Makes a connection of the reserve an ordinary one, or returns false if there are too many. */
  public boolean takeFromReserve(Connection connection) {
    if (ordinary >= max) {
      return false;
    }
    ordinary++;
    connection.client().setInReserve(false);
    return true;
  }

  public void countAccepted() {
    stats.connections.increment();
  }

  public void countRefusal() {
    stats.rejectedConnections.increment();
    if (!refusalLogged) {
      refusalLogged = true;
      LOG.warn("refuses new clients: {} are connected, the most allowed", max);
    }
  }

  public void remove(Connection connection) {
    if (open.remove(connection.client().id()) == null) {
      return;
    }
    closing.remove(connection);
    if (connection.client().isInReserve()) {
      reserve.orElseThrow().remove(connection);
    } else {
      ordinary--;
    }
    if (refusalLogged && isBelowLimit()) {
      refusalLogged = false;
      LOG.info(
          "accepts new clients again: {} were refused since the start", stats.rejectedConnections);
    }
  }

  /**
   * A tenth of the connections must be free. With the limit itself as the threshold, each client
   * that reconnects would log two lines.
   */
  private boolean isBelowLimit() {
    return ordinary <= max - (max + 9) / 10;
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
