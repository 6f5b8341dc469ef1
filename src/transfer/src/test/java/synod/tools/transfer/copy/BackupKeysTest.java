package synod.tools.transfer.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.HeldPops.Orphans;
import synod.commands.table.WaitingCommands;
import synod.store.SnapshotWriter;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.transfer.BackupExport;
import synod.tools.transfer.TransferFixture;

/** The keys of a backup become commands for a Redis. */
final class BackupKeysTest extends TransferFixture {
  private final StateMachineFixture state = new StateMachineFixture();

  private void writeBackup(Path to) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try (SnapshotWriter writer = new SnapshotWriter(state.store.tables())) {
      for (Optional<Bytes> next = writer.next(); next.isPresent(); next = writer.next()) {
        all.writeBytes(next.get().array());
      }
    }
    Files.write(to, all.toByteArray());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 600})
  void exportsAStreamWithItsGroups(int length, @TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    for (int i = 1; i <= length; i++) {
      state.call("xadd s " + i + " f v");
    }
    state.call("xgroup create s g 0");
    state.call("xreadgroup group g c count 2 streams s >");
    state.call("xdel s 2");
    writeBackup(directory.resolve("backup"));
    Path file = directory.resolve("exported");

    ExportCommand.export(BackupKeys.open(directory.resolve("backup")), file.toString(), screen);

    StateMachineFixture copy = new StateMachineFixture();
    Stream.of(Files.readString(file, UTF_8).replaceAll("[$]\\d+\r\n", "").split("[*]\\d+\r\n", -1))
        .skip(1)
        .forEach(command -> copy.call(command.lines().map(Bytes::utf8).toList()));
    assertEquals(state.call("dump s"), copy.call("dump s"));
  }

  @ParameterizedTest
  @ValueSource(longs = {-7_200_000, 1000, 7_200_000})
  void exportsTheLifetimesThatAreLeftAfterTheClocksWereCorrected(long step, @TempDir Path directory)
      throws IOException {
    long set = 4_000_000_000_000L;
    for (int i = 0; i < 600; i++) {
      state.call("hset large f" + i + " 1");
    }
    for (String made :
        List.of(
            "psetex key 9000 1",
            "hsetex small px 9000 fields 1 f 1",
            "hpexpire large 9000 fields 1 f0")) {
      state.applyAt(Level.NEWEST, set, StateMachineFixture.command(made));
    }
    state.applyAt(Level.NEWEST, set + step, StateMachineFixture.command("set later 1"));
    Path backup = directory.resolve("backup");
    writeBackup(backup);
    Path file = directory.resolve("exported");

    assertEquals(
        0, BackupExport.run(List.of(file.toString(), backup.toString()), System.out, System.out));

    String end = String.valueOf(set + 9000 + (step == 1000 ? 0 : step));
    List<String> times =
        Files.readString(file, UTF_8).lines().filter(it -> it.matches("[0-9]{13}")).toList();
    assertEquals(List.of(end, end, end), times);
  }

  @Test
  void exportsEachDatabaseButNoFlushedKey(@TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    for (String made :
        List.of("set a 1", "move a 7", "set b 2", "move b 3", "swapdb 3 7", "set c 3", "flushdb")) {
      state.call(made);
    }
    writeBackup(directory.resolve("backup"));
    Path file = directory.resolve("exported");

    ExportCommand.export(BackupKeys.open(directory.resolve("backup")), file.toString(), screen);

    assertEquals(
        "SELECT 3 SET a 1 SELECT 7 SET b 2",
        Files.readString(file, UTF_8).replaceAll("[*$]\\d+\r\n", "").replace("\r\n", " ").strip());
  }

  @Test
  void exportsHeldJobsInTheirQueues(@TempDir Path directory)
      throws IOException, ConsoleCommand.Failed {
    for (String made : List.of("rpush l a b c", "zadd z 1.5 m", "move z 4")) {
      state.call(made);
    }
    state.apply(take(1, 0, "blpop l 0"), take(2, 0, "blpop l 0"), take(3, 4, "bzpopmin z 0"));
    writeBackup(directory.resolve("backup"));
    Path file = directory.resolve("exported");

    ExportCommand.export(BackupKeys.open(directory.resolve("backup")), file.toString(), screen);

    assertEquals(
        "DEL l RPUSH l c lpush l b lpush l a SELECT 4 DEL z zadd z nx 1.5 m",
        Files.readString(file, UTF_8).replaceAll("[*$]\\d+\r\n", "").replace("\r\n", " ").strip());
  }

  private static Command take(long number, int database, String pop) {
    List<Bytes> take =
        WaitingCommands.take(StateMachineFixture.argumentsOf(pop), Long.MAX_VALUE, 1);
    Command.Call call = new Command.Call(take, StateMachineFixture.LIMITS.in(database));
    return new Command.OfPops.Take(number, Orphans.RETURN, call);
  }

  @Test
  void exportsTheKeysOfABackup(@TempDir Path directory) throws IOException, ConsoleCommand.Failed {
    for (String made :
        List.of("set a 1", "hset h f v", "rpush l x x", "sadd s m", "zadd z 1.5 m", "set b 2")) {
      state.call(made);
    }
    Path backup = directory.resolve("backup");
    writeBackup(backup);
    state.call("set a later");
    Path file = directory.resolve("exported");

    ExportCommand.export(BackupKeys.open(backup), file.toString(), screen);

    assertEquals(
        "SET a 1 SET b 2 DEL h HSET h f v DEL l RPUSH l x x DEL s SADD s m DEL z ZADD z 1.5 m",
        Files.readString(file, UTF_8).replaceAll("[*$]\\d+\r\n", "").replace("\r\n", " ").strip());
    assertTrue(output().startsWith("ok: 6 keys are in "), this::output);
    assertThrows(ConsoleCommand.Failed.class, () -> BackupKeys.open(file));
  }
}
