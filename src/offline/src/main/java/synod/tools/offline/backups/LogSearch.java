package synod.tools.offline.backups;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import synod.backup.BackupHistory;
import synod.backup.ChosenSlot;
import synod.backup.RestorePoint;
import synod.backup.StoredSnapshot;
import synod.backup.Verification;
import synod.base.StoreException;
import synod.base.UserText;
import synod.store.HeapTooSmall;
import synod.tools.offline.replay.Catalog;
import synod.tools.offline.replay.Replay;
import synod.tools.offline.replay.Span;

/**
 * Replays the log between two snapshots at a time, the newest part first. A mistake is mostly
 * recent, so it is printed long before days of older log are replayed.
 */
final class LogSearch {
  private final SearchQuery query;
  private final Findings findings;
  private final Consumer<String> notes;
  private boolean isWhole = true;

  /** {@code notes} gets progress and warnings. */
  LogSearch(SearchQuery query, Findings findings, Consumer<String> notes) {
    this.query = query;
    this.findings = findings;
    this.notes = notes;
  }

  /** Returns false if damage has kept it from a part of the log. */
  boolean in(Catalog catalog) {
    List<Span> spans = catalog.spans();
    for (int i = spans.size() - 1; i >= 0 && !findings.isFull(); i--) {
      in(spans.get(i));
    }
    for (BackupHistory history : catalog.withoutSnapshot()) {
      isWhole = false;
      notes.accept(
          "warning: "
              + UserText.show(history.path().toString())
              + " has no snapshot, and was not searched");
    }
    return isWhole;
  }

  private void in(Span span) {
    List<StoredSnapshot> snapshots = span.snapshots();
    RestorePoint end = span.range().last();
    Optional<String> flaw =
        query.isAfter(end.time()) ? Optional.empty() : span.flawAtEnd().or(() -> lossAfter(span));
    if (flaw.isPresent()) {
      isWhole = false;
      notes.accept("warning: slots after " + end.slot() + " were not searched: " + flaw.get());
    }
    for (int i = snapshots.size() - 1; i >= 0; i--) {
      RestorePoint start = snapshots.get(i).point();
      if (findings.isFull() || query.isBefore(end.time())) {
        return;
      }
      boolean isNeeded = start.slot() < end.slot() && !query.isAfter(start.time());
      if (!isNeeded || searches(span, snapshots.get(i), end)) {
        end = start;
      }
    }
    if (end.slot() > span.range().first().slot()) {
      skip(span.range().first(), end, "no snapshot before them can be read");
    }
  }

  private static Optional<String> lossAfter(Span span) {
    return span.history().lossesAfter(span.range().last().slot()).stream()
        .map(Verification.Damage::describe)
        .findFirst();
  }

  /** Returns false if the snapshot is damaged. The part before it then reaches to {@code end}. */
  private boolean searches(Span span, StoredSnapshot snapshot, RestorePoint end) {
    Replay replay;
    try {
      replay = new Replay(span.history(), snapshot, notes);
    } catch (StoreException damaged) {
      notes.accept("warning: " + damaged.getMessage());
      return false;
    }
    Deque<Match> newestFirst = new ArrayDeque<>();
    try (replay) {
      collect(replay, end, newestFirst);
    } catch (HeapTooSmall e) {
      throw e;
    } catch (StoreException damaged) {
      skip(replay.point(), end, String.valueOf(damaged.getMessage()));
    }
    newestFirst.forEach(match -> findings.add(span.history(), match));
    findings.searched(snapshot.point(), replay.point());
    return true;
  }

  private void collect(Replay replay, RestorePoint end, Deque<Match> newestFirst) {
    SlotMatcher matcher = SlotMatcher.follow(replay.machine(), query);
    while (replay.point().slot() < end.slot()) {
      ChosenSlot next = replay.read();
      if (query.isAfter(next.time())) {
        return;
      }
      replay.apply(next);
      for (Match match : matcher.after(replay.point())) {
        if (!query.isBefore(next.time())) {
          newestFirst.addFirst(match);
        }
        if (newestFirst.size() > Findings.MAX + 1) {
          newestFirst.removeLast();
        }
      }
    }
  }

  private void skip(RestorePoint after, RestorePoint last, String why) {
    isWhole = false;
    notes.accept(
        "warning: slots "
            + (after.slot() + 1)
            + " to "
            + last.slot()
            + " were not searched: "
            + why);
  }
}
