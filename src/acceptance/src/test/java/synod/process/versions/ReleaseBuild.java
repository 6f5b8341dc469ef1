package synod.process.versions;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import synod.fixtures.Release;
import synod.fixtures.Tools;

/**
 * Builds a release from its commit, with its own poms and so with its own libraries. The build
 * stays below {@code target/releases} until {@code mvn clean}, because a commit never changes.
 */
public final class ReleaseBuild {
  private static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  private static final Path BUILDS = HOME.resolve("target/releases");
  private static final long TIMEOUT_MINUTES = 15;

  /** Written last, so that an interrupted build is repeated. */
  private static final String MARKER = "built";

  private final Release release;
  private final Path checkout;
  private final Path log;

  private ReleaseBuild(Release release) {
    this.release = release;
    this.checkout = BUILDS.resolve(release.commit());
    this.log = BUILDS.resolve(release.commit() + ".log");
  }

  /** Returns the built checkout. Skips the test if this copy of Synod lacks the commit. */
  public static Path of(Release release) throws IOException, InterruptedException {
    ReleaseBuild build = new ReleaseBuild(release);
    Files.createDirectories(BUILDS);
    try (FileChannel file = FileChannel.open(BUILDS.resolve("lock"), CREATE, WRITE);
        FileLock lock = file.lock()) {
      if (lock.isValid() && !Files.exists(build.checkout.resolve(MARKER))) {
        build.extract();
        build.compile();
      }
    }
    return build.checkout;
  }

  private void extract() throws IOException, InterruptedException {
    Tools.need("git", "git");
    Tools.need("mvn", "maven");
    boolean hasCommit = run(HOME, "git", "cat-file", "-e", release.commit() + "^{commit}") == 0;
    assumeTrue(
        hasCommit,
        "%s is built from commit %s, which a source archive or a shallow clone lacks: use a full"
                .formatted(release, release.shortCommit())
            + " clone, or type 'git fetch --unshallow'. Git says: "
            + Files.readString(log).strip());
    Trees.delete(checkout);
    Path archive = Files.createDirectory(checkout).resolve("sources.tar");
    require(HOME, "git", "archive", "--output=" + archive, release.commit());
    require(checkout, "tar", "-xf", archive.toString());
    Files.delete(archive);
  }

  /** The command with which the release's {@code run-cluster.sh} builds it. */
  private void compile() throws IOException, InterruptedException {
    require(checkout, "mvn -B -q -Pquick -pl src/dist -am -Dcyclonedx.skip package".split(" "));
    Files.createFile(checkout.resolve(MARKER));
  }

  private void require(Path directory, String... command) throws IOException, InterruptedException {
    if (run(directory, command) != 0) {
      throw new AssertionError(
          "cannot build %s: '%s' has failed%n%s"
              .formatted(release, String.join(" ", command), Files.readString(log)));
    }
  }

  private int run(Path directory, String... command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // The first two would make Maven build into this checkout, and with its checks.
    builder.environment().remove("MAVEN_BASEDIR");
    builder.environment().remove("CI");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
    return process.destroyForcibly().waitFor();
  }
}
