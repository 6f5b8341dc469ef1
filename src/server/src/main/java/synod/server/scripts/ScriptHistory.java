package synod.server.scripts;

import java.util.List;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Sha1;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.server.call.Call;
import synod.store.log.Command;

/**
 * How the last runs of each kind of script have ended at this replica. It is a cache by hash, and a
 * collision forgets the older kind.
 */
final class ScriptHistory {
  private static final int KINDS = 4096;

  private final @Nullable Entry[] entries = new Entry[KINDS];
  private long failures;

  /** In the order in which waiting scripts are served. */
  enum Length {
    /** It has ended within its initial budget. */
    SHORT,
    UNKNOWN,
    /** It has needed a trial. */
    MEDIUM,
    /** It has needed a long trial. */
    LONG,
    /** Its long trial has failed, or it was killed. */
    FAILED
  }

  /** {@code failure}: the value of {@link #failures} after its last failure, or 0. */
  private record Entry(int kind, Length length, long failure) {}

  /** Hashes the texts or names of the scripts in a command. 0 if there are none. */
  static int kindOf(Call call, Command command) {
    if (!(command instanceof Command.Transaction transaction)) {
      return kindOf(call);
    }
    int kind = 0;
    for (List<Bytes> each : transaction.calls()) {
      if (each.size() > 1 && runsScript(each)) {
        kind = add(kind, each.get(1));
      }
    }
    return kind;
  }

  static int kindOf(Call call) {
    return call.has(Trait.RUNS_SCRIPT) ? add(0, call.argument(1)) : 0;
  }

  /**
   * Like {@link #kindOf}, but equal for {@code EVAL} and {@code EVALSHA} of a script. It computes
   * SHA-1, so it is only for requests that need a trial.
   */
  static int identityOf(Call call, Command command) {
    List<List<Bytes>> calls =
        command instanceof Command.Transaction all ? all.calls() : List.of(call.arguments());
    int identity = 0;
    for (List<Bytes> each : calls) {
      if (each.size() > 1 && runsScript(each)) {
        boolean hasText = each.get(0).utf8().matches("(?i)eval(_ro)?");
        Bytes name = hasText ? Sha1.hex(each.get(1)) : each.get(1);
        identity = add(identity, name);
      }
    }
    return identity;
  }

  private static boolean runsScript(List<Bytes> call) {
    return RedisCommands.find(new Arguments(call))
        .filter(command -> command.usage().has(Trait.RUNS_SCRIPT))
        .isPresent();
  }

  private static int add(int kind, Bytes script) {
    return (31 * kind + script.hashCode()) | Integer.MIN_VALUE;
  }

  Length lengthOf(int kind) {
    return find(kind).length();
  }

  boolean hasNeededTrial(int kind) {
    return lengthOf(kind).compareTo(Length.UNKNOWN) > 0;
  }

  /** A script has ended by itself. */
  void ended(int kind, Length length) {
    Entry last = find(kind);
    if (last.length() != length) {
      put(new Entry(kind, length, last.failure()));
    }
  }

  /** A script that has not ended yet has at least this length. */
  void reached(int kind, Length length) {
    if (lengthOf(kind).compareTo(length) < 0) {
      ended(kind, length);
    }
  }

  void failed(int kind) {
    put(new Entry(kind, Length.FAILED, ++failures));
  }

  /** Counts the failures of all kinds. */
  long failures() {
    return failures;
  }

  /** Whether the kind has failed since {@link #failures} had this value. */
  boolean hasFailedSince(int kind, long count) {
    return find(kind).failure() > count;
  }

  private Entry find(int kind) {
    Entry entry = entries[Math.floorMod(kind, KINDS)];
    return entry != null && entry.kind() == kind ? entry : new Entry(kind, Length.UNKNOWN, 0);
  }

  private void put(Entry entry) {
    entries[Math.floorMod(entry.kind(), KINDS)] = entry;
  }
}
