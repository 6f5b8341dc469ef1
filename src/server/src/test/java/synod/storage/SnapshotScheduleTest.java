package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

class SnapshotScheduleTest {
  private static final long SESSION = new SessionId(new ReplicaId(1), 1).value();

  private long number;

  /** Sizes are in MiB, except that of a value. */
  @ParameterizedTest
  @CsvSource({
    // retained, snapshot, bytes of a value, log when the next snapshot is due
    "64,    0,     100,   16",
    "64,   40,     100,   40",
    "64,   40,    1024,   72",
    "64,   40,    4096,   72",
    "64,    0,    4096,   32",
    "64, 1000, 1048576, 1032",
    " 0,   40,    4096,   40",
    "999,  40, 1048576,  160"
  })
  void aLogOfLargeValuesMayGrowLonger(long retained, long snapshot, long value, long due) {
    SnapshotSchedule schedule = new SnapshotSchedule(retained << 20);
    long log = 0;

    while (!schedule.isDue(snapshot << 20, new SnapshotSchedule.Growth(log, log / value))) {
      log += 1 << 16;
    }

    assertEquals(due, log >> 20);
  }

  @Test
  void aDirectoryWaitsLongerOnlyWhileTheCommandsAreLarge(@TempDir Path path) {
    var options =
        new DataDirectory.Options(false, 0, 64 << 20, why -> {}, why -> {}, Duration.ZERO);
    try (DataDirectory data = DataDirectory.open(path, Directories.OWNER, options)) {
      assertEquals(16, mebibytesUntilSnapshot(data, 256));
      assertEquals(32, mebibytesUntilSnapshot(data, 16 << 10));
    }
  }

  /** All commands of a slot change one key, so the number of changed records does not tell. */
  private long mebibytesUntilSnapshot(DataDirectory data, int valueBytes) {
    Optional<Snapshot> before = data.state().snapshots().newest();
    List<Bytes> words = List.of(Bytes.utf8("set"), Bytes.utf8("k"), Bytes.of(new byte[valueBytes]));
    Command set = new Command.Call(words, Command.CallLimits.NONE);
    long bytes = 0;
    while (data.state().snapshots().newest().equals(before) && bytes < 100 << 20) {
      ByteArrayOutputStream commands = new ByteArrayOutputStream();
      for (int i = 0; i < (1 << 17) / valueBytes; i++) {
        number++;
        commands.writeBytes(
            CommandCodec.encode(new CommandId(SESSION, number, number), set).array());
      }
      Batch batch = new Batch(number, Bytes.of(commands.toByteArray()));
      Directories.apply(data, batch);
      data.journal().sync();
      data.backups().await();
      bytes += batch.size();
    }
    return Math.round(bytes / (double) (1 << 20));
  }
}
