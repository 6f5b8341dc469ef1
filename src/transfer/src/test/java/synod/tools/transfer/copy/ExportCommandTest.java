package synod.tools.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.tools.console.FakeReplica;
import synod.tools.console.keys.CommandSender;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Launcher;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.transfer.BackupExport;
import synod.tools.transfer.TransferFixture;

/** Where {@code export} writes. */
final class ExportCommandTest extends TransferFixture {

  @Test
  void writesNoErrorIntoTheData() throws IOException {
    assertFalse(commands(FakeReplica.closed(1)).run("export -"));
    assertEquals("", output());
  }

  @Test
  void noBackupFollowsTheOutputOfAnotherCommand() throws IOException {
    try (FakeReplica replica = new FakeReplica(arguments -> "+OK\r\n")) {
      screen.print("ok");

      assertFalse(commands(replica.address(1)).run("backup -"));

      assertEquals(List.of(), replica.requests());
      assertEquals("ok", output());
    }
  }

  @Test
  void repeatsNoPasswordOfAUrlInThePlaceOfAFile() throws IOException {
    String url = "redis://user:sesame@127.0.0.1:1";
    for (String command : List.of("export ", "backup ", "export lost.resp ")) {
      assertFalse(commands(FakeReplica.closed(1)).run(command + url));
    }
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    assertEquals(1, BackupExport.run(List.of("lost.resp", url), out, out));
    assertEquals(2, BackupExport.run(List.of("lost.resp", "backups", "--until", url), out, out));

    String errors = output() + printed.toString(StandardCharsets.UTF_8);
    assertTrue(errors.contains("not a URL"), errors);
    assertFalse(errors.contains("sesame"), errors);
  }

  @Test
  void writesNoValuesToATerminal() throws IOException {
    PrintStream out =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    Screen terminal = new Screen(out, 80, Screen.Style.PLAIN);
    ConsoleCommand export =
        new ExportCommand(
                new ClusterClient(List.of(FakeReplica.closed(1))),
                terminal,
                new Launcher(Path.of("run-cluster.sh"), terminal))
            .command();

    ConsoleCommand.Failed refusal =
        assertThrows(ConsoleCommand.Failed.class, () -> export.run(List.of("-")));
    assertTrue(refusal.getMessage().contains("for a pipe"), refusal::getMessage);
  }

  @Test
  void leavesNoFileThatLacksKeys(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("exported");
    CommandSender broken =
        commands -> {
          throw new ConsoleCommand.Failed("no answer");
        };

    assertThrows(
        ConsoleCommand.Failed.class, () -> ExportCommand.export(broken, file.toString(), screen));

    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(), files.toList());
    }
    assertEquals("", output());
  }
}
