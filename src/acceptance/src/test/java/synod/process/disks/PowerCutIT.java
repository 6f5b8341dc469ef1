package synod.process.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisException;
import synod.process.Await;
import synod.process.Away;
import synod.process.ConsoleRun;
import synod.process.Processes;
import synod.process.Stores;

/**
 * The power goes for all replicas at once: what was not synced is gone, on every disk. The leader
 * comes back last, so a write that only its disk has would be lost.
 */
@Tag("full")
class PowerCutIT {
  private static final int MEBIBYTES = 256;
  private static final int ENOUGH = 500;
  private static final int SNAPSHOTS = 5;

  private final Processes processes = new Processes();

  @Test
  void nothingAcknowledgedIsLost(@TempDir Path directory) {
    try (Disk one = Disk.ext4(directory.resolve("disk-1"), MEBIBYTES);
        Disk two = Disk.ext4(directory.resolve("disk-2"), MEBIBYTES);
        Disk three = Disk.ext4(directory.resolve("disk-3"), MEBIBYTES);
        processes) {
      // On one file system, the sync of any replica would commit the journal of all.
      List<Disk> disks = List.of(one, two, three);
      Processes.THREE.forEach(id -> processes.keep(id, disks.get(id - 1).path().resolve("data")));
      processes.startThree(directory, Away.SHORT_LOG);

      cutUnderLoad(disks);
      cutWhileSnapshotsAreMade(disks);
    }
  }

  private void cutUnderLoad(List<Disk> disks) {
    try (Bursts bursts = new Bursts(processes, "load", Processes.THREE)) {
      bursts.awaitMore(ENOUGH);

      cutThePower(disks);

      assertWhole(bursts);
    }
  }

  private void cutWhileSnapshotsAreMade(List<Disk> disks) {
    try (Bursts bursts = new Bursts(processes, "snapshots", Processes.THREE);
        Snapshots snapshots = new Snapshots()) {
      bursts.awaitMore(ENOUGH);
      snapshots.awaitSome();

      cutThePower(disks);

      assertWhole(bursts);
    }
  }

  private void cutThePower(List<Disk> disks) {
    int leader = processes.awaitLeader(Processes.THREE);
    List<Integer> followers = processes.others(leader);
    followers.forEach(id -> disks.get(id - 1).cut());
    disks.get(leader - 1).cut();
    processes.killAllAtOnce();
    disks.forEach(Disk::again);
    followers.forEach(processes::start);
    processes.awaitSettled(followers);
    processes.start(leader);
    processes.awaitSettled(Processes.THREE);
  }

  private void assertWhole(Bursts bursts) {
    bursts.awaitMore(1);
    bursts.endWithNothingLost();
    Stores.areEqual(processes);
    ConsoleRun verify = ConsoleRun.of(processes, "verify");
    assertEquals(0, verify.exitCode(), verify::output);
  }

  /** Has every replica make one snapshot after the other, until the power is gone. */
  private final class Snapshots implements AutoCloseable {
    private final AtomicBoolean ending = new AtomicBoolean();
    private final AtomicInteger made = new AtomicInteger();
    private final Thread thread = new Thread(this::make, "snapshots");

    private Snapshots() {
      thread.start();
    }

    private void make() {
      try {
        while (!ending.get()) {
          Processes.THREE.forEach(id -> processes.synod(id, "SNAPSHOT"));
          made.incrementAndGet();
        }
      } catch (JedisException powerless) {
        ending.set(true);
      }
    }

    private void awaitSome() {
      Await.until("snapshots", () -> made.get() >= SNAPSHOTS, processes::lastLines);
    }

    @Override
    public void close() {
      ending.set(true);
    }
  }
}
