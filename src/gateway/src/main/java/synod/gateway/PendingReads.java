package synod.gateway;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import synod.paxos.Message;
import synod.store.log.Outcome;

/**
 * The unanswered reads of one gateway. A read first waits until the gateway requests a read index,
 * then for the leader's answer, and then until this replica has applied that slot. A read that
 * needs a new slot waits for an empty command instead.
 */
final class PendingReads {
  private static final Outcome NO_QUORUM = Outcome.NotDone.of(Outcome.Cause.NO_QUORUM);

  /**
   * The lower bits of an id count the read-index requests of one process. Successive incarnations
   * usually differ by more than 100,000, so no process asks often enough to reach the ids of
   * another one.
   */
  private static final int ID_BITS = 23;

  private List<Pending> unasked = new ArrayList<>();
  private final List<Pending> forSlot = new ArrayList<>();
  private final TreeMap<Long, List<Pending>> asked = new TreeMap<>();
  private final TreeMap<Long, List<Pending>> waitingForSlot = new TreeMap<>();
  private long lastId;
  private int size;

  PendingReads(long session) {
    this.lastId = firstId(session);
  }

  /**
   * Returns where the ids of a process begin. Processes must not share ids: a delayed answer to the
   * previous process would name a slot that is too old for the reads of this one.
   */
  static long firstId(long session) {
    return session << ID_BITS;
  }

  /**
   * A waiting read. It receives {@code confirmation} once the slot of its read index is applied.
   */
  private record Pending(long deadline, Consumer<Outcome> then, Outcome confirmation) {}

  int size() {
    return size;
  }

  void add(long deadline, Consumer<Outcome> then) {
    unasked.add(new Pending(deadline, then, Confirmation.BY_SLOT));
    size++;
  }

  void addForSlot(long deadline, Consumer<Outcome> then) {
    forSlot.add(new Pending(deadline, then, Confirmation.BY_SLOT));
    size++;
  }

  boolean needSlot() {
    return !forSlot.isEmpty();
  }

  /**
   * Removes the reads that need a new slot. The caller submits one command for all of them, and
   * passes its outcome to the returned callback.
   */
  Consumer<Outcome> takeForSlot() {
    List<Pending> taken = List.copyOf(forSlot);
    forSlot.clear();
    return outcome ->
        taken.forEach(
            read -> end(read, outcome instanceof Outcome.Done ? Confirmation.BY_SLOT : NO_QUORUM));
  }

  boolean hasUnasked() {
    return !unasked.isEmpty();
  }

  /** Groups all new reads into one read-index request, and returns the id of that request. */
  long ask() {
    asked.put(++lastId, unasked);
    unasked = new ArrayList<>();
    return lastId;
  }

  boolean isAsking() {
    return !asked.isEmpty();
  }

  /** Forgets the read-index requests in flight. The next {@link #ask} includes their reads. */
  void askAllAgain() {
    asked.values().forEach(unasked::addAll);
    asked.clear();
  }

  /** Gives up the read-index requests in flight. Their reads wait for an empty command instead. */
  void stopAsking() {
    asked.values().forEach(forSlot::addAll);
    asked.clear();
  }

  /** Handles a read index from the leader. Returns whether it answers the oldest request. */
  boolean index(Message.ReadIndex index, long applied) {
    boolean isOldest = !asked.isEmpty() && asked.firstKey() == index.id();
    List<Pending> reads = asked.remove(index.id());
    if (reads == null) {
      return false;
    }
    Outcome confirmation = Confirmation.at(index.time());
    if (index.slot() <= applied) {
      reads.forEach(read -> end(read, confirmation));
    } else {
      reads.replaceAll(read -> new Pending(read.deadline(), read.then(), confirmation));
      waitingForSlot.computeIfAbsent(index.slot(), s -> new ArrayList<>()).addAll(reads);
    }
    return isOldest;
  }

  /** Answers all reads whose slot has been applied. */
  void applied(long slot) {
    while (!waitingForSlot.isEmpty() && waitingForSlot.firstKey() <= slot) {
      waitingForSlot.pollFirstEntry().getValue().forEach(read -> end(read, read.confirmation()));
    }
  }

  private void end(Pending read, Outcome outcome) {
    size--;
    read.then().accept(outcome);
  }

  /** Ends all reads past their deadline. */
  void giveUp(long now) {
    expire(now, NO_QUORUM);
  }

  /** Ends all reads, because the replica stops. */
  void stop() {
    expire(Long.MAX_VALUE, Gateway.STOPPED);
  }

  private void expire(long now, Outcome outcome) {
    expire(unasked, now, outcome);
    expire(forSlot, now, outcome);
    asked.values().removeIf(reads -> expire(reads, now, outcome));
    waitingForSlot.values().removeIf(reads -> expire(reads, now, outcome));
  }

  /** Ends the reads that are past their deadline, and returns whether the list is now empty. */
  private boolean expire(List<Pending> reads, long now, Outcome outcome) {
    reads.removeIf(read -> {
      if (read.deadline() > now) {
        return false;
      }
      end(read, outcome);
      return true;
    });
    return reads.isEmpty();
  }
}
