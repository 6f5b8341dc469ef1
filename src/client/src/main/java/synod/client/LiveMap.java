package synod.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import synod.client.core.Outcome;
import synod.client.core.PrefixMirror;
import synod.client.core.WatchEvent;
import synod.client.host.ClientFuture;
import synod.client.host.Mailbox;

/**
 * A local copy of the strings under a prefix, for settings and for lists of instances. Reading it
 * sends nothing. The keys must be UTF-8.
 *
 * <p>The copy is always a state that the store had at some moment, so it never shows a part of a
 * transaction. It goes back in time only if the store is restored. It can lag behind the store,
 * also behind this client's own writes. During an outage it keeps its last state, and afterwards it
 * catches up by itself. {@link #isCurrent} tells whether it has.
 *
 * <p>The map receives no renewals of locks and ephemeral entries. So the {@link Value#version} of
 * such a key can be lower than in the store.
 */
public final class LiveMap implements AutoCloseable {
  /** Guards the entries and observers. Callers take it, so no step may: see {@link Updates}. */
  private final Object guard = new Object();

  private final Context context;
  private final TimedFlag isCurrent;
  private final SortedMap<String, Value> entries = new TreeMap<>();
  private final List<Observer> observers = new ArrayList<>();

  /** Empty until somebody asks for the present state. */
  private Optional<SortedMap<String, Value>> snapshot = Optional.empty();

  /** Used only inside a step. */
  private Optional<PrefixMirror> mirror = Optional.empty();

  private LiveMap(Context context) {
    this.context = context;
    this.isCurrent = new TimedFlag(context);
  }

  static CompletableFuture<LiveMap> open(Context context, String prefix) {
    LiveMap map = new LiveMap(context);
    Updates updates = map.new Updates();
    context.host.post(core ->
        map.mirror =
            Optional.of(core.mirror(prefix, updates).reportingFreshness(updates::currentUntil)));
    return updates.opened;
  }

  /** The value of a key. Pass the full key, including the prefix. */
  public Optional<Value> get(String key) {
    synchronized (guard) {
      return Optional.ofNullable(entries.get(key));
    }
  }

  /** An immutable copy of all keys and values. Use it to read several keys consistently. */
  public SortedMap<String, Value> snapshot() {
    synchronized (guard) {
      if (snapshot.isEmpty()) {
        snapshot = Optional.of(Collections.unmodifiableSortedMap(new TreeMap<>(entries)));
      }
      return snapshot.get();
    }
  }

  /**
   * Gives the listener the current {@link #snapshot}, and a new one whenever a key is added or
   * removed, or its value changes. A slow listener skips states, and always gets the latest one.
   */
  public void onChange(Consumer<SortedMap<String, Value>> listener) {
    synchronized (guard) {
      Observer observer = new Observer(Objects.requireNonNull(listener));
      observers.add(observer);
      observer.wake();
    }
  }

  /**
   * Whether the map has every change that was done more than 3 s ago. Sends nothing and never
   * blocks. It becomes false within 3 s if the replica hangs, dies or is cut off from its quorum,
   * and no other one takes over. It becomes true again once the map has caught up.
   */
  public boolean isCurrent() {
    return isCurrent.isSet();
  }

  /**
   * Gives the listener the value of {@link #isCurrent}, now and whenever it changes. A slow
   * listener skips values, and always gets the latest one.
   */
  public void onCurrentChange(Consumer<Boolean> listener) {
    isCurrent.add(listener);
    isCurrent.wakeListeners();
  }

  /** Stops following the store. The map keeps its last state, and ceases to be current. */
  @Override
  public void close() {
    context.host.post(core -> mirror.ifPresent(PrefixMirror::close));
  }

  private void apply(boolean isComplete, List<WatchEvent.Changed> changes) {
    synchronized (guard) {
      boolean differs = false;
      if (isComplete) {
        Set<String> named = new LinkedHashSet<>();
        changes.forEach(change -> named.add(change.key()));
        differs = entries.keySet().retainAll(named);
      }
      for (WatchEvent.Changed change : changes) {
        differs |= apply(change);
      }
      snapshot = Optional.empty();
      if (differs) {
        observers.forEach(Observer::wake);
      }
    }
  }

  /** Returns false if only the version has changed, as when a lock is renewed. */
  private boolean apply(WatchEvent.Changed change) {
    if (change.value().isEmpty()) {
      return entries.remove(change.key()) != null;
    }
    Value next = new Value(change.version(), change.value().get());
    Value before = entries.put(change.key(), next);
    return before == null || !before.hasBytesOf(next);
  }

  /** A listener. Its queue has one entry at most. */
  private final class Observer {
    private final Mailbox mailbox = context.listeners.newMailbox();
    private final Consumer<SortedMap<String, Value>> listener;
    private boolean isQueued;

    Observer(Consumer<SortedMap<String, Value>> listener) {
      this.listener = listener;
    }

    void wake() {
      if (!isQueued) {
        isQueued = true;
        mailbox.execute(() -> listener.accept(take()));
      }
    }

    private SortedMap<String, Value> take() {
      synchronized (guard) {
        isQueued = false;
        return snapshot();
      }
    }
  }

  /** Passes the changes from the steps to a worker, which applies them in order. */
  private final class Updates implements PrefixMirror.Listener {
    private final Mailbox mailbox = new Mailbox(context.host, context.host.workers());
    private final ClientFuture<LiveMap> opened = new ClientFuture<>(context.host);
    private boolean isLoaded;
    private boolean isHandedOver;

    @Override
    public void update(boolean isComplete, List<WatchEvent.Changed> changes) {
      List<WatchEvent.Changed> copy = List.copyOf(changes);
      mailbox.execute(() -> apply(isComplete, copy));
      isLoaded = true;
    }

    /** The first read confirms the map, so the application gets one that is current. */
    void currentUntil(long elapsed) {
      mailbox.execute(() -> isCurrent.setUntil(elapsed));
      if (isLoaded && !isHandedOver) {
        isHandedOver = true;
        mailbox.execute(() -> opened.deliver(this::handOver));
      }
    }

    private void handOver() {
      if (!opened.complete(LiveMap.this)) {
        close();
      }
    }

    @Override
    public boolean retries(Outcome failure) {
      if (!isLoaded) {
        var cause = new CompletionException(SynodException.of(failure));
        opened.deliver(() -> opened.completeExceptionally(cause));
      }
      return isLoaded;
    }
  }
}
