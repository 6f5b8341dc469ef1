package synod.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Every slot from the first to the last can be restored. The first is that of a snapshot. */
public record Range(RestorePoint first, RestorePoint last) {
  /** Consecutive slots in a log file. */
  public record Run(long first, RestorePoint last) {}

  /** The ranges that these snapshots and runs make, in the order of their slots. */
  public static List<Range> of(List<StoredSnapshot> snapshots, List<Run> runs) {
    List<Run> inOrder = runs.stream().sorted(Comparator.comparingLong(Run::first)).toList();
    List<Range> ranges = new ArrayList<>();
    for (StoredSnapshot snapshot : snapshots) {
      RestorePoint first = snapshot.point();
      if (ranges.isEmpty() || first.slot() > ranges.getLast().last().slot()) {
        ranges.add(new Range(first, reach(first, inOrder)));
      }
    }
    return List.copyOf(ranges);
  }

  private static RestorePoint reach(RestorePoint from, List<Run> inOrder) {
    RestorePoint last = from;
    for (Run run : inOrder) {
      if (run.first() <= last.slot() + 1 && run.last().slot() > last.slot()) {
        last = run.last();
      }
    }
    return last;
  }
}
