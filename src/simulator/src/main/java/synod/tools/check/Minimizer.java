package synod.tools.check;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import synod.tools.check.OrderSearch.Result;

/**
 * Reduces a history that is not linearizable to a small proof. No step can make a linearizable
 * history look wrong:
 *
 * <ol>
 *   <li>remove the operations after the first wrong answer
 *   <li>replace the operations before a quiet moment by the states that they can lead to
 *   <li>remove reads
 *   <li>forget answers, after which an operation may take effect at any time or never
 * </ol>
 */
final class Minimizer<S> {
  /** A step that needs a longer search is skipped: forgotten answers multiply the orders. */
  private static final int MAX_CONFIGURATIONS = 20_000;

  private final Model<S> model;
  private Set<S> before;
  private List<Operation> left = List.of();

  Minimizer(Model<S> model) {
    this.model = model;
    this.before = Set.of(model.initial());
  }

  CheckResult.Violated minimize(List<Operation> history) {
    left = shortestPrefix(history);
    removeFront();
    weaken(left.stream().filter(model::isRead).toList(), read -> Optional.empty());
    weaken(
        left.stream().filter(Operation::isKnown).toList(),
        operation -> Optional.of(operation.withoutAnswer()));
    List<Operation> proof = left.stream().filter(Operation::isKnown).toList();
    return new CheckResult.Violated(
        before.stream().map(String::valueOf).sorted().toList(), proof, left.size() - proof.size());
  }

  private boolean isViolated(Set<S> states, List<Operation> operations) {
    return states.stream().allMatch(state -> search(state, operations).findOrder() == Result.NONE);
  }

  private OrderSearch<S> search(S initial, List<Operation> operations) {
    return new OrderSearch<>(model, initial, operations, MAX_CONFIGURATIONS + operations.size());
  }

  // ---------------------------------------------------------------- cutting the ends

  /** Returns the operations up to the first return that has no explanation. */
  private List<Operation> shortestPrefix(List<Operation> history) {
    List<Long> returns =
        history.stream().filter(Operation::isKnown).map(Operation::returned).sorted().toList();
    int good = -1;
    int bad = returns.size() - 1;
    while (bad - good > 1) {
      int middle = (good + bad) / 2;
      if (isViolated(before, until(returns.get(middle), history))) {
        bad = middle;
      } else {
        good = middle;
      }
    }
    return until(returns.get(bad), history);
  }

  /** The history as it was known at some time: later answers are unknown. */
  private static List<Operation> until(long time, List<Operation> history) {
    return history.stream()
        .filter(operation -> operation.called() <= time)
        .map(operation -> operation.returned() <= time ? operation : operation.withoutAnswer())
        .toList();
  }

  /** Removes the operations before the last quiet moment after which the rest is still violated. */
  private void removeFront() {
    List<Integer> quiet = quietMoments();
    for (int i = quiet.size() - 1; i >= 0; i--) {
      List<Operation> earlier = left.subList(0, quiet.get(i));
      List<Operation> later = left.subList(quiet.get(i), left.size());
      Set<S> states = new LinkedHashSet<>();
      Result result = search(model.initial(), earlier).findFinalStates(states);
      if (result == Result.FOUND && isViolated(states, later)) {
        before = states;
        left = later;
        return;
      }
    }
  }

  /** The indexes of operations that were called after all earlier ones had returned. */
  private List<Integer> quietMoments() {
    List<Integer> quiet = new ArrayList<>();
    long returned = Long.MIN_VALUE;
    for (int i = 0; i < left.size(); i++) {
      if (i > 0 && left.get(i).called() > returned) {
        quiet.add(i);
      }
      returned = Math.max(returned, left.get(i).returned());
    }
    return quiet;
  }

  // ---------------------------------------------------------------- weakening the rest

  /** Weakens all candidates at once, or tries each half, while the rest stays violated. */
  private void weaken(List<Operation> candidates, Function<Operation, Optional<Operation>> weaker) {
    if (candidates.isEmpty()) {
      return;
    }
    Set<Long> ids = candidates.stream().map(Operation::id).collect(Collectors.toSet());
    List<Operation> weakened =
        left.stream()
            .flatMap(o -> (ids.contains(o.id()) ? weaker.apply(o) : Optional.of(o)).stream())
            .toList();
    if (isViolated(before, weakened)) {
      left = weakened;
    } else if (candidates.size() > 1) {
      int half = candidates.size() / 2;
      weaken(candidates.subList(half, candidates.size()), weaker);
      weaken(candidates.subList(0, half), weaker);
    }
  }
}
