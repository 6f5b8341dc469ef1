package synod.store.elements;

import java.util.List;
import java.util.OptionalDouble;
import synod.base.Bytes;
import synod.commands.Database.DataType;
import synod.commands.Database.Names;
import synod.commands.Database.SortedSet;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;

/** Like {@link GrowingElements}: a {@link PackedSortedSet} becomes a {@link StoredSortedSet}. */
public final class GrowingSortedSet implements SortedSet {
  private final ElementTables tables;
  private final StoredElements.Owner owner;
  private SortedSet form;
  private long expected;

  public GrowingSortedSet(ElementTables tables, StoredElements.Owner owner, ElementsInfo before) {
    this.tables = tables;
    this.owner = owner;
    this.form = open(before);
  }

  private SortedSet open(ElementsInfo info) {
    return info.form().isPacked()
        ? new PackedSortedSet(tables, owner, info)
        : new StoredSortedSet(new StoredElements(tables, owner, info), tables);
  }

  @Override
  public void expect(long members) {
    expected = members;
  }

  @Override
  public void put(Bytes member, double score) {
    if (form instanceof PackedSortedSet packed && !packed.takes(member, expected)) {
      form = open(ElementsInfo.empty(DataType.SORTED_SET, Form.LARGE));
      copy(packed, form);
    }
    form.put(member, score);
  }

  @Override
  public void fill(List<Bytes> members, double[] scores, Runnable check) {
    if (form instanceof PackedSortedSet && members.size() > PackedSortedSet.MAX_MEMBERS) {
      ElementsInfo empty = ElementsInfo.empty(DataType.SORTED_SET, Form.LARGE);
      StoredSortedSet large = new StoredSortedSet(new StoredElements(tables, owner, empty), tables);
      large.fillLeaves(members, scores);
      form = large;
      check.run();
    } else {
      SortedSet.super.fill(members, scores, check);
    }
  }

  static void copy(SortedSet from, SortedSet to) {
    from.scanUp(
        Double.NEGATIVE_INFINITY,
        (member, score) -> {
          to.put(member, score);
          return true;
        });
  }

  // ---------------------------------------------------------------- the same in each form

  @Override
  public long size() {
    return form.size();
  }

  @Override
  public OptionalDouble score(Bytes member) {
    return form.score(member);
  }

  @Override
  public boolean remove(Bytes member) {
    return form.remove(member);
  }

  @Override
  public void removeRange(long rank, long count) {
    form.removeRange(rank, count);
  }

  @Override
  public Names members() {
    return form.members();
  }

  @Override
  public long rank(double score, Bytes member) {
    return form.rank(score, member);
  }

  @Override
  public void scanFrom(long rank, boolean descending, MemberVisitor visitor) {
    form.scanFrom(rank, descending, visitor);
  }

  @Override
  public void scanUp(double from, MemberVisitor visitor) {
    form.scanUp(from, visitor);
  }

  @Override
  public void scanDown(double from, MemberVisitor visitor) {
    form.scanDown(from, visitor);
  }
}
