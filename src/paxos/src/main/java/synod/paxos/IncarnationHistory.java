package synod.paxos;

import java.util.ArrayList;
import java.util.List;
import synod.base.Invariant;

/**
 * An incarnation, and the earlier ones of its directory. Each begins with everything that the one
 * before it has left on the disk. So the history tells whether an incarnation knows the answers of
 * another one, and package {@code admission} recognises old copies of a disk by it.
 *
 * <p>The numbers of incarnations rise on a directory by random steps. Processes that begin on two
 * copies of a directory therefore get different ones, whatever their clocks show.
 *
 * @param earlier the numbers of the earlier incarnations, the oldest first; none in the first of a
 *     directory. After {@link #MAX} incarnations the oldest are dropped
 */
public record IncarnationHistory(List<Long> earlier, Incarnation latest) {
  /** At most this many earlier incarnations are kept. */
  static final int MAX = 1_000;

  public IncarnationHistory {
    earlier = List.copyOf(earlier);
    long last = 0;
    for (long number : earlier) {
      Invariant.check(number > last, "an earlier incarnation: %s after %s", number, last);
      last = number;
    }
    Invariant.check(latest.number() > last, "%s came after %s", latest, last);
  }

  /** The history of a directory's first incarnation. */
  public static IncarnationHistory of(Incarnation latest) {
    return new IncarnationHistory(List.of(), latest);
  }

  /**
   * Returns the history for the next process on this directory, whose incarnation has this number.
   */
  public IncarnationHistory next(long number) {
    List<Long> numbers = new ArrayList<>(earlier);
    numbers.add(latest.number());
    if (numbers.size() > MAX) {
      numbers.remove(0);
    }
    return new IncarnationHistory(numbers, new Incarnation(latest.directory(), number));
  }

  /**
   * Returns whether this incarnation is {@code met} or descends from it, and so has all its writes.
   * A number below all that are kept is assumed to be a dropped ancestor. It can only belong to
   * another copy if that copy is more than {@link #MAX} incarnations old.
   */
  public boolean follows(Incarnation met) {
    long number = met.number();
    return met.directory() == latest.directory()
        && (number == latest.number()
            || earlier.contains(number)
            || (!earlier.isEmpty() && number < earlier.get(0)));
  }
}
