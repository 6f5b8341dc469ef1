package synod.tools.sim.applications;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import synod.client.Transaction;
import synod.client.UnknownOutcomeException;

/**
 * Sends commands, scripts, transactions and reads, and compares their outcomes with the store (L8).
 */
@SuppressWarnings("FutureReturnValueIgnored") // the checks see every outcome
final class DataUser {
  private static final int KEYS = 3;
  private static final long TRAFFIC_INTERVAL_MS = 40;

  private final Application app;
  private int writes;

  DataUser(Application app) {
    this.app = app;
  }

  void startWriting() {
    app.repeat(400, this::round);
  }

  void startTraffic() {
    if (app.isWorking()) {
      read();
      app.after(TRAFFIC_INTERVAL_MS, this::startTraffic);
    }
  }

  private String anyKey() {
    return StoreHistory.DATA + app.upTo(KEYS);
  }

  private void round() {
    CompletableFuture<?> first = write();
    if (app.oneIn(2)) {
      write();
    } else {
      read();
    }
    if (app.oneIn(8)) {
      first.cancel(false);
    }
    first.thenRun(app::misbehave).exceptionally(failure -> null).join();
  }

  private CompletableFuture<?> write() {
    String id = app.machine + "-" + ++writes;
    String counter = StoreHistory.COUNTERS + id;
    CompletableFuture<?> request =
        switch (app.upTo(6)) {
          case 0 -> app.client.increment(counter, 1);
          case 1 -> app.client.call("EVAL", "return redis.call('incr', KEYS[1])", 1, counter);
          default ->
              app.client.call(
                  new Transaction()
                      .add("INCR", counter)
                      .add("SET", anyKey(), id)
                      .add("DEL", anyKey())
                      .add("SET", anyKey(), id));
        };
    app.timed(request)
        .whenComplete((reply, failure) -> {
          if (failure == null) {
            done(counter, reply instanceof List<?> replies ? replies.get(0) : reply);
          } else {
            failed(counter, failure);
          }
        });
    return request;
  }

  private void done(String counter, Object reply) {
    Optional<String> stored = app.store.value(counter);
    app.check(
        stored.equals(Optional.of(reply.toString())),
        "L8",
        () -> counter + " is " + stored + ", and the reply is " + reply);
  }

  private void failed(String counter, Throwable failure) {
    boolean isOpen =
        failure instanceof CancellationException
            || failure.getCause() instanceof UnknownOutcomeException;
    app.checkUntil(() -> {
      app.check(
          isOpen || app.store.value(counter).isEmpty(),
          "L8",
          () -> counter + " is written after " + failure);
      return isOpen;
    });
  }

  private void read() {
    String key = anyKey();
    long sentAt = app.store.states.lastKey();
    app.timed(app.client.get(key))
        .thenAccept(value -> {
          var read = value.map(found -> ChangeFollower.entry(key, found));
          boolean wasCurrent =
              app.store.states.tailMap(sentAt).values().stream()
                  .anyMatch(state -> read.equals(Optional.ofNullable(state.get(key))));
          app.check(wasCurrent, "L8", () -> "a stale read of " + key + ": " + value);
        });
  }
}
