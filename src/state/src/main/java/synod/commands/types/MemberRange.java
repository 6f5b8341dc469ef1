package synod.commands.types;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reals;

/** The limits of a range in a sorted set, as a client has given them. */
public sealed interface MemberRange {
  /** What the limits of a range are. */
  enum By {
    RANK,
    SCORE,
    MEMBER
  }

  /** Ranks in the direction of the command. Negative ones count from the other end. */
  record OfRanks(long start, long stop) implements MemberRange {
    public long first(long size) {
      return Math.max(0, start < 0 ? start + size : start);
    }

    public long last(long size) {
      return Math.min(size - 1, stop < 0 ? stop + size : stop);
    }
  }

  record OfScores(ScoreLimit min, ScoreLimit max) implements MemberRange {}

  /** It has a meaning only while the order of the set is also that of the members' bytes. */
  record OfMembers(MemberLimit min, MemberLimit max) implements MemberRange {}

  /** Reads the arguments 2 and 3. */
  static MemberRange parse(Arguments arguments, By by, boolean descending) {
    Bytes min = arguments.get(descending ? 3 : 2);
    Bytes max = arguments.get(descending ? 2 : 3);
    return switch (by) {
      case RANK -> new OfRanks(arguments.integer(2), arguments.integer(3));
      case SCORE -> new OfScores(ScoreLimit.parse(min), ScoreLimit.parse(max));
      case MEMBER -> new OfMembers(MemberLimit.parse(min), MemberLimit.parse(max));
    };
  }

  /** A limit of a range of scores: {@code 1.5}, {@code (1.5} without the limit, {@code -inf}. */
  record ScoreLimit(double score, boolean exclusive) {
    /** As in Redis, an empty text is 0, and a number may be too large for a double. */
    static ScoreLimit parse(Bytes argument) {
      boolean exclusive = argument.size() > 0 && argument.array()[0] == '(';
      Bytes number =
          exclusive ? Bytes.of(Arrays.copyOfRange(argument.array(), 1, argument.size())) : argument;
      OptionalDouble score = Reals.parse(number);
      if (score.isEmpty()) {
        Optional<BigDecimal> other =
            number.size() == 0 ? Optional.of(BigDecimal.ZERO) : Reals.finite(number);
        score = other.stream().mapToDouble(BigDecimal::doubleValue).findAny();
      }
      return new ScoreLimit(
          score.orElseThrow(() -> CommandError.of("min or max is not a float")), exclusive);
    }

    public boolean isBelow(double other) {
      return exclusive ? score < other : score <= other;
    }

    public boolean isAbove(double other) {
      return exclusive ? score > other : score >= other;
    }
  }

  /**
   * A limit of a range of members: {@code [a}, {@code (a} without the limit, {@code -}, {@code +}.
   */
  record MemberLimit(char kind, Bytes member) {
    static MemberLimit parse(Bytes argument) {
      char kind = argument.size() == 0 ? ' ' : (char) argument.array()[0];
      boolean isOpenEnd = (kind == '-' || kind == '+') && argument.size() == 1;
      if (!isOpenEnd && kind != '[' && kind != '(') {
        throw CommandError.of("min or max not valid string range item");
      }
      return new MemberLimit(
          kind, Bytes.of(Arrays.copyOfRange(argument.array(), 1, argument.size())));
    }

    /** Less than 0 if the limit is below the member; 0 if they are equal and the limit counts. */
    private int compare(Bytes other) {
      return switch (kind) {
        case '-' -> -1;
        case '+' -> 1;
        default -> member.compareTo(other);
      };
    }

    public boolean isBelow(Bytes other) {
      return kind == '(' ? compare(other) < 0 : compare(other) <= 0;
    }

    public boolean isAbove(Bytes other) {
      return kind == '(' ? compare(other) > 0 : compare(other) >= 0;
    }
  }
}
