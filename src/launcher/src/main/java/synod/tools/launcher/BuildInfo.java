package synod.tools.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import synod.diagnostics.Version;
import synod.storage.files.DurableFiles;

/**
 * The version of a build, and the commit that it was built from. A release has both in its file
 * {@code release}. In a checkout, git names the commit. Maven records none, so a build needs no git
 * and equal sources give equal jars.
 */
record BuildInfo(Path home, Path jar) {
  /** The output of {@code version}. */
  String line() throws IOException {
    Path release = home.resolve("release");
    if (!Files.exists(release)) {
      return "synod " + Version.read() + ofCheckout().map(note -> " (" + note + ")").orElse("");
    }
    Properties known = new Properties();
    try (InputStream text = Files.newInputStream(release)) {
      known.load(text);
    }
    String commit = known.getProperty("COMMIT", "");
    return "synod "
        + known.getProperty("VERSION", Version.read())
        + (commit.isEmpty() ? "" : " (commit " + commit + ")");
  }

  private Optional<String> ofCheckout() throws IOException {
    // For sources without history, git would name the commit of an enclosing repository.
    if (!Files.exists(home.resolve(".git"))) {
      return Optional.empty();
    }
    if (hasNewerSources()) {
      return Optional.of("the sources have changed since this build");
    }
    // The words are those of a release: see src/dist/build.sh.
    return git("rev-parse --short=12 HEAD")
        .map(commit -> "commit " + commit + (isClean() ? "" : " and changes"));
  }

  private boolean isClean() {
    return git("--no-optional-locks status --porcelain -uno").equals(Optional.of(""));
  }

  /** Looks at the same files as {@code run-cluster.sh} does before it builds. */
  private boolean hasNewerSources() throws IOException {
    List<Path> sources = new ArrayList<>(List.of(home.resolve("pom.xml")));
    Path modules = home.resolve("src");
    for (Path module : Files.isDirectory(modules) ? DurableFiles.list(modules) : List.<Path>of()) {
      sources.addAll(List.of(module.resolve("pom.xml"), module.resolve("src/main")));
    }
    FileTime built = Files.getLastModifiedTime(jar);
    for (Path source : sources.stream().filter(Files::exists).toList()) {
      try (Stream<Path> newer =
          Files.find(
              source,
              Integer.MAX_VALUE,
              (file, attributes) -> attributes.lastModifiedTime().compareTo(built) > 0)) {
        if (newer.findAny().isPresent()) {
          return true;
        }
      }
    }
    return false;
  }

  /** Empty if git is missing or fails. It refuses a checkout of another user, for example. */
  private Optional<String> git(String arguments) {
    ProcessBuilder git =
        new ProcessBuilder("git")
            .directory(home.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    git.command().addAll(Installation.arguments(arguments));
    // A hook of git sets these variables, which would select another repository.
    git.environment().keySet().removeAll(List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
    try {
      Process process = git.start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      return process.onExit().join().exitValue() == 0 ? Optional.of(output) : Optional.empty();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }
}
