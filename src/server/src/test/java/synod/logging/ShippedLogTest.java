package synod.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedLogTest {
  private static final String FILE = "conf/logback.xml";

  @TempDir Path directory;

  @Test
  void standsForTheShippedFileAndForNoEditedOne() throws IOException {
    String edited = Files.readString(Path.of(FILE)).replace(">14<", ">15<");
    Path own = Files.writeString(directory.resolve("own.xml"), edited);

    assertEquals(ShippedLog.checksum(FILE), ShippedLog.CHECKSUM, "change ShippedLog with " + FILE);
    assertNotEquals(ShippedLog.CHECKSUM, ShippedLog.checksum(own.toString()));
  }

  @Test
  void hasTheSameLevelsAndAppendersAsTheFile() throws Exception {
    LoggerContext fromFile = new LoggerContext();
    fromFile.putProperty("synod.id", "7");
    fromFile.putProperty("synod.logs", directory.toString());
    JoranConfigurator reader = new JoranConfigurator();
    reader.setContext(fromFile);
    reader.doConfigure(FILE);
    List<Object> expected = settingsOf(fromFile);

    LoggerContext fromCode = new LoggerContext();
    new ShippedLog(fromCode, "7").configure(directory.toString(), "ALL");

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
