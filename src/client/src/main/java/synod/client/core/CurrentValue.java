package synod.client.core;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A watch of one key that closes each gap with a read. Its listener never gets {@code Lost}. */
final class CurrentValue {
  private final ClientCore core;
  private final String key;
  private final Consumer<WatchEvent> listener;
  private final Timers.Timer retry;
  private final Backoff backoff = new Backoff();
  private final Subscription subscription;
  private Optional<Request> read = Optional.empty();
  private long endOfGap;

  /** A read can be ahead of the watch. */
  private long versionRead;

  CurrentValue(ClientCore core, String key, Consumer<WatchEvent> listener) {
    this.core = core;
    this.key = key;
    this.listener = listener;
    this.retry = core.timers.timer(this::read);
    this.subscription = core.watch(Subscription.Target.ofValue(key), this::receive);
  }

  Subscription subscription() {
    return subscription;
  }

  private void receive(WatchEvent event) {
    if (event instanceof WatchEvent.Lost) {
      endOfGap = event.version();
      versionRead = 0;
      read();
    } else if (event.version() > versionRead || event instanceof WatchEvent.Refused) {
      stopReading();
      listener.accept(event);
    }
  }

  private void stopReading() {
    read.ifPresent(core.requests::withdraw);
    retry.stop();
  }

  private void read() {
    stopReading();
    if (!subscription.isClosed()) {
      Request query = Request.query(Request.words("SYNOD", "VERSION", key), this::answered);
      read = Optional.of(core.requests.submit(query));
    }
  }

  private void answered(Outcome outcome) {
    if (!(outcome instanceof Outcome.Done done)) {
      core.warnOfRetry("read " + key, outcome);
      retry.start(backoff.next());
      return;
    }
    backoff.reset();
    List<?> fields = (List<?>) done.reply();
    if (fields.get(1) instanceof byte[] value) {
      versionRead = (Long) fields.get(0);
      listener.accept(new WatchEvent.Changed(key, versionRead, Optional.of(value)));
    } else {
      listener.accept(new WatchEvent.Deleted(key, endOfGap));
    }
  }
}
