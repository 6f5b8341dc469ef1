package synod.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.storage.DataDirectory;
import synod.storage.Directories;

class OtherFilesTest {
  private static void write(Path file, int mebibytes) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, new byte[mebibytes << 20]);
  }

  @Test
  void namesLargeFilesThatAreNotSynods(@TempDir Path data) throws IOException {
    DataDirectory.open(data.resolve("1"), Directories.OWNER).close();
    write(data.resolve("1/log/big"), 3);

    assertEquals("", OtherFiles.describe(data));

    write(data.resolve("1/old-logs.tar"), 2);
    write(data.resolve("dumps/a/b"), 5);
    Files.writeString(data.resolve("small"), "x");

    assertEquals(
        "dumps (5 MiB), " + Path.of("1/old-logs.tar") + " (2 MiB)", OtherFiles.describe(data));
    assertEquals("old-logs.tar (2 MiB)", OtherFiles.describe(data.resolve("1")));
  }
}
