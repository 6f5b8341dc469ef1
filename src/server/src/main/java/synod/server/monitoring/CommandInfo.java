package synod.server.monitoring;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import synod.server.call.CommandStats;
import synod.server.call.CommandTable;

/** The sections of INFO with a line for each command. */
public final class CommandInfo {
  private final CommandTable commands;

  public CommandInfo(CommandTable commands) {
    this.commands = commands;
  }

  Map<String, Object> counts() {
    Map<String, Object> lines = new LinkedHashMap<>();
    commands.stats().forEach((name, stats) -> lines.put("cmdstat_" + name, counts(stats)));
    return lines;
  }

  private static String counts(CommandStats stats) {
    long calls = stats.calls() + stats.scripted();
    return String.format(
        Locale.ROOT,
        "calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
        calls,
        stats.micros(),
        calls == 0 ? 0 : (double) stats.micros() / calls,
        stats.rejected(),
        stats.failed());
  }

  Map<String, Object> latencies() {
    Map<String, Object> lines = new LinkedHashMap<>();
    for (var each : commands.stats().entrySet()) {
      if (each.getValue().calls() > 0) {
        lines.put("latency_percentiles_usec_" + each.getKey(), percentiles(each.getValue()));
      }
    }
    return lines;
  }

  private static String percentiles(CommandStats stats) {
    return String.format(
        Locale.ROOT,
        "p50=%d,p99=%d,p99.9=%d",
        stats.percentile(50),
        stats.percentile(99),
        stats.percentile(99.9));
  }
}
