package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;

class CleanTest {
  @TempDir Path top = Path.of("");

  private void create(String... files) throws IOException {
    for (String file : files) {
      Files.createDirectories(top.resolve(file).resolveSibling("."));
      Files.createFile(top.resolve(file));
    }
  }

  private List<String> left() throws IOException {
    try (Stream<Path> files = Files.walk(top)) {
      return files
          .skip(1)
          .map(file -> top.relativize(file).toString().replace('\\', '/'))
          .sorted()
          .toList();
    }
  }

  @Test
  void deletesDataAndLogsAndLeavesOtherFiles() throws IOException {
    create("data/1/identity", "logs/replica-1.log", "pids/1.pid", "a-backup");

    new Clean(top).delete();

    assertEquals(List.of("a-backup"), left());
  }

  @Test
  void keepsAndNamesWhatOthersHavePutAmongThem() throws IOException {
    List<String> others =
        List.of("data/1/monday", "data/backups", "logs/syslog", "archives/2025.tar", "pids/sshd");
    create("data/1/identity", "data/1/log/1", "data/1/before-recovery.1/identity", "history/rome");
    create(others.toArray(String[]::new));

    List<Path> kept = new Clean(top).delete();

    assertEquals(others.stream().map(top::resolve).toList(), kept);
    assertTrue(left().containsAll(others) && left().contains("history/rome"));
    assertEquals(
        List.of("data/1/monday"),
        left().stream().filter(one -> one.startsWith("data/1/")).toList());
  }

  @Test
  void aScriptDeletesOnlyWhatStartHasMade() throws Exception {
    create("data/1/identity", "logs/replica-1.out");
    new Clean(top).requireConsent(Optional.empty());

    create("data/2/identity", "logs/replica-2.log");

    String said =
        assertThrows(Refused.class, () -> new Clean(top).requireConsent(Optional.empty()))
            .getMessage();
    assertTrue(String.valueOf(said).contains("all keys in " + top.resolve("data/2") + ","), said);
  }

  @Test
  void norWhatHasTakenItsPlace() throws IOException {
    create("data/1/identity", "logs/replica-1.out");

    new Clean(top).protect();

    assertThrows(Refused.class, () -> new Clean(top).requireConsent(Optional.empty()));
  }

  private Path noteOfLostReplica() throws IOException {
    create("logs/replica-1.out");
    return Files.writeString(
        top.resolve("1.cluster"),
        "replica 1 has the data of a cluster in " + top.resolve("data/1") + "\n");
  }

  private boolean forgets(Path note) throws IOException {
    new Clean(top).forgetDeleted("synod");
    return !Files.exists(note);
  }

  @Test
  void aTrialWhoseDataWereDeletedByHandIsForgotten() throws IOException {
    assertTrue(forgets(noteOfLostReplica()));
  }

  @Test
  void anEmptyMountPointIsNoDeletion() throws IOException {
    Files.createDirectory(top.resolve("data"));

    assertFalse(forgets(noteOfLostReplica()));
  }

  @Test
  void dataThatWereMovedAsideAreNotForgotten() throws IOException {
    ReplicaId one = new ReplicaId(1);
    var owner = new DataDirectory.Owner("synod", one, Members.of(List.of(one)));
    DataDirectory.open(top.resolve("data.old/1"), owner).close();

    assertFalse(forgets(noteOfLostReplica()));
  }

  @Test
  void dataThatStartHasNotMadeAreNotForgotten() throws IOException {
    Path note = noteOfLostReplica();
    new Clean(top).protect();

    assertFalse(forgets(note));
  }

  @Test
  void aPersonIsShownAllDataAndMaySayNo() throws Exception {
    create("data/1/identity", "logs/replica-1.out");
    List<String> asked = new ArrayList<>();

    new Clean(top).requireConsent(Optional.of(asked::add));

    assertEquals(List.of("delete all keys in " + top.resolve("data/1")), asked);
    assertThrows(Refused.class, () -> new Clean(top).requireConsent(Optional.of(no -> false)));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void keepsLinksAndTheFilesOfOthersWhereTheyLead() throws IOException {
    create("run/lock", "disk/1/identity", "disk/photos", "log/syslog");
    create("log/replica-1.log", "log/replica-1.out", "log/replica-1.2026-01-01.0.log");
    Files.createSymbolicLink(top.resolve("run/data"), top.resolve("disk"));
    Files.createSymbolicLink(top.resolve("run/logs"), top.resolve("log"));

    new Clean(top.resolve("run")).delete();

    assertEquals(
        List.of(
            "disk", "disk/photos", "log", "log/syslog", "run", "run/data", "run/lock", "run/logs"),
        left());
  }
}
