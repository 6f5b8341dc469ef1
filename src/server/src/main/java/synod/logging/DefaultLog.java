package synod.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import ch.qos.logback.core.spi.ContextAware;
import ch.qos.logback.core.spi.LifeCycle;
import ch.qos.logback.core.util.FileSize;
import java.io.File;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback unless the operator has a configuration file for it. This is code and not XML,
 * because interpreting XML takes about a tenth of a replica's start. {@code docs/logback.xml} is
 * the template for such a file.
 */
public final class DefaultLog {
  private static final String FILE_PROPERTY = "logback.configurationFile";

  private final LoggerContext context;
  private final String replica;

  DefaultLog(LoggerContext context, String replica) {
    this.context = context;
    this.replica = replica;
  }

  /**
   * Must run before the first logger is created. The log goes to standard output. It also goes to a
   * file if the system properties {@code synod.logs} and {@code synod.id} name a directory and a
   * replica.
   */
  public static void install() {
    if (hasOwnConfiguration()) {
      return;
    }
    // Logback would warn about the missing file.
    System.clearProperty(FILE_PROPERTY);
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.reset();
      String replica = System.getProperty("synod.id");
      new DefaultLog(context, Objects.requireNonNullElse(replica, "?"))
          .configure(
              Optional.ofNullable(replica).map(id -> System.getProperty("synod.logs")),
              System.getProperty("synod.stdout", "ALL"));
      Runtime.getRuntime().addShutdownHook(new Thread(context::stop, "logback-shutdown"));
    }
  }

  private static boolean hasOwnConfiguration() {
    return Optional.ofNullable(System.getProperty(FILE_PROPERTY))
            .filter(DefaultLog::exists)
            .isPresent()
        || isResource("logback.xml")
        || isResource("logback-test.xml");
  }

  /** Logback takes a file, a resource or a URL. A single letter before a colon is a drive. */
  static boolean exists(String name) {
    return new File(name).isFile() || isResource(name) || name.matches("[A-Za-z]{2,}:.*");
  }

  private static boolean isResource(String name) {
    return DefaultLog.class.getClassLoader().getResource(name) != null;
  }

  void configure(Optional<String> directory, String outputLevel) {
    setLevel(Level.INFO, "synod");
    setLevel(Level.WARN, Logger.ROOT_LOGGER_NAME, "akka", "io.netty");
    // Synod reports a dead peer once, and Artery would report each attempt to connect. Akka's
    // membership is for display only.
    setLevel(Level.ERROR, "akka.remote.artery", "akka.stream", "akka.cluster");
    setLevel(Level.OFF, "akka.remote.PhiAccrualFailureDetector");
    // The last line of the log reports a port in use. This logger would add a stack trace.
    setLevel(Level.OFF, "akka.io.TcpListener");
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    directory.ifPresent(logs -> root.addAppender(queued(file(logs + "/replica-" + replica))));
    root.addAppender(console(outputLevel));
  }

  private void setLevel(Level level, String... loggers) {
    for (String logger : loggers) {
      context.getLogger(logger).setLevel(level);
    }
  }

  /** The cap keeps a flood of lines from filling the disk of the replicated log. */
  private Appender<ILoggingEvent> file(String prefix) {
    var file = new RollingFileAppender<ILoggingEvent>();
    file.setContext(context);
    file.setName("FILE");
    file.setFile(prefix + ".log");
    file.setEncoder(encoder());
    var policy = new SizeAndTimeBasedRollingPolicy<ILoggingEvent>();
    policy.setContext(context);
    policy.setParent(file);
    policy.setFileNamePattern(prefix + ".%d{yyyy-MM-dd}.%i.log");
    policy.setMaxFileSize(new FileSize(8 * FileSize.MB_COEFFICIENT));
    policy.setMaxHistory(14);
    policy.setTotalSizeCap(new FileSize(40 * FileSize.MB_COEFFICIENT));
    file.setRollingPolicy(started(policy));
    return started(file);
  }

  /** The event loop logs too, and must not wait for a disk that hangs. */
  private Appender<ILoggingEvent> queued(Appender<ILoggingEvent> file) {
    AsyncAppender queue = new AsyncAppender();
    queue.setContext(context);
    queue.setName("FILE-LATER");
    queue.setQueueSize(1024);
    queue.setDiscardingThreshold(0);
    queue.setNeverBlock(true);
    queue.addAppender(file);
    return started(queue);
  }

  private Appender<ILoggingEvent> console(String level) {
    ThresholdFilter filter = new ThresholdFilter();
    filter.setLevel(level);
    var console = new ConsoleAppender<ILoggingEvent>();
    console.setName("CONSOLE");
    console.addFilter(started(filter));
    console.setEncoder(encoder());
    return started(console);
  }

  private PatternLayoutEncoder encoder() {
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setPattern(
        "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level "
            + replica
            + " %logger{0} - %msg%n%rootException{30}");
    return started(encoder);
  }

  /** A part that cannot start is left out. For example, the path may be no valid pattern. */
  private <T extends ContextAware & LifeCycle> T started(T part) {
    part.setContext(context);
    try {
      part.start();
    } catch (RuntimeException e) {
      part.addError("cannot start", e);
    }
    return part;
  }
}
