package synod.storage.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.storage.DataDirectory;
import synod.storage.Directories;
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
    assertEquals(due, logWhenDue(new SnapshotSchedule(retained << 20, 0), snapshot, value));
  }

  @ParameterizedTest
  @CsvSource({
    // free, retained, snapshot, bytes of a value, log when the next snapshot is due
    "2048,  64,   40,    4096,  227",
    "2047,  64,   40,    4096,   72",
    "2048,  64,    0,     100,   41",
    "2048,  64, 1000,    4096, 1032",
    "2048,   1,    0,    4096,   16",
    "2048, 999,    0, 1048576,  255"
  })
  void aSmallStateGetsFewerSnapshotsOnADiskWithMuchFreeSpace(
      long free, long retained, long snapshot, long value, long due) {
    assertEquals(
        due, logWhenDue(new SnapshotSchedule(retained << 20, free << 20), snapshot, value));
  }

  private static long logWhenDue(SnapshotSchedule schedule, long snapshot, long value) {
    long log = 0;
    while (!schedule.isDue(snapshot << 20, new SnapshotSchedule.Growth(log, log / value, 0))) {
      log += 1 << 16;
    }
    return log >> 20;
  }

  @ParameterizedTest
  @CsvSource({
    // snapshot in MiB, operations of 50 bytes, seconds since it, whether the next is due
    "   0,   16384, 900, false",
    "   0,   16385,  10, true",
    "   0,  300000,   9, false",
    "1000, 4000000, 299, false",
    "1000, 4200000, 299, true",
    "1000, 1000000, 900, false",
    "1000, 1100000, 300, true"
  })
  void aLogThatIsSlowToApplyStaysShorter(long snapshot, long operations, long s, boolean isDue) {
    var log = new SnapshotSchedule.Growth(50 * operations, operations, 1000 * s);

    var schedule = new SnapshotSchedule(64 << 20, 1L << 40);

    assertEquals(
        isDue,
        schedule.isDue(snapshot << 20, log)
            || schedule.isDueEarly(snapshot << 20, log, () -> SnapshotSchedule.Turn.ALONE));
  }

  /** All replicas begin with a snapshot of the same moment. The rate is in MiB of log a second. */
  @ParameterizedTest
  @CsvSource({"3, 1300, 7", "5, 1300, 7", "5, 1300, 1", "3, 200, 10", "5, 6000, 10"})
  @Tag("full")
  void replicasWithEqualStatesTakeTurns(int members, long mebibytes, long rate) {
    SnapshotSchedule schedule = new SnapshotSchedule(64 << 20, 1L << 40);
    long state = mebibytes << 20;
    long[] since = new long[members];
    List<Long> begun = new ArrayList<>();
    long periodMs = 1000 * mebibytes / rate;

    for (long now = 100; now < 20 * periodMs; now += 100) {
      for (int rank = 0; rank < members; rank++) {
        long bytes = (rate << 20) * (now - since[rank]) / 1000;
        var log = new SnapshotSchedule.Growth(bytes, bytes / 150, now - since[rank]);
        var turn = new SnapshotSchedule.Turn(rank, members, now, state);
        if (schedule.isDue(state, log) || schedule.isDueEarly(state, log, () -> turn)) {
          since[rank] = now;
          begun.add(now);
        }
      }
    }

    long turnMs = new SnapshotSchedule.Turn(0, members, 0, state).lengthMs();
    for (int i = 1; i < begun.size(); i++) {
      assertTrue(begun.get(i) - begun.get(i - 1) >= turnMs * 3 / 4, begun::toString);
    }
    long most = Math.max(80, 20 * periodMs / Duration.ofMinutes(5).toMillis());
    assertTrue(begun.size() >= 19 * members && begun.size() < most * members, begun::toString);
  }

  @Test
  @Tag("full")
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
      // Within a moment, so that only the length of the log counts.
      Batch batch = new Batch(1, Bytes.of(commands.toByteArray()));
      Directories.apply(data, batch);
      data.journal().sync();
      data.backups().await();
      bytes += batch.size();
    }
    return Math.round(bytes / (double) (1 << 20));
  }
}
