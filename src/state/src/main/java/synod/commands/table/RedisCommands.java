package synod.commands.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.bits.BitCommands;
import synod.commands.bits.BitfieldCommands;
import synod.commands.combine.CombineCommands;
import synod.commands.combine.SortCommands;
import synod.commands.combine.Subsequence;
import synod.commands.dump.DumpCommands;
import synod.commands.geo.GeoCommands;
import synod.commands.geo.SearchCommands;
import synod.commands.hash.FieldExpiryCommands;
import synod.commands.hash.FieldValueCommands;
import synod.commands.hyperloglog.HyperLogLogCommands;
import synod.commands.script.FunctionCommands;
import synod.commands.script.ScriptCommands;
import synod.commands.stream.GroupCommands;
import synod.commands.stream.PendingEntryCommands;
import synod.commands.stream.SettleCommands;
import synod.commands.stream.StreamCommands;
import synod.commands.stream.StreamInfoCommands;
import synod.commands.stream.StreamReadCommands;
import synod.commands.types.AcquireCommands;
import synod.commands.types.DatabaseCommands;
import synod.commands.types.ExpiryCommands;
import synod.commands.types.HashCommands;
import synod.commands.types.KeyCommands;
import synod.commands.types.ListCommands;
import synod.commands.types.ListSearchCommands;
import synod.commands.types.LockCommands;
import synod.commands.types.LockListing;
import synod.commands.types.ObjectCommands;
import synod.commands.types.PutCommands;
import synod.commands.types.RangeCommands;
import synod.commands.types.SetCommands;
import synod.commands.types.SortedSetCommands;
import synod.commands.types.StringCommands;
import synod.commands.usage.RedisCommand;

/**
 * All commands that are functions of the {@code Database}. To add one, write its function in the
 * class of its data type, and add a line to the list there.
 *
 * <p>A new version of Synod must not change the effect of a command: a replica that starts applies
 * the old commands of its log again.
 */
public final class RedisCommands {
  private static final byte[] SPACE = {' '};
  private static final byte[] NO_SUBCOMMAND = {};
  private static final Map<String, RedisCommand> ALL = new TreeMap<>();

  /** Mostly empty, so that a search is short. A command stands at its hash, or after it. */
  private static final @Nullable Entry[] BY_HASH = new Entry[1024];

  static {
    List<RedisCommand> all = new ArrayList<>(PutCommands.ALL);
    all.addAll(KeyCommands.ALL);
    all.addAll(DatabaseCommands.ALL);
    all.addAll(ExpiryCommands.ALL);
    all.addAll(ObjectCommands.ALL);
    all.addAll(DumpCommands.ALL);
    all.addAll(StringCommands.ALL);
    all.addAll(LockCommands.ALL);
    all.addAll(AcquireCommands.ALL);
    all.addAll(LockListing.ALL);
    all.addAll(KeylessCommands.ALL);
    all.addAll(ConditionalCommands.ALL);
    all.addAll(ImportCommands.ALL);
    all.addAll(MessageCommands.ALL);
    all.addAll(HashCommands.ALL);
    all.addAll(FieldExpiryCommands.ALL);
    all.addAll(FieldValueCommands.ALL);
    all.addAll(SetCommands.ALL);
    all.addAll(SortedSetCommands.ALL);
    all.addAll(RangeCommands.ALL);
    all.addAll(CombineCommands.ALL);
    all.addAll(SortCommands.ALL);
    all.addAll(Subsequence.ALL);
    all.addAll(BitCommands.ALL);
    all.addAll(BitfieldCommands.ALL);
    all.addAll(HyperLogLogCommands.ALL);
    all.addAll(GeoCommands.ALL);
    all.addAll(SearchCommands.ALL);
    all.addAll(ListCommands.ALL);
    all.addAll(ListSearchCommands.ALL);
    all.addAll(StreamCommands.ALL);
    all.addAll(StreamReadCommands.ALL);
    all.addAll(GroupCommands.ALL);
    all.addAll(PendingEntryCommands.ALL);
    all.addAll(SettleCommands.ALL);
    all.addAll(StreamInfoCommands.ALL);
    all.addAll(WaitingCommands.ALL);
    all.addAll(ScriptCommands.ALL);
    all.addAll(FunctionCommands.ALL);
    all.forEach(RedisCommands::add);
  }

  private RedisCommands() {}

  /** A name, and the result of each search for it. */
  private static final class Entry {
    private final byte[] name;
    private final Optional<RedisCommand> command;

    Entry(RedisCommand command) {
      this.name = Bytes.utf8(command.usage().name()).array();
      this.command = Optional.of(command);
    }
  }

  public static Collection<RedisCommand> all() {
    return ALL.values();
  }

  private static void add(RedisCommand command) {
    ALL.put(command.usage().name(), command);
    Entry entry = new Entry(command);
    int at = Arguments.hashIgnoringCase(0, entry.name) & (BY_HASH.length - 1);
    while (BY_HASH[at] != null) {
      at = (at + 1) % BY_HASH.length;
    }
    BY_HASH[at] = entry;
  }

  /** Finds the command of a request. Each request looks here several times. */
  public static Optional<RedisCommand> find(Arguments arguments) {
    byte[] name = arguments.get(0).array();
    int hash = Arguments.hashIgnoringCase(0, name);
    Entry found = find(hash, name, NO_SUBCOMMAND);
    if (found == null && arguments.size() > 1) {
      byte[] subcommand = arguments.get(1).array();
      int ofParent = Arguments.hashIgnoringCase(hash, SPACE);
      found = find(Arguments.hashIgnoringCase(ofParent, subcommand), name, subcommand);
    }
    return found == null ? Optional.empty() : found.command;
  }

  private static @Nullable Entry find(int hash, byte[] name, byte[] subcommand) {
    int length = name.length + (subcommand.length == 0 ? 0 : 1 + subcommand.length);
    for (int at = hash; ; at++) {
      Entry entry = BY_HASH[at & (BY_HASH.length - 1)];
      if (entry == null
          || (entry.name.length == length
              && Arguments.matchesIgnoringCase(entry.name, 0, name)
              && Arguments.matchesIgnoringCase(
                  entry.name, length - subcommand.length, subcommand))) {
        return entry;
      }
    }
  }
}
