package synod.replica.peers;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.paxos.ReplicaId;

/**
 * Finds out whether the ring's token would reach each peer. It travels by Akka remoting, so a link
 * that works says nothing about it, and a blocked path would stay hidden until the next election.
 *
 * <p>A probe is a ping by Akka remoting. Its pong comes back over the link. Only peers that answer
 * over the link are probed. The probes also keep the connection ready: the first message between
 * two ActorSystems is slow, and it must not be a token.
 *
 * <p>The event loop calls all methods but {@link #isBlocked}.
 */
public final class TokenPaths {
  /**
   * The interval between successful probes. It is long, because each Akka message wakes a dozen
   * threads.
   */
  private static final long INTERVAL_MS = 5_000;

  private static final long RETRY_MS = 1_000;

  /** A connection that has worked is replaced after this many lost probes. */
  private static final int FIRST_RECONNECT = 4;

  /**
   * A connection that has never worked is replaced after this many lost probes. Both processes may
   * still be loading Akka's streams, which takes ten seconds on a busy machine, and a new
   * connection would repeat the handshake.
   */
  private static final int FIRST_RECONNECT_AT_START = 16;

  /** A path is blocked if the new connection loses this many probes too. */
  private static final int PROBES_OF_A_HANDSHAKE = 5;

  private static final Logger LOG = LoggerFactory.getLogger(TokenPaths.class);

  private final Map<ReplicaId, Path> paths = new ConcurrentHashMap<>();

  private record Path(long nextProbeAt, int unanswered, int firstReconnect) {
    int maxUnanswered() {
      return firstReconnect + PROBES_OF_A_HANDSHAKE;
    }
  }

  /**
   * Returns whether a probe to the peer is due, and if so counts it as sent. Call it when the peer
   * has answered over its link.
   */
  public boolean takeProbe(ReplicaId peer, long nowMs) {
    Path path = paths.getOrDefault(peer, new Path(nowMs, 0, FIRST_RECONNECT_AT_START));
    if (nowMs - path.nextProbeAt() < 0) {
      return false;
    }
    if (path.unanswered() == path.maxUnanswered()) {
      LOG.warn(
          "replica {} answers on its link-port, but not on its artery-port: elections may fail."
              + " Check that port, the firewall and the certificates",
          peer);
    }
    paths.put(peer, new Path(nowMs + RETRY_MS, path.unanswered() + 1, path.firstReconnect()));
    return true;
  }

  /**
   * Returns whether to close Akka's connections before sending the probe that {@link #takeProbe}
   * has just allowed. A connection may lead to a machine that has died, and TCP notices that only
   * after a quarter of an hour. A firewall may be the cause instead, so the time until the next
   * reconnect doubles.
   */
  public boolean needsNewConnection(ReplicaId peer) {
    Path path = paths.get(peer);
    return path != null
        && path.unanswered() > path.firstReconnect()
        && Integer.bitCount(path.unanswered() - 1) == 1;
  }

  /** Records that the peer has answered a probe, and schedules the next one. */
  public void answered(ReplicaId peer, long nowMs) {
    if (isBlocked(peer)) {
      LOG.info("replica {} answers on its artery-port again", peer);
    }
    paths.computeIfPresent(peer, (id, path) -> new Path(nowMs + INTERVAL_MS, 0, FIRST_RECONNECT));
  }

  public boolean isBlocked(ReplicaId peer) {
    Path path = paths.get(peer);
    return path != null && path.unanswered() > path.maxUnanswered();
  }
}
