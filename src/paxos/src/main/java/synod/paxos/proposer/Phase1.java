package synod.paxos.proposer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import synod.base.Invariant;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * The promises that one ballot has gathered, and the batches that its proposer must propose again.
 *
 * <ol>
 *   <li>It is complete when a phase-1 quorum has sent its last page.
 *   <li>A slot that any promise reports gets the batch of the highest ballot reported for it (I5).
 *       A slot that no promise reports, below the highest reported one, is a gap.
 *   <li>What was accepted in an earlier {@link synod.paxos.Epoch} counts for nothing: it is applied
 *       here, or void.
 *   <li>All slots that the local replica has not applied are proposed again, even if another
 *       replica knows that they are chosen. That replica may die, and no other might know the
 *       chosen batch.
 * </ol>
 *
 * <p>Source: Paxos Made Simple, 3 (phase 1 for all instances at once).
 */
final class Phase1 {
  private final Ballot ballot;
  private final Quorums quorums;
  private final TreeMap<ReplicaId, Long> expectedPage = new TreeMap<>();
  private final TreeSet<ReplicaId> finished = new TreeSet<>();
  private final TreeMap<Long, Acceptance> highest = new TreeMap<>();
  private final long from;
  private long first;
  private long truncated;
  private boolean isRepeated;

  Phase1(Ballot ballot, long from, Quorums quorums) {
    this.ballot = ballot;
    this.from = from;
    this.first = from;
    this.quorums = quorums;
  }

  /**
   * Returns the first slot of the next page of this acceptor's promise; empty if its last page has
   * arrived.
   */
  OptionalLong missingPage(ReplicaId acceptor) {
    return finished.contains(acceptor)
        ? OptionalLong.empty()
        : OptionalLong.of(expectedPage.getOrDefault(acceptor, from));
  }

  /**
   * Adds a page of an acceptor's promise, if it is the next one expected from that acceptor at this
   * ballot. Returns whether the page was added.
   */
  boolean add(ReplicaId acceptor, Message.Promise page) {
    OptionalLong expected = missingPage(acceptor);
    if (!page.ballot().equals(ballot)
        || expected.isEmpty()
        || expected.getAsLong() != page.from()) {
      return false;
    }
    if (acceptor.equals(ballot.replica())) {
      first = Math.max(first, page.chosen() + 1);
    }
    truncated = Math.max(truncated, page.truncated());
    page.accepted().forEach(this::adoptHighest);
    highest.headMap(first).clear();
    if (page.next() == 0) {
      finished.add(acceptor);
    } else {
      expectedPage.put(acceptor, page.next());
    }
    return true;
  }

  private void adoptHighest(Acceptance reported) {
    Invariant.check(
        reported.ballot().isBelow(ballot), "%s reported at ballot %s", reported.ballot(), ballot);
    if (reported.ballot().epoch() == ballot.epoch()) {
      highest.merge(
          reported.slot(),
          reported,
          BinaryOperator.maxBy(Comparator.comparing(Acceptance::ballot)));
    }
  }

  boolean complete() {
    return quorums.isPhase1(finished);
  }

  /** The acceptors whose whole promise has arrived. */
  List<ReplicaId> acceptors() {
    return List.copyOf(finished);
  }

  /**
   * Returns a fresh phase 1 for the same ballot and slots, without the promises received so far.
   */
  Phase1 repeated() {
    Phase1 again = new Phase1(ballot, from, quorums);
    again.isRepeated = true;
    return again;
  }

  boolean isRepeated() {
    return isRepeated;
  }

  /** The longest prefix that an acceptor has truncated. All of it is chosen. */
  long truncated() {
    return truncated;
  }

  /** The first slot that this ballot has to propose. All before it are applied here. */
  long first() {
    return first;
  }

  /** The last slot that a promise reports; {@code first() - 1} if there is none. */
  long last() {
    return highest.isEmpty() ? first - 1 : highest.lastKey();
  }

  /** Returns the adopted batch of the highest slot. At least one batch must have been adopted. */
  Batch lastAdopted() {
    return highest.lastEntry().getValue().batch();
  }

  /** The batch that the slot must get; empty if it is a gap. */
  Optional<Batch> adopted(long slot) {
    return Optional.ofNullable(highest.get(slot)).map(Acceptance::batch);
  }

  /**
   * Returns the ballot at which the slot's {@link #adopted} batch was accepted; empty if the slot
   * is a gap.
   */
  Optional<Ballot> adoptedFrom(long slot) {
    return Optional.ofNullable(highest.get(slot)).map(Acceptance::ballot);
  }

  int adoptions() {
    return highest.size();
  }

  int gaps() {
    return Math.toIntExact(last() - first + 1 - highest.size());
  }
}
