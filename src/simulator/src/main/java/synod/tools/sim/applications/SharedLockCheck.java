package synod.tools.sim.applications;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Invariant;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.LockMode;
import synod.commands.LockQueues.Waiter;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/**
 * Compares the holders and the queue of a semaphore or a read-write lock after each slot with those
 * before it: L17 to L21. By L1, an application that believes to hold the lock is among these
 * holders.
 */
final class SharedLockCheck implements Observer {
  private final Bytes lock;
  private final int permits;

  /** Readers that have named a writer. They may pass the queue, and hold beside that writer. */
  private final Set<Bytes> downgraded = new TreeSet<>();

  /** A late request of such an owner can put it at the end of the queue again. */
  private final Set<Bytes> released = new TreeSet<>();

  private State last = new State(0, List.of(), List.of());
  private long lastSlot;
  private long highestToken;

  private record Holder(String key, Bytes owner, long token) {
    boolean isWriter() {
      return key.endsWith("/write");
    }
  }

  /** The holders are in the order of their tokens. */
  private record State(long time, List<Holder> holders, List<Waiter> queue) {
    List<Bytes> waiting() {
      return queue.stream().map(Waiter::owner).toList();
    }
  }

  private SharedLockCheck(String lock, int permits) {
    this.lock = Bytes.utf8(lock);
    this.permits = permits;
  }

  static SharedLockCheck ofSemaphore(String name, int permits) {
    return new SharedLockCheck(name, permits);
  }

  static SharedLockCheck ofReadWriteLock(String name) {
    return new SharedLockCheck(name, Integer.MAX_VALUE);
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (slot <= lastSlot) {
      return;
    }
    if (!batch.endsEpoch()) {
      CommandCodec.decode(batch.commands()).forEach(this::note);
    }
    State next = at.state().reader().inspect(0, this::read);
    checkExclusion(next);
    checkProgress(next);
    // A process may have died before it reported the slots between.
    if (slot == lastSlot + 1) {
      checkGrants(next);
      checkPositions(next);
    }
    next.holders().forEach(holder -> highestToken = Math.max(highestToken, holder.token()));
    last = next;
    lastSlot = slot;
  }

  private void note(Command.Numbered numbered) {
    if (numbered.command() instanceof Command.SessionRequest.Execute inSession) {
      inSession.numbered().command().calls().forEach(this::note);
    }
  }

  private void note(List<Bytes> words) {
    Arguments call = new Arguments(words);
    if (call.size() > 3 && call.is(1, "RELEASE")) {
      released.add(call.get(3));
    } else if (call.size() > 8 && call.is(1, "ACQUIRE") && call.is(7, "WITH")) {
      downgraded.add(call.get(3));
    }
  }

  private State read(Database keys) {
    Bytes prefix = Bytes.utf8(lock.utf8() + "/");
    List<Holder> holders = new ArrayList<>();
    keys.scan(
        prefix,
        key ->
            key.name().startsWith(prefix)
                && holders.add(
                    new Holder(key.name().utf8(), key.string().orElseThrow(), key.token())));
    holders.sort(Comparator.comparingLong(Holder::token));
    DatabaseKey queue = new DatabaseKey(0, LockMode.READ.queueOf(lock));
    return new State(keys.now(), holders, keys.lockQueues().waiters(queue, Integer.MAX_VALUE));
  }

  private void checkExclusion(State next) {
    List<Holder> holders = next.holders();
    Invariant.check(holders.size() <= permits, "L17: more holders than permits: %s", holders);
    if (holders.stream().anyMatch(Holder::isWriter)) {
      Invariant.check(
          holders.getFirst().isWriter()
              && holders.stream().skip(1).allMatch(other -> downgraded.contains(other.owner())),
          "L18: a writer beside a reader: %s",
          holders);
    }
  }

  private void checkProgress(State next) {
    if (next.queue().isEmpty()) {
      return;
    }
    Waiter first = next.queue().getFirst();
    boolean mustWait =
        switch (first.mode().kind()) {
          case PERMITS -> next.holders().size() == permits;
          case READ -> next.holders().stream().anyMatch(Holder::isWriter);
          case WRITE, EXCLUSIVE -> !next.holders().isEmpty();
        };
    Invariant.check(mustWait, "L21: %s waits, and the holders are %s", first, next.holders());
  }

  private void checkGrants(State next) {
    long token = highestToken;
    for (Holder holder : next.holders()) {
      if (!last.holders().contains(holder)) {
        Invariant.check(holder.token() > token, "L19: %s follows the token %s", holder, token);
        token = holder.token();
        if (!downgraded.contains(holder.owner())) {
          List<Bytes> passed = stillWaitingAhead(holder.owner(), next);
          Invariant.check(passed.isEmpty(), "L20: %s has passed %s", holder, passed);
        }
      }
    }
  }

  private void checkPositions(State next) {
    List<Bytes> waiting = next.waiting();
    for (int i = 0; i < waiting.size(); i++) {
      List<Bytes> ahead = stillWaitingAhead(waiting.get(i), next);
      Invariant.check(
          waiting.subList(0, i).containsAll(ahead), "L20: %s has passed %s", waiting.get(i), ahead);
    }
  }

  /** The waiters that came before this owner, and have kept their positions throughout the slot. */
  private List<Bytes> stillWaitingAhead(Bytes owner, State next) {
    return last.queue().stream()
        .takeWhile(waiter -> !waiter.owner().equals(owner))
        .filter(waiter -> waiter.expiry().at() >= next.time())
        .map(Waiter::owner)
        .filter(other -> !released.contains(other) && next.waiting().contains(other))
        .toList();
  }
}
