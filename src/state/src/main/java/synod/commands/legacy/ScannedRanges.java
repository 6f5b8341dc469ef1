package synod.commands.legacy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Database.SortedSet;
import synod.commands.Database.SortedSet.MemberVisitor;
import synod.commands.MemoryLimit;
import synod.commands.types.MemberRange;
import synod.commands.types.MemberRange.OfMembers;
import synod.commands.types.MemberRange.OfRanks;
import synod.commands.types.MemberRange.OfScores;
import synod.commands.types.Ranges;
import synod.commands.types.SortedSetCommands.Scored;

/**
 * Ranges before {@link synod.base.Level#RANKS}: a scan counts the members. A script pays for each
 * member that it visits, so an old log needs exactly these visits.
 */
record ScannedRanges(SortedSet set, Database database) implements Ranges {
  @Override
  public void scan(MemberRange range, boolean descending, long skipped, MemberVisitor visitor) {
    long[] seen = {0};
    MemberVisitor rest = (member, score) -> seen[0]++ < skipped || visitor.visit(member, score);
    if (range instanceof OfRanks ranks) {
      byRank(ranks, descending, rest);
    } else if (range instanceof OfScores scores) {
      scanFrom(
          (descending ? scores.max() : scores.min()).score(),
          descending,
          between(
              descending,
              (member, score) -> scores.min().isBelow(score),
              (member, score) -> scores.max().isAbove(score),
              rest));
    } else if (range instanceof OfMembers members) {
      scanAll(
          descending,
          between(
              descending,
              (member, score) -> members.min().isBelow(member),
              (member, score) -> members.max().isAbove(member),
              rest));
    }
  }

  @Override
  public long count(MemberRange range) {
    long[] count = {0};
    scan(range, false, 0, (member, score) -> ++count[0] > 0);
    return count[0];
  }

  @Override
  public long remove(MemberRange range, Supplier<SortedSet> again) {
    MemoryLimit limit = MemoryLimit.ofWork(database);
    List<Bytes> found = new ArrayList<>();
    scan(range, false, 0, (member, score) -> limit.add(member) && found.add(member));
    found.forEach(set::remove);
    return found.size();
  }

  @Override
  public long rank(Scored wanted, boolean descending) {
    long[] rank = {0};
    scanAll(descending, (member, score) -> !member.equals(wanted.member()) && ++rank[0] > 0);
    return rank[0];
  }

  /** Scans from the nearer end. */
  private void byRank(OfRanks ranks, boolean descending, MemberVisitor visitor) {
    long first = ranks.first(set.size());
    long last = ranks.last(set.size());
    if (first > last) {
      return;
    }
    long behind = set.size() - 1 - last;
    if (first <= behind) {
      part(descending, first, last - first + 1, visitor);
      return;
    }
    MemoryLimit limit = MemoryLimit.ofWork(database);
    Deque<Scored> found = new ArrayDeque<>();
    part(
        !descending,
        behind,
        last - first + 1,
        (member, score) -> {
          found.push(new Scored(member, score));
          return limit.add(member);
        });
    for (Scored each : found) {
      if (!visitor.visit(each.member(), each.score())) {
        return;
      }
    }
  }

  private void part(boolean descending, long skipped, long count, MemberVisitor visitor) {
    long[] rank = {0};
    scanAll(
        descending,
        (member, score) -> {
          boolean goesOn = rank[0] < skipped || visitor.visit(member, score);
          rank[0]++;
          return goesOn && rank[0] < skipped + count;
        });
  }

  /** Passes on the members that both limits allow, and ends the scan after them. */
  private static MemberVisitor between(
      boolean descending, MemberVisitor isAboveMin, MemberVisitor isBelowMax, MemberVisitor next) {
    return (member, score) -> {
      boolean aboveMin = isAboveMin.visit(member, score);
      boolean belowMax = isBelowMax.visit(member, score);
      boolean goesOn = descending ? aboveMin : belowMax;
      return goesOn && (!(aboveMin && belowMax) || next.visit(member, score));
    };
  }

  private void scanAll(boolean descending, MemberVisitor visitor) {
    scanFrom(descending ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY, descending, visitor);
  }

  private void scanFrom(double from, boolean descending, MemberVisitor visitor) {
    if (descending) {
      set.scanDown(from, visitor);
    } else {
      set.scanUp(from, visitor);
    }
  }
}
