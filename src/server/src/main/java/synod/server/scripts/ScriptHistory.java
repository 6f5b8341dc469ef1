package synod.server.scripts;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Sha1;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.server.call.Call;
import synod.store.log.Command;

/**
 * What this replica knows of each script. It is a cache by hash, and a collision forgets the older
 * script.
 */
final class ScriptHistory {
  private static final int KINDS = 4096;

  private final @Nullable Entry[] entries = new Entry[KINDS];
  private long failures;

  /** In the order in which waiting scripts are served. */
  enum Standing {
    /** Its last run has ended, and none has exceeded the full budget of a first attempt. */
    ORDINARY,
    UNKNOWN,
    /** A run has exceeded that budget. */
    LONG,
    /** Its last trial has failed, or was killed. */
    FAILED
  }

  /**
   * What is known of one script.
   *
   * @param failure the value of {@link #failures} after its last failure, or 0
   * @param steps of its longest run that has ended since then
   */
  private record Entry(int kind, Standing standing, long failure, long steps) {}

  /** Hashes the texts or names of the scripts in a command. 0 if there are none. */
  static int kindOf(Call call, Command command) {
    return command instanceof Command.Transaction all
        ? hash(all.calls(), words -> words.get(1))
        : kindOf(call);
  }

  static int kindOf(Call call) {
    return call.has(Trait.RUNS_SCRIPT) ? add(0, call.argument(1)) : 0;
  }

  /**
   * Like {@link #kindOf}, but equal for {@code EVAL} and {@code EVALSHA} of a script. It computes
   * SHA-1, so it is only for requests that need a trial.
   */
  static int identityOf(Call call, Command command) {
    return hash(
        command instanceof Command.Transaction all ? all.calls() : List.of(call.arguments()),
        words ->
            words.get(0).utf8().matches("(?i)eval(_ro)?")
                ? Sha1.hex(words.get(1))
                : Arguments.lowerCase(words.get(1)));
  }

  private static int hash(List<List<Bytes>> calls, Function<List<Bytes>, Bytes> name) {
    int kind = 0;
    for (List<Bytes> each : calls) {
      if (each.size() > 1 && runsScript(each)) {
        kind = add(kind, name.apply(each));
      }
    }
    return kind;
  }

  private static boolean runsScript(List<Bytes> call) {
    return RedisCommands.find(new Arguments(call))
        .filter(command -> command.usage().has(Trait.RUNS_SCRIPT))
        .isPresent();
  }

  private static int add(int kind, Bytes script) {
    return (31 * kind + script.hashCode()) | Integer.MIN_VALUE;
  }

  Standing of(int kind) {
    return find(kind).standing();
  }

  boolean isLong(int kind) {
    return of(kind).compareTo(Standing.LONG) >= 0;
  }

  /** A run has ended by itself. */
  void ended(int kind, long steps) {
    set(kind, isLong(kind) ? Standing.LONG : Standing.ORDINARY, steps);
  }

  long maxSteps(int kind) {
    return find(kind).steps();
  }

  /** A run has exceeded the full budget, or only a small one. */
  void exceeded(int kind, boolean isFull) {
    if (!isLong(kind)) {
      set(kind, isFull ? Standing.LONG : Standing.UNKNOWN, 0);
    }
  }

  private void set(int kind, Standing standing, long steps) {
    Entry last = find(kind);
    if (last.standing() != standing || steps > last.steps()) {
      put(new Entry(kind, standing, last.failure(), Math.max(steps, last.steps())));
    }
  }

  void failed(int kind) {
    put(new Entry(kind, Standing.FAILED, ++failures, 0));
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
    return entry != null && entry.kind() == kind ? entry : new Entry(kind, Standing.UNKNOWN, 0, 0);
  }

  private void put(Entry entry) {
    entries[Math.floorMod(entry.kind(), KINDS)] = entry;
  }
}
