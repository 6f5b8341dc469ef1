package synod.server.pubsub;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.commands.Topic;
import synod.diagnostics.Status;
import synod.paxos.ReplicaId;
import synod.replica.api.Diagnostics;
import synod.replica.api.ReplicatedStore;
import synod.server.call.StoreEvents;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.subscribers.Absences;
import synod.subscribers.Reporter;

/**
 * Runs the {@link Reporter} of this replica, and at the leader ends the counts of absent replicas.
 */
public final class SubscriberCounts implements PubSub.Counter {
  /**
   * How long a client waits for the log. It is longer than an election takes. Without a quorum the
   * client then gets its confirmation anyway: its subscription works, and is counted once the log
   * goes on.
   */
  private static final long TIMEOUT_MS = 3000;

  private final ReplicatedStore store;
  private final Diagnostics replica;
  private final StoreEvents events;
  private final Reporter reporter;
  private final Absences absences = new Absences();
  private final Deque<Waiter> waiters = new ArrayDeque<>();

  /** The last report has failed. The next sweep repeats it. */
  private boolean hasFailed;

  /** A client's wait has timed out since the last report was stored, so others need not wait. */
  private boolean isStalled;

  private record Waiter(long change, long sinceMs, Runnable then) {}

  public SubscriberCounts(ReplicatedStore store, Diagnostics replica, StoreEvents events) {
    this.store = store;
    this.replica = replica;
    this.events = events;
    this.reporter = new Reporter(replica.self());
  }

  @Override
  public void set(Topic topic, int subscribers) {
    reporter.set(topic, subscribers);
  }

  @Override
  public void whenCounted(Runnable then) {
    if (isStalled) {
      then.run();
    } else {
      waiters.add(new Waiter(reporter.lastChange(), nowMs(events.loop().now()), then));
    }
    report();
  }

  @Override
  public void report() {
    if (!hasFailed) {
      reporter
          .next(replica.state().registrations().getOrDefault(replica.self(), 0L))
          .ifPresent(this::send);
    }
    while (!waiters.isEmpty() && reporter.hasReported(waiters.element().change())) {
      waiters.remove().then().run();
    }
  }

  @Override
  public boolean reportBeforeNextWrite() {
    for (var next = reporter.nextAtOnce(); next.isPresent(); next = reporter.nextAtOnce()) {
      send(next.get());
    }
    return reporter.hasSent();
  }

  private void send(Reporter.Report report) {
    store.write(report.command(), events.after(outcome -> ended(report, outcome)));
  }

  private void ended(Reporter.Report report, Outcome outcome) {
    hasFailed = !reporter.ended(report, outcome);
    isStalled &= hasFailed;
    report();
  }

  /** Checks the timeouts. {@code nanos} is the clock of the loop. */
  public void sweep(long nanos) {
    long now = nowMs(nanos);
    hasFailed = false;
    report();
    while (!waiters.isEmpty() && now - waiters.element().sinceMs() >= TIMEOUT_MS) {
      isStalled = true;
      waiters.remove().then().run();
    }
    endAbsent(now);
  }

  /** Every replica notes who is absent, so that the timeouts do not restart with a new leader. */
  private void endAbsent(long now) {
    Map<ReplicaId, Long> registrations = replica.state().registrations();
    if (!registrations.isEmpty()) {
      Status status = replica.status();
      boolean leads = status.leader().equals(Optional.of(replica.self()));
      for (Command end : absences.check(now, registrations, id -> isReached(id, status))) {
        if (leads) {
          store.write(end, outcome -> {});
        }
      }
    }
  }

  private boolean isReached(ReplicaId id, Status status) {
    return replica.members().member(id).isPresent() && status.reaches(id);
  }

  private static long nowMs(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }
}
