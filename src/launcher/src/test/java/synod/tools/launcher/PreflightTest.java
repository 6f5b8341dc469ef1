package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.storage.DataDirectory;
import synod.tools.certificates.Certificates;

@Tag("full")
class PreflightTest {
  private static final String REPLICAS =
      """
      replicas = [
        { id = 1, host = 127.0.0.1, artery-port = 2551, link-port = 2561, client-port = 7001 }
        { id = 2, host = 127.0.0.1, artery-port = 2552, link-port = 2562, client-port = 7002 }
      ]
      """;

  private final Map<String, String> variables = new HashMap<>();

  @TempDir Path home = Path.of("");

  private Preflight preflight(String settings) throws Refused, IOException {
    Path file = Files.writeString(home.resolve("synod.conf"), settings);
    Path jar = home.resolve("synod.jar");
    variables.put(Settings.RUN, home.toString());
    Installation installation = new Installation(jar, home, jar, file, file, home, variables);
    return new Preflight(installation, installation.settingsToStart());
  }

  /** Returns the ids of the replicas that were checked. */
  private List<Integer> check(String settings) throws Refused, IOException {
    Preflight preflight = preflight(settings);
    List<Settings.Member> members = preflight.ofThisMachine();
    preflight.require(members);
    return members.stream().map(member -> member.id().number()).toList();
  }

  private void assertRefused(String settings, String cause) {
    String message = assertThrows(Exception.class, () -> check(settings)).getMessage();
    assertTrue(message.contains(cause), message);
  }

  private DataDirectory open(int id) throws Refused, IOException {
    Settings settings = preflight(REPLICAS).settings();
    ReplicaId replica = new ReplicaId(id);
    return DataDirectory.open(
        settings.dataOf(replica),
        new DataDirectory.Owner(settings.cluster(), replica, settings.members()));
  }

  @Test
  void itChecksTheReplicasWithDataHereEvenWhileTheyRun() throws Exception {
    assertEquals(List.of(1, 2), check(REPLICAS));
    assertFalse(Files.exists(home.resolve("data")));

    try (DataDirectory _ = open(2)) {
      assertEquals(List.of(2), check(REPLICAS));
      assertRefused(REPLICAS + "cluster = other", "belongs to the cluster synod");

      variables.put(Settings.DATA, home.resolve("data/2").toString());
      assertEquals(List.of(2), check(REPLICAS));
    }
  }

  @Test
  void aReplicaNeedsItsOwnCertificateForItsHost() throws Exception {
    Certificates.in(home.resolve("certificates"), 1);
    String encrypted = REPLICAS + "tls.certificates = certificates";
    assertRefused(encrypted, "replica-2.pem");

    open(1).close();

    assertEquals(List.of(1), check(encrypted));
    assertRefused(encrypted.replace("127.0.0.1", "127.0.0.2"), "refused by the other replicas");
  }

  @Test
  void theMemoryMustHoldAReplicaAndItsSnapshot() throws Exception {
    variables.put("SYNOD_JAVA_OPTS", "-XX:MaxRAM=200m");
    assertRefused(REPLICAS, "needs at least 256 MiB");

    open(1).close();
    Path snapshots = Files.createDirectories(home.resolve("data/1/snapshots"));
    try (var file = new RandomAccessFile(snapshots.resolve("9-" + "0".repeat(16)).toFile(), "rw")) {
      file.setLength(120 << 20);
    }

    variables.put("SYNOD_JAVA_OPTS", "-Xmx128m");
    assertRefused(REPLICAS, "120 MiB does not fit into the heap of 128 MiB");
    variables.put("SYNOD_JAVA_OPTS", "-Xmx512m");
    assertEquals(List.of(1), check(REPLICAS));
  }

  @Test
  void javaJudgesItsOptionsButStartsNoAgentAndWritesNoLog() throws Exception {
    variables.put("SYNOD_JAVA_OPTS", "-XX:+UseConcMarkSweepGC");
    assertRefused(REPLICAS, "Unrecognized VM option 'UseConcMarkSweepGC'");

    Path log = home.resolve("gc.log");
    variables.put("SYNOD_JAVA_OPTS", "-Xmx256m -javaagent:missing.jar -Xlog:gc:file=" + log);
    assertEquals(List.of(1, 2), check(REPLICAS));
    assertFalse(Files.exists(log));
  }
}
