package synod.commands.usage;

import java.util.EnumSet;
import java.util.Set;
import synod.commands.Arguments;

/** What a command does with the value of a key, as Redis 7 sees it: rights of users name it. */
public enum KeyAccess {
  READ,
  WRITE;

  /** What a command does with each of its keys. */
  @FunctionalInterface
  public interface OfKeys {
    /** {@code place} is 0 for the first key of the request. */
    Set<KeyAccess> at(int place, Arguments arguments);
  }

  /** The command tells nothing of the value but that it exists, and how long it is. */
  public static final OfKeys TELLS_NO_VALUE = (place, arguments) -> EnumSet.noneOf(KeyAccess.class);

  public static final OfKeys READS = (place, arguments) -> EnumSet.of(READ);

  /** The command writes, and answers nothing of the old value. */
  static final OfKeys ONLY_WRITES = (place, arguments) -> EnumSet.of(WRITE);

  static final OfKeys READS_AND_WRITES = (place, arguments) -> EnumSet.allOf(KeyAccess.class);

  /** The first key gets what the command finds at the others. */
  public static final OfKeys STORES_IN_FIRST =
      (place, arguments) -> place == 0 ? EnumSet.of(WRITE) : EnumSet.of(READ);

  /** The later keys get what the command finds at the first one. */
  public static final OfKeys STORES_IN_OTHERS =
      (place, arguments) -> place == 0 ? EnumSet.of(READ) : EnumSet.of(WRITE);

  /** The value leaves the first key and comes to the second one. */
  public static final OfKeys MOVES =
      (place, arguments) -> place == 0 ? EnumSet.allOf(KeyAccess.class) : EnumSet.of(WRITE);
}
