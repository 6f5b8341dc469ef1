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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback as the shipped {@code conf/logback.xml} does. Interpreting that XML takes
 * about a tenth of a replica's start. Any other file, such as one that an operator has edited, is
 * read by Logback itself. {@code ShippedLogTest} compares both ways.
 */
public final class ShippedLog {
  /** The CRC-32 of the file that this class stands for. */
  static final long CHECKSUM = 1138066053L;

  private static final String FILE_PROPERTY = "logback.configurationFile";

  private final LoggerContext context;
  private final String replica;

  ShippedLog(LoggerContext context, String replica) {
    this.context = context;
    this.replica = replica;
  }

  /** Must run before the first logger is created. */
  public static void installIfUnchanged() {
    String file = System.getProperty(FILE_PROPERTY);
    String directory = System.getProperty("synod.logs");
    String replica = System.getProperty("synod.id");
    if (file == null || directory == null || replica == null || checksum(file) != CHECKSUM) {
      return;
    }
    System.clearProperty(FILE_PROPERTY);
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.reset();
      new ShippedLog(context, replica)
          .configure(directory, System.getProperty("synod.stdout", "ALL"));
      Runtime.getRuntime().addShutdownHook(new Thread(context::stop, "logback-shutdown"));
    }
  }

  /** Returns -1 for a name that is no readable file. Logback also takes URLs and resources. */
  static long checksum(String file) {
    try {
      CRC32 checksum = new CRC32();
      checksum.update(Files.readAllBytes(Path.of(file)));
      return checksum.getValue();
    } catch (IOException | InvalidPathException e) {
      return -1;
    }
  }

  void configure(String directory, String outputLevel) {
    setLevel(Level.INFO, "synod");
    setLevel(Level.WARN, Logger.ROOT_LOGGER_NAME, "akka", "io.netty");
    setLevel(Level.ERROR, "akka.remote.artery", "akka.stream", "akka.cluster");
    setLevel(Level.OFF, "akka.remote.PhiAccrualFailureDetector", "akka.io.TcpListener");
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.addAppender(queued(file(directory + "/replica-" + replica)));
    root.addAppender(console(outputLevel));
  }

  private void setLevel(Level level, String... loggers) {
    for (String logger : loggers) {
      context.getLogger(logger).setLevel(level);
    }
  }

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

  /**
   * As in a file, a part that cannot start is left out. For example, the path may be no valid
   * pattern.
   */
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
