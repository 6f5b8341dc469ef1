package synod.tools.check;

import java.util.List;

/** The result of checking a history. */
public sealed interface CheckResult {

  /** There is an order of the operations that explains every answer. */
  record Linearizable(int operations) implements CheckResult {
    @Override
    public String toString() {
      return operations + " operations are linearizable";
    }
  }

  /**
   * There is no such order.
   *
   * @param before the possible states of the store before the operations
   * @param operations a small set of operations that proves it, in the order of their calls
   * @param unknown the number of other operations with an unknown outcome, which do not explain the
   *     answers either
   */
  record Violated(List<String> before, List<Operation> operations, int unknown)
      implements CheckResult {
    public Violated {
      before = List.copyOf(before);
      operations = List.copyOf(operations);
    }

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder("not linearizable: no order explains these\n");
      text.append("    before  ").append(String.join(" or ", before)).append('\n');
      operations.forEach(operation -> text.append(operation).append('\n'));
      if (unknown > 0) {
        text.append(unknown).append(" other operations with an unknown outcome do not help\n");
      }
      return text.toString();
    }
  }

  /** The search was too expensive, which proves nothing. */
  record Undecided(List<String> keys, int operations) implements CheckResult {
    public Undecided {
      keys = List.copyOf(keys);
    }

    @Override
    public String toString() {
      return "undecided: "
          + operations
          + " operations on "
          + keys
          + " overlap too much; record with fewer clients to a key";
    }
  }
}
