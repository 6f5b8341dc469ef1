package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
  @TempDir Path home = Path.of("");

  private Path configure(String directory, String text) throws IOException {
    Path parent = Files.createDirectories(home.resolve(directory));
    return Files.writeString(parent.resolve("synod.conf"), text);
  }

  @Test
  void theShippedConfigurationReplacesOnlyAnUnreadableCopyOfItself() throws IOException {
    Path usual = configure("conf", "cluster = synod");
    assertEquals(usual, Installation.usualConfiguration(home, file -> false));

    Path shipped = configure("defaults", "cluster = synod");
    Files.setLastModifiedTime(shipped, FileTime.fromMillis(0));
    Files.setLastModifiedTime(usual, FileTime.fromMillis(0));
    assertEquals(usual, Installation.usualConfiguration(home, file -> true));
    assertEquals(shipped, Installation.usualConfiguration(home, file -> false));

    configure("conf", "cluster = sales");
    assertEquals(usual, Installation.usualConfiguration(home, file -> false));
  }
}
