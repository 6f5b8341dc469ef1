package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.Optional;
import java.util.function.Predicate;
import synod.base.UserText;
import synod.tools.console.shell.Screen;

/**
 * Whether a person reads and types. {@code run-cluster.sh} knows, and says so by two properties:
 * {@code synod.input} is set for a terminal, {@code synod.width} is the width of a terminal that
 * shows the output.
 */
final class Terminal {
  private Terminal() {}

  /** Whether the standard input is a terminal, wherever the output goes. */
  static boolean hasKeyboard() {
    return System.getProperty("synod.input") != null || isComplete();
  }

  static boolean isComplete() {
    return !Installation.isCalledByScript()
        ? isConsole()
        : System.getProperty("synod.input") != null && System.getProperty("synod.width") != null;
  }

  /** Asks a question that is answered with yes or no; empty if no person is there. */
  static Optional<Predicate<String>> person() {
    return isComplete() ? Optional.of(Terminal::ask) : Optional.empty();
  }

  private static boolean ask(String question) {
    System.out.print(UserText.inLine(question) + "? [y/N] ");
    System.out.flush();
    try {
      String answer = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
      return answer != null && answer.strip().matches("(?i)y|yes");
    } catch (IOException closed) {
      return false;
    }
  }

  private static boolean isConsole() {
    return Optional.ofNullable(System.console()).filter(Terminal::isInteractive).isPresent();
  }

  /** Since Java 22 there is a console object also without a terminal; a new method tells. */
  private static boolean isInteractive(Console console) {
    try {
      return Boolean.TRUE.equals(Console.class.getMethod("isTerminal").invoke(console));
    } catch (ReflectiveOperationException e) {
      return true;
    }
  }

  /** The standard output, for the console. */
  static Screen screen() {
    Optional<String> width = Optional.ofNullable(System.getProperty("synod.width"));
    boolean hasColour =
        (width.isPresent() || isComplete())
            && System.getenv().getOrDefault("NO_COLOR", "").isEmpty()
            && !System.getenv().getOrDefault("TERM", "dumb").equals("dumb");
    return new Screen(
        new PrintStream(System.out, false, UTF_8),
        width.filter(text -> text.matches("\\d+")).map(Integer::parseInt).orElse(0),
        hasColour ? Screen.Style.COLOUR : Screen.Style.PLAIN);
  }
}
