package synod.tools.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** A temporary directory for thousands of syncs: in memory, where the system has room there. */
public final class QuickSyncs implements TempDirFactory {
  private static final Path MEMORY = Path.of("/dev/shm");

  /** A container often has only 64 MiB. */
  private static final long NEEDED_BYTES = 256 << 20;

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
      throws IOException {
    return Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > NEEDED_BYTES
        ? Files.createTempDirectory(MEMORY, "junit-")
        : Files.createTempDirectory("junit-");
  }
}
