package synod.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the classes of a replica are after parsing and verifying, kept for the hundreds of processes
 * that the tests start. Made by a short life of one of two replicas, since a single one loads
 * nothing for links and elections. A process that cannot use it starts without.
 */
public final class ClassArchive {
  private static final Path TARGET = Path.of(System.getProperty("synod.home", "."), "target");
  private static final Path ARCHIVE = TARGET.resolve("tests.jsa").toAbsolutePath();
  private static final Path LOCK = TARGET.resolve("tests.jsa.lock");

  /**
   * Options for a JVM that lives for seconds. It does not verify classes: the JVM of the tests, the
   * one that makes the archive, and those of {@code LauncherIT} do.
   */
  private static final List<String> QUICK_START =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:C1MaxInlineSize=8",
          "-XX:MetaspaceSize=128m",
          "-XX:-UsePerfData",
          "-XX:-PrintWarnings",
          "-Xverify:none",
          "-Dakka.java-flight-recorder.enabled=false");

  private static boolean tried;

  private ClassArchive() {}

  /** Options of a JVM that uses it. */
  static synchronized List<String> options() {
    if (!tried) {
      makeUnlessFresh();
    }
    tried = true;
    Stream<String> archive =
        Stream.of(
            "-XX:SharedArchiveFile=" + ARCHIVE,
            "-Xshare:auto",
            "-Xlog:disable",
            "-Xlog:all=error:stderr");
    return Stream.concat(QUICK_START.stream(), archive).toList();
  }

  /** The JVM uses an archive only if its class path begins with the one that made the archive. */
  static String classPathWith(String more) {
    return String.join(
        File.pathSeparator,
        TARGET.resolve("synod.jar").toString(),
        TARGET.resolve("lib") + "/*",
        more);
  }

  /**
   * The value of {@code SYNOD_JAVA_OPTS} with which the launcher starts replicas as quickly as the
   * other tests do. It cannot name a file with a space.
   */
  public static String forLauncher() {
    return options().stream()
        .filter(option -> !option.contains(" "))
        .collect(Collectors.joining(" "));
  }

  /** Another process that runs tests may be making it. */
  private static void makeUnlessFresh() {
    try (FileChannel file = FileChannel.open(LOCK, CREATE, WRITE);
        FileLock lock = file.lock()) {
      if (lock.isValid() && !isFresh()) {
        make();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isFresh() {
    try {
      return Files.exists(ARCHIVE)
          && Files.getLastModifiedTime(ARCHIVE)
                  .compareTo(Files.getLastModifiedTime(TARGET.resolve("synod.jar")))
              > 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void make() {
    try {
      Path school = Files.createTempDirectory(TARGET, "archive");
      String option = ReplicaProcess.MAKES_ARCHIVE + ARCHIVE;
      try (Processes pair = new Processes(option, "-Xmx192m")) {
        pair.startOnly(school, List.of(1, 2));
        pair.set(1, "key", "value");
        pair.get(1, "key");
        Await.until(
            "both are members of Akka's cluster",
            () -> pair.status(1).ring().stream().noneMatch(peer -> peer.member().equals("absent")),
            pair::lastLines);
        pair.process(1).terminate();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
