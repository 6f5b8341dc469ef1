package synod.storage.log;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import synod.base.Invariant;
import synod.paxos.Ballot;
import synod.paxos.Incarnation;
import synod.paxos.ReplicaId;

/**
 * The state of a log apart from its batches. Each {@link RecordGroup} ends with the whole state, so
 * only the newest group matters.
 *
 * <pre>
 *   promised (12 bytes), own ballot (12), applied (8), truncated (8), highest (8), oldest (8)
 *   count (4), then for each incarnation met: replica (4), directory (8), incarnation (8)
 *   epoch (4); only if the count has the highest bit set, else it is 0
 *   ballot: round (8), replica (4)
 * </pre>
 *
 * @param applied the last applied slot
 * @param truncated the last slot whose batch is no longer needed
 * @param highest the highest slot that was accepted or truncated
 * @param oldest the number of the first segment that is still needed
 * @param epoch the last epoch that the acceptor has entered
 * @param met the last known incarnation of each other acceptor
 */
public record LogState(
    Ballot promised,
    Ballot own,
    long applied,
    long truncated,
    long highest,
    long oldest,
    int epoch,
    SortedMap<ReplicaId, Incarnation> met) {
  static final LogState NONE =
      new LogState(Ballot.NONE, Ballot.NONE, 0, 0, 0, 1, 0, new TreeMap<>());
  private static final int HAS_EPOCH = 1 << 31;
  static final int BALLOT_SIZE = Long.BYTES + Integer.BYTES;

  private static final int SIZE = 2 * BALLOT_SIZE + 4 * Long.BYTES + Integer.BYTES;
  private static final int SIZE_OF_MET = Integer.BYTES + 2 * Long.BYTES;

  public LogState {
    met = Collections.unmodifiableSortedMap(met);
  }

  /**
   * How far a log has come. The count of syncs is needed: ballots and slot stay the same if the log
   * loses the last of several acceptances of one slot.
   *
   * @param syncs the number of syncs, which is the number of the last {@link RecordGroup}
   * @param highest the highest slot that was accepted or truncated
   */
  public record Position(long syncs, Ballot promised, Ballot own, long highest) {
    public static final Position NONE = new Position(0, Ballot.NONE, Ballot.NONE, 0);

    /** Whether this log lacks anything that a log at the other position has. */
    public boolean isBehind(Position other) {
      return syncs < other.syncs
          || promised.isBelow(other.promised)
          || own.isBelow(other.own)
          || highest < other.highest;
    }

    long highestRound() {
      return Math.max(promised.round(), own.round());
    }

    Position max(Position other) {
      return new Position(
          Math.max(syncs, other.syncs),
          higher(promised, other.promised),
          higher(own, other.own),
          Math.max(highest, other.highest));
    }

    void put(ByteBuffer to) {
      to.putLong(syncs);
      putBallot(to, promised);
      putBallot(to, own);
      to.putLong(highest);
    }

    static Position get(ByteBuffer from) {
      return new Position(from.getLong(), getBallot(from), getBallot(from), from.getLong());
    }

    /** For example {@code 120 syncs, promised 3.1, own ballot 2.5, slot 37}. */
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%d syncs, promised %s, own ballot %s, slot %d",
          syncs,
          promised,
          own,
          highest);
    }
  }

  LogState promise(Ballot ballot) {
    Invariant.check(!ballot.isBelow(promised), "promised %s after %s", ballot, promised);
    return new LogState(ballot, own, applied, truncated, highest, oldest, epoch, met);
  }

  LogState makeBallot(Ballot ballot) {
    Invariant.check(!ballot.isBelow(own), "made %s after %s", ballot, own);
    return new LogState(promised, ballot, applied, truncated, highest, oldest, epoch, met);
  }

  LogState accept(long slot) {
    return slot <= highest
        ? this
        : new LogState(promised, own, applied, truncated, slot, oldest, epoch, met);
  }

  LogState apply(long slot) {
    return new LogState(promised, own, slot, truncated, highest, oldest, epoch, met);
  }

  LogState truncate(long slot) {
    return new LogState(promised, own, applied, slot, Math.max(highest, slot), oldest, epoch, met);
  }

  LogState withOldest(long segment) {
    return segment == oldest
        ? this
        : new LogState(promised, own, applied, truncated, highest, segment, epoch, met);
  }

  LogState meet(ReplicaId replica, Incarnation incarnation) {
    SortedMap<ReplicaId, Incarnation> next = new TreeMap<>(met);
    next.put(replica, incarnation);
    return new LogState(promised, own, applied, truncated, highest, oldest, epoch, next);
  }

  LogState forgetMet() {
    return new LogState(promised, own, applied, truncated, highest, oldest, epoch, new TreeMap<>());
  }

  LogState enter(int next, Map<ReplicaId, Incarnation> listed) {
    return new LogState(
        promised, own, applied, truncated, highest, oldest, next, new TreeMap<>(listed));
  }

  public Position position(long syncs) {
    return new Position(syncs, promised, own, highest);
  }

  int size() {
    return SIZE + met.size() * SIZE_OF_MET + (epoch > 0 ? Integer.BYTES : 0);
  }

  void put(ByteBuffer to) {
    putBallot(to, promised);
    putBallot(to, own);
    to.putLong(applied).putLong(truncated).putLong(highest).putLong(oldest);
    to.putInt(epoch > 0 ? met.size() | HAS_EPOCH : met.size());
    met.forEach((replica, incarnation) ->
        to.putInt(replica.number()).putLong(incarnation.directory()).putLong(incarnation.number()));
    if (epoch > 0) {
      to.putInt(epoch);
    }
  }

  static LogState get(ByteBuffer from) {
    Ballot promised = getBallot(from);
    Ballot own = getBallot(from);
    long applied = from.getLong();
    long truncated = from.getLong();
    long highest = from.getLong();
    long oldest = from.getLong();
    SortedMap<ReplicaId, Incarnation> met = new TreeMap<>();
    int counted = from.getInt();
    for (int count = counted & ~HAS_EPOCH; count > 0; count--) {
      met.put(new ReplicaId(from.getInt()), new Incarnation(from.getLong(), from.getLong()));
    }
    int epoch = (counted & HAS_EPOCH) == 0 ? 0 : from.getInt();
    return new LogState(promised, own, applied, truncated, highest, oldest, epoch, met);
  }

  static ByteBuffer putBallot(ByteBuffer to, Ballot ballot) {
    return to.putLong(ballot.round()).putInt(ballot.replica().number());
  }

  static Ballot getBallot(ByteBuffer from) {
    return new Ballot(from.getLong(), new ReplicaId(from.getInt()));
  }

  static Ballot higher(Ballot one, Ballot other) {
    return one.isBelow(other) ? other : one;
  }
}
