package synod.server.pubsub;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import synod.base.Emitted;
import synod.paxos.Message.Backlog;
import synod.paxos.ReplicaId;
import synod.replica.api.ReplicatedStore;
import synod.server.pubsub.Routes.Route;
import synod.store.events.SlotEvents.Notification;
import synod.transport.EventLoop;

/**
 * The backpressure of subscribers on publishers (rule 46). A write is cheap for the log, however
 * many subscribers get its messages, so nothing else would slow its client.
 *
 * <p>The {@link BacklogReports} of each replica say which writes have to wait. Their replies are
 * held until that replica has handed over their messages. A replica that is silent for a second, or
 * lags for another reason, holds up no reply.
 */
public final class Publishers {
  private static final Duration CHECK = Duration.ofMillis(100);
  private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(1).toNanos();

  private final ReplicatedStore replica;
  private final EventLoop loop;
  private final Map<ReplicaId, Report> behind = new TreeMap<>();
  private final Deque<Held> held = new ArrayDeque<>();
  private boolean isChecking;

  /** {@code passed}: the replies up to this slot need not wait for the replica. */
  private record Report(Backlog backlog, long passed, long heardAt) {}

  private record Held(long slot, Runnable answer) {}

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

  /** Answers a write that has just been applied: now, or after the hand-over of its messages. */
  void answer(List<Emitted> messages, Optional<EventClasses> setting, Runnable answer) {
    long ofPublications = least(Backlog::publications);
    long ofNotifications = least(Backlog::notifications);
    for (Emitted each : messages) {
      long limit = each instanceof Notification ? ofNotifications : ofPublications;
      if (limit != Backlog.NEVER && subscribers(Routes.of(each, setting)) >= limit) {
        held.add(new Held(replica.applied(), answer));
        release();
        return;
      }
    }
    answer.run();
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
    while (!held.isEmpty() && held.element().slot() <= passed) {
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
    release();
    keepChecking();
  }
}
