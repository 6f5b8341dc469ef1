package synod.client;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import synod.client.core.ClientCore;
import synod.client.core.Outcome;
import synod.client.core.Subscription;
import synod.client.core.WatchEvent;
import synod.client.host.ClientFuture;
import synod.client.host.Mailbox;

/**
 * A subscription to changes. It continues across reconnects until it is closed.
 *
 * <p>At most about 8 MiB of changes are queued for a slow listener. Later ones stay in the history
 * of the replicas, and are {@linkplain WatchListener#lost lost} if the replicas discard them first.
 */
public final class Watch implements AutoCloseable {
  private static final long MAX_QUEUED_BYTES = 8 << 20;
  private static final long RESUME_BYTES = MAX_QUEUED_BYTES / 2;

  /** The objects of a queued change, without its key and value. */
  private static final int EVENT_BYTES = 160;

  private final Context context;
  private final Object identity;
  private final WatchListener listener;
  private final Mailbox mailbox;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  /** These two are used only inside a step. */
  private Optional<Subscription> subscription = Optional.empty();

  private boolean isPaused;

  private volatile long version;
  private final AtomicLong queuedBytes = new AtomicLong();

  /** {@code identity}: the object of the application that the listener calls. */
  Watch(Context context, Object identity, WatchListener listener, long version) {
    this.context = context;
    this.identity = Objects.requireNonNull(identity);
    this.listener = listener;
    this.mailbox = context.listeners.add(identity);
    this.version = version;
  }

  Watch begin(BiFunction<ClientCore, Consumer<WatchEvent>, Subscription> subscribe) {
    boolean isFromNow = version == 0;
    ClientFuture<Boolean> begun = new ClientFuture<>(context.host);
    context.host.post(core -> {
      subscription = Optional.of(subscribe.apply(core, this::enqueue));
      if (isFromNow) {
        core.whenBegun(subscription.get(), () -> begun.complete(true));
      }
    });
    if (isFromNow && !awaitInTime(begun)) {
      context.host.post(core -> subscription.ifPresent(Subscription::stopWaiting));
      begun.join();
    }
    return this;
  }

  /**
   * Only a replica can tell where "now" is. If the caller went on before that, a write through
   * another connection could overtake the watch.
   */
  private boolean awaitInTime(ClientFuture<Boolean> begun) {
    try {
      return begun.await(context.timeout());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * The version that the listener has reached; 0 until a watch without a start version has begun.
   * Pass it to a new watch to resume. That watch reports the changes of this version again.
   */
  public long version() {
    return version;
  }

  /**
   * Ends the watch and drops its queued changes. A running call of the listener is not interrupted.
   */
  @Override
  public void close() {
    if (!isClosed.getAndSet(true)) {
      context.host.post(core -> subscription.ifPresent(Subscription::close));
      mailbox.execute(() -> context.listeners.remove(identity));
    }
  }

  // ---------------------------------------------------------------- the queue

  private void enqueue(WatchEvent event) {
    if (event instanceof WatchEvent.Began) {
      version = event.version();
      return;
    }
    if (queuedBytes.addAndGet(size(event)) > MAX_QUEUED_BYTES) {
      isPaused = true;
      subscription.ifPresent(Subscription::pause);
    }
    mailbox.execute(() -> deliver(event));
  }

  private void dequeue(WatchEvent event) {
    long before = queuedBytes.getAndAdd(-size(event));
    if (before > RESUME_BYTES && before - size(event) <= RESUME_BYTES) {
      context.host.post(core -> resume());
    }
  }

  private void resume() {
    if (isPaused && queuedBytes.get() <= RESUME_BYTES) {
      isPaused = false;
      subscription.ifPresent(Subscription::resume);
    }
  }

  private static long size(WatchEvent event) {
    if (event instanceof WatchEvent.Changed change) {
      long value = change.value().map(bytes -> bytes.length).orElse(0);
      return value + EVENT_BYTES + change.key().length();
    }
    return EVENT_BYTES + (event instanceof WatchEvent.Deleted gone ? gone.key().length() : 0L);
  }

  private void deliver(WatchEvent event) {
    dequeue(event);
    if (!isClosed.get()) {
      version = event.version();
      tell(event, event.version());
    }
  }

  private void tell(WatchEvent event, long at) {
    switch (event) {
      case WatchEvent.Changed change ->
          listener.changed(change.key(), at, change.value().map(bytes -> new Value(at, bytes)));
      case WatchEvent.Deleted deletion -> listener.deleted(deletion.key(), at);
      case WatchEvent.AllDeleted _ -> listener.allDeleted(at);
      case WatchEvent.Lost _ -> listener.lost(at);
      case WatchEvent.Refused refused -> {
        close();
        listener.failed(SynodException.of(new Outcome.Refused(refused.failure())));
      }
      default -> {}
    }
  }
}
