package synod.process.platforms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import synod.fixtures.Shell;
import synod.fixtures.Tools;

/** Runs programs in a directory, with further variables. */
record Workspace(Path directory, Map<String, String> variables) {
  static final Path HOME = Path.of(System.getProperty("synod.home", ".")).toAbsolutePath();
  private static final long TIMEOUT_MINUTES = 30;

  /** Skips the test if this JVM, or Wine, has not been fetched. */
  static Path jvm(String name) {
    Path jvm = HOME.resolve("target/jvms").resolve(name);
    assumeTrue(
        Files.isDirectory(jvm), "there is no " + jvm + ": '.ci/install platforms' fetches it");
    return jvm;
  }

  /** Clones the last commit as Git for Windows does by default. */
  static Path cloneTo(Path directory) throws IOException, InterruptedException {
    Tools.need("git", "git");
    new Workspace(HOME, Map.of())
        .succeed(
            List.of("git", "clone", "-q", "-c", "core.autocrlf=true", ".", directory.toString()));
    return directory;
  }

  /** The output goes through a file, since a pipe would stay open in background processes. */
  Shell run(List<String> command) throws IOException, InterruptedException {
    Path output = Files.createTempFile("synod-", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(name -> name.matches("CI|(MAVEN|SYNOD)_.*"));
    builder.environment().putAll(variables);
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
      }
      int exitCode = process.destroyForcibly().waitFor();
      return new Shell(
          exitCode, new String(Files.readAllBytes(output), UTF_8).replace("\r", "").strip());
    } finally {
      Files.delete(output);
    }
  }

  String succeed(List<String> command) throws IOException, InterruptedException {
    Shell result = run(command);
    System.out.println(result.output());
    assertEquals(0, result.exitCode(), () -> command + " has failed; its output is in the log");
    return result.output();
  }
}
