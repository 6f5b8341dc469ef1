package synod.client.core;

import java.util.List;
import java.util.Optional;

/**
 * Waits for a lock in its queue. It keeps its position by repeating {@code SYNOD LOCK ... WAIT},
 * and {@link HandOvers} tells it when the lock has come.
 *
 * <ol>
 *   <li>The lock inherits the expiry of the entry in the queue. So its time counts from the last
 *       request that was confirmed, and not from the hand-over (rule 13).
 *   <li>The token is the version of the first change after that request which names this owner. If
 *       a later request may have made that change, a reply has to tell the token.
 * </ol>
 */
final class QueuedClaim extends Claim {
  /** The fields of the reply to an owner that does not get the lock. */
  private static final int REMAINING_MS = 1;

  private static final int VERSION = 3;

  private final Owner owner;
  private final LockTerms lock;

  /** Empty unless the last request has confirmed an entry in the queue. */
  private Optional<Entry> entry = Optional.empty();

  private boolean hasJoined;
  private boolean hasRefreshed;

  private record Entry(long sentAt, long version) {}

  QueuedClaim(ClientCore core, Owner owner, Listener listener) {
    super(core, listener);
    this.owner = owner;
    this.lock = owner.terms();
  }

  Owner owner() {
    return owner;
  }

  @Override
  void ask() {
    setInStore(Optional.of(owner));
    entry = Optional.empty();
    List<byte[]> words = lock.words("LOCK", owner.name());
    words.addAll(Request.words("WAIT"));
    Request.Kind kind = hasJoined ? Request.Kind.QUEUE_RENEWAL : Request.Kind.COMMAND;
    send(lock, kind, words, this::answered);
  }

  private void answered(Outcome outcome) {
    if (!(outcome instanceof Outcome.Done done)) {
      retryUnlessPermanent(lock, outcome);
    } else if (done.reply() instanceof Long token) {
      take(token, done.sentAt());
    } else {
      waitAfter((List<?>) done.reply(), done.sentAt());
    }
  }

  private void waitAfter(List<?> fields, long sentAt) {
    if ((Long) fields.get(REMAINING_MS) < 0) {
      core.warn("The client waits for the lock " + lock.name() + ", but that key never expires");
    }
    Entry confirmed = new Entry(sentAt, (Long) fields.get(VERSION));
    hasJoined = true;
    entry = Optional.of(confirmed);
    core.renewals.open();
    core.renewals.handOvers().watch(this, confirmed.version());
    waitFor(confirmed.sentAt() + lock.interval() - core.timers.elapsed());
  }

  // ---------------------------------------------------------------- the hand-over

  /** The change of this version has given the lock the name of this owner. */
  void named(long version) {
    if (entry.isEmpty()) {
      askAgain();
    } else if (entry.get().version() < version) {
      take(version, entry.get().sentAt());
    }
  }

  /** After an outage, little of the lock's time may be certain. Another request renews it. */
  private void take(long token, long sentAt) {
    long remaining = sentAt + lock.certainTime() - core.timers.elapsed();
    if (remaining > (hasRefreshed ? 0 : lock.certainTime() / 3)) {
      finish(Optional.of(new Ownership(core, owner, token, sentAt)));
    } else {
      hasRefreshed = true;
      askAgain();
    }
  }

  @Override
  void stop() {
    super.stop();
    core.renewals.handOvers().remove(this);
  }
}
