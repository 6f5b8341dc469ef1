package synod.server.call;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.commands.CalledCommands.MetLimit;
import synod.commands.CommandLimits;
import synod.commands.RefusalCode;

/**
 * Counts and logs the scripts that exceeded a limit. A library may hide the error and retry at
 * once, so each pair of script and setting is logged at most once a minute.
 */
public final class ScriptLimits {
  /** Bounds the counters, since clients can send any number of scripts. The rest count together. */
  private static final int MAX_NAMED = 32;

  private static final String OTHERS = "other";
  private static final long REPEAT_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Consumer<String> log;
  private final Map<MetLimit, Long> counts = new LinkedHashMap<>();
  private final Map<MetLimit, Long> toldAt = new LinkedHashMap<>();
  private Optional<MetLimit> last = Optional.empty();

  ScriptLimits(Consumer<String> log) {
    this.log = log;
  }

  void add(MetLimit met, long nanos) {
    last = Optional.of(met);
    boolean isNamed = counts.size() < MAX_NAMED || counts.containsKey(met);
    MetLimit counted = isNamed ? met : new MetLimit(OTHERS, met.setting());
    counts.merge(counted, 1L, Long::sum);
    Long told = toldAt.get(counted);
    if (told == null || nanos - told >= REPEAT_AFTER_NANOS) {
      toldAt.put(counted, nanos);
      String limit = "the script " + met.script() + " has met the limit " + met.setting();
      log.accept(limit + ": if it is no endless loop, " + advice(met.setting()));
    }
  }

  private static String advice(String setting) {
    String raise = "raise that with 'config set " + setting + " VALUE' in the console";
    return switch (setting) {
      case CommandLimits.STEPS -> raise;
      case CommandLimits.REPLY -> raise + "; beyond a tenth of the heap, raise -Xmx too";
      case CommandLimits.MEMORY -> raise + "; beyond a quarter of the heap, raise -Xmx too";
      case RefusalCode.HEAP -> "restart one replica after the other with a larger heap";
      default -> "raise that at all replicas";
    };
  }

  public Map<MetLimit, Long> counts() {
    return new LinkedHashMap<>(counts);
  }

  public Optional<MetLimit> last() {
    return last;
  }

  void reset() {
    counts.clear();
    toldAt.clear();
    last = Optional.empty();
  }
}
