package synod.client.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import synod.client.core.Replies.Failure;

/**
 * Keeps an ephemeral entry in the store. The entry is a lock whose owner is the value, so the store
 * never evicts it, and no wall clock shortens it.
 *
 * <ol>
 *   <li>A value of the application overwrites the key. Nothing else takes the key from another
 *       process that renews it, so two registrations of one key do not overwrite each other for
 *       ever.
 *   <li>Only commands create the key, one at a time and in the client's order. So none follows the
 *       {@code UNLOCK} of {@link #close}. A late renewal finds no key, and does nothing.
 *   <li>The last stored value is renewed while a newer one waits, for example in a full store.
 * </ol>
 */
public final class Registration {
  private final ClientCore core;
  private final LockTerms terms;
  private final Timers.Timer nextRenewal;
  private final Timers.Timer retry;
  private final Backoff backoff = new Backoff();
  private final Subscription subscription;

  /** The listeners of the values that are not confirmed yet, oldest first. */
  private final List<Consumer<Outcome>> writers = new ArrayList<>();

  private byte[] latest = {};

  /** The last value that the store has confirmed, and the last one that it may have got. */
  private Optional<byte[]> stored = Optional.empty();

  private Optional<byte[]> sent = Optional.empty();
  private Optional<Request> command = Optional.empty();
  private Optional<Request> renewal = Optional.empty();
  private boolean mayBeMissing;
  private boolean isClosed;

  Registration(ClientCore core, LockTerms terms) {
    this.core = core;
    this.terms = terms;
    this.nextRenewal = core.timers.timer(this::renew);
    this.retry = core.timers.timer(this::sendCommand);
    this.subscription = core.watch(Subscription.Target.ofValue(terms.name()), this::observe);
  }

  /** The listener is called when the store has this value or a later one, or refuses for good. */
  public void set(byte[] value, Consumer<Outcome> listener) {
    if (isClosed) {
      listener.accept(closed());
    } else {
      latest = value;
      writers.add(listener);
      sendCommand();
    }
  }

  /** Deletes the key, unless another client has given it another value. */
  public void close() {
    end(closed());
  }

  void end(Outcome reason) {
    if (isClosed) {
      return;
    }
    isClosed = true;
    core.recipes.entries.remove(this);
    subscription.close();
    nextRenewal.stop();
    retry.stop();
    renewal.ifPresent(core::withdraw);
    boolean isInFlight = command.filter(Request::mayHaveEffect).isPresent();
    command.filter(_ -> !isInFlight).ifPresent(core::withdraw);
    stored.ifPresent(this::delete);
    sent.filter(value -> !Arrays.equals(value, stored.orElse(null))).ifPresent(this::delete);
    tellWriters(writers.size(), isInFlight ? new Outcome.Unknown(reason.reason()) : reason);
  }

  private Outcome closed() {
    return new Outcome.NotDone("the entry " + terms.name() + " is closed", true);
  }

  /** If this fails, the key expires. */
  private void delete(byte[] value) {
    List<byte[]> words = Request.words("SYNOD", "UNLOCK", terms.name(), value);
    core.send(terms.request(Request.Kind.COMMAND, words, _ -> {}));
  }

  // ---------------------------------------------------------------- commands

  private void sendCommand() {
    if (isClosed || command.isPresent()) {
      return;
    }
    retry.stop();
    if (!writers.isEmpty()) {
      write(latest, writers.size());
    } else if (mayBeMissing) {
      stored.ifPresent(this::restore);
    }
  }

  private void send(List<byte[]> words, Consumer<Outcome> then) {
    mayBeMissing = false;
    Consumer<Outcome> listener =
        outcome -> {
          command = Optional.empty();
          if (!isClosed) {
            then.accept(outcome);
          }
        };
    command = Optional.of(core.send(terms.request(Request.Kind.COMMAND, words, listener)));
  }

