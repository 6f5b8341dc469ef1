package synod.process.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.process.Await;
import synod.process.Away;
import synod.process.ConsoleRun;
import synod.process.Processes;
import synod.storage.DataDirectory;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.tools.offline.directories.BackupRestore;

/** An operator gives a replica the wrong disk. No two histories mix, and there is a way back. */
@Tag("full")
@Tag("disks")
class IdentityIT {
  private static final List<Integer> THREE = List.of(1, 2, 3);

  private final Processes processes = new Processes();
  private final Away away = new Away(processes);
  private Path directory;

  @BeforeEach
  void name(@TempDir Path fresh) {
    directory = fresh;
  }

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  /** Replica 1 founds a cluster that grows, loses its disk, and founds another one alone. */
  private void giveTheFirstReplicaAnEmptyDisk() {
    processes.startOnly(directory, List.of(1));
    processes.set(1, "lock", "ann");
    Path grown = processes.configure("grown", THREE, "");
    List<String> add = new ArrayList<>(List.of("ADD"));
    for (int id : List.of(2, 3)) {
      processes.join(id, grown);
      add.add("" + id);
      add.addAll(processes.address(id));
    }
    await("2 and 3 are added", () -> processes.changes(1, add.toArray(String[]::new)));
    processes.awaitSettled(THREE);

    away.wipe(1);
    List.of(2, 3).forEach(id -> processes.process(id).pause());
    processes.start(1);
    processes.awaitSettled(List.of(1));
    List.of(2, 3).forEach(id -> processes.process(id).resume());
  }

  @Test
  void theFirstReplicaOnAnEmptyDiskIsRefusedAndRepaired() {
    giveTheFirstReplicaAnEmptyDisk();

    await("2 refuses 1", () -> refusal(2, 1).contains("is of the cluster"));
    await("1 stops", () -> !processes.status(1).comparison().diverged().isEmpty());
    assertRefusesToRead(1, "GET", "lock");
    assertEquals(Optional.of("ann"), processes.get(3, "lock"));

    repair(1);

    assertEquals(Optional.of("ann"), processes.get(1, "lock"));
  }

  @Test
  void aRefusedReplicaServesNothingUntilItsRepairEvenAfterARestartAlone() {
    giveTheFirstReplicaAnEmptyDisk();
    await("1 has noted it", () -> Files.exists(processes.data(1).resolve("diverged")));

    List.of(2, 3).forEach(id -> processes.process(id).pause());
    processes.process(1).kill();
    processes.start(1);
    await("1 still stops", () -> processes.status(1).comparison().diverged().contains("alone"));
    assertRefusesToRead(1, "GET", "lock");
    List.of(2, 3).forEach(id -> processes.process(id).resume());

    repair(1);

    assertEquals(Optional.of("ann"), processes.get(1, "lock"));
  }

  @Test
  void theDiskOfATrialIsNamed() {
    processes.startOnly(directory, THREE);
    processes.set(1, "trial", "yes");
    processes.killAllAtOnce();
    List.of(2, 3).forEach(away::wipe);
    THREE.forEach(processes::start);

    await("2 names 1", () -> refusal(2, 1).contains("If that was a trial: stop replica 1"));
    away.wipe(1);
    processes.start(1);

    processes.awaitSettled(THREE);
    assertEquals(Optional.empty(), processes.get(2, "trial"));
  }

  @Test
  void aReplicaWithTheWrongBackupIsRepaired() throws Exception {
    processes.startOnly(directory, THREE);

    restoreWithAnOlderBackupAtThree();

    await("3 stops", () -> !processes.status(3).comparison().diverged().isEmpty());
    assertRefusesToRead(3, "GET", "balance");
    assertRefusesToRead(3, "SYNOD", "STALE", "GET", "balance");
    assertTrue(ConsoleRun.of(processes, "metrics 3").output().matches("(?s).*_diverged\\S* 1\n.*"));
    assertTrue(ConsoleRun.of(processes, "status").output().contains("'repair 3' in the console"));
    assertTrue(ConsoleRun.of(processes, "repair 2").output().contains("nothing to repair"));

    repair(3);

    assertEquals(Optional.of("new"), processes.get(3, "balance"));
    assertTrue(Files.isDirectory(processes.data(3).resolve("set-aside/snapshots")));
  }

  /** The test starts the replica again, as systemd would. */
  private void repair(int id) {
    processes.awaitLeader(THREE.stream().filter(other -> other != id).toList());
    var console = CompletableFuture.supplyAsync(() -> ConsoleRun.of(processes, "repair " + id));
    await("it ends", () -> console.isDone() || !processes.process(id).isAlive());
    assertFalse(console.isDone(), () -> console.join().output());
    assertEquals(1, processes.process(id).exitCode());
    processes.start(id);
    assertEquals(0, console.join().exitCode(), () -> console.join().output());
    processes.awaitSettled(THREE);
  }

  /** All three get the same cluster id, as the manual says. */
  private void restoreWithAnOlderBackupAtThree() {
    BackupRestore older = backUp("old");
    BackupRestore newer = backUp("new");
    long cluster = newer.newClusterId(BackupRestore.Known.fromClock(OptionalLong.empty()));
    Members members = Members.of(THREE.stream().map(ReplicaId::new).toList());
    for (int id : THREE) {
      away.wipe(id);
      var owner = new DataDirectory.Owner("synod", new ReplicaId(id), members);
      (id == 3 ? older : newer).write(processes.data(id), owner, cluster);
    }
    THREE.forEach(processes::start);
    processes.awaitSettled(List.of(1, 2));
  }

  private BackupRestore backUp(String balance) {
    Path file = directory.resolve(balance + ".backup");
    processes.set(1, "balance", balance);
    processes.synod(1, "BACKUP", file.toString());
    return BackupRestore.read(file);
  }

  private void assertRefusesToRead(int id, String name, String... arguments) {
    var refusal = assertThrows(JedisDataException.class, () -> processes.call(id, name, arguments));
    assertEquals(NotDone.of(Cause.DIVERGED).error(), refusal.getMessage());
  }

  private String refusal(int at, int of) {
    return processes.status(at).refused().getOrDefault(new ReplicaId(of), "");
  }

  /** A replica that is asked may still be starting. */
  private void await(String what, BooleanSupplier condition) {
    Await.until(
        what,
        () -> {
          try {
            return condition.getAsBoolean();
          } catch (JedisException notYet) {
            return false;
          }
        },
        processes::lastLines);
  }
}
