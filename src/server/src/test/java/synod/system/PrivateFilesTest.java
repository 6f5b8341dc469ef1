package synod.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivateFilesTest {
  @Test
  void aFileSystemWithoutPermissionsWorks(@TempDir Path directory) throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
      Path data = PrivateFiles.createDirectories(zip.getPath("/data/log"));

      Path file = PrivateFiles.write(data.resolve("1"), "text");

      assertEquals("text", Files.readString(file));
      assertFalse(PrivateFiles.isExposed(zip.getPath("/data"), "log"));
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void existingPathsKeepTheModesOfTheOperator(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("trace"), "a longer text");
    FilePermissions.set(directory, "rwxr-x---");
    FilePermissions.set(file, "rw-r-----");

    PrivateFiles.createDirectories(directory);
    PrivateFiles.write(file, "text");

    assertEquals("rwxr-x--- rw-r-----", mode(directory) + " " + mode(file));
    assertEquals("text", Files.readString(file));
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void anOldHistoryKeepsItsLinesAndBecomesPrivate(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("history"), "get a");
    FilePermissions.set(file, "rw-r--r--");

    PrivateFiles.prepare(file);

    assertEquals("rw-------", mode(file));
    assertEquals("get a", Files.readString(file));
  }

  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @CsvSource({
    "umask 022,               rwxr-xr-x, rwxr-xr-x, rw-r--r--, true",
    "known names,             rwx--x--x, rwx--x--x, rw-r--r--, true",
    "closed at the top,       rwx------, rwxr-xr-x, rw-r--r--, false",
    "new files only,          rwxr-xr-x, rwxr-xr-x, rw-------, false",
    "the package of Debian,   rwxr-x---, rwxr-x---, rw-r-----, false",
    "a volume with a fsGroup, rwxrwxrwx, rwxrwx---, rw-rw----, false"
  })
  void aFileIsExposedIfAnyUserCanReachAndReadIt(
      String name, String top, String inner, String file, boolean isExposed, @TempDir Path data)
      throws IOException {
    Path log = Files.createDirectory(data.resolve("log"));
    FilePermissions.set(Files.createFile(log.resolve("1")), file);
    FilePermissions.set(log, inner);
    FilePermissions.set(data, top);

    assertEquals(isExposed, PrivateFiles.isExposed(data, "log"), name);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void closesOnlyItsOwnFilesAndFollowsNoLinkWithinThem(@TempDir Path data) throws IOException {
    Path log = Files.createDirectory(data.resolve("log"));
    Path segment = Files.createFile(log.resolve("1"));
    Path foreign = Files.createFile(data.resolve("notes"));
    Files.createSymbolicLink(log.resolve("link"), foreign);
    for (Path path : List.of(data, log, segment, foreign)) {
      FilePermissions.set(path, "rwxrwxr-x");
    }

    PrivateFiles.closeToOthers(data, "log"::equals);

    assertEquals(List.of("rwxrwx---", "rwxrwx---"), List.of(mode(log), mode(segment)));
    assertEquals(List.of("rwxrwxr-x", "rwxrwxr-x"), List.of(mode(data), mode(foreign)));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
