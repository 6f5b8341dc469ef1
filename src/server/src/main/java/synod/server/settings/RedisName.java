package synod.server.settings;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.base.Bytes;
import synod.commands.Decimal;
import synod.config.LiveSettings;

/** The settings that can change, under the names and in the units of Redis. */
enum RedisName {
  MAXMEMORY(LiveSettings.MAX_MEMORY),
  MAXCLIENTS(LiveSettings.MAX_CONNECTIONS),
  TIMEOUT(LiveSettings.IDLE_TIMEOUT),
  SLOWLOG_LOG_SLOWER_THAN(LiveSettings.SLOWER_THAN),
  SLOWLOG_MAX_LEN(LiveSettings.SLOWLOG_LENGTH),
  COMMANDLOG_EXECUTION_SLOWER_THAN(LiveSettings.SLOWER_THAN),
  COMMANDLOG_SLOW_EXECUTION_MAX_LEN(LiveSettings.SLOWLOG_LENGTH),
  LATENCY_MONITOR_THRESHOLD(LiveSettings.LATENCY),
  LOGLEVEL(LiveSettings.LOG_LEVEL);

  private static final Pattern SIZE = Pattern.compile("([0-9]{1,18}(?:[.][0-9]+)?)(b|[kmg]b?)?");

  /** In Redis {@code mb} is a power of two, and {@code m} a power of ten. */
  private static final Map<String, String> UNITS =
      Map.of("b", "B", "k", "kB", "kb", "KiB", "m", "MB", "mb", "MiB", "g", "GB", "gb", "GiB");

  private final String key;

  RedisName(String key) {
    this.key = key;
  }

  static Optional<RedisName> find(String name) {
    return Arrays.stream(values()).filter(each -> each.text().equals(name)).findFirst();
  }

  String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The key in Synod's file. */
  String key() {
    return key;
  }

  /** The value as Redis shows it. The limit of memory is that of the cluster. */
  String value(RunningSettings settings) {
    LiveSettings now = settings.now();
    return switch (key) {
      case LiveSettings.MAX_MEMORY -> Long.toString(settings.memoryOfCluster());
      case LiveSettings.IDLE_TIMEOUT ->
          Long.toString(now.idleTimeout().plusMillis(999).toSeconds());
      case LiveSettings.SLOWER_THAN ->
          now.slowerThan().equals(LiveSettings.NEVER)
              ? "-1"
              : Long.toString(now.slowerThan().toNanos() / 1000);
      case LiveSettings.LATENCY ->
          now.latencyThreshold().equals(LiveSettings.NEVER)
              ? "0"
              : Long.toString(Math.max(1, now.latencyThreshold().toMillis()));
      default -> String.valueOf(now.values().get(key));
    };
  }

  /** A value of Redis, as Synod's file would have it. Any other text stays as it is. */
  String inFile(String value) {
    boolean isNumber = Decimal.parse(Bytes.utf8(value)).isPresent();
    return switch (key) {
      case LiveSettings.MAX_MEMORY -> size(value);
      case LiveSettings.IDLE_TIMEOUT -> isNumber ? value + " s" : value;
      case LiveSettings.SLOWER_THAN ->
          value.equals("-1") ? "off" : isNumber ? value + " us" : value;
      case LiveSettings.LATENCY -> value.equals("0") ? "off" : isNumber ? value + " ms" : value;
      default -> value;
    };
  }

  /** Redis has no limit with 0. Synod then has the largest one. */
  private static String size(String value) {
    Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
    if (!size.matches()) {
      return value;
    }
    return Double.parseDouble(size.group(1)) == 0
        ? LiveSettings.Memory.MAX.toString()
        : size.group(1) + " " + UNITS.get(size.group(2) == null ? "b" : size.group(2));
  }
}
