package synod.logging;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/**
 * Keeps the process running while nobody reads its standard output or error, as when a journal or
 * the log driver of a container hangs. It replaces the streams themselves, and so also covers an
 * operator's own {@code logback.xml}, Akka's messages and uncaught exceptions.
 */
public final class StandardStreams {
  /** So long the end of the process waits for the reader of each stream. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final QueuedOutput out = queue("output", FileDescriptor.out);
  private final QueuedOutput err = queue("error", FileDescriptor.err);

  private StandardStreams() {}

  /** From now on no thread waits for {@link System#out} or {@link System#err}. */
  public static StandardStreams install() {
    StandardStreams streams = new StandardStreams();
    System.setOut(new PrintStream(streams.out, false, Charset.defaultCharset()));
    System.setErr(new PrintStream(streams.err, false, Charset.defaultCharset()));
    return streams;
  }

  private static QueuedOutput queue(String name, FileDescriptor descriptor) {
    return QueuedOutput.start(
        "synod-standard-" + name,
        new FileOutputStream(descriptor),
        lines ->
            LoggerFactory.getLogger(StandardStreams.class)
                .warn("standard {} was not read in time, and lacks {} lines", name, lines));
  }

  /** Precedes the end of the process. Prints the reason, unless it is empty, after all else. */
  public void finish(String reason) {
    out.drain(TIMEOUT);
    if (!reason.isEmpty()) {
      System.err.println("synod: " + reason);
    }
    err.drain(TIMEOUT);
  }
}
