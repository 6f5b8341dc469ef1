package synod.tools.transfer.copy;

import static synod.tools.console.shell.RawText.raw;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Decimal;

/**
 * Keeps the order of a small set that begins with integers. {@code SADD} sorts a set as long as it
 * has only integers, so {@code 9 1 a} would arrive as {@code 1 9 a}.
 */
final class SetOrder {
  /** The default of {@code set-max-listpack-entries}. A larger set of strings keeps no order. */
  private static final int MAX_MEMBERS = 128;

  private SetOrder() {}

  /**
   * Returns the commands that must precede the {@code SADD} of all members to a new key. They add
   * the leading integers behind the first other member, and then remove that member. There are none
   * if those integers ascend, or if the set has only integers.
   */
  static List<List<String>> prepare(String key, Set<Bytes> members) {
    if (members.size() > MAX_MEMBERS) {
      return List.of();
    }
    List<String> integers = new ArrayList<>();
    boolean isAscending = true;
    long last = Long.MIN_VALUE;
    for (Bytes member : members) {
      OptionalLong number = Decimal.parse(member);
      if (number.isEmpty()) {
        return isAscending ? List.of() : addBehind(key, raw(member), integers);
      }
      isAscending &= last <= number.getAsLong();
      last = number.getAsLong();
      integers.add(raw(member));
    }
    return List.of();
  }

  private static List<List<String>> addBehind(String key, String other, List<String> integers) {
    List<String> add = new ArrayList<>(List.of("SADD", key, other));
    add.addAll(integers);
    return List.of(add, List.of("SREM", key, other));
  }
}
