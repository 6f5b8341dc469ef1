package synod.server.tracking;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.table.ConditionalCommands;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Category;
import synod.commands.usage.Usage;
import synod.server.call.Call;
import synod.store.log.Command;

/**
 * A write of a tracking client, until its reply is written. That reply may hold values from the
 * slot of the write, so messages about its keys wait here.
 */
final class TrackedWrite {
  /** In place of a version: a key has changed more than once. */
  private static final long SEVERAL = -1;

  private final Call call;
  private final Command command;
  private final LongPredicate earlierReadShows;
  private final Set<Bytes> keys = new LinkedHashSet<>();
  private final Set<Bytes> reads = new LinkedHashSet<>();

  /** The version of the change of each key whose message waits. */
  private final Map<Bytes, Long> changes = new LinkedHashMap<>();

  private boolean haveAllChanged;
  private int runs;
  private long version;

  /** {@code earlierReadShows}: see {@link PendingReads#overtake}. */
  TrackedWrite(Call call, Command command, LongPredicate earlierReadShows) {
    this.earlierReadShows = earlierReadShows;
    this.call = call;
    this.command = command;
    ConditionalCommands.unfold(command.calls())
        .forEach(arguments -> addKeys(new Arguments(arguments)));
    if (call.commandId().isPresent()) { // a repeat gets the first answer, however old that is
      reads.forEach(key -> changes.put(key, SEVERAL));
    }
  }

  private void addKeys(Arguments arguments) {
    Usage usage = RedisCommands.find(arguments).orElseThrow().usage();
    List<Bytes> named = usage.keys().of(arguments);
    keys.addAll(named);
    if (usage.kind() == Usage.Kind.READ
        || usage.rights().categories().contains(Category.SCRIPTING)) {
      reads.addAll(named);
    }
  }

  Command command() {
    return command;
  }

  /** All keys that the write names. */
  Set<Bytes> keys() {
    return keys;
  }

  /** The keys of its scripts, and of its parts that only read. */
  Set<Bytes> reads() {
    return reads;
  }

  /** The replica has run a command that equals this one. */
  void ran(long asVersion) {
    runs++;
    version = asVersion;
  }

  /**
   * Whether this write has certainly made that version. The log does not name connections. But if a
   * write was done, and only one such command ran meanwhile, that command is the write.
   */
  private boolean hasMade(long thatVersion) {
    return runs == 1
        && version == thatVersion
        && call.answered()
        && call.failure().isEmpty()
        && call.commandId().isEmpty();
  }

  /** Whether the reply of an earlier read, which is not written yet, may show this version. */
  boolean followsReadOf(long thatVersion) {
    return earlierReadShows.test(thatVersion);
  }

  /** Whether a message about the key waits here. */
  boolean holds(Bytes key) {
    return changes.containsKey(key);
  }

  void changed(Bytes key, long toVersion) {
    changes.merge(key, toVersion, (first, next) -> first.equals(next) ? first : SEVERAL);
  }

  /** The keys that another command may have changed. */
  List<Bytes> changedKeys() {
    return changes.keySet().stream()
        .filter(key -> !hasMade(changes.getOrDefault(key, SEVERAL)))
        .toList();
  }

  void allChanged() {
    haveAllChanged = true;
  }

  boolean haveAllChanged() {
    return haveAllChanged;
  }
}
