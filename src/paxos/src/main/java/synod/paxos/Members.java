package synod.paxos;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The replicas of a cluster and the sizes of their quorums. All replicas have to agree on them. If
 * two disagree, a quorum of the one need not intersect a quorum of the other, and both could
 * acknowledge writes that the other never sees. So a replica keeps its members with its data, does
 * not start on that data with others, and ignores replicas that have others.
 *
 * <p>Those of the first {@link Epoch} come from the configuration.
 */
public final class Members {
  private final List<ReplicaId> replicas;
  private final Quorums quorums;
  private final long mark;

  /** Creates a membership with these quorums. The order of the replicas does not matter. */
  public Members(List<ReplicaId> replicas, Quorums quorums) {
    this.replicas = replicas.stream().sorted().distinct().toList();
    this.quorums = quorums;
    this.mark = mark(this.replicas, quorums);
  }

  /** Returns these replicas with majority quorums. */
  public static Members of(List<ReplicaId> replicas) {
    return new Members(replicas, Quorums.majority(replicas.size()));
  }

  /** Returns the replicas in ascending order. */
  public List<ReplicaId> replicas() {
    return replicas;
  }

  public Quorums quorums() {
    return quorums;
  }

  /** Returns a hash of the replicas and quorums, which is never 0. */
  public long mark() {
    return mark;
  }

  private static long mark(List<ReplicaId> replicas, Quorums quorums) {
    long hash = mixed(mixed(1, quorums.phase1()), quorums.phase2());
    for (ReplicaId replica : replicas) {
      hash = mixed(hash, replica.number());
    }
    return hash == 0 ? 1 : hash;
  }

  /** The last steps of SplittableRandom's generator (Steele, Lea and Flood, 2014, section 3). */
  private static long mixed(long hash, int next) {
    long z = (hash + next) * 0x9e3779b97f4a7c15L;
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }

  /**
   * Returns why a process configured with {@code now} may not start on a data directory that stores
   * these members; empty if it may.
   *
   * @param used whether the replica has met its cluster, or has answered as an acceptor, on that
   *     directory. A replica that was started with a wrong list has done neither, since the others
   *     ignore it. With the right list it starts as on an empty directory
   */
  public Optional<String> refusal(Members now, boolean used) {
    return used && !equals(now)
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "belongs to a cluster with the %s, and the configuration has the %s: put them back"
                    + " in the configuration, start, and change them with 'member'. If it was only started with a wrong list, move it"
                    + " aside and start on an empty one",
                unlike(now),
                now.unlike(this)))
        : Optional.empty();
  }

  /**
   * Describes, for an operator, the part of this membership that differs from {@code others}:
   * {@code replicas 1 2 3}, or {@code quorums 2 and 2} if the replicas are the same.
   */
  public String unlike(Members others) {
    return replicas.equals(others.replicas)
        ? "quorums " + quorums.phase1() + " and " + quorums.phase2()
        : "replicas " + replicas.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  @Override
  public boolean equals(Object that) {
    return that instanceof Members members
        && members.replicas.equals(replicas)
        && members.quorums.equals(quorums);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(mark);
  }

  @Override
  public String toString() {
    return replicas + ", quorums " + quorums.phase1() + " and " + quorums.phase2();
  }
}
