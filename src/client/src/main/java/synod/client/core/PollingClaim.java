package synod.client.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks for any one of some locks, without a queue. If it waits, it asks again when a watch reports
 * that one of them has become free.
 */
final class PollingClaim extends Claim {
  private final List<LockTerms> locks;

  /** The prefix of the names of the locks. Empty if the claim does not wait. */
  private final Optional<String> awaited;

  PollingClaim(
      ClientCore core, List<LockTerms> locks, Optional<String> awaited, Listener listener) {
    super(core, listener);
    this.locks = locks;
    this.awaited = awaited;
  }

  @Override
  void ask() {
    if (locks.size() == 1) {
      tryNext(new ArrayList<>(locks));
      return;
    }
    List<byte[]> words = Request.words("MGET");
    locks.forEach(lock -> words.addAll(Request.words(lock.name())));
    send(locks.get(0), Request.Kind.QUERY, words, this::tryFree);
  }

  private void tryFree(Outcome outcome) {
    if (!(outcome instanceof Outcome.Done done)) {
      failed(outcome);
      return;
    }
    List<?> owners = (List<?>) done.reply();
    List<LockTerms> free = new ArrayList<>();
    for (int i = 0; i < locks.size(); i++) {
      if (owners.get(i).equals(Replies.NIL)) {
        free.add(locks.get(i));
      }
    }
    tryNext(free);
  }

  /** In a random order, so that clients that were woken together ask for different locks. */
  private void tryNext(List<LockTerms> free) {
    if (!free.isEmpty()) {
      LockTerms lock = free.remove(core.random.nextInt(free.size()));
      Owner owner = core.locks.newOwner(lock);
      setInStore(Optional.of(owner));
      List<byte[]> words = lock.words("LOCK", owner.name());
      send(lock, Request.Kind.COMMAND, words, outcome -> answered(owner, outcome, free));
    } else if (awaited.isPresent()) {
      askWhenFree(Subscription.Target.ofPrefix(awaited.get(), 0));
      waitFor(locks.get(0).timeToLive() + EXPIRY_MARGIN);
    } else {
      finish(Optional.empty());
    }
  }

  private void answered(Owner owner, Outcome outcome, List<LockTerms> others) {
    setInStore(Optional.empty());
    if (outcome instanceof Outcome.Unknown) {
      core.locks.undo(owner);
    }
    if (!(outcome instanceof Outcome.Done done)) {
      failed(outcome);
    } else if (done.reply() instanceof Long token) {
      finish(Optional.of(new Ownership(core, owner, token, done.sentAt())));
    } else {
      tryNext(others);
    }
  }

  private void failed(Outcome outcome) {
    if (awaited.isPresent()) {
      retryUnlessPermanent(locks.get(0), outcome);
    } else {
      fail(outcome);
    }
  }
}
