package synod.tools.console.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One way to write a command, without alternatives between its parts. {@code heal [A B]} has two
 * forms: one without operands, and one with two.
 *
 * @param operands for each position, the keywords and placeholders that may stand there
 * @param repeated so many of the last operands may follow again, any number of times
 * @param required the options that this form needs
 * @param allowed the options that it takes, the required ones included
 */
record Form(
    List<List<String>> operands, int repeated, List<String> required, List<String> allowed) {
  static final Form EMPTY = new Form(List.of(), 0, List.of(), List.of());

  static Form ofOperand(List<String> choices) {
    return new Form(List.of(choices), 0, List.of(), List.of());
  }

  static Form ofOption(String name) {
    return new Form(List.of(), 0, List.of(name), List.of(name));
  }

  static boolean isPlaceholder(String word) {
    return Character.isUpperCase(word.charAt(0));
  }

  Form followedBy(Form next) {
    if (repeated > 0 && !next.operands.isEmpty()) {
      throw new IllegalArgumentException("only the last operands may be repeated: " + operands);
    }
    return new Form(
        concat(operands, next.operands),
        repeated + next.repeated,
        concat(required, next.required),
        concat(allowed, next.allowed));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    List<T> both = new ArrayList<>(first);
    both.addAll(second);
    return both;
  }

  Form repeating() {
    return new Form(operands, operands.size(), required, allowed);
  }

  boolean isSingleOption() {
    return operands.isEmpty() && allowed.size() == 1;
  }

  Form requiringNoOption() {
    return new Form(operands, repeated, List.of(), allowed);
  }

  /** Empty if this form has no operand at the position. */
  List<String> choicesAt(int position) {
    int beyond = position - operands.size();
    if (beyond < 0) {
      return operands.get(position);
    }
    return repeated == 0 ? List.of() : operands.get(operands.size() - repeated + beyond % repeated);
  }

  boolean takes(int position, String word) {
    return choicesAt(position).stream()
        .anyMatch(choice -> isPlaceholder(choice) || choice.equalsIgnoreCase(word));
  }

  boolean isCompleteWith(int count) {
    int beyond = count - operands.size();
    return beyond == 0 || (beyond > 0 && repeated > 0 && beyond % repeated == 0);
  }

  boolean takesOptions(Set<String> given) {
    return allowed.containsAll(given) && given.containsAll(required);
  }
}
