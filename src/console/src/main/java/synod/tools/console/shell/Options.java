package synod.tools.console.shell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.UserText;

/** A command line that fits its {@link Syntax}: the operands in their order, and the options. */
public final class Options {
  private final List<String> operands;
  private final Map<String, List<String>> values;

  /** The command line is wrong. The message says how. */
  public static final class WrongUse extends Exception {
    private static final long serialVersionUID = 1;

    public WrongUse(String message) {
      super(message);
    }

    @Override
    public String getMessage() {
      return String.valueOf(super.getMessage());
    }
  }

  Options(List<String> operands, Map<String, List<String>> values) {
    this.operands = List.copyOf(operands);
    this.values = values;
  }

  /** The words that are neither an option nor its value. */
  public List<String> operands() {
    return operands;
  }

  /** The options that the line has. */
  public List<String> names() {
    return List.copyOf(values.keySet());
  }

  /** Whether the line has this option. A flag may be repeated. */
  public boolean flag(String name) {
    return values.containsKey(name);
  }

  /** The values of an option that may be repeated. */
  public List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  /** The value of an option that may stand once. */
  public Optional<String> text(String name) throws WrongUse {
    if (all(name).size() > 1) {
      throw new WrongUse("the option " + name + " is repeated");
    }
    return all(name).stream().findFirst();
  }

  /** An option whose value is a number from 0 to {@code max}. */
  public OptionalLong number(String name, long max) throws WrongUse {
    Optional<String> value = text(name);
    if (value.isEmpty()) {
      return OptionalLong.empty();
    }
    if (!value.get().matches("[0-9]{1,18}") || Long.parseLong(value.get()) > max) {
      String range = max < Integer.MAX_VALUE ? "from 0 to " + max : "from 0";
      throw new WrongUse(
          name + " takes a whole number " + range + ", not " + UserText.show(value.get()));
    }
    return OptionalLong.of(Long.parseLong(value.get()));
  }

  public Optional<Times.Typed> time(String name, Times times) throws WrongUse {
    Optional<String> typed = text(name);
    return typed.isEmpty() ? Optional.empty() : Optional.of(times.parse(typed.get()));
  }
}
