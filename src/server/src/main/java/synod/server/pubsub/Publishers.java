package synod.server.pubsub;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.ToLongFunction;
import synod.base.Emitted;
import synod.paxos.Message.Backlog;
import synod.paxos.ReplicaId;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Connection;
import synod.server.pubsub.Routes.Route;
import synod.store.events.SlotEvents.Notification;
import synod.transport.EventLoop;

/**
 * The backpressure of subscribers on publishers (rule 46). A write is cheap for the log, however
 * many subscribers get its messages, so nothing else would slow its client.
 *
 * <p>The {@link BacklogReports} of each replica say which writes have to wait. Their replies are
 * held until that replica has handed over their messages, and for a second at most. A replica that
 * is silent for a second, or lags for another reason, holds up no reply.
 *
 * <p>Each connection has an allowance of notifications for which it never waits. The renewal of a
 * lock has notifications like any other write, and differs from a flood only by its rate.
 */
public final class Publishers {
  private static final Duration CHECK = Duration.ofMillis(100);
  private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(1).toNanos();

  /** A replica that has stood still may need many seconds for the messages that it has missed. */
  private static final long MAX_HOLD_NANOS = Duration.ofSeconds(1).toNanos();

  /** The allowance grows by 500 deliveries a second, up to 1,000. */
  private static final long NANOS_PER_DELIVERY = Duration.ofMillis(2).toNanos();

  private static final long MAX_ALLOWANCE = 1_000;

  /** A write with more deliveries gets no allowance, or new connections could bypass the wait. */
  private static final long MAX_ALLOWED_WRITE = 256;

  private final ReplicatedStore replica;
  private final EventLoop loop;
  private final Map<ReplicaId, Report> behind = new TreeMap<>();
  private final Deque<Held> held = new ArrayDeque<>();

  /** When the allowance of a connection will be whole again, by the clock of the loop. */
  private final Map<Connection, Long> restoredAt = new WeakHashMap<>();

  private boolean isChecking;

  /** {@code passed}: the replies up to this slot need not wait for the replica. */
  private record Report(Backlog backlog, long passed, long heardAt) {}

  private record Held(long slot, long since, Runnable answer) {}

  public Publishers(ReplicatedStore replica, EventLoop loop) {
    this.replica = replica;
    this.loop = loop;
  }

  boolean areSlowed() {
    return !behind.isEmpty();
  }

  /** Whether a write may have to wait for its notifications, which other replicas deliver. */
  boolean needNotifications() {
    return areSlowed() && least(Backlog::notifications) != Backlog.NEVER;
  }

  /** Whether a write of this client, which has just been applied, has to wait for its messages. */
  boolean mustWait(Connection client, List<Emitted> messages, Optional<EventClasses> setting) {
    long ofPublications = least(Backlog::publications);
    long ofNotifications = least(Backlog::notifications);
    long notified = 0;
    for (Emitted each : messages) {
      long limit = each instanceof Notification ? ofNotifications : ofPublications;
      long subscribers = limit == Backlog.NEVER ? 0 : subscribers(Routes.of(each, setting));
      if (subscribers >= limit) {
        notified += subscribers;
        if (!(each instanceof Notification) || notified > MAX_ALLOWED_WRITE) {
          return true;
        }
      }
    }
    return notified > 0 && !spendsAllowance(client, notified);
  }

  private boolean spendsAllowance(Connection client, long deliveries) {
    long now = loop.now();
    long spent = Math.max(0, restoredAt.getOrDefault(client, now) - now);
    long wanted = spent + deliveries * NANOS_PER_DELIVERY;
    boolean fits = wanted <= MAX_ALLOWANCE * NANOS_PER_DELIVERY;
    if (fits) {
      restoredAt.put(client, now + wanted);
    }
    return fits;
  }

  /**
   * Runs the action once the messages that are applied here have been handed over, or after a
   * second.
   */
  void afterHandOver(Runnable answer) {
    held.add(new Held(replica.applied(), loop.now(), answer));
    release();
  }

  private long least(ToLongFunction<Backlog> limit) {
    return behind.values().stream()
        .map(Report::backlog)
        .mapToLong(limit)
        .min()
        .orElse(Backlog.NEVER);
  }

  private long subscribers(List<Route> routes) {
    return routes.stream()
        .mapToLong(route -> replica.state().subscribers(route.channel(), route.reach()::includes))
        .sum();
  }

  public void heard(ReplicaId from, Backlog backlog) {
    if (backlog.isOver()) {
      behind.remove(from);
    } else {
      long passed = Math.max(backlog.slot(), backlog.isEmpty() ? replica.applied() : 0);
      behind.put(from, new Report(backlog, passed, loop.now()));
      keepChecking();
    }
    release();
  }

  private void release() {
    long passed = behind.values().stream().mapToLong(Report::passed).min().orElse(Long.MAX_VALUE);
    long now = loop.now();
    while (!held.isEmpty()
        && (held.element().slot() <= passed || now - held.element().since() >= MAX_HOLD_NANOS)) {
      held.remove().answer().run();
    }
  }

  private void keepChecking() {
    if (!isChecking && areSlowed()) {
      isChecking = true;
      loop.after(CHECK, this::forgetSilent);
    }
  }

  private void forgetSilent() {
    isChecking = false;
    long now = loop.now();
    behind.values().removeIf(report -> now - report.heardAt() > MAX_SILENCE_NANOS);
    restoredAt.values().removeIf(at -> at - now <= 0 || !areSlowed());
    release();
    keepChecking();
  }
}
