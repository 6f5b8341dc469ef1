package synod.tools.top;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import synod.diagnostics.Fact;

/**
 * The latest events of all replicas, in the words of the log. Several replicas that report the same
 * share one entry.
 */
final class EventLog {
  private static final int MAX_ENTRIES = 200;
  private static final int MERGED_ENTRIES = 6;

  /** The table of the replicas shows these better. */
  private static final Set<String> SHOWN_BY_TABLE =
      Set.of("BallotMade", "Truncated", "ReachChanged", "Unreachable", "Disconnected");

  private final List<Entry> entries = new ArrayList<>();

  /** One sentence, the replicas that report it, and the time of day of the first report. */
  record Entry(String time, List<Integer> replicas, String text) {
    String reporters() {
      return replicas.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
  }

  /** Adds an event, unless there is one for each slot, or the table shows it. */
  void add(String time, int replica, Fact.Happened event) {
    if (event.severity() != Fact.Severity.DEBUG && !isShownByTable(event)) {
      add(time, replica, event.text());
    }
  }

  private static boolean isShownByTable(Fact.Happened event) {
    return SHOWN_BY_TABLE.contains(event.kind())
        || (event.kind().equals("RoleStarted") && event.number("restarts") == 0)
        || (event.kind().equals("LeaderChanged") && event.field("leader").isEmpty());
  }

  void add(String time, int replica, String text) {
    for (int i = entries.size() - 1; i >= Math.max(0, entries.size() - MERGED_ENTRIES); i--) {
      Entry other = entries.get(i);
      if (other.text().equals(text) && !other.replicas().contains(replica)) {
        TreeSet<Integer> replicas = new TreeSet<>(other.replicas());
        replicas.add(replica);
        entries.set(i, new Entry(other.time(), List.copyOf(replicas), text));
        return;
      }
    }
    entries.add(new Entry(time, List.of(replica), text));
    if (entries.size() > MAX_ENTRIES) {
      entries.remove(0);
    }
  }

  /** The last entries, the newest at the end. */
  List<Entry> last(int count) {
    return List.copyOf(entries.subList(Math.max(0, entries.size() - count), entries.size()));
  }
}
