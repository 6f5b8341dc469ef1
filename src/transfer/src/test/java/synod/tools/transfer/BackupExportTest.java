package synod.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.backup.WrittenHistory.START;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.backup.WrittenHistory;

/** {@code export} of a history whose first snapshot has three keys. */
final class BackupExportTest {
  @TempDir private Path directory;
  private WrittenHistory history;

  @BeforeEach
  void write() throws IOException {
    history = new WrittenHistory(directory, 0xa, START);
    history.slot("set job 1", "set job2 2", "set other 3");
    history.snapshot();
  }

  private String exported(String... options) throws IOException {
    Path file = directory.resolve("lost.resp");
    Files.deleteIfExists(file);
    List<String> arguments = new ArrayList<>(List.of(file.toString(), directory.toString()));
    arguments.addAll(List.of(options));
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, UTF_8);
    assertEquals(0, BackupExport.run(arguments, out, out), () -> printed.toString(UTF_8));
    return Files.readString(file).replaceAll("[*$]\\d+\r\n", "").replace("\r\n", " ").strip();
  }

  @Test
  void exportsOnlyTheSelectedKeysOfTheMoment() throws IOException {
    history.slot("function load #!lua~name=f\nredis.register_function('f',function()~end)");
    history.slot("copy job job db 3", "set j[o]b 4");
    history.slot("flushall", "set job new");

    assertEquals("SET job new", exported("--prefix", "job"));
    assertTrue(exported().startsWith("FUNCTION LOAD"));
    assertEquals(
        "SET job 1 SET job2 2 SELECT 3 SET job 1",
        exported("--until-slot", "3", "--prefix", "job"));
    assertEquals("SELECT 3 SET job 1", exported("--until-slot", "3", "--database", "3"));
    assertEquals("SET job 1", exported("--until", "2026-01-02T12:00:02Z", "--key", "job"));
    assertEquals("SET j[o]b 4", exported("--until-slot=3", "--prefix=j[o", "--database=0"));
  }

  @Test
  void anExportedKeyKeepsItsEndAlsoIfTheSlotHasNoTimeOfDay() throws IOException {
    history.slot("pexpire job 5000");
    history.loseTimeOfDay();
    history.slot();

    assertEquals(
        "SET job 1 PEXPIREAT job " + START.plusSeconds(7).toEpochMilli(), exported("--key", "job"));
  }
}
