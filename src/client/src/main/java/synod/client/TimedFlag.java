package synod.client;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import synod.client.host.Mailbox;

/**
 * A flag that is set until a given time, and its listeners. A reader compares that time with the
 * clock, so the flag is right also just after a pause of the process. It takes no lock.
 */
final class TimedFlag {
  private final Context context;
  private final List<Observer> observers = new CopyOnWriteArrayList<>();
  private volatile long until = Long.MIN_VALUE;

  TimedFlag(Context context) {
    this.context = context;
  }

  boolean isSet() {
    return context.host.now().elapsed() < until;
  }

  /** The listener of a {@link synod.client.core.Freshness}. */
  void setUntil(long elapsed) {
    until = elapsed;
    wakeListeners();
  }

  /** The listener gets its first call with the next {@link #wakeListeners}. */
  void add(Consumer<Boolean> listener) {
    observers.add(new Observer(Objects.requireNonNull(listener)));
  }

  void wakeListeners() {
    observers.forEach(Observer::wake);
  }

  /** Also drops the calls that are queued. */
  void removeListeners() {
    observers.clear();
  }

  /** A listener. Its queue has one entry at most. */
  private final class Observer {
    private final Mailbox mailbox = context.listeners.newMailbox();
    private final AtomicBoolean isQueued = new AtomicBoolean();
    private final Consumer<Boolean> listener;
    private Optional<Boolean> told = Optional.empty();

    Observer(Consumer<Boolean> listener) {
      this.listener = listener;
    }

    void wake() {
      if (!isQueued.getAndSet(true)) {
        mailbox.execute(this::tell);
      }
    }

    private void tell() {
      isQueued.set(false);
      Optional<Boolean> state = Optional.of(isSet());
      if (!state.equals(told) && observers.contains(this)) {
        told = state;
        listener.accept(state.get());
      }
    }
  }
}
