package synod.server.call;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.commands.CalledCommands;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.store.KvStateMachine;
import synod.store.events.SlotEvents;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.transport.EventLoop;

/**
 * The only way from the state machine to the clients of a server. While a slot is applied, its
 * events are merely queued. The event loop delivers them afterwards, so no code of a connection can
 * delay the learner or throw in it.
 *
 * <pre>
 *   apply --> queue --(event loop)--> Users, BlockedClients, PubSub, Tracking
 * </pre>
 *
 * <ol>
 *   <li>Listeners get the events in the order of the log, and are never called reentrantly.
 *   <li>A connection calls {@link #deliver} before it starts a request or writes a reply. So no
 *       reply overtakes the events of the slots that it has seen.
 *   <li>A listener that throws does not keep the events from the others.
 *   <li>The queue is bounded, also while the learner applies many slots in one step.
 * </ol>
 */
public final class StoreEvents implements KvStateMachine.ApplyListener {
  private static final Logger LOG = LoggerFactory.getLogger(StoreEvents.class);

  /** Beyond this, queued changes lose their values. The history of changes still has them. */
  private static final long MAX_VALUE_BYTES = 4 << 20;

  private final EventLoop loop;
  private final Accounts accounts;
  private final ServerStats stats;
  private Listener[] listeners = {};
  private final Queue<Runnable> queue = new ArrayDeque<>();
  private long queuedBytes;
  private long changes;
  private boolean isScheduled;
  private boolean hasOverflowed;
  private boolean isDelivering;

  /** Follows the applied slots on the event loop. The state may have later slots by then. */
  public interface Listener {
    /** Whether it needs {@link #applied}. Called during apply: it only reads a flag. */
    default boolean wantsChanges() {
      return false;
    }

    /** Whether it needs keyspace notifications. Called during apply: it only reads a flag. */
    default boolean wantsNotifications() {
      return false;
    }

    /** Whether it needs {@link #ran}. Called during apply: it only reads a flag. */
    default boolean wantsCommands() {
      return false;
    }

    /** A command has run, and its changes have this version. Their events follow. */
    default void ran(Command command, long version) {}

    /** Whether it needs {@link #scriptsCalled} for a session. Called during apply, too. */
    default boolean wantsScripts(OptionalLong session) {
      return false;
    }

    default void scriptsCalled(CalledCommands called) {}

    /** Precedes the other events of its slot, so that they are checked against the new rights. */
    default void usersChanged() {}

    default void killed(SlotEvents.Kill kill) {}

    default void applied(SlotEvents events) {}

    /** The same as {@link #applied}, but the records of the changes are left out. */
    default void appliedWithoutValues(SlotEvents events) {
      applied(events);
    }

    /** A snapshot was installed, and the events before it are unknown. */
    void skipped();

    /** The queue was full, and the events of some slots were dropped. */
    default void overflowed() {
      skipped();
    }
  }

  public StoreEvents(EventLoop loop, Accounts accounts, ServerStats stats) {
    this.stats = stats;
    this.loop = loop;
    this.accounts = accounts;
  }

  public EventLoop loop() {
    return loop;
  }

  /** How many changes of keys this replica has applied since the server began. */
  public long changes() {
    return changes;
  }

  /** Listeners get each event in the order in which they were added. */
  public void add(Listener listener) {
    listeners = Arrays.copyOf(listeners, listeners.length + 1);
    listeners[listeners.length - 1] = listener;
  }

  // ---------------------------------------------------------------- during apply

  @Override
  public boolean wantsCommands() {
    return any(Listener::wantsCommands);
  }

  @Override
  public void ran(Command command, long version) {
    post(() -> tell(listener -> listener.ran(command, version)));
  }

  /** A slow read calls it on its own thread, before it posts its reply. */
  @Override
  public void scriptsCalled(OptionalLong session, CalledCommands called) {
    loop.run(() -> postCalled(session, called));
  }

  private void postCalled(OptionalLong session, CalledCommands called) {
    called.limit().ifPresent(met -> stats.scriptLimits.add(met, loop.now()));
    if (any(listener -> listener.wantsScripts(session))) {
      if (queuedBytes + called.memory() > MAX_VALUE_BYTES) {
        called.unlist();
      }
      post(called.memory(), listener -> listener.scriptsCalled(called));
    }
  }

