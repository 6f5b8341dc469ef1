package synod.commands.combine;

import java.util.Optional;
import java.util.OptionalDouble;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.SortedSet;
import synod.commands.Database.SortedSet.MemberVisitor;

/** A sorted set, or a set whose members have the score 1. A missing key is empty. */
sealed interface Operand {
  static Operand of(Database.Key key) {
    return key.type().equals(Optional.of(DataType.SET)) ? ofSet(key) : new Sorted(key.sortedSet());
  }

  static Operand ofSet(Database.Key key) {
    return new Plain(key.members());
  }

  long size();

  /** Empty if there is no such member. */
  OptionalDouble score(Bytes member);

  /** Visits the members until the visitor returns false. */
  void scan(MemberVisitor visitor);

  record Sorted(SortedSet set) implements Operand {
    @Override
    public long size() {
      return set.size();
    }

    @Override
    public OptionalDouble score(Bytes member) {
      return set.score(member);
    }

    @Override
    public void scan(MemberVisitor visitor) {
      set.scanUp(Double.NEGATIVE_INFINITY, visitor);
    }
  }

  record Plain(Elements set) implements Operand {
    @Override
    public long size() {
      return set.size();
    }

    @Override
    public OptionalDouble score(Bytes member) {
      return set.get(member).isPresent() ? OptionalDouble.of(1) : OptionalDouble.empty();
    }

    @Override
    public void scan(MemberVisitor visitor) {
      set.scanNames(Bytes.EMPTY, member -> visitor.visit(member, 1));
    }
  }
}
