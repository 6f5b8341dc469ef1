package synod.server.auth;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Hold;
import synod.server.call.Holds;
import synod.server.call.WaitReason;
import synod.transport.Clock;

/**
 * The connections beyond {@code clients.max-connections}, for operators and health checks. Only its
 * requests show what a client is, so each new one gets a reserve connection at first.
 *
 * <ol>
 *   <li>Such a connection may log in, ask for readiness, and run the commands of operators that its
 *       user has a right to. Any other request gets the error of the limit, and ends it.
 *   <li>It becomes an ordinary connection if one is free at its next request, or at a sweep.
 *   <li>Nobody can occupy the reserve: each connection ends after a time, and a new one displaces
 *       an old one.
 * </ol>
 *
 * <p>The reserve has 256 connections, and shrinks to 32 if ordinary clients take all the open files
 * that they may. A full reserve displaces a connection of the address that has the most. So a storm
 * of more new clients than the reserve holds can displace a health check from their address.
 */
public final class ReserveConnections implements Connections.Reserve, Hold {
  /** The idle timeout before a client has shown that it is an operator or a health check. */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The same with TLS. A program may load its certificates only after it has connected. */
  private static final long TLS_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Requests on a reserve connection that is older than this are refused. */
  private static final long LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(60);

  private static final Reply FULL = new Reply.Failure(Connections.FULL);

  /**
   * Libraries greet with {@code HELLO}, {@code PING}, {@code SELECT} or {@code CLIENT SETINFO}.
   * Those are refused, so that a library does not take the connection into its pool.
   */
  private static final Set<String> OF_ANY_CLIENT = Set.of("auth", "quit");

  /** Operators and health checks need these beside the category {@code admin}. */
  private static final Set<String> QUESTIONS =
      Set.of("info", "synod|ready", "synod|status", "synod|members", "synod|leader");

  private final Connections connections;
  private final AccessControl access;
  private final Holds holds;
  private final Clock clock;
  private final IntSupplier size;
  private final long silenceNanos;

  /** By the id of the client. The one with the oldest request comes first. */
  private final Map<Long, Entry> entries = new LinkedHashMap<>();

  /** How many entries each address has. */
  private final Map<String, Integer> hosts = new HashMap<>();

  /** How many connections there may be, and whether they begin with a TLS handshake. */
  public record Limits(IntSupplier size, boolean hasTls) {}

  private static final class Entry {
    final Connection connection;
    final Runnable sendError;
    long activeAt;

    /** It has sent a request of an operator or of a health check. */
    boolean isServed;

    boolean isRefused;

    Entry(Connection connection, Runnable sendError) {
      this.connection = connection;
      this.sendError = sendError;
      this.activeAt = connection.client().connectedAt();
    }

    String host() {
      return connection.client().host();
    }

    boolean isClosing() {
      return isRefused || connection.state().isClosing();
    }

    boolean isIdle() {
      return connection.unanswered().findAny().isEmpty();
    }
  }

  public ReserveConnections(
      Connections connections, AccessControl access, Holds holds, Clock clock, Limits limits) {
    this.connections = connections;
    this.access = access;
    this.holds = holds;
    this.clock = clock;
    this.size = limits.size();
    this.silenceNanos = limits.hasTls() ? TLS_SILENCE_NANOS : SILENCE_NANOS;
  }

  // ---------------------------------------------------------------- connections

  @Override
  public void add(Connection connection, Runnable sendError) {
    while (!entries.isEmpty() && entries.size() >= size.getAsInt()) {
      close(displaced());
    }
    if (!connections.usesReserve()) {
      holds.add(this);
    }
    Entry entry = new Entry(connection, sendError);
    entries.put(connection.client().id(), entry);
    hosts.merge(entry.host(), 1, Integer::sum);
  }

  /**
   * Chooses the connection that a new one displaces: one that is closing, or else one of the
   * address with the most connections. The newer half of those is spared, since their first
   * requests may not have been read yet.
   */
  private Entry displaced() {
    for (Entry entry : entries.values()) {
      if (entry.isClosing()) {
        return entry;
      }
    }
    int most = Collections.max(hosts.values());
    List<Entry> older =
        entries.values().stream()
            .filter(entry -> hosts.getOrDefault(entry.host(), 0) == most)
            .limit(Math.max(1, most / 2))
            .toList();
    return older.stream().filter(Entry::isIdle).findFirst().orElse(older.get(0));
  }

  /**
   * Sends the error of the limit only to a client that has not been served. Any other would take it
   * for the reply to its next request.
   */
  private void close(Entry entry) {
    if (!entry.isServed && !entry.isClosing()) {
      entry.sendError.run();
    }
    remove(entry.connection);
    entry.connection.close();
  }

  @Override
  public void remove(Connection connection) {
    Entry entry = entries.get(connection.client().id());
    if (entry != null) {
      forget(entry);
      if (!entry.isServed && !entry.isRefused) {
        connections.countRefusal();
      }
    }
  }

  private void forget(Entry entry) {
    entries.remove(entry.connection.client().id());
    hosts.computeIfPresent(entry.host(), (same, count) -> count == 1 ? null : count - 1);
  }

  private boolean becomesOrdinary(Entry entry) {
    boolean becomes = !entry.isClosing() && connections.takeFromReserve(entry.connection);
    if (becomes) {
      forget(entry);
      countAsAccepted(entry);
    }
    return becomes;
  }

  private void countAsAccepted(Entry entry) {
    if (!entry.isServed) {
      entry.isServed = true;
      connections.countAccepted();
    }
  }

  /** Closes the connections that have been idle for too long. */
  public void sweep() {
    if (!connections.usesReserve()) {
      holds.remove(this);
    }
    for (Entry entry : List.copyOf(entries.values())) {
      if (becomesOrdinary(entry)) {
        continue;
      }
      if (!entry.isIdle()) {
        entry.activeAt = clock.now();
      } else if (clock.now() - entry.activeAt >= (entry.isServed ? IDLE_NANOS : silenceNanos)) {
        close(entry);
      }
    }
  }

  // ---------------------------------------------------------------- requests

  @Override
  public WaitReason reasonToWait(Call call) {
    if (!call.client().isInReserve() || call.answered()) {
      return WaitReason.NONE;
    }
    long id = call.client().id();
    Entry entry = entries.get(id);
    if (entry == null) {
      call.reject(FULL);
    } else if (!becomesOrdinary(entry)) {
      entries.remove(id);
      entries.put(id, entry);
      entry.activeAt = clock.now();
      admitOrRefuse(entry, call);
    }
    return WaitReason.NONE;
  }

  private void admitOrRefuse(Entry entry, Call call) {
    boolean isOver = entry.isRefused || clock.now() - call.client().connectedAt() > LIFETIME_NANOS;
    if (!isOver && isOfOperator(call)) {
      countAsAccepted(entry);
    } else if (isOver || !OF_ANY_CLIENT.contains(call.command().name())) {
      if (!entry.isRefused) {
        entry.isRefused = true;
        connections.countRefusal();
        call.afterAnswer(() -> call.connection().endInput().run());
      }
      call.reject(FULL);
    }
  }

  /** A local health check needs no user. */
  private boolean isOfOperator(Call call) {
    String name = call.command().name();
    if (name.equals("synod|ready") && call.client().isLocal()) {
      return true;
    }
    boolean isWanted = QUESTIONS.contains(name) || call.command().usage().isIn(Category.ADMIN);
    return isWanted && access.mayRun(call.client(), call.spec().orElseThrow(), call.arguments());
  }
}
