package synod.client.core;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Waits until a key is deleted. It reads the key's token at the start, and after each event of its
 * watch. A key that is deleted and set again has another token, so the wait ends even if the watch
 * has missed the deletion.
 */
final class RemovalWait extends Wait {
  private final String key;
  private final Timers.Timer retry;
  private final Backoff backoff = new Backoff();
  private Optional<Subscription> subscription = Optional.empty();
  private Optional<Request> read = Optional.empty();
  private Optional<Object> firstToken = Optional.empty();
  private boolean mustReadAgain;

  RemovalWait(ClientCore core, String key, Consumer<Outcome> listener) {
    super(core, listener);
    this.key = key;
    this.retry = core.timers.timer(this::read);
  }

  /** The watch precedes the read on the connection, so no change falls between them. */
  @Override
  void begin() {
    subscription = Optional.of(core.watch(Subscription.Target.ofKey(key, 0), this::observe));
    read();
  }

  private void observe(WatchEvent event) {
    switch (event) {
      case WatchEvent.Began _ -> {}
      case WatchEvent.Refused refused -> fail(new Outcome.Refused(refused.failure()));
      default -> read();
    }
  }

  private void read() {
    mustReadAgain = read.isPresent();
    if (read.isEmpty()) {
      retry.stop();
      Request query = Request.query(Request.words("SYNOD", "TOKEN", key), this::answered);
      read = Optional.of(core.requests.submit(query));
    }
  }

  private void answered(Outcome outcome) {
    read = Optional.empty();
    if (outcome instanceof Outcome.Done done) {
      backoff.reset();
      compare(
          done.reply() instanceof List<?> fields ? Optional.of(fields.get(0)) : Optional.empty());
    } else if (outcome.isPermanent()) {
      fail(outcome);
    } else {
      core.warnOfRetry("read the barrier " + key, outcome);
      retry.start(backoff.next());
    }
  }

  private void compare(Optional<Object> token) {
    firstToken = firstToken.or(() -> token);
    if (token.isEmpty() || !token.equals(firstToken)) {
      pass();
      return;
    }
    block();
    if (mustReadAgain) {
      read();
    }
  }

  @Override
  void stop(boolean hasPassed) {
    retry.stop();
    read.ifPresent(core::withdraw);
    subscription.ifPresent(Subscription::close);
  }
}
