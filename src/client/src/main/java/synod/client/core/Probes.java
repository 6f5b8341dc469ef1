package synod.client.core;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import synod.client.core.Replies.Failure;

/**
 * Checks whether the replica of the first connection has a quorum. To a watch, a replica without
 * one looks like a store in which nothing changes.
 *
 * <p>A probe is {@code SYNOD READY}, a linearizable read without data. Its reply can overtake the
 * messages of watches, and that of a {@code PING} cannot. So once a {@code PING} behind the probe
 * is answered, the client has received all watched changes that were done before the probe.
 */
public final class Probes {
  private final ClientCore core;
  private final Set<Freshness> followers = new LinkedHashSet<>();
  private boolean hasWarned;
  private boolean isClosed;

  Probes(ClientCore core) {
    this.core = core;
  }

  /** Follows the connection itself. See {@link Freshness} for the listener. */
  public Freshness follow(LongConsumer listener) {
    Freshness connection = add(new Freshness(core, () -> true, listener));
    sendIfFollowed();
    return connection;
  }

  Freshness add(Freshness follower) {
    followers.add(follower);
    if (isClosed) {
      follower.close();
    }
    return follower;
  }

  void remove(Freshness follower) {
    followers.remove(follower);
  }

  /** Followers need not wait for the next heartbeat. */
  void sendIfFollowed() {
    if (core.link.isReady() && !followers.isEmpty()) {
      send();
    }
  }

  void heartbeat() {
    if (!core.watches.isEmpty() || !followers.isEmpty()) {
      send();
    }
  }

  private void send() {
    Probe probe = new Probe();
    core.link.send(Request.words("SYNOD", "READY"), probe::answered);
    if (!followers.isEmpty()) {
      core.link.send(Request.words("PING"), probe::ended);
    }
  }

  private final class Probe {
    private final long sentAt = core.timers.elapsed();
    private boolean hasQuorum;

    void answered(Object reply) {
      if (!(reply instanceof Failure failure)) {
        hasQuorum = true;
      } else if (failure.asksForRetry()) {
        core.link.drop(Connection.Fault.SILENT, failure.text());
      } else if (!followers.isEmpty() && !hasWarned) {
        hasWarned = true;
        core.warn("The client cannot check whether its replica has a quorum: " + failure.text());
      }
    }

    /** {@code BUSY}: the replica has held back some messages. */
    void ended(Object reply) {
      if (hasQuorum && !(reply instanceof Failure failure && failure.asksForRetry())) {
        List.copyOf(followers).forEach(follower -> follower.probed(sentAt));
      }
    }
  }

  void timeHasLeapt() {
    followers.forEach(Freshness::report);
    sendIfFollowed();
  }

  void close() {
    isClosed = true;
    List.copyOf(followers).forEach(Freshness::close);
  }
}