  @Override
  public boolean wantsNotifications() {
    return any(Listener::wantsNotifications);
  }

  @Override
  public void applied(SlotEvents events) {
    loop.check();
    stats.expiredKeys.add(events.expired());
    stats.evictedKeys.add(events.evicted());
    if (!events.orphaned().isEmpty()) {
      events.orphaned().forEach(this::count);
    }
    changes += events.changes().size();
    if (events.changeUsers()) {
      post(() -> tell(Listener::usersChanged));
    }
    if (!events.kills().isEmpty()) {
      events.kills().forEach(this::announce);
    }
    if (!any(Listener::wantsChanges)) {
      return;
    }
    boolean isShort = queuedBytes <= MAX_VALUE_BYTES;
    // Small changes to long strings would otherwise retain them, and exhaust Account.RESULTS.
    if (isShort && events.sharedBytes() <= MAX_VALUE_BYTES) {
      post(events.memory(), listener -> listener.applied(events));
    } else if (isShort || accounts.hasCapacity(Account.RESULTS, 0)) {
      SlotEvents bare = events.withoutValues();
      post(bare.memory(), listener -> listener.appliedWithoutValues(bare));
    } else if (!hasOverflowed) {
      hasOverflowed = true;
      post(() -> {
        hasOverflowed = false;
        tell(Listener::overflowed);
      });
    }
  }

  @Override
  public void skipped() {
    post(() -> tell(Listener::skipped));
  }

  private void announce(SlotEvents.Kill kill) {
    post(kill.request().stream().mapToLong(Bytes::size).sum(), listener -> listener.killed(kill));
  }

  private void count(SlotEvents.Orphaned orphans) {
    stats.orphansReturned.add(orphans.returned());
    stats.orphansDropped.add(orphans.dropped());
    String silence = "replica {} has ended or is silent, and has not reported on its blocking pops";
    if (orphans.returned() > 0) {
      LOG.warn(
          silence + ": {} of their elements go back to their keys, and a worker may get one again",
          orphans.replica(),
          orphans.returned());
    }
    if (orphans.dropped() > 0) {
      LOG.warn(
          silence + ": {} of their elements are dropped (queues.orphans), and may be lost",
          orphans.replica(),
          orphans.dropped());
    }
  }

  private boolean any(Predicate<Listener> wants) {
    for (Listener listener : listeners) {
      if (wants.test(listener)) {
        return true;
      }
    }
    return false;
  }

  private void post(long bytes, Consumer<Listener> event) {
    queuedBytes += bytes;
    accounts.add(Account.RESULTS, bytes);
    post(() -> {
      queuedBytes -= bytes;
      accounts.add(Account.RESULTS, -bytes);
      tell(event);
    });
  }

  /** Queues the task behind the pending events. It never runs synchronously. */
  public void post(Runnable task) {
    loop.check();
    queue.add(task);
    if (!isScheduled) {
      isScheduled = true;
      loop.post(this::deliverScheduled);
    }
  }

  // ---------------------------------------------------------------- after apply

  /** Delivers the pending events and runs the task. During a delivery, it only queues the task. */
  public void run(Runnable task) {
    loop.check();
    queue.add(task);
    deliver();
  }

  /** Wraps a callback so that it runs after the events of all slots applied before its outcome. */
  public Consumer<Outcome> after(Consumer<Outcome> then) {
    return outcome -> run(() -> then.accept(outcome));
  }

  private void deliverScheduled() {
    isScheduled = false;
    deliver();
  }

  /** Empties the queue. */
  public void deliver() {
    if (isDelivering || queue.isEmpty()) {
      return;
    }
    isDelivering = true;
    try {
      for (Runnable task = queue.poll(); task != null; task = queue.poll()) {
        guard(task);
      }
    } finally {
      isDelivering = false;
    }
  }

  private void tell(Consumer<Listener> event) {
    for (Listener listener : listeners) {
      guard(() -> event.accept(listener));
    }
  }

  private static void guard(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException fault) {
      LOG.error("an internal error while clients are told of changes, please report it", fault);
    }
  }
}
