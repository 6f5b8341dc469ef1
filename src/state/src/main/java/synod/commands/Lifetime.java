package synod.commands;

import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;

/**
 * The time to live that a command gives to a key. When the command is applied, the lifetime becomes
 * a time in the log. All replicas therefore agree when the key expires, and a wrong wall clock
 * neither shortens nor prolongs its life.
 */
public sealed interface Lifetime {
  /** The expiry of a key that does not expire. Greater than all others. */
  long NEVER = Long.MAX_VALUE;

  /** The key does not expire. */
  record Unlimited() implements Lifetime {}

  /** The key keeps its present expiry. */
  record Unchanged() implements Lifetime {}

  /** The key expires after this many ms. */
  record For(long ms) implements Lifetime {}

  /** The key expires at this time of day, in ms since 1970. Earlier times count as 1. */
  record Until(long timeOfDay) implements Lifetime {}

  /**
   * The expiry of a key or field that gets this lifetime now. It lies before the time of the log if
   * the key has to be deleted at once.
   */
  default Expiry expiry(Expiry current, Database database) {
    if (this instanceof For duration) {
      return expiryAfter(duration.ms(), database);
    }
    if (this instanceof Until until) {
      return expiryAt(until.timeOfDay(), database);
    }
    return this instanceof Unchanged ? current : Expiry.NONE;
  }

  private static Expiry expiryAfter(long ms, Database database) {
    Expiry expiry = Expiry.inLog(after(ms, database.now()));
    return database.timeOfDay().orElse(0) > 0
        ? database.dialect().expiry(expiry.at(), expiry.timeOfDay(database))
        : expiry;
  }

  private static Expiry expiryAt(long timeOfDay, Database database) {
    long today = database.timeOfDay().orElseThrow(CommandError::noTimeOfDay);
    long at = after(Math.min(timeOfDay, NEVER - 1) - today, database.now());
    return database.dialect().expiry(at, timeOfDay);
  }

  /** Refuses a lifetime that ends at a time of day while that is unknown. */
  default void checkTimeOfDay(OptionalLong timeOfDay) {
    if (this instanceof Until && timeOfDay.isEmpty()) {
      throw CommandError.noTimeOfDay();
    }
  }

  private static long after(long ms, long now) {
    return ms <= 0 ? now - 1 : now + Math.min(ms, NEVER - now);
  }

  /** The options that limit a lifetime. */
  enum Option {
    EX(1000, false),
    PX(1, false),
    EXAT(1000, true),
    PXAT(1, true);

    /** A longer time to live could overflow when it is added to the time of the log. */
    private static final long MAX_MS = Long.MAX_VALUE - (1L << 45);

    private final long unitMs;
    private final boolean absolute;

    Option(long unitMs, boolean absolute) {
      this.unitMs = unitMs;
      this.absolute = absolute;
    }

    /** The option with this name; case does not matter. */
    public static Optional<Option> find(Bytes name) {
      for (Option option : values()) {
        if (option.name().equalsIgnoreCase(Arguments.quoted(name))) {
          return Optional.of(option);
        }
      }
      return Optional.empty();
    }

    /**
     * Reads a lifetime that must be positive.
     *
     * @param command the name in error messages
     */
    public Lifetime readPositive(Bytes argument, String command) {
      if (Arguments.integer(argument) <= 0) {
        throw invalid(command);
      }
      return read(argument, command);
    }

    /** Reads a lifetime that may have ended already; such a command removes the key. */
    public Lifetime read(Bytes argument, String command) {
      long count = Arguments.integer(argument);
      long max = absolute ? Long.MAX_VALUE : MAX_MS;
      if (count > max / unitMs || count < Long.MIN_VALUE / unitMs) {
        throw invalid(command);
      }
      return absolute ? new Until(Math.max(1, count * unitMs)) : new For(count * unitMs);
    }

    private static CommandError invalid(String command) {
      return CommandError.of("invalid expire time in '" + command + "' command");
    }
  }
}
