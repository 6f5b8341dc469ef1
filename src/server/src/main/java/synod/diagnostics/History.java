package synod.diagnostics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Event;
import synod.paxos.ReplicaId;

/**
 * The notable events of the last hour, at most {@link #MAX_ENTRIES}. Equal events in a row, such as
 * elections without a winner, are one entry with a count. Safe for any thread.
 */
final class History {
  static final int MAX_ENTRIES = 1000;
  static final long MAX_AGE_MICROS = TimeUnit.HOURS.toMicros(1);

  private final ArrayDeque<FlightRecorder.HistoryEntry> entries = new ArrayDeque<>();
  private final TreeSet<ReplicaId> known = new TreeSet<>();
  private final TreeSet<ReplicaId> silent = new TreeSet<>();
  private boolean admitted = true;

  public synchronized void add(long at, Event event) {
    if (event instanceof Event.ReachChanged changed) {
      reach(at, changed);
    } else if (event instanceof Event.Stands stands) {
      stands(at, stands);
    } else if (event instanceof Event.RoleStarted started && started.restarts() == 0) {
      if (started.role().equals(RoleName.PROPOSER.toString())) {
        note(at, event, "its process began");
      }
    } else if (isNotable(event)) {
      note(at, event, EventText.of(event));
    }
  }

  private static boolean isNotable(Event event) {
    return event instanceof Event.RoleStarted
        || event instanceof Event.RoleCrashed
        || event instanceof Event.Led
        || event instanceof Event.StoodDown
        || event instanceof Event.Outbid
        || event instanceof Event.HandsOver
        || event instanceof Event.GoesOn
        || event instanceof Event.Nominates
        || event instanceof Event.Nominated
        || event instanceof Event.StaysSlow
        || event instanceof Event.TakeoverEnded
        || event instanceof Event.Elected
        || event instanceof Event.ElectionAborted
        || event instanceof Event.Distrusted
        || event instanceof Event.SnapshotBegun
        || event instanceof Event.SnapshotDamaged
        || event instanceof Event.SnapshotInstalled
        || event instanceof Event.FellBehind
        || event instanceof Event.CaughtUp
        || event instanceof Event.EpochBegan
        || event instanceof Event.ClockCompared
        || event instanceof Event.Downtime
        || (event instanceof Event.LeaderChanged e && !e.ballot().equals(Ballot.NONE));
  }

  /** Does not report the replicas that answer for the first time, since all do at a start. */
  private void reach(long at, Event.ReachChanged changed) {
    TreeSet<ReplicaId> lost = new TreeSet<>(known);
    changed.reach().forEach(lost::remove);
    TreeSet<ReplicaId> back = new TreeSet<>(silent);
    back.removeAll(lost);
    TreeSet<ReplicaId> fresh = new TreeSet<>(lost);
    fresh.removeAll(silent);
    known.addAll(changed.reach());
    silent.clear();
    silent.addAll(lost);
    if (!fresh.isEmpty()) {
      note(at, changed, "hears nothing any more from " + ids(fresh));
    }
    if (!back.isEmpty()) {
      note(at, changed, "hears again from " + ids(back));
    }
  }

  private static String ids(Set<ReplicaId> replicas) {
    return replicas.stream().map(ReplicaId::toString).collect(Collectors.joining(" "));
  }

  /** Does not report the admission of the disk at a normal start. */
  private void stands(long at, Event.Stands stands) {
    DiskStatus status = stands.status();
    boolean usual = status.is(DiskStatus.Kind.FRESH) || status.is(DiskStatus.Kind.RETURNING);
    boolean voting = status.is(DiskStatus.Kind.VOTING);
    if (!usual && !(voting && admitted)) {
      note(at, stands, EventText.of(stands));
    }
    admitted = usual || voting;
  }

  private void note(long at, Event event, String text) {
    FlightRecorder.HistoryEntry before = entries.peekLast();
    boolean again = before != null && isSame(before, event, text);
    if (again) {
      entries.removeLast();
    }
    entries.add(new FlightRecorder.HistoryEntry(at, event, again ? before.times() + 1 : 1, text));
    trim(at);
  }

  private static boolean isSame(FlightRecorder.HistoryEntry before, Event event, String text) {
    if (before.event() instanceof Event.ElectionAborted was
        && event instanceof Event.ElectionAborted is) {
      return ReasonText.of(was).equals(ReasonText.of(is));
    }
    return before.text().equals(text);
  }

  private void trim(long now) {
    while (entries.size() > MAX_ENTRIES
        || (!entries.isEmpty() && entries.getFirst().at() < now - MAX_AGE_MICROS)) {
      entries.removeFirst();
    }
  }

  /** The newest entries, in order of time. */
  synchronized List<FlightRecorder.HistoryEntry> last(int count, long now) {
    trim(now);
    List<FlightRecorder.HistoryEntry> all = new ArrayList<>(entries);
    return all.subList(Math.max(0, all.size() - count), all.size());
  }
}
