package synod.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static synod.pages.OperatorPages.HOME;
import static synod.pages.OperatorPages.SCRIPTS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.diagnostics.Version;
import synod.fixtures.Tools;

/**
 * Types the pages for operators on copies of this machine, with what {@code src/dist} makes from
 * the jars of this build. The copies have a network of their own, and vanish with their script.
 */
@Tag("full")
@Tag("tools")
class OperatorPagesIT {
  /** The version in the names of the files that the pages install. */
  private static final String VERSION = Version.read();

  private static final int TIMEOUT_MINUTES = 15;
  private static final int CANNOT_MAKE_AN_IMAGE = 3;

  private static final Pattern COMMAND = Pattern.compile("(?m)^\\[\\d+ s] ");

  /** The copies see it as {@code /shared}. */
  @TempDir static Path shared = Path.of("");

  private record Ended(int exitCode, String output) {
    /** The last command stands first, because reports cut a long message. */
    void assertSuccess() {
      int last = COMMAND.matcher(output).results().mapToInt(MatchResult::start).max().orElse(0);
      assertEquals(
          0, exitCode, output.substring(last) + "\nBefore that:\n" + output.substring(0, last));
    }
  }

  private static Ended run(Object... arguments) throws IOException, InterruptedException {
    List<String> line = Stream.of(arguments).map(Object::toString).toList();
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("SYNOD_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Path output = Files.createTempFile(shared, "output", "");
    Process process = builder.redirectOutput(output.toFile()).start();
    try {
      process.getOutputStream().close();
      boolean hasEnded = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
      assertTrue(hasEnded, () -> line + " does not end:\n" + OperatorPages.read(output));
      return new Ended(process.exitValue(), OperatorPages.read(output));
    } finally {
      process.destroyForcibly();
    }
  }

  private static Path build(String version, String folder, String javaOptions)
      throws IOException, InterruptedException {
    Path made = shared.resolve(folder);
    String options = "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 " + javaOptions;
    run("env", options, HOME.resolve("src/dist/build.sh"), version, made).assertSuccess();
    return made;
  }

  @BeforeAll
  static void buildWhatPeopleInstall() throws IOException, InterruptedException {
    Tools.need("dpkg-deb", "dpkg");
    build(VERSION, "dist", "");
  }

  /** When the first process of the namespace ends, the system kills all others. */
  private static void type(String name) throws IOException, InterruptedException {
    Tools.need("redis-cli", "redis-tools");
    Tools.need("unshare", "util-linux");
    Tools.need("ip", "iproute2");
    assumeTrue("root".equals(System.getProperty("user.name")), "only root can make namespaces");
    OperatorPages pages = new OperatorPages();
    String script = Files.readString(SCRIPTS.resolve(name));
    Files.writeString(shared.resolve(name), pages.expand(script));

    Ended ended =
        run(
            "unshare",
            "--net",
            "--mount",
            "--uts",
            "--pid",
            "--fork",
            "--kill-child",
            "bash",
            SCRIPTS.resolve("rig/run.sh"),
            HOME,
            shared,
            name);

    ended.assertSuccess();
    for (String line : pages.lines(script)) {
      assertTrue(ended.output().contains("$ " + line + "\n"), () -> "not typed: " + line);
    }
  }

  @Test
  void theArchiveOnOneMachine() throws IOException, InterruptedException {
    type("one-machine.sh");
  }

  @Test
  void fiveHostsAreLockedDown() throws IOException, InterruptedException {
    type("security.sh");
  }

  @Test
  void machinesJoinMoveAndAreRecovered() throws IOException, InterruptedException {
    type("machines.sh");
  }

  @Test
  void thePackageIsInstalledRestoredUpgradedAndRemoved() throws IOException, InterruptedException {
    Tools.need("systemd-analyze", "systemd");
    Tools.need("prometheus-node-exporter", "prometheus-node-exporter");
    build("0.1.9", "old", "");
    type("package.sh");
  }

  @Test
  void theImageRunsAndIsRestoredInAContainerAndInPods() throws IOException, InterruptedException {
    Tools.need("prometheus-node-exporter", "prometheus-node-exporter");
    buildImage();
    type("image.sh");
  }

  /** The second tag keeps it out of the profile "full", which the class belongs to. */
  @Test
  @Tag("soak")
  @Tag("variant")
  void theServicesOfTheComposeFilesServe() throws IOException, InterruptedException {
    Tools.need("docker-compose", "docker-compose");
    Tools.need("jq", "jq");
    Tools.need("busybox", "busybox");
    for (Path file : OperatorPages.files(HOME.resolve("docs/compose"))) {
      Path parsed = shared.resolve(file.getFileName() + ".json");
      run("docker-compose", "-f", file, "config", "--format=json", "-o", parsed).assertSuccess();
    }
    buildImage();
    type("compose.sh");
  }

  private static void buildImage() throws IOException, InterruptedException {
    Ended built =
        run(
            HOME.resolve("src/dist/image/build.sh"),
            shared.resolve("dist/synod-" + VERSION + ".tar.gz"),
            Files.createDirectories(shared.resolve("image"))
                .resolve("synod-" + VERSION + "-image.tar"));
    assumeTrue(built.exitCode() != CANNOT_MAKE_AN_IMAGE, built.output());
    built.assertSuccess();
  }

  /** A JVM writes its warnings to standard output, as it does this log. */
  @Test
  void aSecondBuildGivesTheSameBytesWhateverItsJvmPrints()
      throws IOException, InterruptedException {
    assertEquals(
        Files.readString(shared.resolve("dist/SHA256SUMS")),
        Files.readString(build(VERSION, "again", "-Xlog:gc").resolve("SHA256SUMS")));
  }

  @Test
  void theArchiveAndThePackageHaveANoticeForEachJar(@TempDir Path files)
      throws IOException, InterruptedException {
    run("tar", "-xf", shared.resolve("dist/synod-" + VERSION + ".tar.gz"), "-C", files)
        .assertSuccess();
    run("dpkg-deb", "-x", shared.resolve("dist/synod_" + VERSION + "_all.deb"), files)
        .assertSuccess();

    for (Path home : List.of(files.resolve("synod-" + VERSION), files.resolve("usr/share/synod"))) {
      String notices = Files.readString(home.resolve("THIRD-PARTY-NOTICES"));
      try (Stream<Path> all = Files.walk(home)) {
        List<String> uncovered =
            all.map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.endsWith(".jar") && !notices.contains("  " + name + ": texts"))
                .sorted()
                .toList();
        assertEquals(List.of("synod-sim.jar", "synod.jar"), uncovered);
      }
    }
  }

  @Test
  void lintianAcceptsThePackage() throws IOException, InterruptedException {
    Tools.need("lintian", "lintian");
    Path file = shared.resolve("dist/synod_" + VERSION + "_all.deb");
    run("lintian", "--allow-root", "--fail-on", "error,warning", file).assertSuccess();
  }
}
