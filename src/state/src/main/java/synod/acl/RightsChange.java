package synod.acl;

import java.util.List;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Usage;

/**
 * Tells whether a user can still read the keys that it could read before. Whether one pattern
 * contains another is hard to say, so in doubt the answer is no.
 */
public record RightsChange(Rights before, Rights after) {
  /** For keys with this prefix in any database, as {@link Rights#allowRead(int, Bytes)} decides. */
  public boolean keepsReads(Bytes prefix) {
    return before.all().allMatch(old -> covers(withDatabasesOf(old).toList(), old, prefix));
  }

  /** For keys with this prefix, as {@link Rights#allowRead(int, Bytes, Usage)} decides. */
  public boolean keepsReads(Bytes prefix, int database, Usage command) {
    List<Selector> now = after.in(database, command).toList();
    return before.in(database, command).allMatch(old -> covers(now, old, prefix));
  }

  /** For all keys, and each of these commands. */
  public boolean keepsReadsBy(List<Usage> commands) {
    return before.all().allMatch(old -> keepsReadsBy(commands, old));
  }

  private boolean keepsReadsBy(List<Usage> commands, Selector old) {
    Stream<Selector> now =
        withDatabasesOf(old).filter(each -> each.commands().include(old.commands(), commands));
    return covers(now.toList(), old, Bytes.EMPTY);
  }

  private Stream<Selector> withDatabasesOf(Selector old) {
    return after.all().filter(each -> each.databases().includes(old.databases()));
  }

  private static boolean covers(List<Selector> now, Selector old, Bytes prefix) {
    return reads(old)
        .filter(pattern -> pattern.mayMatchBelow(prefix))
        .allMatch(pattern ->
            now.stream()
                .flatMap(RightsChange::reads)
                .anyMatch(other -> other.includes(pattern, prefix)));
  }

  private static Stream<KeyPattern> reads(Selector selector) {
    return selector.keys().stream().filter(each -> each.access().contains(KeyAccess.READ));
  }
}
