package synod.store.elements;

import java.util.OptionalDouble;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Database.Names;
import synod.commands.Database.SortedSet;
import synod.commands.Slice;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;

/** A small sorted set: each member with its score, ordered by score and then by member. */
final class PackedSortedSet implements SortedSet, Names {
  /** The default of Redis and Valkey for {@code zset-max-listpack-entries}. */
  static final int MAX_MEMBERS = 128;

  private final ElementTables tables;
  private final PackedRecord record;

  /** Where a member is, or would be. */
  private record Place(int rank, int position) {}

  PackedSortedSet(ElementTables tables, StoredElements.Owner owner, ElementsInfo before) {
    this.tables = tables;
    this.record = new PackedRecord(tables, owner, before, true);
  }

  /** See {@link SmallElements#takes}. */
  boolean takes(Bytes member, long expected) {
    return member.size() <= PackedRecord.MAX_STRING
        && expected <= MAX_MEMBERS
        && (size() < MAX_MEMBERS || record.find(member) != PackedRecord.MISSING);
  }

  @Override
  public long size() {
    return record.size();
  }

  @Override
  public OptionalDouble score(Bytes member) {
    int found = record.find(member);
    return found == PackedRecord.MISSING
        ? OptionalDouble.empty()
        : OptionalDouble.of(record.score(found));
  }

  @Override
  public long rank(double score, Bytes member) {
    return placeOf(score, member).rank();
  }

  private Place placeOf(double score, Bytes member) {
    int rank = 0;
    int at = 0;
    for (; at < record.end() && precedes(at, score, member); at = record.next(at)) {
      rank++;
    }
    tables.countPassed(rank);
    return new Place(rank, at);
  }

  private boolean precedes(int position, double score, Bytes member) {
    double own = record.score(position);
    return own < score || (own == score && record.name(position).compareWith(member) < 0);
  }

  // ---------------------------------------------------------------- changes

  @Override
  public void put(Bytes member, double score) {
    ByteWriter to = new ByteWriter(Pack.sizeOf(member) + Pack.sizeOfScore(score));
    Slice element = Slice.of(Pack.writeScore(Pack.write(to, member), score).done());
    int found = record.find(member);
    int place = placeOf(score, member).position();
    if (found == PackedRecord.MISSING) {
      record.put(place, place, element);
    } else {
      record.move(found, place, element);
    }
  }

  @Override
  public boolean remove(Bytes member) {
    int found = record.find(member);
    if (found != PackedRecord.MISSING) {
      record.remove(found, 1);
    }
    return found != PackedRecord.MISSING;
  }

  @Override
  public void removeRange(long rank, long count) {
    record.remove(record.skip(0, rank), (int) count);
  }

  // ---------------------------------------------------------------- scans

  @Override
  public void scanFrom(long rank, boolean descending, MemberVisitor visitor) {
    record.scanFrom(
        rank, descending, at -> visitor.visit(record.name(at).bytes(), record.score(at)));
  }

  @Override
  public void scanUp(double from, MemberVisitor visitor) {
    scanFrom(rank(from, Bytes.EMPTY), false, visitor);
  }

  @Override
  public void scanDown(double from, MemberVisitor visitor) {
    long end = from == Double.POSITIVE_INFINITY ? size() : rank(Math.nextUp(from), Bytes.EMPTY);
    if (end > 0) {
      scanFrom(end - 1, true, visitor);
    }
  }

  // ---------------------------------------------------------------- the members alone

  @Override
  public Names members() {
    return this;
  }

  @Override
  public boolean isSorted() {
    return false;
  }

  /** The size if the member is missing. */
  @Override
  public long rank(Bytes member) {
    OptionalDouble score = score(member);
    return score.isPresent() ? rank(score.getAsDouble(), member) : size();
  }

  @Override
  public Bytes nameAt(long rank) {
    return record.name(record.skip(0, rank)).bytes();
  }

  @Override
  public void scanNames(Bytes from, Predicate<Bytes> visitor) {
    record.scanFrom(
        from.size() == 0 ? 0 : rank(from), false, at -> visitor.test(record.name(at).bytes()));
  }
}
