package synod.server.scripts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Sha1;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.server.call.Call;
import synod.store.log.Command;
import synod.store.tables.Hash64;

/**
 * Finds the {@link ScriptRecord} of a request. {@code EVAL} and {@code EVALSHA} of a script have
 * the same one.
 *
 * <p>It is a segmented LRU cache. Some programs put their values into the text of scripts, and each
 * call is a new script. These displace only records that are cheap to learn again.
 */
final class ScriptHistory {
  static final int MAX_RECENT = 4096;
  static final int MAX_COSTLY = 1024;

  // Both are ordered by their last use.
  private final Map<Long, ScriptRecord> recent = new LinkedHashMap<>();
  private final Map<Long, ScriptRecord> costly = new LinkedHashMap<>();

  /** Empty if the call or transaction runs no script. */
  Optional<ScriptRecord> of(Call call, Command command) {
    if (command instanceof Command.Transaction all) {
      List<List<Bytes>> scripts = all.calls().stream().filter(ScriptHistory::runsScript).toList();
      return scripts.isEmpty() ? Optional.empty() : Optional.of(of(scripts));
    }
    return call.has(Trait.RUNS_SCRIPT) ? Optional.of(of(call)) : Optional.empty();
  }

  ScriptRecord of(Call script) {
    return of(List.of(script.arguments()));
  }

  /** Each of the calls runs a script. */
  ScriptRecord of(List<List<Bytes>> calls) {
    long hash = 0;
    for (List<Bytes> call : calls) {
      hash = Hash64.mix(hash, nameOf(new Arguments(call)));
    }
    ScriptRecord known = recent.containsKey(hash) ? recent.remove(hash) : costly.remove(hash);
    ScriptRecord script = known == null ? new ScriptRecord() : known;
    recent.put(hash, script);
    evict();
    return script;
  }

  private void evict() {
    if (recent.size() > MAX_RECENT) {
      Map.Entry<Long, ScriptRecord> oldest = Map.Entry.copyOf(recent.entrySet().iterator().next());
      ScriptRecord script = oldest.getValue();
      recent.remove(oldest.getKey());
      if (script.isLong() || script.hasGrants() || FirstAttempts.raisesBudget(script)) {
        costly.put(oldest.getKey(), script);
      }
    }
    if (costly.size() > MAX_COSTLY) {
      costly.remove(costly.keySet().iterator().next());
    }
  }

  private static boolean runsScript(List<Bytes> call) {
    return call.size() > 1
        && RedisCommands.find(new Arguments(call))
            .filter(command -> command.usage().has(Trait.RUNS_SCRIPT))
            .isPresent();
  }

  /** The SHA-1 of a script, or the name of a function. */
  private static Bytes nameOf(Arguments call) {
    return call.is(0, "EVAL") || call.is(0, "EVAL_RO")
        ? Sha1.hex(call.get(1))
        : Arguments.lowerCase(call.get(1));
  }
}
