package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupArgumentsTest extends StoreFixture {
  @Test
  void refusesTheNameOfADirectory(@TempDir Path directory) {
    fails("backup '" + directory + "/'", "a backup is a file, not a directory");
    fails("backup '" + directory + "/new/'", "new/synod.bak");

    assertTrue(Files.isDirectory(directory));
    assertFalse(Files.exists(directory.resolve("new")));
  }

  @Test
  void refusesAnEmptyName() {
    fails("backup ''", "the name of the file is empty");
    fails("restore ''", "the name of the file is empty");
  }

  @Test
  void helpShowsBothFormsOfRestore() {
    String help = ok("help restore");

    assertTrue(help.contains("restore BACKUP") && help.contains("restore KEY TTL VALUE"), help);
  }
}
