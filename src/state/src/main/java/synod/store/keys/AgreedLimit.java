package synod.store.keys;

import java.util.Optional;
import synod.base.Rules;
import synod.commands.CommandLimits;
import synod.paxos.Epoch;
import synod.store.log.Command;
import synod.store.log.Command.Capacity;
import synod.store.log.Command.SpacePressure;
import synod.store.members.StoredCapacities;
import synod.store.members.StoredEpoch;
import synod.store.tables.LimitExceeded;
import synod.store.tables.LoggedTable;
import synod.store.tables.MemoryBudget;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The limit of memory while one slot is applied. The members have agreed on it through the log, and
 * the state is counted by {@link Tables#footprint}, so all replicas refuse the same commands.
 *
 * <ol>
 *   <li>A command that adds data begins only while the state is within the limit, and ends at most
 *       a sixth above it.
 *   <li>Other commands are needed to empty a full store, although some add a little data. They are
 *       refused only if they grow a state that is large enough to endanger the heap.
 *   <li>The slot's working memory fits beside the state in the smallest member's heap. A slot that
 *       removes data may use a further tenth of that heap.
 * </ol>
 *
 * <p>Nothing is limited before the first announcement, and so below {@link
 * synod.base.Level#APPLIED_LIMITS}.
 */
public final class AgreedLimit {
  private final Tables tables;
  private final Undo undo;
  private final Rules rules;
  private final MemoryBudget budget;
  private final long usedBefore;
  private final long wasteBefore;
  private StoredCapacities capacities = StoredCapacities.NONE;
  private Capacity agreed = capacities.agreed();
  private boolean hasChanged;
  private long evictable;

  /** The bytes that flushes of all keys have freed. The memory budget does not count them. */
  private long flushed;

  private boolean hasFlushed;

  /** See {@link #excuse}. */
  private int excused;

  AgreedLimit(Tables tables, Undo undo, Rules rules) {
    this.tables = tables;
    this.undo = undo;
    this.rules = rules;
    this.budget = undo.budget();
    this.usedBefore = tables.footprint();
    this.wasteBefore = tables.regionWaste();
  }

  /** Sets the slot's limits from the capacities that the members have announced. */
  public void begin(StoredCapacities stored) {
    capacities = stored;
    agreed = stored.agreed();
    long heap = agreed.heap();
    budget.limitTo(rules.prices().heap().roomOfSlot(heap, usedBefore));
    budget.reserveForRemovals(heap / 10);
    limitUndo();
  }

  /** Resets the limit of the undo log, which a script may have raised for its request. */
  private void limitUndo() {
    if (rules.takesLargeCommands()) {
      undo.limitTo(commands().maxMemory());
    }
  }

  /** Whether a member has announced its heap. Until then a slot has unlimited memory. */
  boolean isHeapKnown() {
    return agreed.heap() != Capacity.UNLIMITED.heap();
  }

  /** The limits of each command. */
  CommandLimits commands() {
    return agreed.commands();
  }

  /**
   * Returns the capacities that the members have announced, including the announcements that this
   * slot has applied so far.
   */
  public StoredCapacities capacities() {
    return capacities;
  }

  /** The bytes that the state takes after the commands so far. */
  long used() {
    return usedBefore + budget.growth() - flushed;
  }

  /** See {@link synod.store.caches.EvictionView#waste}. */
  long waste() {
    boolean mayHaveRegions = agreed.heap() > rules.prices().heap().smallHeap();
    return mayHaveRegions && !rules.trustsCountedMemory() ? wasteBefore : 0;
  }

  /** Records that the current command deletes all keys. The undo log keeps them until it ends. */
  void flushes() {
    hasFlushed = rules.freesFlushedKeysAtOnce();
  }

  /** Ends a command. If it has deleted all keys, the size of the state is counted again. */
  void endCommand(Keyspace keys) {
    excused = 0;
    limitUndo();
    if (hasFlushed) {
      hasFlushed = false;
      keys.writeKeys();
      flushed += used() - tables.footprintWithinSlot();
    }
  }

  /**
   * Whether the heap can hold a copy of this many bytes of the state, or of the whole state if that
   * is smaller. A snapshot in progress shares these copies, so its reserve counts as available.
   */
  boolean hasHeapForCopies(long bytes) {
    long ofSnapshot = rules.prices().heap().ofSnapshot(agreed.heap(), usedBefore);
    return Math.min(bytes, used()) - ofSnapshot <= budget.maxBytes() - budget.needed();
  }

  /**
   * Sets how many of the {@link #used} bytes are evictable. They do not count against the limit.
   */
  void countAsFree(long bytes) {
    evictable = bytes;
  }

  /**
   * Returns the bytes that eviction cannot free. The evictable bytes are an estimate, and may
   * exceed the size of the state.
   */
  private long unevictable() {
    long used = used();
    return evictable == 0 ? used : used - Math.min(evictable, Math.max(0, used));
  }

  /** Returns how full the state is for a command that begins now. */
  SpacePressure pressure() {
    return SpacePressure.of(unevictable(), agreed.maxMemory());
  }

  /**
   * The current command has removed elements, and yet the record of their key has grown by so many
   * bytes: it has got a fencing token of its own, or the next run of a list. That is no reason to
   * refuse a command that empties the store.
   */
  void excuse(long bytes) {
    excused = (int) Math.min(Integer.MAX_VALUE, excused + bytes);
  }

  /**
   * Refuses the command that ends now if it has made the state grow too far.
   *
   * @param usedAtStart {@link #used} before the command
   * @param adds whether it has run a command that adds data
   */
  void check(long usedAtStart, boolean adds) {
    if (used() - excused <= usedAtStart) {
      return;
    }
    long limit = agreed.maxMemory();
    long beyond = unevictable() - limit;
    boolean isTooFar = adds ? beyond > limit / 6 : beyond > limit / 3 && used() > halfTheHeap();
    if (isTooFar || endangersLargeHeap(beyond)) {
      throw LimitExceeded.ofState();
    }
  }

  /**
   * Returns whether the heap is large, and a state that is {@code beyond} bytes over the memory
   * limit takes more than half of the heap above that limit. In a large heap, the usual excess of a
   * third of the limit may not fit.
   */
  private boolean endangersLargeHeap(long beyond) {
    long heap = agreed.heap();
    return heap > rules.prices().heap().smallHeap()
        && beyond > Math.max(0, heap - agreed.maxMemory()) / 2;
  }

  private long halfTheHeap() {
    return agreed.heap() / 2;
  }

  // ---------------------------------------------------------------- changes

  /**
   * Stores a replica's capacity. An announcement that arrives after its replica has left the
   * cluster must not limit the remaining members.
   */
  void announce(Command.Announce announce) {
    StoredCapacities more = capacities.with(announce.replica(), announce.capacity());
    Optional<Epoch> epoch = StoredEpoch.read(tables);
    begin(epoch.map(more::in).orElse(more));
    hasChanged = true;
  }

  void enter(Epoch next) {
    begin(capacities.in(next));
    hasChanged = true;
  }

  /** Writes the capacities, and returns by how much the digest changes. */
  long write() {
    if (!hasChanged) {
      return 0;
    }
    LoggedTable members = new LoggedTable(tables, Table.MEMBERS, new Undo());
    capacities.write(members);
    return members.digestChange();
  }
}
