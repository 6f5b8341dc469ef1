package synod.transport;

import io.netty.channel.epoll.Epoll;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.system.OperatingSystem;

/**
 * Loads Netty's library for epoll. Netty unpacks it into a directory, loads it, and deletes the
 * file. It tries only once in a process, so the directory is tested first: the temporary one may be
 * read-only or mounted {@code noexec}.
 */
final class NativeLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);
  private static final String DIRECTORY = "io.netty.native.workdir";

  /** More than the size of the library. */
  private static final long MIN_FREE_BYTES = 256 * 1024;

  private NativeLibrary() {}

  /**
   * Returns the reason if the library does not load, and logs it.
   *
   * @param further directories to try after the temporary one and the user's home
   */
  static Optional<String> load(List<Path> further) {
    if (!OperatingSystem.hasEpoll()) {
      LOG.info("uses Java's sockets, since only Linux has epoll");
      return Optional.of("only Linux has epoll");
    }
    if (System.getProperty(DIRECTORY) == null) {
      chooseDirectory(further);
    }
    if (Epoll.isAvailable()) {
      return Optional.empty();
    }
    String reason = describe(Epoll.unavailabilityCause());
    LOG.warn(
        "uses Java's sockets, which take more CPU, since epoll is not available: {}."
            + " The JVM option -D{}=DIR names a directory for its library",
        reason,
        DIRECTORY);
    return Optional.of(reason);
  }

  private static void chooseDirectory(List<Path> further) {
    String temporary = System.getProperty("io.netty.tmpdir", System.getProperty("java.io.tmpdir"));
    if (allowsLibraries(temporary)) {
      return;
    }
    Stream<String> existing = further.stream().flatMap(NativeLibrary::nearestExisting);
    Stream.concat(Stream.of(System.getProperty("user.home")), existing)
        .filter(NativeLibrary::allowsLibraries)
        .findFirst()
        .ifPresent(
            directory -> {
              LOG.info(
                  "uses {} for native libraries, since none loads from {}", directory, temporary);
              System.setProperty(DIRECTORY, directory);
            });
  }

  /** A new replica has no data directory yet. */
  private static Stream<String> nearestExisting(Path directory) {
    return Stream.iterate(directory.toAbsolutePath(), Objects::nonNull, Path::getParent)
        .filter(Files::isDirectory)
        .limit(1)
        .map(Path::toString);
  }

  /** On a {@code noexec} mount, access(2) denies execution whatever the mode of a file is. */
  private static boolean allowsLibraries(String directory) {
    try {
      File probe = File.createTempFile("synod-probe", null, new File(directory));
      try {
        // A volume with fixed modes refuses the change, and may allow execution all the same.
        return (probe.canExecute() || (probe.setExecutable(true) && probe.canExecute()))
            && probe.getUsableSpace() >= MIN_FREE_BYTES;
      } finally {
        Files.delete(probe.toPath());
      }
    } catch (IOException notWritable) {
      return false;
    }
  }

  /** The root cause, in one line. */
  private static String describe(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause != null
        ? describe(cause)
        : Objects.requireNonNullElse(failure.getMessage(), failure.toString())
            .replaceAll("\\s+", " ");
  }
}
