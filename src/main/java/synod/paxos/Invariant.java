package synod.paxos;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Locale;

/**
 * Assertions of the protocol. They are always on: a process that ends in order does less harm than
 * one that goes on with a wrong state.
 */
public final class Invariant {
  private Invariant() {}

  /** An assertion of the protocol does not hold. No supervisor may restart the role. */
  public static final class Violation extends Error {
    private static final long serialVersionUID = 1;

    Violation(String message) {
      super(message);
    }
  }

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
    return new Violation(String.format(Locale.ROOT, message, arguments));
  }
}
