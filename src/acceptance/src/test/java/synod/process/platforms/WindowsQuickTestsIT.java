package synod.process.platforms;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The quick tests of the packages that use files, processes or the terminal, under {@link Wine}.
 */
@Tag("full")
@Tag("platforms")
class WindowsQuickTestsIT {
  @Test
  void passWithTheJdkForWindows(@TempDir Path prefix) throws Exception {
    Wine wine = new Wine(prefix);
    try {
      String output =
          wine.succeed(
              Wine.java(
                  "-ea",
                  "-Dtests.fork=" + Integer.getInteger("tests.fork", 0),
                  "-cp",
                  wine.copyClassPath(),
                  QuickTests.class.getName(),
                  "synod.system",
                  "synod.storage",
                  "synod.backup",
                  "synod.config",
                  "synod.tools.offline",
                  "synod.tools.launcher",
                  "synod.tools.console"));

      assertTrue(output.contains("synod.storage on Windows"), output);
    } finally {
      wine.end();
    }
  }
}
