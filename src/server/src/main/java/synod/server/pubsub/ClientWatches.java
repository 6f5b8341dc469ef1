package synod.server.pubsub;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.server.call.Watch;
import synod.store.events.ChangeHistory;
import synod.store.events.InterimDeletions;
import synod.store.events.SlotEvents.KeyChange;

/**
 * The watches of one client, each with the first version that it still wants. To add or remove one
 * takes logarithmic time, amortized.
 */
final class ClientWatches {
  private final ClientMemory memory;
  private final ChangeHistory history;
  private final WatchIndex<Start> index = new WatchIndex<>();

  /**
   * The watches up to each number want no change before its version. The versions fall as the
   * numbers rise, so the first entry that applies to a watch decides.
   */
  private final NavigableMap<Long, Long> floors = new TreeMap<>();

  private long lastNumber;
  private int withMarks;

  /** {@code number}: the watches are numbered in the order in which they were added. */
  private record Start(long number, long version, boolean hasMarks, boolean skipsRenewals) {
    Start at(long later) {
      return new Start(number, later, hasMarks, skipsRenewals);
    }
  }

  ClientWatches(ClientMemory memory, ChangeHistory history) {
    this.history = history;
    this.memory = memory;
  }

  int count() {
    return index.all().size();
  }

  List<Watch> all() {
    return List.copyOf(index.all().keySet());
  }

  /** Throws a {@link CommandError} if the memory does not suffice for this watch. */
  void requireMemoryFor(Watch watch) {
    long bytes = index.all().containsKey(watch) ? 0 : memoryOf(watch);
    if (bytes > 0
        && (memory.held(Account.SUBSCRIPTIONS) + bytes > memory.accounts().ceiling()
            || !memory.mayTake(Account.SUBSCRIPTIONS, bytes))) {
      throw new CommandError(PubSubCommands.NO_MEMORY);
    }
  }

  /** A client may have thousands of owners, and each may be as long as a value. */
  private static long memoryOf(Watch watch) {
    return watch.kind().hasOwner() ? Topics.memoryOf(watch.key()) + watch.owner().size() : 0;
  }

  /** A watch that exists keeps its marks, and the changes that it still wants. */
  void add(Watch watch, Watch.Options options) {
    Start old = index.all().get(watch);
    long first = old == null ? options.from() : Math.min(options.from(), firstVersion(old));
    boolean hasMarks = options.hasMarks() || (old != null && old.hasMarks());
    boolean skips = options.skipsRenewals() && (old == null || old.skipsRenewals());
    remove(watch);
    index.all().put(watch, new Start(++lastNumber, first, hasMarks, skips));
    withMarks += hasMarks ? 1 : 0;
    memory.add(Account.SUBSCRIPTIONS, memoryOf(watch));
  }

  void remove(Watch watch) {
    Start old = index.all().remove(watch);
    if (old != null) {
      withMarks -= old.hasMarks() ? 1 : 0;
      memory.add(Account.SUBSCRIPTIONS, -memoryOf(watch));
    }
  }

  /** The present watches want no further change before this version. */
  void advanceTo(long version) {
    while (!floors.isEmpty() && floors.lastEntry().getValue() <= version) {
      floors.pollLastEntry();
    }
    floors.putIfAbsent(lastNumber, version);
    if (floors.size() > count()) {
      index.all().replaceAll((watch, old) -> old.at(firstVersion(old)));
      floors.clear();
    }
  }

  private long firstVersion(Start start) {
    Map.Entry<Long, Long> floor = floors.ceilingEntry(start.number());
    return floor == null ? start.version() : Math.max(start.version(), floor.getValue());
  }

  /** Whether a watch covers some changes of this key. */
  boolean concern(Bytes key) {
    return index.concerns(key);
  }

  boolean want(KeyChange change, InterimDeletions interim) {
    return index.anyCovering(
        change,
        interim,
        start ->
            firstVersion(start) <= change.version()
                && !(start.skipsRenewals() && history.isRenewal(change)));
  }

  boolean haveMarks() {
    return withMarks > 0;
  }

  boolean wantMarkAfter(KeyChange change, InterimDeletions interim) {
    return haveMarks() && index.anyCovering(change, interim, Start::hasMarks);
  }
}
