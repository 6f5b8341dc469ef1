package synod.commands.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.commands.Bulk;
import synod.commands.Database;
import synod.commands.Database.SortedSet;
import synod.commands.Database.SortedSet.MemberVisitor;
import synod.commands.types.MemberRange.MemberLimit;
import synod.commands.types.MemberRange.OfMembers;
import synod.commands.types.MemberRange.OfRanks;
import synod.commands.types.MemberRange.OfScores;
import synod.commands.types.SortedSetCommands.Scored;

/** Converts both limits of a range to ranks, and visits no member outside of them. */
record RankedRanges(SortedSet set, Database database) implements Ranges {
  /** The ranks from one to before another. */
  private record Span(long first, long end) {
    long count() {
      return Math.max(0, end - first);
    }
  }

  @Override
  public void scan(MemberRange range, boolean descending, long skipped, MemberVisitor visitor) {
    Span span = span(range, descending);
    long[] left = {span.count() - skipped};
    if (left[0] > 0) {
      set.scanFrom(
          descending ? span.end() - 1 - skipped : span.first() + skipped,
          descending,
          (member, score) -> visitor.visit(member, score) && --left[0] > 0);
    }
  }

  @Override
  public long count(MemberRange range) {
    return span(range, false).count();
  }

  @Override
  public long remove(MemberRange range, Supplier<SortedSet> again) {
    Span span = span(range, false);
    if (Bulk.areMany(span.count(), database) && span.count() < set.size()) {
      return database.inParts(
          Math.toIntExact(span.count()),
          Bulk.PART,
          (from, to) -> {
            again.get().removeRange(span.first(), to - from);
            return (long) to - from;
          });
    }
    if (span.count() > 0) {
      set.removeRange(span.first(), span.count());
    }
    return span.count();
  }

  @Override
  public long rank(Scored member, boolean descending) {
    long below = set.rank(member.score(), member.member());
    return descending ? set.size() - 1 - below : below;
  }

  private Span span(MemberRange range, boolean descending) {
    long size = set.size();
    if (range instanceof OfRanks ranks) {
      long first = Math.min(size, ranks.first(size));
      long end = Math.max(0, ranks.last(size) + 1);
      return descending ? new Span(size - end, size - first) : new Span(first, end);
    }
    if (range instanceof OfScores scores) {
      return new Span(
          below(scores.min().score(), scores.min().exclusive()),
          below(scores.max().score(), !scores.max().exclusive()));
    }
    return size == 0 ? new Span(0, 0) : span((OfMembers) range);
  }

  /** The number of members with a lower score, or with this one too. */
  private long below(double score, boolean orEqual) {
    if (score == (orEqual ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY)) {
      return orEqual ? set.size() : 0;
    }
    return set.rank(orEqual ? Math.nextUp(score) : score, Bytes.EMPTY);
  }

  // ---------------------------------------------------------------- limits that are members

  /** Redis defines such a range for equal scores. With others, a bisection finds its ends. */
  private Span span(OfMembers range) {
    MemberLimit min = range.min();
    MemberLimit max = range.max();
    double score = at(0).score();
    return score == at(set.size() - 1).score()
        ? new Span(below(score, min, min.kind() == '('), below(score, max, max.kind() == '['))
        : new Span(countWhile(member -> !min.isBelow(member)), countWhile(max::isAbove));
  }

  private long below(double score, MemberLimit limit, boolean orEqual) {
    byte[] member = limit.member().array();
    return switch (limit.kind()) {
      case '-' -> 0;
      case '+' -> set.size();
      default ->
          set.rank(score, Bytes.of(Arrays.copyOf(member, member.length + (orEqual ? 1 : 0))));
    };
  }

  private long countWhile(Predicate<Bytes> holds) {
    long low = 0;
    long high = set.size();
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (holds.test(at(middle).member())) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private Scored at(long rank) {
    List<Scored> found = new ArrayList<>(1);
    set.scanFrom(rank, false, (member, score) -> !found.add(new Scored(member, score)));
    return found.get(0);
  }
}
