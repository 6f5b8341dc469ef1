package synod.tools.offline.backups;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import synod.backup.BackupHistory;
import synod.backup.Range;
import synod.backup.RestorePoint;
import synod.base.DatabaseKey;
import synod.base.UserText;
import synod.tools.console.shell.Times;
import synod.tools.offline.backups.Match.Cause;
import synod.tools.offline.backups.Match.Effect;

/** Prints the matches of a search, the newest first, each with the commands that undo it. */
final class Findings {
  /** So many matches are printed. */
  static final int MAX = 10;

  private final SearchQuery query;
  private final Times times;
  private final PrintStream out;
  private final String program = System.getProperty("synod.called", "synod");

  /** The newest first; adjoining ones are joined. */
  private final List<Range> searched = new ArrayList<>();

  private int count;
  private Optional<RestorePoint> firstLeftOut = Optional.empty();

  Findings(SearchQuery query, Times times, PrintStream out) {
    this.query = query;
    this.times = times;
    this.out = out;
  }

  boolean isEmpty() {
    return count == 0;
  }

  boolean isFull() {
    return firstLeftOut.isPresent();
  }

  void add(BackupHistory history, Match match) {
    if (count == MAX) {
      firstLeftOut = firstLeftOut.or(() -> Optional.of(match.point()));
      return;
    }
    count++;
    out.println(
        "slot "
            + match.point().slot()
            + "  "
            + times.show(match.point().time())
            + history.cluster().map(name -> "  cluster " + name).orElse(""));
    String other = match.isEviction() ? "evicted from a cache" : "the time to live ended";
    out.println("  " + match.cause().map(Findings::describe).orElse(other));
    describe(match.effect()).ifPresent(effect -> out.println("  " + effect));
    if (match.isEviction()) {
      out.println("  'cache' in the console shows which keys may be evicted");
    } else if (match.cause().isEmpty()) {
      out.println("  it ends again after a restore: go back before the command that has set it");
    } else {
      advise(history, match);
    }
    out.println();
  }

  /** The slots after {@code start} up to {@code end} were searched. */
  void searched(RestorePoint start, RestorePoint end) {
    int last = searched.size() - 1;
    if (last >= 0 && searched.get(last).first().slot() == end.slot()) {
      searched.set(last, new Range(start, searched.get(last).last()));
    } else {
      searched.add(new Range(start, end));
    }
  }

  /** A mistake that is not found may lie outside the backups, so their limits are printed. */
  void end() {
    if (firstLeftOut.isPresent()) {
      out.printf(
          Locale.ROOT,
          "these are the newest %d; for earlier ones add --until %s%n",
          MAX,
          times.show(firstLeftOut.get().time()));
      return;
    }
    out.println(
        (count == 0 ? "nothing" : String.valueOf(count))
            + " found"
            + (searched.isEmpty() ? ": the backups have no log of that time" : " in the log"));
    for (Range range : searched) {
      out.println(
          "  from " + times.show(range.first().time()) + " to " + times.show(range.last().time()));
    }
  }

  private void advise(BackupHistory history, Match match) {
    int others = match.writesBefore() + match.writesAfter();
    if (others > 0) {
      out.printf(
          Locale.ROOT,
          "  it shares the slot with %s (%d before it), which the slot before lacks too%n",
          others == 1 ? "1 other write" : others + " other writes",
          match.writesBefore());
    }
    String moment =
        UserText.quoteForShell(history.path().toString())
            + " --until-slot "
            + (match.point().slot() - 1);
    String export = "    " + program + " export lost.resp " + moment + query.keys().arguments();
    if (match.effect().deleted() > 0) {
      out.println(
          "  to put back the deleted keys that are still missing, load this file with 'redis-cli --pipe':");
      out.println(export + " --deleted-by " + (match.writesBefore() + 1));
    }
    if (match.effect().changed() > 0) {
      match
          .effect()
          .example()
          .filter(key -> query.keys().isOneName() && match.effect().keys() == 1)
          .ifPresentOrElse(
              key -> {
                out.println(
                    "  to take this key back, and lose its later writes, load this file with 'redis-cli --pipe':");
                out.println(
                    export
                        + (query.keys().database().isEmpty()
                            ? " --database " + key.database()
                            : ""));
              },
              () -> out.println("  to take a changed key back, search with --key and --database"));
    }
    out.println("  to take the whole store back, and lose all later writes:");
    out.println("    " + program + " restore " + moment);
  }

  private static String describe(Cause cause) {
    return cause.call()
        + cause.within().stream().map(outer -> ", within " + outer).collect(Collectors.joining())
        + (cause.database() == 0 ? "" : ", in database " + cause.database())
        + cause.user().map(name -> ", by user " + UserText.show(name)).orElse("");
  }

  private static Optional<String> describe(Effect effect) {
    String deleted = "deleted " + keys(effect.deleted());
    String changed = "changed " + keys(effect.changed());
    String both =
        effect.changed() == 0
            ? deleted
            : effect.deleted() == 0 ? changed : deleted + ", " + changed;
    return effect
        .example()
        .map(key -> both + (effect.keys() == 1 ? ": " : ", such as ") + name(key));
  }

  private static String name(DatabaseKey key) {
    return UserText.show(key.name())
        + (key.database() == 0 ? "" : " in database " + key.database());
  }

  private static String keys(long count) {
    return count + (count == 1 ? " key" : " keys");
  }
}
