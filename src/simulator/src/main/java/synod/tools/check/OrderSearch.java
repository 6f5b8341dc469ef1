package synod.tools.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of operations that explains every answer and respects the real-time order
 * (Wing and Gong, "Testing and Verifying Concurrent Objects", 1993, section 4), and the order of
 * each client.
 *
 * <p>A configuration is the set of operations in the order, and the state after them. None is
 * visited twice (Lowe, "Testing for Linearizability", 2017, section 4). A set is represented by the
 * exclusive or of 64 random bits for each operation: two different ones among n sets are confused
 * with a probability below n * n / 2^65.
 */
final class OrderSearch<S> {
  enum Result {
    FOUND,
    NONE,
    /** The limit of configurations was reached. */
    GIVEN_UP
  }

  private record Configuration<S>(long set, S state) {}

  private record Step<S>(Event call, S stateBefore) {}

  private final Model<S> model;
  private final Event head;
  private final int maxConfigurations;
  private final Set<Configuration<S>> visited = new HashSet<>();
  private final Deque<Step<S>> steps = new ArrayDeque<>();
  private long set;
  private S state;
  private int unexplained;

  /** {@code initial}: the state before the operations. */
  OrderSearch(Model<S> model, S initial, List<Operation> operations, int maxConfigurations) {
    this.model = model;
    this.head = Event.list(operations, new SplittableRandom(operations.size()));
    this.unexplained = (int) operations.stream().filter(Operation::isKnown).count();
    this.maxConfigurations = maxConfigurations;
    this.state = initial;
  }

  /** Finds out whether there is an order. */
  Result findOrder() {
    return search(after -> true);
  }

  /** Adds the last state of every order. All outcomes must be known. */
  Result findFinalStates(Set<S> states) {
    return search(after -> {
      states.add(after);
      return false;
    });
  }

  private Result search(Predicate<S> isEnough) {
    Result result = Result.NONE;
    Event at = head.next;
    while (true) {
      if (visited.size() > maxConfigurations) {
        return Result.GIVEN_UP;
      }
      boolean complete = unexplained == 0;
      if (complete) {
        result = Result.FOUND;
        if (isEnough.test(state)) {
          return result;
        }
      }
      if (!complete && at.isCall()) {
        at = tryNext(at);
      } else if (steps.isEmpty()) {
        return result;
      } else {
        at = undoLastStep();
      }
    }
  }

  /**
   * Appends an operation to the order if it has its turn, the model allows it, and the result is
   * new.
   */
  private Event tryNext(Event call) {
    if (!call.isAdmitted()) {
      return call.next;
    }
    Optional<S> after = model.step(state, call.operation);
    if (after.isPresent() && visited.add(new Configuration<>(set ^ call.bits, after.get()))) {
      steps.push(new Step<>(call, state));
      state = after.get();
      set ^= call.bits;
      unexplained -= call.operation.isKnown() ? 1 : 0;
      call.removeOperation();
      return head.next;
    }
    return call.next;
  }

  /**
   * Takes the last operation out of the order again, because another one returned before any that
   * could follow.
   */
  private Event undoLastStep() {
    Step<S> last = steps.pop();
    Event call = last.call();
    state = last.stateBefore();
    set ^= call.bits;
    unexplained += call.operation.isKnown() ? 1 : 0;
    call.restoreOperation();
    return call.next;
  }

  /**
   * The call or the return of an operation, in a doubly linked list in the order of time. Both can
   * be removed and restored in constant time.
   */
  private static final class Event {
    /** A call comes before a return at the same time, so that the two operations overlap. */
    private static final Comparator<Event> BY_TIME =
        Comparator.comparingLong(Event::time).thenComparing(event -> !event.isCall());

    private final Operation operation;
    private final @Nullable Event itsReturn;
    private final long bits;
    private Event previous = this;
    private Event next = this;

    /** Of a call: the last earlier call of the same client that has an answer. */
    private @Nullable Event predecessor;

    private boolean isInOrder;

    private Event(Operation operation, @Nullable Event itsReturn, long bits) {
      this.operation = operation;
      this.itsReturn = itsReturn;
      this.bits = bits;
    }

    /** Builds the list. Its head counts as a return, which ends a search in an empty list. */
    private static Event list(List<Operation> operations, SplittableRandom random) {
      List<Event> events = new ArrayList<>();
      Map<String, Event> lastKnown = new HashMap<>();
      for (Operation operation : operations.stream().sorted().toList()) {
        Event itsReturn = new Event(operation, null, 0);
        Event call = new Event(operation, itsReturn, random.nextLong());
        call.predecessor = lastKnown.get(operation.client());
        if (operation.isKnown()) {
          lastKnown.put(operation.client(), call);
        }
        events.add(itsReturn);
        events.add(call);
      }
      events.sort(BY_TIME);
      Operation none = new Operation(0, "", List.of("none"), 0, Optional.of(""), 0);
      Event head = new Event(none, null, 0);
      for (Event event : events) {
        event.previous = head.previous;
        event.next = head;
        event.restore();
      }
      return head;
    }

    private boolean isCall() {
      return itsReturn != null;
    }

    private boolean isAdmitted() {
      return predecessor == null || predecessor.isInOrder;
    }

    private long time() {
      return isCall() ? operation.called() : operation.returned();
    }

    /** Removes a call and its return. */
    private void removeOperation() {
      isInOrder = true;
      remove();
      if (itsReturn != null) {
        itsReturn.remove();
      }
    }

    /** Restores the operation that was removed last. */
    private void restoreOperation() {
      isInOrder = false;
      if (itsReturn != null) {
        itsReturn.restore();
      }
      restore();
    }

    private void remove() {
      previous.next = next;
      next.previous = previous;
    }

    private void restore() {
      previous.next = this;
      next.previous = this;
    }
  }
}
