package synod.paxos.flow;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The clients that wait for one resource: the event loop, the log, or the thread of TLS handshakes.
 *
 * <ol>
 *   <li>The lowest rank goes first.
 *   <li>Under overload the latest arrival goes first. The earliest is the closest to the timeout of
 *       its client, so in the usual order all work could finish just too late. Source: Maurer, Fail
 *       at Scale, 2015, "Adaptive LIFO".
 *   <li>Wherever the order could starve a client, one turn in sixteen goes to the longest wait.
 *       Under overload that turn lapses if the longest wait has ended since the last one. Clients
 *       are then timing out at that end of the queue, and the next one would not get its answer.
 * </ol>
 */
public final class FairQueue<T> {
  private static final int OLDEST_EVERY = 16;

  private static final Comparator<Place<?>> BY_RANK =
      (one, other) ->
          one.rank == other.rank
              ? Long.compare(one.arrival, other.arrival)
              : Long.compare(one.rank, other.rank);
  private static final Comparator<Place<?>> NEWEST_FIRST =
      (one, other) -> Long.compare(other.arrival, one.arrival);

  private final boolean ranksBySize;
  private NavigableSet<Place<T>> order = new TreeSet<>(BY_RANK);
  private boolean isOverloaded;
  private long virtualTime;
  private long taken;

  /** Whether the longest wait has ended since the last of the turns that are kept for it. */
  private boolean hasOldestEnded;

  // The ends of a list of all places, in the order in which they were added.
  private @Nullable Place<T> oldest;
  private @Nullable Place<T> newest;

  /** The place of a client in the queue. */
  public static final class Place<T> {
    private final T owner;
    private final long rank;
    private final long arrival;
    private @Nullable Place<T> older;
    private @Nullable Place<T> newer;

    private Place(T owner, long rank, long arrival) {
      this.owner = owner;
      this.rank = rank;
      this.arrival = arrival;
    }
  }

  private FairQueue(boolean ranksBySize) {
    this.ranksBySize = ranksBySize;
  }

  /** Returns a queue whose ranks are the times at which the clients are due. */
  public static <T> FairQueue<T> byTime() {
    return new FairQueue<>(false);
  }

  /**
   * Returns a queue whose ranks are sizes. Clients get equal shares, so smaller work goes first.
   * Source: Golestani, A Self-Clocked Fair Queueing Scheme for Broadband Applications, 1994.
   */
  public static <T> FairQueue<T> bySize() {
    return new FairQueue<>(true);
  }

  public boolean isEmpty() {
    return oldest == null;
  }

  public int size() {
    return order.size();
  }

  public void setOverloaded(boolean overloaded) {
    if (overloaded != isOverloaded) {
      isOverloaded = overloaded;
      NavigableSet<Place<T>> before = order;
      order = new TreeSet<>(overloaded ? NEWEST_FIRST : BY_RANK);
      order.addAll(before);
    }
  }

  /**
   * Adds a client.
   *
   * @param arrival higher for a later client, and different for each. A client that goes on with
   *     its backlog keeps its number, since it will give up as soon as the others of that time.
   */
  public Place<T> add(T owner, long rank, long arrival) {
    Place<T> place = new Place<>(owner, ranksBySize ? virtualTime + rank : rank, arrival);
    order.add(place);
    place.older = newest;
    if (newest == null) {
      oldest = place;
    } else {
      newest.newer = place;
    }
    newest = place;
    return place;
  }

  /** Does nothing if the place was already taken or removed. */
  public void remove(Place<T> place) {
    if (place.older == null && !place.equals(oldest)) {
      return;
    }
    order.remove(place);
    if (place.older == null) {
      oldest = place.newer;
      hasOldestEnded = true;
    } else {
      place.older.newer = place.newer;
    }
    if (place.newer == null) {
      newest = place.older;
    } else {
      place.newer.older = place.older;
    }
    place.older = null;
    place.newer = null;
  }

  /** The client that has waited longest. */
  public Optional<T> oldest() {
    return oldest == null ? Optional.empty() : Optional.of(oldest.owner);
  }

  /** Removes the client whose turn it is. The queue must not be empty. */
  public T take() {
    boolean isKept = (ranksBySize || isOverloaded) && ++taken % OLDEST_EVERY == 0;
    boolean takesOldest = isKept && !(isOverloaded && hasOldestEnded);
    Place<T> next = takesOldest ? Objects.requireNonNull(oldest) : order.first();
    virtualTime = takesOldest || isOverloaded ? virtualTime : next.rank;
    remove(next);
    hasOldestEnded &= !isKept;
    return next.owner;
  }
}
