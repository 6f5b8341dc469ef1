package synod.commands.types;

import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Lifetime;

/**
 * The options of {@code SET}, in any order. The last one counts if an option is repeated, but a
 * comparison may come only once. Different options of one group exclude each other.
 */
final class PutOptions {
  private final String command;
  private final Database database;

  /** The last option of each group with its value: the condition and the lifetime. */
  private String condition = "";

  private Bytes expected = Bytes.EMPTY;
  private String lifetime = "";
  private Bytes time = Bytes.EMPTY;
  private boolean returnsOld;

  /**
   * Parses the options from this index on.
   *
   * @param command the name in error messages
   */
  PutOptions(String command, Arguments arguments, int from, Database database) {
    this.command = command;
    this.database = database;
    int at = from;
    while (at < arguments.size()) {
      String option = arguments.keyword(at);
      boolean hasValue =
          switch (option) {
            case "IFEQ", "IFNE", "IFDEQ", "IFDNE", "EX", "PX", "EXAT", "PXAT" -> true;
            default -> false;
          };
      if (hasValue && at + 1 == arguments.size()) {
        throw CommandError.syntax();
      }
      add(option, hasValue ? arguments.get(at + 1) : Bytes.EMPTY);
      at += hasValue ? 2 : 1;
    }
  }

  private void add(String option, Bytes value) {
    switch (option) {
      case "GET" -> returnsOld = true;
      case "NX", "XX", "IFEQ", "IFNE", "IFDEQ", "IFDNE" -> {
        if (compares()) {
          throw CommandError.syntax();
        }
        condition = only(condition, option);
        expected = value;
      }
      case "KEEPTTL", "EX", "PX", "EXAT", "PXAT" -> {
        lifetime = only(lifetime, option);
        time = value;
      }
      default -> throw CommandError.syntax();
    }
  }

  private static String only(String previous, String option) {
    if (!previous.isEmpty() && !previous.equals(option)) {
      throw CommandError.syntax();
    }
    return option;
  }

  /** Whether the reply is the value before the command. */
  boolean returnsOld() {
    return returnsOld;
  }

  boolean hasCondition() {
    return !condition.isEmpty();
  }

  /** Whether the condition is about the present value. */
  boolean compares() {
    return condition.startsWith("IF");
  }

  /** Whether the condition holds. A comparison throws if the key holds no string. */
  boolean allow(Database.Key key) {
    return switch (condition) {
      case "" -> true;
      case "NX" -> key.type().isEmpty();
      case "XX" -> key.type().isPresent();
      default -> ValueCondition.valueOf(condition).holds(key.string(), expected, database);
    };
  }

  Lifetime lifetime() {
    return switch (lifetime) {
      case "" -> new Lifetime.Unlimited();
      case "KEEPTTL" -> new Lifetime.Unchanged();
      default -> Lifetime.Option.valueOf(lifetime).readPositive(time, command);
    };
  }
}
