package synod.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultLogTest {
  private static final String FILE = "docs/logback.xml";

  @TempDir Path directory;

  @Test
  void aFileAResourceOrAUrlReplacesIt() {
    assertTrue(DefaultLog.exists(FILE));
    assertTrue(DefaultLog.exists("logback-test.xml"));
    assertTrue(DefaultLog.exists(Path.of(FILE).toUri().toString()));
  }

  @Test
  void theNameOfAMissingFileDoesNotReplaceIt() {
    assertFalse(DefaultLog.exists(directory.resolve("logback.xml").toString()));
    assertFalse(DefaultLog.exists("C:\\missing\\logback.xml"));
  }

  @Test
  void theTemplateInTheManualHasItsLevelsAndAppenders() throws Exception {
    LoggerContext fromFile = new LoggerContext();
    fromFile.putProperty("synod.id", "7");
    fromFile.putProperty("synod.logs", directory.toString());
    JoranConfigurator reader = new JoranConfigurator();
    reader.setContext(fromFile);
    reader.doConfigure(FILE);
    List<Object> expected = settingsOf(fromFile);

    LoggerContext fromCode = new LoggerContext();
    new DefaultLog(fromCode, "7").configure(Optional.of(directory.toString()), "ALL");

    assertEquals(expected, settingsOf(fromCode));
  }

  /** Stops the context afterwards. */
  private static List<Object> settingsOf(LoggerContext context) {
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    var queue = (AsyncAppender) root.getAppender("FILE-LATER");
    var file = (RollingFileAppender<?>) queue.getAppender("FILE");
    var policy = (SizeAndTimeBasedRollingPolicy<?>) file.getRollingPolicy();
    var console = (ConsoleAppender<?>) root.getAppender("CONSOLE");
    List<Object> settings =
        List.of(
            context.getLoggerList().stream()
                .map(one -> one.getName() + "=" + one.getLevel())
                .toList(),
            List.of(queue.getQueueSize(), queue.getDiscardingThreshold(), queue.isNeverBlock()),
            List.of(file.getFile(), policy.getFileNamePattern(), policy.getMaxHistory()),
            // The sizes have no getters, but Logback reports them.
            context.getStatusManager().getCopyOfStatusList().stream()
                .map(status -> status.getMessage())
                .filter(text -> text.contains(" MB"))
                .sorted()
                .toList(),
            List.of(queue.isStarted(), file.isStarted(), console.isStarted()),
            ((PatternLayoutEncoder) file.getEncoder()).getPattern(),
            ((PatternLayoutEncoder) console.getEncoder()).getPattern());
    context.stop();
    return settings;
  }
}
