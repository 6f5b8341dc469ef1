package synod.server.pubsub;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.paxos.Message.Backlog;
import synod.paxos.Message.Backlog.Length;
import synod.paxos.ReplicaId;
import synod.replica.api.ReplicatedStore;
import synod.server.pubsub.Routes.Route;
import synod.transport.EventLoop;

/**
 * The backpressure of subscribers on publishers (rule 46). A write is cheap for the log, however
 * many subscribers get its messages, so nothing else would slow its client.
 *
 * <ol>
 *   <li>A replica whose {@link FanOut} falls behind announces its progress to all replicas, until
 *       it has kept up for a second.
 *   <li>Meanwhile each replica holds the reply to a write whose messages have many subscribers,
 *       until they are handed over.
 *   <li>A write with few subscribers is held only while a backlog is long. Otherwise one subscriber
 *       of keyspace notifications would make each renewal of a lock wait for a busy channel.
 *   <li>A replica that is silent for a second, or lags for another reason, holds up no reply.
 * </ol>
 */
public final class Publishers {
  private static final Duration HEARTBEAT = Duration.ofMillis(100);

  /** How long the backpressure outlasts its cause, and a notice its arrival. */
  private static final long LINGER_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * From this number of deliveries on, a write costs its subscribers' replica more than the log.
   */
  private static final int MANY = 64;

  private final ReplicatedStore replica;
  private final EventLoop loop;
  private final Map<ReplicaId, Progress> behind = new TreeMap<>();
  private final Deque<Held> held = new ArrayDeque<>();

  /** The last state of the local {@link FanOut}. */
  private Backlog own = Backlog.OVER;

  private long fellBehindAt;
  private boolean isTicking;

  private record Progress(long slot, Length length, long heardAt) {}

  private record Held(long slot, Runnable answer) {}

  public Publishers(ReplicatedStore replica, EventLoop loop) {
    this.replica = replica;
    this.loop = loop;
  }

  // ---------------------------------------------------------------- beside the subscribers

  /** The last applied slot. A message that arrives now is of this slot or an earlier one. */
  long slot() {
    return replica.applied();
  }

  /** The local {@link FanOut} has ended a time slice in this state. */
  void progressed(Backlog now) {
    fellBehindAt = now.isEmpty() ? fellBehindAt : loop.now();
    if (!now.equals(own) && (!now.isEmpty() || !own.equals(Backlog.OVER))) {
      announce(now);
    }
  }

  private void announce(Backlog backlog) {
    own = backlog;
    replica.announce(backlog);
    heard(replica.self(), backlog);
  }

  // ---------------------------------------------------------------- beside the publishers

  /** Whether any replica slows the publishers. */
  boolean areSlowed() {
    return !behind.isEmpty();
  }

  /** Answers a write that has just sent messages on these routes: now, or after their hand-over. */
  void answer(Stream<Route> routes, Runnable answer) {
    boolean isLong = behind.values().stream().anyMatch(each -> each.length() == Length.LONG);
    if (hasDeliveries(routes.iterator(), isLong ? 1 : MANY)) {
      held.add(new Held(slot(), answer));
      release();
    } else {
      answer.run();
    }
  }

  private boolean hasDeliveries(Iterator<Route> routes, int atLeast) {
    long deliveries = 0;
    while (deliveries < atLeast && routes.hasNext()) {
      Route route = routes.next();
      deliveries += replica.state().subscribers(route.channel(), route.reach()::includes);
    }
    return deliveries >= atLeast;
  }

  public void heard(ReplicaId from, Backlog backlog) {
    if (backlog.equals(Backlog.OVER)) {
      behind.remove(from);
    } else {
      long slot = backlog.isEmpty() ? Math.max(backlog.slot(), slot()) : backlog.slot();
      behind.put(from, new Progress(slot, backlog.length(), loop.now()));
      keepTicking();
    }
    release();
  }

  private void release() {
    long passed = behind.values().stream().mapToLong(Progress::slot).min().orElse(Long.MAX_VALUE);
    while (!held.isEmpty() && held.element().slot() <= passed) {
      held.remove().answer().run();
    }
  }

  private void keepTicking() {
    if (!isTicking && areSlowed()) {
      isTicking = true;
      loop.after(HEARTBEAT, this::tick);
    }
  }

  private void tick() {
    isTicking = false;
    long now = loop.now();
    if (!own.equals(Backlog.OVER)) {
      announce(own.isEmpty() && now - fellBehindAt > LINGER_NANOS ? Backlog.OVER : own);
    }
    behind.values().removeIf(progress -> now - progress.heardAt() > LINGER_NANOS);
    release();
    keepTicking();
  }
}
