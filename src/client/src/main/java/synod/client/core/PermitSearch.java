package synod.client.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Gets a permit from a store that refuses {@code SYNOD ACQUIRE}, as it does until an upgrade from
 * level 13 is finished. It takes a free permit as an exclusive lock, so waiters have no order. It
 * searches whenever a permit ends, and from time to time the claim asks for the queue again.
 */
final class PermitSearch {
  /** Once the store has a queue, its waiters get all permits. So this time must be short. */
  private static final long RECENT = Timers.SECOND;

  private final ClientCore core;
  private final Claim claim;
  private final LockTerms semaphore;
  private Optional<Subscription> watch = Optional.empty();
  private long refusedAt;

  PermitSearch(ClientCore core, Claim claim) {
    this.core = core;
    this.claim = claim;
    this.semaphore = claim.owner().terms();
  }

  /** If the refusal has another cause, the search gets it too. */
  static boolean replaces(LockTerms lock, Outcome outcome) {
    return lock.mode() instanceof LockMode.Permits
        && outcome instanceof Outcome.Refused(var failure)
        && (failure.is("ERR") || failure.is("NOPERM"));
  }

  /** The store has just refused the queue. */
  void begin() {
    refusedAt = core.timers.now();
    search();
  }

  /** Whether the claim need not ask for the queue yet. Others would get the permit meanwhile. */
  boolean isRecent() {
    return core.timers.now() - refusedAt < Math.min(RECENT, semaphore.interval());
  }

  void search() {
    int count = ((LockMode.Permits) semaphore.mode()).count();
    List<String> permits =
        IntStream.rangeClosed(1, count).mapToObj(number -> semaphore.prefix() + number).toList();
    List<byte[]> words = Request.words("MGET");
    words.addAll(Request.words(permits.toArray()));
    claim.setInStore(Optional.empty());
    claim.send(Request.Kind.QUERY, words, outcome -> found(permits, outcome));
  }

  private void found(List<String> permits, Outcome outcome) {
    if (outcome instanceof Outcome.Done(List<?> owners, _)) {
      List<String> free = new ArrayList<>();
      IntStream.range(0, permits.size())
          .filter(i -> owners.get(i).equals(Replies.NIL))
          .forEach(i -> free.add(permits.get(i)));
      tryNext(free);
    } else {
      claim.retryOrFail(outcome);
    }
  }

  /** In a random order, so that clients that were woken together ask for different permits. */
  private void tryNext(List<String> free) {
    if (!free.isEmpty()) {
      String permit = free.remove(core.random.nextInt(free.size()));
      Owner owner = core.locks.newOwner(semaphore.ofKey(permit));
      claim.setInStore(Optional.of(owner));
      claim.send(Request.Kind.COMMAND, owner.acquire(false), end -> answered(owner, end, free));
    } else if (claim.waits()) {
      Subscription.Target permits = Subscription.Target.ofPrefix(semaphore.prefix(), 0);
      watch = watch.or(() -> Optional.of(core.watch(permits, this::observe)));
      claim.waitFor(semaphore.interval());
    } else {
      claim.finish(Optional.empty());
    }
  }

  private void answered(Owner owner, Outcome outcome, List<String> others) {
    claim.setInStore(Optional.empty());
    if (outcome instanceof Outcome.Unknown) {
      core.locks.undo(owner);
    }
    switch (outcome) {
      case Outcome.Done(Long token, long sentAt) ->
          claim.finish(Optional.of(new Ownership(core, owner, token, sentAt)));
      case Outcome.Done _ -> tryNext(others);
      default -> claim.retryOrFail(outcome);
    }
  }

  private void observe(WatchEvent event) {
    if (!(event instanceof WatchEvent.Changed)) {
      claim.askAgain();
    }
  }

  void end() {
    watch.ifPresent(Subscription::close);
  }
}
