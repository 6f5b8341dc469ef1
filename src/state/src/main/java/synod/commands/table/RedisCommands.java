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
import synod.commands.types.DatabaseCommands;
import synod.commands.types.ExpiryCommands;
import synod.commands.types.HashCommands;
import synod.commands.types.KeyCommands;
import synod.commands.types.ListCommands;
import synod.commands.types.ListSearchCommands;
import synod.commands.types.LockCommands;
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
  private static final Bytes SPACE = Bytes.utf8(" ");
  private static final Map<String, RedisCommand> ALL = new TreeMap<>();

  /** Mostly empty, so that a search is short. A command stands at its hash, or after it. */
  private static final @Nullable RedisCommand[] BY_HASH = new RedisCommand[1024];

  static {
    List<RedisCommand> all = new ArrayList<>(PutCommands.ALL);
    all.addAll(KeyCommands.ALL);
    all.addAll(DatabaseCommands.ALL);
    all.addAll(ExpiryCommands.ALL);
    all.addAll(ObjectCommands.ALL);
    all.addAll(DumpCommands.ALL);
    all.addAll(StringCommands.ALL);
    all.addAll(LockCommands.ALL);
    all.addAll(KeylessCommands.ALL);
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

  public static Collection<RedisCommand> all() {
    return ALL.values();
  }

  private static void add(RedisCommand command) {
    String name = command.usage().name();
    ALL.put(name, command);
    int at = place(Bytes.utf8(name), 0);
    while (BY_HASH[at] != null) {
      at = (at + 1) % BY_HASH.length;
    }
    BY_HASH[at] = command;
  }

  /** Finds the command of a request. Each request looks here several times. */
  public static Optional<RedisCommand> find(Arguments arguments) {
    Bytes name = arguments.get(0);
    RedisCommand found = find(place(name, 0), name, Bytes.EMPTY);
    if (found == null && arguments.size() > 1) {
      int parent = place(SPACE, place(name, 0));
      found = find(place(arguments.get(1), parent), name, arguments.get(1));
    }
    return Optional.ofNullable(found);
  }

  private static @Nullable RedisCommand find(int place, Bytes name, Bytes subcommand) {
    int length = name.size() + (subcommand.size() == 0 ? 0 : 1 + subcommand.size());
    RedisCommand command = BY_HASH[place];
    for (int at = place; command != null; command = BY_HASH[at]) {
      String known = command.usage().name();
      if (known.length() == length
          && contains(known, 0, name)
          && contains(known, length - subcommand.size(), subcommand)) {
        return command;
      }
      at = (at + 1) % BY_HASH.length;
    }
    return null;
  }

  /** Continues the hash of a name in any case. */
  private static int place(Bytes argument, int before) {
    int hash = before;
    for (byte each : argument.array()) {
      hash = 31 * hash + Arguments.lowerCase(each);
    }
    return hash & (BY_HASH.length - 1);
  }

  private static boolean contains(String name, int at, Bytes argument) {
    byte[] bytes = argument.array();
    for (int i = 0; i < bytes.length; i++) {
      if (name.charAt(at + i) != Arguments.lowerCase(bytes[i])) {
        return false;
      }
    }
    return true;
  }
}
