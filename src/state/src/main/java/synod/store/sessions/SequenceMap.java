package synod.store.sessions;

import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An ordered map whose keys are the numbers of commands in flight. Such numbers come at one end and
 * go at the other, so a ring of places holds them without a search and without an object for each.
 *
 * <p>The memory follows the distance between the lowest and the highest number, which the owner has
 * to bound.
 *
 * @param <T> the values
 */
public final class SequenceMap<T> {
  private static final int MIN_PLACES = 16;

  /** A ring shrinks only beyond this size, so that ordinary bursts do not resize it. */
  private static final int KEPT_PLACES = 4096;

  /** The length is a power of two. A number stands at its remainder. */
  private @Nullable Object[] places = new Object[MIN_PLACES];

  private long first;
  private long end;

  public boolean isEmpty() {
    return first == end;
  }

  /** The lowest number with a value; {@link #end} if there is none. */
  public long first() {
    return first;
  }

  /** No number from this one on has a value. */
  public long end() {
    return end;
  }

  public boolean contains(long number) {
    return number >= first && number < end && places[place(number)] != null;
  }

  /** The lowest number from this one on that has a value; {@link #end} if there is none. */
  public long next(long from) {
    long number = Math.min(Math.max(from, first), end);
    while (number < end && places[place(number)] == null) {
      number++;
    }
    return number;
  }

  public Optional<T> find(long number) {
    return contains(number) ? Optional.of(get(number)) : Optional.empty();
  }

  /** Throws a {@link NoSuchElementException} if the number has no value. */
  @SuppressWarnings("unchecked") // only put fills a place
  public T get(long number) {
    Object value = number >= first && number < end ? places[place(number)] : null;
    if (value == null) {
      throw new NoSuchElementException("number " + number);
    }
    return (T) value;
  }

  public void put(long number, T value) {
    long newFirst = isEmpty() ? number : Math.min(first, number);
    long newEnd = isEmpty() ? number + 1 : Math.max(end, number + 1);
    if (newEnd - newFirst > places.length) {
      resize(newEnd - newFirst);
    }
    first = newFirst;
    end = newEnd;
    places[place(number)] = value;
  }

  /** Removes a value as {@link #get} finds it. */
  public T remove(long number) {
    T value = get(number);
    places[place(number)] = null;
    if (number == first) {
      first = next(first);
    }
    if (places.length > KEPT_PLACES && end - first < places.length / 8) {
      resize(end - first);
    }
    return value;
  }

  private int place(long number) {
    return (int) number & (places.length - 1);
  }

  private void resize(long needed) {
    @Nullable Object[] old = places;
    places = new Object[Math.max(MIN_PLACES, Math.toIntExact(2 * Long.highestOneBit(needed)))];
    for (long number = first; number < end; number++) {
      places[place(number)] = old[(int) number & (old.length - 1)];
    }
  }
}
