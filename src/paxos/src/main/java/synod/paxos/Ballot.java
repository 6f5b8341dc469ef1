package synod.paxos;

import synod.base.Invariant;

/**
 * A ballot number: the round, and the replica that alone may use it. Ordered by round, then by
 * replica, so that no two replicas ever compare equal (Paxos Made Simple, 2.2).
 *
 * <p>The upper bits of a round are the {@link Epoch} in which the ballot was made. So every ballot
 * of an epoch is above all those of earlier ones.
 */
public record Ballot(long round, ReplicaId replica) implements Comparable<Ballot> {
  /** Below every ballot that a proposer makes. A new acceptor has promised this one. */
  public static final Ballot NONE = new Ballot(0, new ReplicaId(0));

  private static final int ROUND_BITS = 40;

  public Ballot {
    Invariant.check(round >= 0, "a round is never negative: %s", round);
  }

  /** Returns the round just below the first one that a proposer may use in this epoch. */
  public static long roundBefore(int epoch) {
    return (long) epoch << ROUND_BITS;
  }

  /** The epoch to which a round belongs. */
  public static int epochOf(long round) {
    return (int) (round >>> ROUND_BITS);
  }

  /** Returns the round without its epoch bits, for display. */
  public static long numberOf(long round) {
    return round - roundBefore(epochOf(round));
  }

  /** Returns the number of the epoch in which this ballot was made. */
  public int epoch() {
    return epochOf(round);
  }

  /** The least ballot of {@code owner} above this one. */
  public Ballot next(ReplicaId owner) {
    return new Ballot(Math.addExact(round, 1), owner);
  }

  @Override
  public int compareTo(Ballot that) {
    int byRound = Long.compare(round, that.round);
    return byRound != 0 ? byRound : replica.compareTo(that.replica);
  }

  // Written by hand, because a record's generated methods are slow until the JIT compiles them.
  @Override
  public boolean equals(Object that) {
    return that instanceof Ballot ballot && round == ballot.round && replica.equals(ballot.replica);
  }

  @Override
  public int hashCode() {
    return 31 * Long.hashCode(round) + replica.hashCode();
  }

  public boolean isAbove(Ballot that) {
    return compareTo(that) > 0;
  }

  public boolean isBelow(Ballot that) {
    return compareTo(that) < 0;
  }

  /**
   * Reads what {@link #toString} has written.
   *
   * @throws IllegalArgumentException if it is no ballot
   */
  public static Ballot parse(String text) {
    String[] parts = text.split("\\.", -1);
    if (parts.length != 2 && parts.length != 3) {
      throw new IllegalArgumentException("not a ballot: '" + text + "'");
    }
    int epoch = parts.length == 3 ? Integer.parseInt(parts[0]) : 0;
    long round = roundBefore(epoch) + Long.parseLong(parts[parts.length - 2]);
    return new Ballot(round, new ReplicaId(Integer.parseInt(parts[parts.length - 1])));
  }

  /**
   * Formats the ballot as round and replica, such as {@code 7.2}. In every epoch but the first, the
   * epoch number comes before them, as in {@code 1.7.2}.
   */
  @Override
  public String toString() {
    return (epoch() == 0 ? "" : epoch() + ".") + numberOf(round) + "." + replica.number();
  }
}
