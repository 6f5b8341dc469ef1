package synod.process.disks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import synod.process.Await;
import synod.process.Processes;
import synod.process.ReplicaProcess;
import synod.process.Stores;
import synod.process.Writers;
import synod.storage.DataDirectory;
import synod.store.tables.StateSummary;
import synod.tools.offline.directories.BackupRestore;

/** A store that is lost as a whole comes back from the backup that was made while it served. */
@Tag("full")
@Tag("disks")
class BackupIT {
  private static final int CANNOT_RESTORE = 3;
  private static final int ENOUGH = 200;

  private final Processes processes = new Processes();

  @AfterEach
  void leaveNone() {
    processes.close();
  }

  @Test
  void aBackupUnderLoadIsRestoredIntoANewCluster(@TempDir Path directory) throws IOException {
    processes.startThree(directory);
    Map<String, String> before = new TreeMap<>();
    for (int i = 0; i < ENOUGH; i++) {
      before.put("before" + i, "value" + i);
      processes.set(2, "before" + i, "value" + i);
    }
    Path backup = directory.resolve("backup");
    Map<String, String> made = new TreeMap<>();
    long began = System.nanoTime();
    try (Writers writers = new Writers(processes, "w")) {
      Await.until("puts go on", () -> writers.successesSince(began) > 0, processes::lastLines);
      made.putAll(backUp(2, backup));
      writers.end();
      assertEquals(List.of(), writers.failures());
    }
    processes.set(2, "f", "of the lost store");
    long version = version("f");
    long session = (Long) processes.synod(2, "SESSION", "OPEN");
    processes.killAllAtOnce();

    Path damaged = damagedCopy(backup, directory.resolve("damaged"));
    for (int id : processes.ids()) {
      Files.move(processes.data(id), directory.resolve("lost-" + id));
    }
    assertEquals(CANNOT_RESTORE, restored(1, damaged));
    assertTrue(!Files.exists(processes.data(1)));
    for (int id : processes.ids()) {
      assertEquals(0, restored(id, backup));
    }
    assertEquals(CANNOT_RESTORE, restored(1, backup));
    processes.ids().forEach(processes::start);
    processes.awaitSettled(processes.ids());

    Stores.holdAll(processes, before);
    Stores.areEqual(processes);
    assertEquals(made.get("keys"), String.valueOf(processes.status(3).keys()));
    givesNothingTwice(version, session);
    Stores.areEqual(processes);
    processes.process(3).terminate();
    processes.killAllAtOnce();
    holdsTheSameKeys(BackupRestore.read(backup).state(), made, processes.data(3));
  }

  /** A client of the lost store knows a version and a session of it. */
  private void givesNothingTwice(long version, long session) {
    processes.set(1, "f", "of the restored store");
    assertTrue(version("f") > version);
    assertTrue((Long) processes.synod(1, "SESSION", "OPEN") > session);
    processes.synod(1, "CAS", "f", String.valueOf(version), "stolen");
    assertEquals(Optional.of("of the restored store"), processes.get(3, "f"));
    try (Jedis jedis = processes.connect(1)) {
      jedis.del("f");
    }
  }

  private long version(String key) {
    return (Long) ((List<?>) processes.synod(2, "VERSION", key)).get(0);
  }

  /** Sessions come and go also where nobody writes, and so they are left out. */
  private static void holdsTheSameKeys(StateSummary state, Map<String, String> made, Path data) {
    assertEquals(made.get("digest"), String.format(Locale.ROOT, "%016x", state.wholeDigest()));
    DataDirectory.Owner owner = Processes.owner("synod", 3, Processes.THREE);
    try (DataDirectory directory = DataDirectory.open(data, owner)) {
      StateSummary later = directory.machine().summary();
      assertTrue(later.applied() > state.applied());
      assertEquals(state.digest(), later.digest());
    }
  }

  private Map<String, String> backUp(int id, Path to) {
    List<?> answer = (List<?>) processes.synod(id, "BACKUP", to.toString());
    Map<String, String> fields = new TreeMap<>();
    for (int i = 0; i < answer.size(); i += 2) {
      fields.put(text(answer.get(i)), text(answer.get(i + 1)));
    }
    return fields;
  }

  private static String text(Object bytes) {
    return new String((byte[]) bytes, UTF_8);
  }

  private int restored(int id, Path backup) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(backup.toString(), Integer.toString(id)));
    if (id > 1) {
      arguments.addAll(List.of("--cluster-id", firstClusterId()));
    }
    try (ReplicaProcess process =
        ReplicaProcess.restore(processes.conf(), id, processes.data(id), arguments)) {
      return process.exitCode();
    }
  }

  private String firstClusterId() throws IOException {
    String printed = Files.readString(processes.conf().resolveSibling("1.out"));
    return printed.replaceFirst("(?s).*\ncluster-id ([0-9a-f]{16}).*", "$1");
  }

  /** With one flipped bit. */
  private static Path damagedCopy(Path from, Path to) throws IOException {
    byte[] bytes = Files.readAllBytes(from);
    bytes[bytes.length / 2] ^= 1;
    return Files.write(to, bytes);
  }
}
