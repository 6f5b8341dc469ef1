package synod.server.auth;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import synod.transport.Clock;

/**
 * The passwords that wait for their check. Addresses are served round-robin, so one address cannot
 * delay the others by more than one check each. Clients that have left get a smaller share than
 * those that still wait, one check in four, but are not starved: their requests still have to run.
 */
final class LoginQueue<T extends LoginQueue.Entry> {
  /** Long enough to check the first log-ins of 300 users. */
  static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** While other clients wait, one check in this many is for clients that have left. */
  private static final int ABANDONED_SHARE = 4;

  private final Clock clock;
  private final Map<T, Long> queuedAt = new LinkedHashMap<>();
  private final RoundRobin<T> awaited = new RoundRobin<>();
  private final RoundRobin<T> abandoned = new RoundRobin<>();

  /** The entries that have passed the abandoned ones since one of those was taken. */
  private int passed;

  interface Entry {
    /** The address of its clients. */
    String host();

    /** Whether all of its clients have left. */
    boolean isAbandoned();
  }

  LoginQueue(Clock clock) {
    this.clock = clock;
  }

  void add(T entry) {
    queuedAt.put(entry, clock.now());
    awaited.add(entry);
  }

  /** A further client waits for this entry, which need not be in the queue. */
  void joined(T entry) {
    if (abandoned.remove(entry)) {
      awaited.add(entry);
    }
  }

  /** Removes the entry whose check comes next. */
  Optional<T> poll() {
    Optional<T> next = passed < ABANDONED_SHARE - 1 ? pollAwaited() : Optional.empty();
    if (next.isPresent()) {
      passed = abandoned.isEmpty() ? 0 : passed + 1;
    } else {
      passed = 0;
      next = abandoned.poll().or(this::pollAwaited).or(abandoned::poll);
    }
    next.ifPresent(queuedAt::remove);
    return next;
  }

  private Optional<T> pollAwaited() {
    Optional<T> next = awaited.poll();
    while (next.isPresent() && next.get().isAbandoned()) {
      abandoned.add(next.get());
      next = awaited.poll();
    }
    return next;
  }

  /** Removes the entries that have waited too long. */
  List<T> takeOverdue() {
    List<T> overdue = new ArrayList<>();
    for (Map.Entry<T, Long> oldest : queuedAt.entrySet()) {
      if (clock.now() - oldest.getValue() <= MAX_WAIT_NANOS) {
        break;
      }
      overdue.add(oldest.getKey());
    }
    for (T entry : overdue) {
      queuedAt.remove(entry);
      awaited.remove(entry);
      abandoned.remove(entry);
    }
    return overdue;
  }

  /** A queue for each address. The first address is served next. */
  private static final class RoundRobin<E extends Entry> {
    private final Map<String, Set<E>> byHost = new LinkedHashMap<>();

    boolean isEmpty() {
      return byHost.isEmpty();
    }

    void add(E entry) {
      byHost.computeIfAbsent(entry.host(), first -> new LinkedHashSet<>()).add(entry);
    }

    boolean remove(E entry) {
      Set<E> ofHost = byHost.get(entry.host());
      boolean isRemoved = ofHost != null && ofHost.remove(entry);
      if (ofHost != null && ofHost.isEmpty()) {
        byHost.remove(entry.host());
      }
      return isRemoved;
    }

    Optional<E> poll() {
      if (byHost.isEmpty()) {
        return Optional.empty();
      }
      Set<E> ofHost = byHost.values().iterator().next();
      E next = ofHost.iterator().next();
      ofHost.remove(next);
      byHost.remove(next.host());
      if (!ofHost.isEmpty()) {
        byHost.put(next.host(), ofHost);
      }
      return Optional.of(next);
    }
  }
}
