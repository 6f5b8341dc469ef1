package synod.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.paxos.Ballot;
import synod.storage.DataDirectory;
import synod.storage.Directories;
import synod.storage.disk.SimulatedDisk;

class DurableFilesTest {
  private static final Path DATA = Path.of("/srv/synod/data");

  /** The text of the error is that of the machine's language. */
  @Test
  void recognisesAFullDisk() {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.exists(full), "this machine has no full device");
    IOException error = assertThrows(IOException.class, () -> Files.write(full, new byte[1]));

    assertTrue(DurableFiles.isDiskFull(DurableFiles.failure("write", full, error)));
    assertTrue(
        DurableFiles.isDiskFull(
            DurableFiles.failure(
                "write", full, new FileSystemException("file", null, error.getMessage()))));
  }

  @Test
  void takesNoOtherErrorForAFullDisk() {
    IOException broken = new IOException("Input/output error");
    IOException named = new FileSystemException(DATA.toString(), null, "Read-only file system");

    assertFalse(DurableFiles.isDiskFull(DurableFiles.failure("write", DATA, broken)));
    assertFalse(DurableFiles.isDiskFull(DurableFiles.failure("write", DATA, named)));
    assertFalse(DurableFiles.isDiskFull(new StoreException("no space for this word")));
  }

  @Test
  @Tag("full")
  void namesBothUsersIfADirectoryIsAnothersOwn(@TempDir Path mount) throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
    Path process =
        Files.setAttribute(Files.createFile(mount.resolve("process")), "unix:uid", 10001);

    assertEquals(
        ". Synod runs as the user 10001, and "
            + mount
            + " belongs to the user 0: give Synod its directory with chown, for a mount on the host",
        OtherOwner.advice(mount.resolve("data/1"), process));
    assertEquals("", OtherOwner.advice(mount.resolve("data/1"), mount));
  }

  @Test
  void namesAPathOnce() {
    Path data = Path.of("/srv/synod/1");

    assertEquals(
        "cannot make the data directory " + data + ": permission denied",
        message(data, new AccessDeniedException(data.toString()))
            .replaceFirst("\\. Synod runs.*", ""));
    assertEquals(
        "cannot make the data directory " + data + ": permission denied at /srv",
        message(data, new AccessDeniedException("/srv")).replaceFirst("\\. Synod runs.*", ""));
    assertEquals(
        "cannot make the data directory " + data + ": a file of this name exists",
        message(data, new FileAlreadyExistsException("/srv/synod/1")));
    assertEquals(
        "cannot make the data directory " + data + ": Read-only file system",
        message(data, new FileSystemException("/srv", null, "Read-only file system")));
  }

  private static String message(Path path, IOException cause) {
    return String.valueOf(
        DurableFiles.failure("make the data directory", path, cause).getMessage());
  }

  /** Windows is one. It can therefore sync no directory. */
  @Test
  void aSystemMayOpenNoDirectory() {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    disk.refuseDirectories();
    Path path = disk.path("/synod/data");
    Ballot promised = new Ballot(4, Directories.OWNER.replica());

    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      data.journal().promise(promised);
      data.journal().sync();
      assertThrows(StoreException.class, () -> DataDirectory.open(path, Directories.OWNER));
    }
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER)) {
      assertEquals(promised, data.journal().promised());
    }
  }
}