  /** In one transaction, {@code SET} writes the value and {@code RENEW} makes the key a lock. */
  private void write(byte[] value, int count) {
    sent = Optional.of(value);
    List<byte[]> set = Request.words("SET", terms.name(), value, "PX", timeToLiveMs());
    send(
        Request.transaction(set, lockWords("RENEW", value)),
        outcome -> written(value, count, outcome.ofAllCommands()));
  }

  private void written(byte[] value, int count, Outcome outcome) {
    if (outcome instanceof Outcome.Done done) {
      stored = Optional.of(value);
      core.renewals.open();
      confirmed(done);
    } else if (!outcome.isPermanent()) {
      retryLater("write", outcome);
      return;
    } else if (stored.isEmpty()) {
      end(outcome);
      return;
    }
    tellWriters(count, outcome);
    backoff.reset();
    sendCommand();
  }

  private void tellWriters(int count, Outcome outcome) {
    List<Consumer<Outcome>> told = List.copyOf(writers.subList(0, count));
    writers.subList(0, count).clear();
    told.forEach(listener -> listener.accept(outcome));
  }

  /** {@code LOCK} creates a missing key, and leaves a key with another value alone. */
  private void restore(byte[] value) {
    send(lockWords("LOCK", value), outcome -> restored(value, outcome));
  }

  private void restored(byte[] value, Outcome outcome) {
    if (isOrdinaryKey(outcome)) {
      write(value, 0);
    } else if (outcome instanceof Outcome.Done done) {
      if (done.reply() instanceof List) {
        core.warn("Another client has replaced the entry " + terms.name() + " with its own");
      }
      backoff.reset();
      sendCommand();
    } else {
      retryLater("restore", outcome);
    }
  }

  /** Such a key would hide the entry for ever, and would outlive its owner. */
  private static boolean isOrdinaryKey(Outcome ofLock) {
    return switch (ofLock) {
      case Outcome.Done(List<?> holder, _) -> (Long) holder.get(1) < 0;
      case Outcome.Refused(Failure failure) -> failure.is("WRONGTYPE");
      default -> false;
    };
  }

  private void retryLater(String action, Outcome failure) {
    mayBeMissing = true;
    core.warnOfRetry(action + " the entry " + terms.name(), failure);
    retry.start(Math.min(backoff.next(), terms.interval()));
  }

  // ---------------------------------------------------------------- renewals

  void renew() {
    nextRenewal.stop();
    renewal.ifPresent(core::withdraw);
    renewal =
        stored
            .map(value -> lockWords("RENEW", value))
            .map(
                words -> core.send(terms.request(Request.Kind.LOCK_RENEWAL, words, this::renewed)));
  }

  private void renewed(Outcome outcome) {
    if (outcome instanceof Outcome.Done done) {
      confirmed(done);
      if (!(done.reply() instanceof Long)) {
        check();
      }
    } else if (isOrdinaryKey(outcome)) {
      nextRenewal.start(terms.interval());
      check();
    } else {
      core.warnOfRetry("renew the entry " + terms.name(), outcome);
      nextRenewal.start(outcome.isPermanent() ? terms.interval() : Requests.RETRY);
    }
  }

  private void confirmed(Outcome.Done done) {
    nextRenewal.start(done.sentAt() + terms.interval() - core.timers.elapsed());
  }

  /** If the user may not watch, the next renewal notices a deletion. */
  private void observe(WatchEvent event) {
    switch (event) {
      case WatchEvent.Deleted _, WatchEvent.AllDeleted _, WatchEvent.Lost _ -> check();
      default -> {}
    }
  }

  private void check() {
    mayBeMissing = true;
    sendCommand();
  }

  private List<byte[]> lockWords(String verb, byte[] value) {
    return Request.words("SYNOD", verb, terms.name(), value, "PX", timeToLiveMs());
  }

  private long timeToLiveMs() {
    return terms.timeToLive() / Timers.MILLISECOND;
  }
}
