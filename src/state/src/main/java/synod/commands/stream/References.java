package synod.commands.stream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import synod.commands.WorkLimit;

/**
 * How the removal of an entry treats the groups of its stream. A group needs an entry that it has
 * not read yet, or that is pending in it. All but {@link #KEEPREF} visit each group.
 */
enum References {
  /** The entry goes, and its id stays pending. */
  KEEPREF,
  /** The entry goes, and is no longer pending in any group. */
  DELREF,
  /** The entry goes only if no group needs it. */
  ACKED;

  /** Prepares the removal of an entry, which need not exist. Returns false if it must stay. */
  boolean letGo(StreamValue stream, EntryId id, WorkLimit work) {
    for (ConsumerGroup group : this == KEEPREF ? List.<ConsumerGroup>of() : groups(stream, work)) {
      if (this == DELREF) {
        group.acknowledge(id);
      } else if (id.isAfter(group.position().delivered()) || group.pending(id).isPresent()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Removes up to {@code most} of the oldest entries, and returns how many.
   *
   * @param end entries from this id on stay; empty if any may go
   * @param most at least 1, and at most the number of entries before {@code end}
   */
  long trim(StreamValue stream, Optional<EntryId> end, long most, WorkLimit work) {
    if (this == ACKED && stream.groupCount() > 0) {
      return trimUnneeded(stream, end, most, work);
    }
    if (this == DELREF) {
      EntryId last = stream.idAt(most - 1);
      groups(stream, work).forEach(group -> forgetUpTo(last, group, work));
    }
    stream.cut(0, most);
    return most;
  }

  /** As in Redis, an id whose entry has gone earlier stays pending. */
  private static void forgetUpTo(EntryId last, ConsumerGroup group, WorkLimit work) {
    StreamValue stream = group.stream();
    List<EntryId> ids = new ArrayList<>();
    group.scanPending(
        stream.first(), each -> !each.id().isAfter(last) && ids.add(each.id()) && work.check());
    for (EntryId id : ids) {
      if (work.check() && stream.has(id)) {
        group.acknowledge(id);
      }
    }
  }

  /** Neighbouring entries, of which the first has this rank. */
  private record Run(long rank, long count) {}

  /** Cuts out the runs between pending entries, the last one first, so that ranks stay valid. */
  private static long trimUnneeded(
      StreamValue stream, Optional<EntryId> end, long most, WorkLimit work) {
    Search search = new Search(groups(stream, work), stream.first());
    stream.scanIds(
        id -> work.check() && end.map(e -> e.isAfter(id)).orElse(true) && search.visit(id, most));
    for (int i = search.runs.size() - 1; i >= 0; i--) {
      work.check();
      stream.cut(search.runs.get(i).rank(), search.runs.get(i).count());
    }
    return search.found;
  }

  /** Finds the entries that no group needs, while it visits all from the oldest on. */
  private static final class Search {
    private final List<ConsumerGroup> groups;
    private final EntryId readByAll;
    private final List<Run> runs = new ArrayList<>();
    private Optional<EntryId> nextPending;
    private long rank;
    private long found;

    Search(List<ConsumerGroup> groups, EntryId first) {
      this.groups = groups;
      this.readByAll =
          groups.stream()
              .map(group -> group.position().delivered())
              .min(Comparator.naturalOrder())
              .orElseThrow();
      this.nextPending = firstPending(first);
    }

    /** Returns whether to continue. */
    boolean visit(EntryId id, long most) {
      if (id.isAfter(readByAll)) {
        return false;
      }
      if (nextPending.filter(id::isAfter).isPresent()) {
        nextPending = firstPending(id);
      }
      if (!nextPending.equals(Optional.of(id))) {
        add();
      }
      rank++;
      return found < most;
    }

    private void add() {
      int last = runs.size() - 1;
      if (last >= 0 && runs.get(last).rank() + runs.get(last).count() == rank) {
        runs.set(last, new Run(runs.get(last).rank(), runs.get(last).count() + 1));
      } else {
        runs.add(new Run(rank, 1));
      }
      found++;
    }

    private Optional<EntryId> firstPending(EntryId from) {
      List<EntryId> firsts = new ArrayList<>();
      groups.forEach(group -> group.scanPending(from, each -> !firsts.add(each.id())));
      return firsts.stream().min(Comparator.naturalOrder());
    }
  }

  private static List<ConsumerGroup> groups(StreamValue stream, WorkLimit work) {
    List<ConsumerGroup> groups = new ArrayList<>();
    stream.scanGroups(group -> work.check() && groups.add(group));
    return groups;
  }
}
