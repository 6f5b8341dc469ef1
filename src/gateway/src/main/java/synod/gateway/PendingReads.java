package synod.gateway;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import synod.paxos.Message;
import synod.store.log.Outcome;

/**
 * The reads of one gateway that have no answer yet. A read waits until the leader is asked for its
 * slot, then for that slot, then until this replica has applied it. A read that needs a slot of its
 * own waits for an empty command instead.
 */
final class PendingReads {
  private static final Outcome NO_QUORUM = Outcome.NotDone.of(Outcome.Cause.NO_QUORUM);

  /**
   * The lower bits of an id count the questions of one process. Successive incarnations usually
   * differ by about 100,000, so no process asks often enough to reach the ids of another one.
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

  /** {@code confirmation}: the outcome once the slot of the read is applied. */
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

  /** The caller sends a command in place of these reads, and passes its outcome to the result. */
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

  /** Returns the id of one question for all new reads. */
  long ask() {
    asked.put(++lastId, unasked);
    unasked = new ArrayList<>();
    return lastId;
  }

  boolean isAsking() {
    return !asked.isEmpty();
  }

  /** Forgets all questions. The next {@link #ask} includes their reads. */
  void askAllAgain() {
    asked.values().forEach(unasked::addAll);
    asked.clear();
  }

  /** The reads that got no slot from the leader need one of their own. */
  void stopAsking() {
    asked.values().forEach(forSlot::addAll);
    asked.clear();
  }

  /** The leader has named the slot for a question. Returns whether it was the oldest question. */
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

  /** Returns whether no read is left. */
  private boolean expire(List<Pending> reads, long now, Outcome outcome) {
    reads.removeIf(
        read -> {
          if (read.deadline() > now) {
            return false;
          }
          end(read, outcome);
          return true;
        });
    return reads.isEmpty();
  }
}
