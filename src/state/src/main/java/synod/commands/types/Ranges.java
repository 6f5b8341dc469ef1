package synod.commands.types;

import java.util.function.Supplier;
import synod.commands.Database.SortedSet;
import synod.commands.Database.SortedSet.MemberVisitor;
import synod.commands.types.SortedSetCommands.Scored;

/** Finds ranges and ranks in one sorted set. */
public interface Ranges {
  /**
   * Visits the members of a range but the first {@code skipped}, until the visitor returns false.
   */
  void scan(MemberRange range, boolean descending, long skipped, MemberVisitor visitor);

  long count(MemberRange range);

  /** Returns how many members it has removed. {@code again} finds the set for each part. */
  long remove(MemberRange range, Supplier<SortedSet> again);

  /** The member must be in the set. */
  long rank(Scored member, boolean descending);
}
