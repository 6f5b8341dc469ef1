package synod.paxos.proposer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import synod.paxos.Batch;

/**
 * The slots that one ballot has proposed, from the first that phase 1 left open.
 *
 * <ol>
 *   <li>Slots are proposed in order, one batch each; {@code chosen() < slot <= chosen() + size} for
 *       every open one.
 *   <li>{@code chosen()} is a prefix in which each slot from the first on was chosen at this
 *       ballot.
 * </ol>
 */
final class Window {
  /** No further slot is opened beyond this many open bytes: half of an acceptor's mailbox. */
  static final int MAX_BYTES = 8 << 20;

  /** The open slots in ascending order, which is usually the order in which they are chosen. */
  private final List<Open> open = new ArrayList<>();

  private long openBytes;

  private final int size;
  private long next;
  private long chosen;

  Window(long first, int size) {
    this.next = first;
    this.chosen = first - 1;
    this.size = size;
  }

  /**
   * A slot that is proposed and not known to be chosen. {@code sentAt} is the time at which its
   * votes were last requested, in ms.
   */
  record Open(long slot, Batch batch, long sentAt) {}

  boolean hasCapacity() {
    return next <= chosen + size && openBytes() < MAX_BYTES;
  }

  /** The slot of the next proposal. */
  long next() {
    return next;
  }

  long lastProposed() {
    return next - 1;
  }

  long chosen() {
    return chosen;
  }

  boolean isOpen(long slot) {
    return indexOf(slot) >= 0;
  }

  private int indexOf(long slot) {
    for (int i = 0; i < open.size(); i++) {
      if (open.get(i).slot == slot) {
        return i;
      }
    }
    return -1;
  }

  int openSlots() {
    return open.size();
  }

  /** Bytes of commands in the largest open slot; 0 if none is open. */
  int largestOpen() {
    int largest = 0;
    for (Open slot : open) {
      largest = Math.max(largest, slot.batch().commands().size());
    }
    return largest;
  }

  /** Bytes of commands in all open slots. */
  long openBytes() {
    return openBytes;
  }

  Open propose(Batch batch, long now) {
    Open slot = new Open(next, batch, now);
    open.add(slot);
    openBytes += batch.commands().size();
    next = Math.addExact(next, 1);
    return slot;
  }

  /** Marks the slot as chosen. Returns whether the chosen prefix grew. */
  boolean choose(long slot) {
    int index = indexOf(slot);
    if (index >= 0) {
      openBytes -= open.remove(index).batch().commands().size();
    }
    if (index == 0) {
      chosen = (open.isEmpty() ? next : open.get(0).slot) - 1;
    }
    return index == 0;
  }

  Collection<Open> open() {
    return open;
  }

  Optional<Open> find(long slot) {
    return open.stream().filter(one -> one.slot == slot).findFirst();
  }

  /** Records that the votes for all open slots were requested again. */
  void askedAgain(long now) {
    open.replaceAll(slot -> new Open(slot.slot, slot.batch, now));
  }
}
