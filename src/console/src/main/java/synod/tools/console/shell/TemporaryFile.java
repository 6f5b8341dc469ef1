package synod.tools.console.shell;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stands in for the standard input or output where a command has to read its data twice. The file
 * does not exist at first, and only its owner can reach it.
 */
public final class TemporaryFile implements AutoCloseable {
  private final Path directory;
  private final Path path;

  /** Messages about the file show this name. */
  public TemporaryFile(String name) throws IOException {
    this.directory = Files.createTempDirectory("synod-");
    this.path = directory.resolve(name);
    // Ctrl-C and SIGTERM end the JVM without a call of close.
    directory.toFile().deleteOnExit();
    path.toFile().deleteOnExit();
  }

  public Path path() {
    return path;
  }

  /** A {@link PrintStream} throws no error by itself. */
  public void copyTo(PrintStream out) throws IOException {
    Files.copy(path, out);
    if (out.checkError()) {
      throw new IOException("the standard output was closed before the end");
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(path);
    Files.deleteIfExists(directory);
  }
}
