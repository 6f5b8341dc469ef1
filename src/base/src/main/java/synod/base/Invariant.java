package synod.base;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Locale;

/**
 * Assertions of the protocol. They are always on: a process that ends gracefully does less harm
 * than one that goes on with a wrong state.
 */
public final class Invariant {
  private Invariant() {}

  /** An assertion of the protocol does not hold. No supervisor may restart the role. */
  public static final class Violation extends Error {
    private static final long serialVersionUID = 1;

    private final String label;

    private Violation(String template, String message) {
      super(message);
      String word = template.substring(0, Math.max(0, template.indexOf(": ")));
      this.label = word.chars().allMatch(Character::isLetterOrDigit) ? word : "";
    }

    /** The name of the invariant, such as {@code I8}; empty if it has none. */
    public String label() {
      return label;
    }
  }

  /** A message may begin with a label, as an error of Redis begins with a code: {@code I8: ...}. */
  @FormatMethod
  public static void check(boolean holds, String message, Object... arguments) {
    if (!holds) {
      throw violation(message, arguments);
    }
  }

  /** Allocates nothing if the assertion holds. Each command passes dozens of assertions. */
  @FormatMethod
  public static void check(boolean holds, String message, long number) {
    if (!holds) {
      throw violation(message, number);
    }
  }

  @FormatMethod
  public static void check(boolean holds, String message, long first, long second) {
    if (!holds) {
      throw violation(message, first, second);
    }
  }

  @FormatMethod
  private static Violation violation(String message, Object... arguments) {
    return new Violation(message, String.format(Locale.ROOT, message, arguments));
  }
}
