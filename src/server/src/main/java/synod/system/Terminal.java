package synod.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Console;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Whether a person reads and types. {@code run-cluster.sh} knows, and says so by two properties:
 * {@code synod.input} is set for a terminal, {@code synod.width} is the width of a terminal that
 * shows the output.
 */
public final class Terminal {
  private Terminal() {}

  /** Whether the standard input is a terminal, wherever the output goes. */
  public static boolean hasKeyboard() {
    return System.getProperty("synod.input") != null || isComplete();
  }

  /** Whether both the standard input and the standard output are a terminal. */
  public static boolean isComplete() {
    return System.getProperty("synod.script") == null
        ? console().isPresent()
        : System.getProperty("synod.input") != null && System.getProperty("synod.width") != null;
  }

  /** The console, if both the standard input and the standard output are a terminal. */
  public static Optional<Console> console() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }

  /**
   * The columns of the terminal that shows the output; 0 for a file or a pipe. {@code measure} is
   * asked only if the script has not told.
   */
  public static int width(IntSupplier measure) {
    String told = System.getProperty("synod.width", "");
    if (told.matches("[1-9]\\d*")) {
      return Integer.parseInt(told);
    }
    return isComplete() ? measure.getAsInt() : 0;
  }

  public static boolean hasColour() {
    return (System.getProperty("synod.width") != null || isComplete())
        && System.getenv().getOrDefault("NO_COLOR", "").isEmpty()
        && !System.getenv().getOrDefault("TERM", "dumb").equals("dumb");
  }

  /** The encoding of the output: UTF-8, except that a console of Windows has a code page. */
  public static Charset charset() {
    return OperatingSystem.IS_WINDOWS ? console().map(Console::charset).orElse(UTF_8) : UTF_8;
  }
}
