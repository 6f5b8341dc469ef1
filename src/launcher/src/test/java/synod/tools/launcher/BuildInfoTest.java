package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.diagnostics.Version;
import synod.fixtures.Tools;

class BuildInfoTest {
  private static final String PLAIN = "synod " + Version.read();

  @TempDir Path top;
  private Path home;
  private Path source;
  private Path jar;

  @BeforeEach
  void build() throws IOException {
    home = top.resolve("synod");
    source = Files.createDirectories(home.resolve("src/base/src/main")).resolve("Source.java");
    Files.writeString(source, "first");
    jar = Files.createFile(home.resolve("synod.jar"));
    changeIn(60, jar);
  }

  @Test
  void aReleaseNamesItsCommitInAFile() throws IOException {
    Files.writeString(home.resolve("release"), "VERSION=1.2.3\nCOMMIT=0123456789ab\n");

    assertEquals("synod 1.2.3 (commit 0123456789ab)", line());
  }

  @Test
  @Tag("full")
  void aCheckoutNamesItsCommitAndWhetherItHasChanges() throws IOException {
    String commit = commitAllIn(home);
    assertEquals(PLAIN + " (commit " + commit + ")", line());

    Files.writeString(source, "second");
    assertEquals(PLAIN + " (commit " + commit + " and changes)", line());
  }

  @Test
  @Tag("full")
  void aJarThatIsOlderThanTheSourcesIsNotOfTheirCommit() throws IOException {
    commitAllIn(home);
    changeIn(120, source);

    assertEquals(PLAIN + " (the sources have changed since this build)", line());
  }

  @Test
  @Tag("full")
  void sourcesWithoutHistoryDoNotNameTheCommitOfAnEnclosingRepository() throws IOException {
    commitAllIn(top);

    assertEquals(PLAIN, line());
  }

  @Test
  void aCheckoutThatGitRefusesHasNoCommit() throws IOException {
    Files.writeString(home.resolve(".git"), "damaged");

    assertEquals(PLAIN, line());
  }

  private String line() throws IOException {
    return new BuildInfo(home, jar).line();
  }

  private static void changeIn(int seconds, Path file) throws IOException {
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(seconds)));
  }

  /** Returns the first 12 digits of the commit. */
  private static String commitAllIn(Path directory) throws IOException {
    Tools.need("git", "git");
    String script =
        "git init -q && git add . && git -c user.name=Test -c user.email=test@example.org"
            + " -c commit.gpgsign=false commit -qm first && git rev-parse HEAD";
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
    shell.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    return new String(shell.start().getInputStream().readAllBytes(), UTF_8).substring(0, 12);
  }
}
