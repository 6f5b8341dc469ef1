package synod.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.AppenderAttachable;
import java.util.IdentityHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.config.LiveSettings;
import synod.config.LiveSettings.LogFormat;
import synod.config.LiveSettings.LogLevel;

/**
 * Applies {@code logging.level} and {@code logging.format} to Logback's appenders. An operator's
 * own {@code logback.xml} stays in force while both settings have their defaults.
 */
public final class ProcessLog {
  private final LoggerContext loggers;
  private final JsonLines json;

  /** The appenders, each with its configured encoder. */
  private final IdentityHashMap<OutputStreamAppender<ILoggingEvent>, Encoder<ILoggingEvent>>
      asText = new IdentityHashMap<>();

  private LogLevel level = LiveSettings.DEFAULTS.logLevel();

  ProcessLog(LoggerContext loggers, String replica) {
    this.loggers = loggers;
    this.json = new JsonLines(replica);
    json.setContext(loggers);
    json.start();
    findAppenders(loggers.getLogger(Logger.ROOT_LOGGER_NAME));
  }

  /** The log of this process, which runs that replica. */
  public static ProcessLog of(String replica) {
    return new ProcessLog((LoggerContext) LoggerFactory.getILoggerFactory(), replica);
  }

  @SuppressWarnings("unchecked") // an appender passes its own events on
  private void findAppenders(AppenderAttachable<ILoggingEvent> parent) {
    for (var all = parent.iteratorForAppenders(); all.hasNext(); ) {
      Appender<ILoggingEvent> appender = all.next();
      if (appender instanceof OutputStreamAppender<ILoggingEvent> writer) {
        asText.put(writer, writer.getEncoder());
      } else if (appender instanceof AppenderAttachable<?> queue) {
        findAppenders((AppenderAttachable<ILoggingEvent>) queue);
      }
    }
  }

  /** The acts of operators are logged at every level, so that none can hide the next one. */
  public synchronized void apply(LiveSettings settings) {
    boolean isJson = settings.logFormat() == LogFormat.JSON;
    asText.forEach((appender, text) -> appender.setEncoder(isJson ? json : text));
    if (settings.logLevel() != level) {
      level = settings.logLevel();
      loggers.getLogger("synod.audit").setLevel(Level.INFO);
      loggers.getLogger("synod").setLevel(ofLogback(level));
    }
  }

  private static Level ofLogback(LogLevel level) {
    return switch (level) {
      case DEBUG -> Level.TRACE;
      case VERBOSE -> Level.DEBUG;
      case NOTICE -> Level.INFO;
      case WARNING -> Level.WARN;
      case NOTHING -> Level.OFF;
    };
  }
}
