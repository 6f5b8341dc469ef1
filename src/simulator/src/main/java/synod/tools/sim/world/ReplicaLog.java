package synod.tools.sim.world;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/** Takes the log of simulated replicas away from the appenders, and gives it to their runs. */
public final class ReplicaLog extends TurboFilter {
  private static final String KEY = "synod.simulated-log";

  private static final ThreadLocal<@Nullable BiConsumer<Supplier<String>, Optional<Throwable>>>
      SINK = install();

  private ReplicaLog() {}

  /** Each planted bug loads this class again, and all of them share the first filter. */
  @SuppressWarnings({"unchecked", "LockOnNonEnclosingClassLiteral"})
  private static ThreadLocal<@Nullable BiConsumer<Supplier<String>, Optional<Throwable>>>
      install() {
    synchronized (LoggerFactory.class) {
      LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
      if (context.getObject(KEY) == null) {
        context.putObject(KEY, new ThreadLocal<>());
        context.addTurboFilter(new ReplicaLog());
      }
      return (ThreadLocal<@Nullable BiConsumer<Supplier<String>, Optional<Throwable>>>)
          context.getObject(KEY);
    }
  }

  /** For a process without a configuration, in which logback would print each library's details. */
  public static void showOnlyWarningsOfOthers() {
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
  }

  /** {@code sink} gets each line that the step logs, with its exception. */
  static void divert(BiConsumer<Supplier<String>, Optional<Throwable>> sink, Runnable step) {
    var before = SINK.get();
    SINK.set(sink);
    try {
      step.run();
    } finally {
      SINK.set(before);
    }
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    var sink = SINK.get();
    if (sink == null) {
      return FilterReply.NEUTRAL;
    }
    if (!level.isGreaterOrEqual(Level.INFO)) {
      return FilterReply.DENY;
    } else if (format == null) {
      return FilterReply.ACCEPT; // the caller asks whether the level is on
    } else {
      Throwable cause = thrown == null ? MessageFormatter.getThrowableCandidate(arguments) : thrown;
      sink.accept(
          () -> MessageFormatter.arrayFormat(format, arguments).getMessage(),
          Optional.ofNullable(cause));
    }
    return FilterReply.DENY;
  }
}
