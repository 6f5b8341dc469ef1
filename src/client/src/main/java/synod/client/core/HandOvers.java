package synod.client.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import synod.client.core.Replies.Failure;

/**
 * Tells the waiters on one connection when their locks have come. A waiter watches only for its own
 * name, so a hand-over wakes one of them. A waiter without a working watch learns of the lock at
 * its next renewal.
 */
final class HandOvers {
  /** A hand-over is two messages: the lock is deleted, and set again. */
  private static final long SECOND_MESSAGE = 100 * Timers.MILLISECOND;

  private final Link link;
  private final Timers timers;

  /** By {@link LockTerms#prefix}. */
  private final Map<String, Waiters> byLock = new LinkedHashMap<>();

  /**
   * Waiters whose watches end with the next tick. A write to the socket would delay their locks.
   */
  private final List<Waiter> toUnwatch = new ArrayList<>();

  /** The waiters of one lock that watch on the present connection, or will on the next one. */
  private final class Waiters {
    private final Map<String, Waiter> byOwner = new LinkedHashMap<>();

    /** Runs out if the lock stays free: the entries of these waiters may have expired. */
    private final Timers.Timer free = timers.timer(this::askAgain);

    private void askAgain() {
      List.copyOf(byOwner.values()).forEach(waiter -> waiter.claim.askAgain());
    }
  }

  private static final class Waiter {
    private final Claim claim;
    private final long version;
    private boolean isConfirmed;
    private boolean isRemoved;

    Waiter(Claim claim, long version) {
      this.version = version;
      this.claim = claim;
    }

    String lock() {
      return claim.owner().terms().prefix();
    }

    List<byte[]> words(String verb) {
      Owner owner = claim.owner();
      return owner.terms().isShared()
          ? Request.words("SYNOD", verb, "PREFIX", lock(), "OWNER", owner.name())
          : Request.words("SYNOD", verb, lock(), "OWNER", owner.name());
    }
  }

  HandOvers(Link link, Timers timers) {
    this.link = link;
    this.timers = timers;
  }

  /** A replica has just confirmed the entry of this claim, at this version. */
  void watch(Claim claim, long version) {
    Waiter waiter = new Waiter(claim, version);
    Waiters waiters = byLock.computeIfAbsent(waiter.lock(), lock -> new Waiters());
    if (waiters.byOwner.putIfAbsent(claim.owner().name(), waiter) == null && link.isReady()) {
      request(waiter);
    }
  }

  /** Begins the watches of the waiters that have joined their queues meanwhile. */
  void connected() {
    byLock.values().forEach(waiters -> waiters.byOwner.values().forEach(this::request));
  }

  private void request(Waiter waiter) {
    List<byte[]> words = waiter.words("WATCH");
    words.addAll(Request.words("FROM", waiter.version));
    link.send(words, reply -> answered(waiter, reply));
  }

  private void answered(Waiter waiter, Object reply) {
    if (!(reply instanceof Failure failure)) {
      waiter.isConfirmed = true;
      unwatchIfRemoved(waiter);
    } else if (!waiter.isRemoved) {
      refused(waiter, failure);
    }
  }

  private void refused(Waiter waiter, Failure failure) {
    if (failure.is("TOOOLD")) {
      link.send(waiter.words("WATCH"), reply -> answered(waiter, reply));
      waiter.claim.askAgain();
    } else if (!failure.isPermanent()) {
      remove(waiter.claim);
    }
  }

  void remove(Claim claim) {
    Waiters waiters = byLock.get(claim.owner().terms().prefix());
    Waiter waiter = waiters == null ? null : waiters.byOwner.remove(claim.owner().name());
    if (waiters == null || waiter == null) {
      return;
    }
    waiter.isRemoved = true;
    if (waiters.byOwner.isEmpty()) {
      waiters.free.stop();
      byLock.remove(waiter.lock());
    }
    unwatchIfRemoved(waiter);
  }

  /** A watch that is not confirmed yet ends after its confirmation. */
  private void unwatchIfRemoved(Waiter waiter) {
    if (waiter.isRemoved && waiter.isConfirmed && link.isReady()) {
      toUnwatch.add(waiter);
    }
  }

  /** The replica sends the changes since each waiter's version again, so none is missed. */
  void moveTo(HandOvers other) {
    for (Waiters waiters : List.copyOf(byLock.values())) {
      for (Waiter waiter : List.copyOf(waiters.byOwner.values())) {
        remove(waiter.claim);
        other.watch(waiter.claim, waiter.version);
      }
    }
  }

  /** A waiter that has come back meanwhile still needs its watch. */
  void tick() {
    for (Waiter former : toUnwatch) {
      String owner = former.claim.owner().name();
      if (waitersOf(former.lock()).filter(now -> now.byOwner.containsKey(owner)).isEmpty()) {
        link.send(former.words("UNWATCH"), reply -> {});
      }
    }
    toUnwatch.clear();
  }

  /** Each waiter asks the next replica, and watches again after its answer. */
  void disconnected() {
    toUnwatch.clear();
    for (Waiters waiters : List.copyOf(byLock.values())) {
      waiters.askAgain();
      List.copyOf(waiters.byOwner.values()).forEach(waiter -> remove(waiter.claim));
    }
  }

  // ---------------------------------------------------------------- messages

  void receive(WatchEvent event) {
    if (event instanceof WatchEvent.Changed change) {
      String key = change.key();
      waitersOf(key).ifPresent(waiters -> waiters.free.stop());
      Stream.of(key, key.substring(0, key.lastIndexOf('/') + 1))
          .distinct()
          .flatMap(lock -> waitersOf(lock).stream())
          .forEach(waiters -> changed(waiters, change));
    } else if (event instanceof WatchEvent.Deleted deletion) {
      waitersOf(deletion.key()).ifPresent(waiters -> waiters.free.start(SECOND_MESSAGE));
    } else if (event instanceof WatchEvent.AllDeleted || event instanceof WatchEvent.Lost) {
      List.copyOf(byLock.values()).forEach(Waiters::askAgain);
    }
  }

  private Optional<Waiters> waitersOf(String lock) {
    return Optional.ofNullable(byLock.get(lock));
  }

  /** Another program may copy the name of an owner into a key that is no grant. */
  private static void changed(Waiters waiters, WatchEvent.Changed change) {
    change
        .value()
        .map(owner -> waiters.byOwner.get(Replies.text(owner)))
        .filter(waiter -> waiter.claim.owner().terms().grants(change.key()))
        .ifPresent(waiter -> waiter.claim.named(change.key(), change.version()));
  }
}
