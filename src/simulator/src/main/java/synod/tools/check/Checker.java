package synod.tools.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks whether a history is linearizable. Linearizability is local (Herlihy and Wing, 1990,
 * theorem 1), so operations without common keys are checked separately. The order within a pipeline
 * is not local, so its keys are checked together.
 *
 * @param <S> the model's states
 */
public final class Checker<S> {
  /** About 100 bytes each. */
  private static final int MAX_CONFIGURATIONS = 5_000_000;

  private final Model<S> model;
  private final int maxConfigurations;

  public Checker(Model<S> model) {
    this(model, MAX_CONFIGURATIONS);
  }

  /** {@code maxConfigurations}: bounds the memory of a search, see {@link OrderSearch}. */
  Checker(Model<S> model, int maxConfigurations) {
    this.model = model;
    this.maxConfigurations = maxConfigurations;
  }

  /** Returns a violation if there is one, even if other keys are undecided. */
  public CheckResult check(List<Operation> history) {
    List<CheckResult.Undecided> undecided = new ArrayList<>();
    for (Partition part : Partition.of(history, model)) {
      List<Operation> operations = part.operations();
      switch (new OrderSearch<>(model, model.initial(), operations, maxConfigurations)
          .findOrder()) {
        case NONE -> {
          return new Minimizer<>(model).minimize(operations);
        }
        case GIVEN_UP -> undecided.add(new CheckResult.Undecided(part.keys(), operations.size()));
        case FOUND -> {}
      }
    }
    return undecided.isEmpty() ? new CheckResult.Linearizable(history.size()) : undecided.get(0);
  }

  /**
   * Operations that are connected by common keys or pipelines, directly or through others.
   *
   * @param operations in the order of their calls
   */
  record Partition(List<String> keys, List<Operation> operations) {
    Partition {
      keys = List.copyOf(keys);
      operations = List.copyOf(operations);
    }

    /** Divides a history. The partitions are in the order of their first calls. */
    static List<Partition> of(List<Operation> history, Model<?> model) {
      KeySets sets = new KeySets();
      history.forEach(operation -> sets.join(model.keys(operation)));
      joinPipelines(history, model, sets);
      Map<String, List<Operation>> operations = new TreeMap<>();
      history.stream()
          .sorted()
          .forEach(operation -> {
            String root = sets.root(model.keys(operation).get(0));
            operations.computeIfAbsent(root, r -> new ArrayList<>()).add(operation);
          });
      Map<String, List<String>> keys =
          sets.parents.keySet().stream().sorted().collect(Collectors.groupingBy(sets::root));
      return operations.entrySet().stream()
          .map(part -> new Partition(keys.getOrDefault(part.getKey(), List.of()), part.getValue()))
          .sorted((a, b) -> a.operations.get(0).compareTo(b.operations.get(0)))
          .toList();
    }

    /** Joins the keys of each operation with those that its client was still waiting for. */
    private static void joinPipelines(List<Operation> history, Model<?> model, KeySets sets) {
      Map<String, Operation> answeredLast = new HashMap<>();
      for (Operation next : history.stream().sorted().toList()) {
        Operation last = answeredLast.get(next.client());
        if (last != null && last.returned() > next.called()) {
          sets.join(List.of(model.keys(last).get(0), model.keys(next).get(0)));
        }
        if (next.isKnown() && (last == null || next.returned() > last.returned())) {
          answeredLast.put(next.client(), next);
        }
      }
    }

    /** A union-find structure. Each key points to another one of its set, the root to itself. */
    private static final class KeySets {
      private final Map<String, String> parents = new HashMap<>();

      private void join(List<String> keys) {
        String first = root(keys.get(0));
        keys.forEach(key -> parents.put(root(key), first));
      }

      private String root(String key) {
        String root = key;
        String parent = parents.getOrDefault(root, root);
        while (!parent.equals(root)) {
          root = parent;
          parent = parents.getOrDefault(root, root);
        }
        parents.put(key, root);
        return root;
      }
    }
  }
}
