package synod.paxos;

import java.util.Collection;
import java.util.stream.Collectors;
import synod.base.Invariant;

/**
 * The configured number of a replica, 1 or more. 0 stands for none, in {@link Ballot#NONE} only.
 */
public record ReplicaId(int number) implements Comparable<ReplicaId> {
  public ReplicaId {
    Invariant.check(number >= 0, "a replica's id is never negative: %s", number);
  }

  public static String join(String separator, Collection<ReplicaId> ids) {
    return ids.stream().map(ReplicaId::toString).collect(Collectors.joining(separator));
  }

  @Override
  public int compareTo(ReplicaId that) {
    return Integer.compare(number, that.number);
  }

  // Written by hand, because a record's generated methods are slow until the JIT compiles them.
  @Override
  public boolean equals(Object that) {
    return that instanceof ReplicaId id && number == id.number;
  }

  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public String toString() {
    return Integer.toString(number);
  }
}
