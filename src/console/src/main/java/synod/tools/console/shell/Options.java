package synod.tools.console.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.UserText;

/** The command line of a tool. State: the arguments not yet taken. */
public final class Options {
  private final List<String> arguments;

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

  public Options(List<String> arguments) {
    this.arguments = new ArrayList<>(arguments);
  }

  /** Takes an option without a value. */
  public boolean flag(String name) {
    return arguments.remove(name);
  }

  /** Takes {@code NAME VALUE} or {@code NAME=VALUE}. */
  public Optional<String> text(String name) throws WrongUse {
    int at = find(name);
    return at < 0 ? Optional.empty() : Optional.of(take(name, at));
  }

  /** Takes an option whose value is a number from 0 to {@code max}. */
  public OptionalLong number(String name, long max) throws WrongUse {
    Optional<String> value = text(name);
    if (value.isEmpty()) {
      return OptionalLong.empty();
    }
    if (!value.get().matches("[0-9]{1,18}") || Long.parseLong(value.get()) > max) {
      throw new WrongUse(name + " takes a whole number from 0, not " + UserText.show(value.get()));
    }
    return OptionalLong.of(Long.parseLong(value.get()));
  }

  /** Takes a time. Without quotes, a shell has split it at its blanks. */
  public Optional<Times.Typed> time(String name, Times times) throws WrongUse {
    int at = find(name);
    if (at < 0) {
      return Optional.empty();
    }
    StringBuilder typed = new StringBuilder(take(name, at));
    while (at < arguments.size() && Times.continuesWith(arguments.get(at))) {
      typed.append(' ').append(arguments.remove(at));
    }
    return Optional.of(times.parse(typed.toString()));
  }

  /** The arguments that are left. None of them may look like an option. */
  public List<String> rest(String usage) throws WrongUse {
    for (String argument : arguments) {
      if (argument.startsWith("--")) {
        throw new WrongUse(
            "the option " + UserText.show(argument) + " is unknown or repeated; usage: " + usage);
      }
    }
    return List.copyOf(arguments);
  }

  private int find(String name) {
    for (int at = 0; at < arguments.size(); at++) {
      if (arguments.get(at).equals(name) || arguments.get(at).startsWith(name + "=")) {
        return at;
      }
    }
    return -1;
  }

  private String take(String name, int at) throws WrongUse {
    String option = arguments.remove(at);
    if (!option.equals(name)) {
      return option.substring(name.length() + 1);
    }
    if (at == arguments.size()) {
      throw new WrongUse(name + " needs a value");
    }
    return arguments.remove(at);
  }
}
