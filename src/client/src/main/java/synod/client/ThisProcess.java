package synod.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import synod.client.core.Origin;

/** Finds the {@link Origin} of this JVM, once. */
final class ThisProcess {
  private static final String UNKNOWN = "unknown";
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  static final Origin ORIGIN = new Origin(ProcessHandle.current().pid() + "@" + host(), version());

  private ThisProcess() {}

  /** The JDK looks the name up, which can take seconds or fail. Linux tells it at once. */
  private static String host() {
    try {
      return Files.isReadable(HOST_NAME)
          ? Files.readString(HOST_NAME).strip()
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException noName) {
      return UNKNOWN;
    }
  }

  /** A repackaged jar may lack the resource. */
  private static String version() {
    try (InputStream in = ThisProcess.class.getResourceAsStream("version.txt")) {
      return in == null ? UNKNOWN : new String(in.readAllBytes(), US_ASCII).strip();
    } catch (IOException unreadable) {
      return UNKNOWN;
    }
  }
}
