package synod.store.elements;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.commands.Database.Names;
import synod.commands.Database.SortedSet;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LoggedTable;
import synod.store.tables.NewRecords;
import synod.store.tables.Tables;

/**
 * Members whose values are scores, with a second record each for their order. In that record the
 * score has the order of its bytes.
 */
final class StoredSortedSet implements SortedSet {
  /** The members of a larger set that is removed as a whole are left to later slots. */
  private static final int MAX_CLEARED = 64;

  /** A range is removed in parts whose members take so many bytes of memory. */
  private static final long PART_BYTES = 16 << 20;

  private final StoredElements scores;
  private final LoggedTable order;
  private final boolean hasOneZero;
  private final int elementBytes;

  StoredSortedSet(StoredElements scores, ElementTables tables) {
    this.hasOneZero = tables.hasOneZero();
    this.elementBytes = tables.prices().heap().element();
    this.scores = scores;
    this.order = tables.order();
  }

  @Override
  public long size() {
    return scores.size();
  }

  @Override
  public Names members() {
    return scores;
  }

  @Override
  public OptionalDouble score(Bytes member) {
    return scores
        .get(member)
        .map(value -> OptionalDouble.of(Double.longBitsToDouble(ByteReader.of(value).readLong())))
        .orElse(OptionalDouble.empty());
  }

  @Override
  public long rank(double score, Bytes member) {
    return size() == 0 ? 0 : order.rank(place(score, member)) - rankOfFirst();
  }

  /** The number of records of other keys before these. */
  private long rankOfFirst() {
    return order.rank(ElementTables.key(scores.id(), Bytes.EMPTY));
  }

  // ---------------------------------------------------------------- changes

  @Override
  public void put(Bytes member, double score) {
    scores.ensureId();
    score(member).ifPresent(before -> order.delete(place(before, member)));
    order.put(place(score, member), Bytes.EMPTY);
    scores.put(member, new ByteWriter(Long.BYTES).putLong(bitsOf(score)).done());
  }

  private long bitsOf(double score) {
    return Double.doubleToLongBits(hasOneZero && score == 0 ? 0 : score);
  }

  /** Like {@link #fill}, leaf by leaf. There must be some members. */
  void fillLeaves(List<Bytes> members, double[] values) {
    scores.ensureId();
    NewRecords places = new NewRecords(order, scores.id());
    for (int index : orderOf(members, values)) {
      places.addName(sortable(values[index]), members.get(index));
    }
    places.store();
    scores.fill(members, (to, index) -> to.add(members.get(index), bitsOf(values[index])));
  }

  /** Most members come in ascending or descending order, which the sort only has to verify. */
  private static int[] orderOf(List<Bytes> members, double[] values) {
    Comparator<Integer> byPlace =
        (one, other) -> {
          int byScore = Long.compareUnsigned(sortable(values[one]), sortable(values[other]));
          return byScore != 0 ? byScore : members.get(one).compareTo(members.get(other));
        };
    return IntStream.range(0, values.length).boxed().sorted(byPlace).mapToInt(i -> i).toArray();
  }

  @Override
  public boolean remove(Bytes member) {
    OptionalDouble before = score(member);
    before.ifPresent(score -> order.delete(place(score, member)));
    return scores.remove(member).isPresent();
  }

  @Override
  public void removeRange(long rank, long count) {
    if (count == size() && count > MAX_CLEARED) {
      scores.clear();
      return;
    }
    long first = rankOfFirst() + rank;
    for (long left = count; left > 0; ) {
      List<Bytes> part = partFrom(first, left);
      order.cut(first, part.size());
      scores.removeAll(part);
      left -= part.size();
    }
  }

  /** At most so many members, from a rank in the whole table on. */
  private List<Bytes> partFrom(long first, long most) {
    List<Bytes> part = new ArrayList<>();
    long[] bytes = {0};
    MemberVisitor gather =
        (member, score) -> {
          bytes[0] += elementBytes + member.size();
          return part.add(member) && part.size() < most && bytes[0] < PART_BYTES;
        };
    scan(order.keyAt(first), false, gather);
    return part;
  }

  // ---------------------------------------------------------------- scans

  @Override
  public void scanFrom(long rank, boolean descending, MemberVisitor visitor) {
    Bytes first = order.keyAt(rankOfFirst() + rank);
    scan(descending ? Tables.after(first) : first, descending, visitor);
  }

  @Override
  public void scanUp(double from, MemberVisitor visitor) {
    if (size() > 0) {
      scan(place(from, Bytes.EMPTY), false, visitor);
    }
  }

  @Override
  public void scanDown(double from, MemberVisitor visitor) {
    if (size() > 0) {
      Bytes next = new ByteWriter(Long.BYTES).putLong(sortable(from) + 1).done();
      scan(ElementTables.key(scores.id(), next), true, visitor);
    }
  }

  private void scan(Bytes start, boolean descending, MemberVisitor visitor) {
    boolean isOwn = ByteReader.longAt(start, 0) == scores.id();
    order.scanInPlace(
        start,
        descending,
        (place, empty) ->
            isOwn
                && visitor.visit(
                    place.skip(Long.BYTES).bytes(), scoreOf(ByteReader.longAt(place))));
  }

  private Bytes place(double score, Bytes member) {
    ByteWriter to = new ByteWriter(2 * Long.BYTES + member.size()).putLong(scores.id());
    return to.putLong(sortable(score)).raw(member).done();
  }

  /** Converts a score to a number whose bytes have the order of the scores. */
  private static long sortable(double score) {
    // The sum makes 0 of -0: both are the same score.
    long bits = Double.doubleToLongBits(score + 0.0);
    return bits < 0 ? ~bits : bits ^ Long.MIN_VALUE;
  }

  private static double scoreOf(long sortable) {
    return Double.longBitsToDouble(sortable < 0 ? sortable ^ Long.MIN_VALUE : ~sortable);
  }
}
