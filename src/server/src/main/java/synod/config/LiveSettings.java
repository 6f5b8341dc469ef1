package synod.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import synod.commands.CommandLimits;
import synod.heap.HeapPlan;

/**
 * The settings that can change while a replica runs.
 *
 * @param idleTimeout a client that is idle for so long is closed; zero for never
 * @param slowerThan SLOWLOG reports slower commands; or {@link #NEVER}
 * @param ownLatencyThreshold see {@link #latencyThreshold}; empty to use {@code slowerThan}
 * @param monitor whether MONITOR may show the commands of all clients
 */
public record LiveSettings(
    Memory maxMemory,
    Commands commands,
    int maxConnections,
    Duration idleTimeout,
    Duration slowerThan,
    Optional<Duration> ownLatencyThreshold,
    int slowlogLength,
    boolean monitor,
    LogLevel logLevel,
    LogFormat logFormat) {
  public static final String MAX_MEMORY = "store.max-memory";
  public static final String MAX_CONNECTIONS = "clients.max-connections";
  public static final String IDLE_TIMEOUT = "clients.idle-timeout";
  public static final String SLOWER_THAN = "clients.slowlog-slower-than";
  public static final String LATENCY = "clients.latency-slower-than";
  public static final String SLOWLOG_LENGTH = "clients.slowlog-max-length";
  public static final String MONITOR = "clients.monitor";
  public static final String LOG_LEVEL = "logging.level";
  public static final String LOG_FORMAT = "logging.format";

  /** The threshold {@code off}. */
  public static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

  public static final LiveSettings DEFAULTS = read(reader(ConfigFactory.empty(), problems()));

  /** The {@link CommandLimits} that a script can reach. */
  public record Commands(long maxSteps, long maxReply, long maxMemory) {}

  /** The levels of Redis, from the most lines to the fewest. */
  public enum LogLevel {
    DEBUG,
    VERBOSE,
    NOTICE,
    WARNING,
    NOTHING
  }

  /** How the log is written. */
  public enum LogFormat {
    TEXT,
    JSON
  }

  /** The memory that the state may take: a percentage of the heap, or else bytes. */
  public record Memory(long amount, boolean isPercent) {
    /** The rest of the heap is needed to apply commands and to serve clients. */
    public static final Memory MAX = new Memory(80, true);

    /** As much as the plan for the heap has room for. */
    public static final Memory AUTO = new Memory(0, true);

    /** Says which limit holds for a cluster, in whole MiB if it is that large. */
    public static String ofCluster(long bytes) {
      return "the cluster's limit of memory is the smallest of all members: "
          + Quantities.show(bytes < 1 << 20 ? bytes : bytes >> 20 << 20);
    }

    /** Reads a size as the file would have it; empty unless it is one, and more than 0. */
    public static Optional<Long> sizeOf(String text) {
      return Quantities.size(ConfigValueFactory.fromAnyRef(text)).filter(bytes -> bytes > 0);
    }

    public long bytes(long heap) {
      if (equals(AUTO)) {
        return HeapPlan.fullState(heap);
      }
      return isPercent ? heap / 100 * amount : amount;
    }

    @Override
    public String toString() {
      if (equals(AUTO)) {
        return "auto";
      }
      return isPercent ? amount + " %" : Quantities.show(amount);
    }
  }

  static LiveSettings read(ConfigKeys keys) {
    return new LiveSettings(
        memory(keys),
        new Commands(
            keys.count(CommandLimits.STEPS, 25_000_000, 1_000_000, 1_000_000_000),
            keys.size(CommandLimits.REPLY, "64 MiB", "1 MiB", "1 GiB"),
            keys.size(CommandLimits.MEMORY, "256 MiB", "16 MiB", "4 GiB")),
        keys.count(MAX_CONNECTIONS, 4096, 1, 1_000_000),
        keys.duration(IDLE_TIMEOUT, "0 s", "0 s", "24 d"),
        threshold(keys),
        latency(keys),
        keys.count(SLOWLOG_LENGTH, 128, 0, 10_000),
        keys.flag(MONITOR, false),
        choice(keys, LOG_LEVEL, LogLevel.NOTICE, "debug, verbose, notice, warning or nothing"),
        choice(keys, LOG_FORMAT, LogFormat.TEXT, "text or json"));
  }

  private static Memory memory(ConfigKeys keys) {
    return keys.read(
        MAX_MEMORY,
        Memory.AUTO,
        value ->
            Quantities.percent(value)
                .filter(percent -> percent >= 1 && percent <= Memory.MAX.amount)
                .map(percent -> new Memory(percent, true))
                .or(() -> Quantities.size(value).filter(n -> n > 0).map(n -> new Memory(n, false)))
                .or(() ->
                    Optional.of(Memory.AUTO)
                        .filter(auto -> auto.toString().equals(value.unwrapped()))),
        "auto, a size such as 2 GiB, or a whole number from 1 % to " + Memory.MAX);
  }

  private static Duration threshold(ConfigKeys keys) {
    Duration threshold =
        keys.read(
            SLOWER_THAN,
            Duration.ofMillis(100),
            LiveSettings::parseThreshold,
            "off, or a time from 0 ms to 1 h");
    keys.show(SLOWER_THAN, text(threshold));
    return threshold;
  }

  private static Optional<Duration> latency(ConfigKeys keys) {
    Optional<Duration> own =
        keys.read(
            LATENCY,
            Optional.<Duration>empty(),
            value ->
                "auto".equals(value.unwrapped())
                    ? Optional.of(Optional.empty())
                    : Optional.of(parseThreshold(value)).filter(Optional::isPresent),
            "auto, off, or a time from 0 ms to 1 h");
    keys.show(LATENCY, own.map(LiveSettings::text).orElse("auto"));
    return own;
  }

  private static Optional<Duration> parseThreshold(ConfigValue value) {
    return Quantities.flag(value).equals(Optional.of(false))
        ? Optional.of(NEVER)
        : Quantities.duration(value).filter(time -> time.compareTo(Duration.ofHours(1)) <= 0);
  }

  /** LATENCY reports slower commands and syncs; or {@link #NEVER}. */
  public Duration latencyThreshold() {
    return ownLatencyThreshold.orElse(slowerThan);
  }

  private static <T extends Enum<T>> T choice(
      ConfigKeys keys, String key, T byDefault, String allowed) {
    String pattern = "(?i)" + allowed.replaceAll(", | or ", "|");
    String word = keys.text(key, text(byDefault), pattern, allowed);
    T chosen = Enum.valueOf(byDefault.getDeclaringClass(), word.toUpperCase(Locale.ROOT));
    keys.show(key, text(chosen));
    return chosen;
  }

  private static String text(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT);
  }

  private static String text(Duration threshold) {
    return threshold.equals(NEVER) ? "off" : Quantities.show(threshold);
  }

  /** Each key with its value, as the file would have it. */
  public Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    values.put(MAX_MEMORY, maxMemory.toString());
    values.put(CommandLimits.STEPS, String.valueOf(commands.maxSteps()));
    values.put(CommandLimits.REPLY, Quantities.show(commands.maxReply()));
    values.put(CommandLimits.MEMORY, Quantities.show(commands.maxMemory()));
    values.put(MAX_CONNECTIONS, String.valueOf(maxConnections));
    values.put(IDLE_TIMEOUT, Quantities.show(idleTimeout));
    values.put(SLOWER_THAN, text(slowerThan));
    values.put(LATENCY, ownLatencyThreshold.map(LiveSettings::text).orElse("auto"));
    values.put(SLOWLOG_LENGTH, String.valueOf(slowlogLength));
    values.put(MONITOR, String.valueOf(monitor));
    values.put(LOG_LEVEL, text(logLevel));
    values.put(LOG_FORMAT, text(logFormat));
    return values;
  }

  /**
   * These settings with another value for one of the keys of {@link #values}.
   *
   * @throws BadSettings with the allowed values, if the file could not have this one
   */
  public LiveSettings with(String key, String value) throws BadSettings {
    Map<String, String> values = values();
    values.put(key, value);
    BadSettings.Problems problems = problems();
    LiveSettings changed = read(reader(ConfigFactory.parseMap(values), problems));
    problems.throwIfAny();
    return changed;
  }

  private static BadSettings.Problems problems() {
    return new BadSettings.Problems(Path.of(""));
  }

  private static ConfigKeys reader(Config config, BadSettings.Problems problems) {
    return new ConfigKeys("", config, new FreeText(new ConfigSource(Path.of(""), ""), problems));
  }
}
