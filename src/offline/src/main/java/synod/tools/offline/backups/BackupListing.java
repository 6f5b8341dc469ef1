package synod.tools.offline.backups;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.backup.BackupHistory;
import synod.backup.Range;
import synod.backup.RestorePoint;
import synod.backup.Verification;
import synod.base.UserText;
import synod.store.tables.StateSummary;
import synod.tools.console.shell.Times;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.offline.replay.Catalog;
import synod.tools.offline.replay.NotRestorable.Offer;
import synod.tools.offline.replay.Span;

/** Verifies backups, and prints what can be restored. */
record BackupListing(Times times, PrintStream out) {
  /** What was found in a history, from the best to the worst. */
  private enum Finding {
    WHOLE("verified: no file is damaged"),
    GAP("no file is damaged, but the log has a gap; the ranges above can be restored"),
    DAMAGE("files are damaged or missing; only the ranges above, if any, can be restored");

    private final String summary;

    Finding(String summary) {
      this.summary = summary;
    }
  }

  /** Returns whether no file is damaged, cut or missing, and the log has no gap. */
  boolean of(Catalog catalog) {
    Map<BackupHistory, Span> lastSpans = new LinkedHashMap<>();
    catalog.spans().forEach(span -> lastSpans.put(span.history(), span));
    List<Finding> findings = new ArrayList<>();
    lastSpans.forEach((history, last) -> findings.add(verify(history, last.flawAtEnd())));
    for (BackupHistory history : catalog.withoutSnapshot()) {
      findings.add(verify(history, Optional.of("it has no snapshot")));
    }
    Finding worst = Collections.max(findings);
    out.println(worst.summary);
    return worst == Finding.WHOLE;
  }

  /** A file that is damaged is an error, since nothing else could be restored. */
  boolean ofFile(Path file) {
    StateSummary state = BackupRestore.read(file).state();
    out.printf(
        Locale.ROOT,
        "verified: a backup of slot %d, %d keys, digest %016x%n",
        state.applied(),
        state.keys(),
        state.wholeDigest());
    return true;
  }

  /** {@code flaw} is printed if no file explains it. */
  private Finding verify(BackupHistory history, Optional<String> flaw) {
    int snapshots = history.snapshots().size();
    out.printf(
        Locale.ROOT,
        "history %s%s: %d %s, %.1f MiB%n",
        UserText.show(history.path().toString()),
        history.cluster().map(name -> " of the cluster " + name).orElse(""),
        snapshots,
        snapshots == 1 ? "snapshot" : "snapshots",
        history.bytes() / (double) (1 << 20));
    Verification found = history.verify();
    print(history, found.ranges());
    Map<Path, Verification.Damage> damage = new TreeMap<>();
    history.lossesAfter(0).forEach(loss -> damage.put(loss.file(), loss));
    found.damage().forEach(one -> damage.put(one.file(), one));
    damage.values().forEach(one -> out.println("  damaged: " + one.describe()));
    if (damage.isEmpty() && flaw.isEmpty()) {
      return found.ranges().size() > 1 ? Finding.GAP : Finding.WHOLE;
    }
    if (damage.isEmpty()) {
      out.println("  damaged: " + flaw.orElseThrow());
    }
    return Finding.DAMAGE;
  }

  private void print(BackupHistory history, List<Range> ranges) {
    if (ranges.isEmpty()) {
      out.println("  nothing can be restored");
    }
    for (int i = 0; i < ranges.size(); i++) {
      if (i > 0) {
        RestorePoint before = ranges.get(i - 1).last();
        out.printf(
            Locale.ROOT,
            "  a gap: the log lacks slots %d to %d. To restore up to it, ask for %s%n",
            before.slot() + 1,
            ranges.get(i).first().slot(),
            new Offer(history.path(), before, history.cluster()).arguments());
      }
      RestorePoint last = ranges.get(i).last();
      out.println("  from " + show(ranges.get(i).first()));
      out.println("  to   " + show(last) + (i == ranges.size() - 1 ? age(last) : ""));
    }
  }

  private String show(RestorePoint point) {
    return times.show(point.time()) + "  slot " + point.slot();
  }

  private static String age(RestorePoint point) {
    Duration age = Duration.between(point.time(), Instant.now());
    if (age.toMinutes() < 2) {
      return age.isNegative() ? "" : ", " + age.toSeconds() + " s ago";
    }
    if (age.toHours() < 2) {
      return ", " + age.toMinutes() + " minutes ago";
    }
    return ", " + (age.toDays() < 2 ? age.toHours() + " hours" : age.toDays() + " days") + " ago";
  }
}
