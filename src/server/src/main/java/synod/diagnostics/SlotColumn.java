package synod.diagnostics;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.paxos.Ballot;

/**
 * A ring buffer with one type of event for each of the last slots: its time, its ballot, and an
 * amount. The arrays are flat, so an entry costs an uncontended lock and four stores, and creates
 * no object. Each page of them is made at its first use.
 */
final class SlotColumn {
  private static final int PAGE = 256;

  private final int capacity;
  private final @Nullable Page[] pages;
  private long first;
  private long last;

  private static final class Page {
    private final long[] slots = new long[PAGE];
    private final long[] times = new long[PAGE];
    private final long[] amounts = new long[PAGE];
    private final Ballot[] ballots = new Ballot[PAGE];
  }

  /** {@code capacity}: a power of two, and at least one page. */
  SlotColumn(int capacity) {
    this.capacity = capacity;
    this.pages = new Page[capacity / PAGE];
  }

  synchronized void put(long slot, long at, Ballot ballot, long amount) {
    Page page = pageOf(slot);
    int index = (int) slot & (PAGE - 1);
    page.slots[index] = slot;
    page.times[index] = at;
    page.ballots[index] = ballot;
    page.amounts[index] = amount;
    first = first == 0 ? slot : first;
    last = Math.max(last, slot);
  }

  /** Stores the last time, and counts the events of the slot at this ballot. */
  synchronized void count(long slot, long at, Ballot ballot) {
    Page page = pageOf(slot);
    int index = (int) slot & (PAGE - 1);
    boolean isSame = page.slots[index] == slot && ballot.equals(page.ballots[index]);
    put(slot, at, ballot, isSame ? page.amounts[index] + 1 : 1);
  }

  synchronized Optional<FlightRecorder.SlotTimeline.Moment> at(long slot) {
    Page page = pageOf(slot);
    int index = (int) slot & (PAGE - 1);
    return slot > 0 && page.slots[index] == slot
        ? Optional.of(
            new FlightRecorder.SlotTimeline.Moment(
                page.times[index], page.ballots[index], page.amounts[index]))
        : Optional.empty();
  }

  /** The first slot that may be in the buffer; 0 if it is empty. */
  synchronized long oldest() {
    return first == 0 ? 0 : Math.max(first, last - capacity + 1);
  }

  /** Whether slots were overwritten. */
  synchronized boolean isFull() {
    return first != 0 && last - capacity + 1 > first;
  }

  synchronized long last() {
    return last;
  }

  private Page pageOf(long slot) {
    int number = (int) (slot & (capacity - 1)) / PAGE;
    Page page = pages[number];
    if (page == null) {
      page = new Page();
      pages[number] = page;
    }
    return page;
  }
}
