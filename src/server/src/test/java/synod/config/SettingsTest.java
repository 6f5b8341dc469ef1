package synod.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

final class SettingsTest {
  private static final Path SHIPPED = Path.of("conf", "synod.conf");
  private static final String THREE =
      """
      insecure = true, replicas = [
        { id = 1, host = a, artery-port = 1, link-port = 3, client-port = 2 }
        { id = 2, host = b, artery-port = 1, link-port = 3, client-port = 2, priority = 7 }
        { id = 3, host = c, artery-port = 1, link-port = 3, client-port = 2 }
      ]
      """;

  @Test
  void theShippedFileIsValid() throws BadSettings {
    Settings settings = Settings.load(SHIPPED, Map.of());

    assertEquals(5, settings.replicas().size());
    assertEquals(7003, settings.member(new ReplicaId(3)).orElseThrow().clientPort());
    assertEquals(Optional.empty(), settings.member(new ReplicaId(6)));
    assertEquals(new Quorums(3, 3), settings.quorums());
  }

  @Test
  void theShippedFileStatesTheDefaults() throws BadSettings {
    Settings shipped = Settings.load(SHIPPED, Map.of());
    String text = shipped.describe();

    String replicas =
        shipped.replicas().stream()
            .map(m ->
                String.format(
                    Locale.ROOT,
                    "{ id = %s, host = %s, artery-port = %d, link-port = %d, client-port = %d }",
                    m.id(),
                    m.host(),
                    m.arteryPort(),
                    m.linkPort(),
                    m.clientPort()))
            .toList()
            .toString();
    assertEquals(text, Settings.parse("replicas = " + replicas, Map.of()).describe());
  }

  @ParameterizedTest
  @CsvSource({
    "reads.lease = 300 ms, reads.lease, liveness.suspect",
    "door.max-key = 1 KiB, door.max-key, clients.max-key",
    "door.requirepass = s3cret, door.requirepass, clients.requirepass"
  })
  void aFormerNameIsRefusedAsUnknown(String line, String key, String suggested) {
    String refusal =
        assertThrows(BadSettings.class, () -> Settings.parse(THREE + line, Map.of())).getMessage();

    assertTrue(refusal.contains(key + " is no key; allowed: one of "), refusal);
    assertTrue(refusal.contains(suggested), refusal);
    assertFalse(refusal.contains("s3cret"), refusal);
  }

  @Test
  void theShippedFileNamesEveryKey() throws BadSettings, IOException {
    String text = Files.readString(SHIPPED);

    for (String key : Settings.load(SHIPPED, Map.of()).effective().keySet()) {
      String last = key.substring(key.lastIndexOf('.') + 1);
      assertTrue(text.contains(last), key);
    }
  }

  @Test
  void describesEveryKeyWithItsUnit() throws BadSettings {
    List<String> lines = Settings.load(SHIPPED, Map.of()).describe().lines().toList();

    assertTrue(lines.contains("liveness.heartbeat = 5000 ms"), lines::toString);
    assertTrue(lines.contains("gateway.command-timeout = 10 s"), lines::toString);
    assertTrue(lines.contains("proposer.max-batch = 64 KiB"), lines::toString);
    assertTrue(lines.contains("replicas[4].client-port = 7005"), lines::toString);
  }

  @Test
  void missingKeysHaveDefaults() throws BadSettings {
    Settings settings =
        Settings.parse(THREE + "liveness.suspect = 1 second, clients.max-value = 2 MiB", Map.of());

    assertEquals(Duration.ofSeconds(1), settings.liveness().suspect());
    assertEquals(2 << 20, settings.server().maxValue());
    assertEquals(new Quorums(2, 2), settings.quorums());
    assertEquals(7, settings.replicas().get(1).priority());
  }

  @Test
  void aClusterMayHaveOneReplica() throws BadSettings {
    String one =
        "replicas = [{ id = 9, host = localhost, artery-port = 1, link-port = 3, client-port = 2}]";

    assertEquals(new Quorums(1, 1), Settings.parse(one, Map.of()).quorums());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cluster = 'a b'             | cluster = \"a b\"; allowed: letters, digits, - and _",
        "cluster = null              | cluster = null; allowed",
        "liveness.tick = 25          | liveness.tick = 25; allowed: a time from 1 ms to 1 s",
        "liveness.tick = 5 parsecs   | liveness.tick = \"5 parsecs\"; allowed: a time",
        "liveness.tick = [1 ms]      | liveness.tick = [\"1 ms\"]; allowed: a time",
        "liveness.heartbeat = 1 ms   | liveness.heartbeat = \"1 ms\"; allowed: a time from 5 ms",
        "ring { hop = 1 ms }         | ring.hop is no key; allowed: one of ring.hop-timeout,"
            + " ring.ping",
        "link.hop = 1 ms             | link.hop is no key; allowed: one of cluster, listen.host",
        "client.max-key = 1 KiB      | client.max-key is no key; allowed: one of clients.max-key",
        "max-key = 1 KiB             | max-key is no key; allowed: one of clients.max-key",
        "liveness = 3                | liveness is no key",
        "liveness.tack = 1 ms        | liveness.tack is no key; allowed: one of",
        "proposer.window = 0         | proposer.window = 0; allowed: a whole number from 1 to 128",
        "proposer.window = 1.5       | proposer.window = 1.5; allowed",
        "proposer.max-batch = 65536  | proposer.max-batch = 65536; allowed: a size from 1 KiB",
        "clients.max-key = 1 TiB        | clients.max-key = \"1 TiB\"; allowed: a size from 1 B to 64"
            + " KiB",
        "store.sync = maybe          | store.sync = \"maybe\"; allowed: true or false",
        "quorums.phase1 = 4          | quorums.phase1 = 4; allowed: a whole number from 1 to 3",
        "quorums.phase1 = 1          | quorums.phase1 = 1 with quorums.phase2 = 2; allowed:"
            + " together more",
        "liveness.suspect = 749 ms   | liveness.suspect = 749 ms with liveness.keep-alive = 250 ms",
        "liveness.heartbeat = 49 ms  | liveness.tick = 50 ms with liveness.heartbeat = 49 ms",
        "liveness.keep-alive = 49 ms | liveness.tick = 50 ms with liveness.keep-alive = 49 ms",
        "liveness.leader-timeout = 999 ms | no less than suspect",
        "liveness.leader-timeout = 1000 ms, proposer.retransmit = 501 ms | at least twice"
            + " retransmit",
        "ring.ping-interval = 501 ms | ring.ping-interval = 501 ms with liveness.suspect = 1000 ms",
        "ring.hop-timeout = 1001 ms  | ring.hop-timeout = 1001 ms with liveness.suspect = 1000 ms",
        "gateway.retry = 11 s        | gateway.retry = 11 s with gateway.command-timeout = 10 s",
        "clients.max-in-flight = 1 MiB | clients.max-in-flight = 1 MiB with clients.max-value",
        "gateway.max-pending = 1 MiB | gateway.max-pending = 1 MiB with clients.max-value = 16 MiB",
        "proposer.max-waiting = 64 KiB | proposer.max-waiting = 64 KiB with clients.max-value",
        "proposer.max-batch = 9 MiB, links.max-message = 8 MiB | links.max-message = 8 MiB with proposer.max-batch = 9 MiB",
        "links.max-message = 3 MiB   | links.max-message = 3 MiB with clients.max-in-flight = 4 MiB",
        "proposer.patience = 301 ms  | proposer.patience = 301 ms with proposer.retransmit = 300"
            + " ms",
      })
  void refusesAndSaysWhatIsAllowed(String line, String message) {
    BadSettings bad =
        assertThrows(
            BadSettings.class, () -> Settings.parse(THREE + line.replace('\'', '"'), Map.of()));

    assertTrue(String.valueOf(bad.getMessage()).contains(message), bad::getMessage);
    assertEquals(1, bad.getMessage().lines().count(), bad::getMessage);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[]                                  | replicas = []; allowed: a list of at least one",
        "7                                   | replicas = 7; allowed: a list of at least one",
        "[7]                                 | replicas[0] = 7; allowed: { id, host,",
        "[{ id = 1, host = a, artery-port = 1, link-port = 3 }]  | replicas[0].client-port is"
            + " missing; allowed: a whole",
        "[{ id = 0, host = a, artery-port = 1, link-port = 3, client-port = 2 }] | replicas[0].id ="
            + " 0; allowed",
        "[{ id = 1, host = a, artery-port = 1, link-port = 3, client-port = 65536 }] |"
            + " replicas[0].client-port = 65536",
        "[{ id = 1, host = a, artery-port = 1, link-port = 3, client-port = 1 }] |"
            + " replicas[0].client-port = 1 is taken",
        "[{ id = 1, host = 'a b', artery-port = 1, link-port = 3, client-port = 2 }] |"
            + " replicas[0].host = \"a b\"",
        "[{ id = 1, hots = a, host = a, artery-port = 1, link-port = 3, client-port = 2 }] |"
            + " replicas[0].hots is no key",
        "[${one}, ${one}]                    | replicas[1].id = 1 is taken; allowed: an id",
      })
  void refusesReplicasThatCannotBe(String replicas, String message) {
    String one =
        "one = { id = 1, host = localhost, artery-port = 1, link-port = 3, client-port = 2 }\n";
    String text = one + "replicas = " + replicas.replace('\'', '"');

    BadSettings bad = assertThrows(BadSettings.class, () -> Settings.parse(text, Map.of()));

    assertTrue(String.valueOf(bad.getMessage()).contains(message), bad::getMessage);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node_1      | allowed: a host name without underscores",
        "0.0.0.0     | allowed: a name or an address that the other replicas connect to",
        "::          | allowed: a name or an address that the other replicas connect to",
        "fe80::1%lo  | allowed: an address without a zone",
        "1:2         | allowed: a host name (letters, digits, - and .) or an address",
        "a..b        | allowed: a host name (letters, digits, - and .) or an address",
        "10.0.0.256  | allowed: a host name (letters, digits, - and .) or an address",
        "a/b         | allowed: a host name (letters, digits, - and .) or an address",
      })
  void refusesHostsThatNoOtherReplicaCouldReach(String host, String allowed) {
    BadSettings bad = assertThrows(BadSettings.class, () -> withHost(host));

    assertEquals(1, bad.getMessage().lines().count(), bad::getMessage);
    assertTrue(bad.getMessage().contains("replicas[0].host = \"" + host), bad::getMessage);
    assertTrue(bad.getMessage().contains(allowed), bad::getMessage);
  }

  @ParameterizedTest
  @CsvSource({
    "::1, ::1",
    "[::1], ::1",
    "FD00::A, fd00::a",
    "Node-1.Example.com, node-1.example.com",
    "node., node.",
    "192.168.1.7, 192.168.1.7"
  })
  void aHostHasOneForm(String written, String host) throws BadSettings {
    assertEquals(host, withHost(written).replicas().get(0).host());
  }

  /** Everybody who reaches the ports could read and change everything. */
  @Test
  void otherMachinesNeedCertificatesOrAPlainWord() throws BadSettings {
    String open = THREE.replace("insecure = true", "insecure = false");

    BadSettings bad = assertThrows(BadSettings.class, () -> Settings.parse(open, Map.of()));
    assertTrue(bad.getMessage().contains("replicas[0].host = a without tls"), bad::getMessage);

    Settings encrypted = Settings.parse(open + "tls.certificates = /etc/synod", Map.of());
    assertEquals(Settings.ClientTls.ON, encrypted.security().clients());
  }

  private static Settings withHost(String host) throws BadSettings {
    return Settings.parse(
        String.format(
                Locale.ROOT,
                "insecure = true, replicas = [{ id = 1, host = \"%s\", artery-port = 1, link-port = 3,",
                host)
            + " client-port = 2 }]",
        Map.of());
  }

  @Test
  void reportsAllProblemsWithFileAndLine(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("my.conf");
    Files.writeString(file, "cluster = ''\nliveness {\n  tick = 3\n}\n");

    BadSettings bad = assertThrows(BadSettings.class, () -> Settings.load(file, Map.of()));

    List<String> lines = bad.getMessage().lines().toList();
    assertEquals(3, lines.size(), bad::getMessage);
    assertTrue(lines.get(0).startsWith(file + ":1: cluster = "), bad::getMessage);
    assertTrue(lines.get(1).startsWith(file + ": replicas is missing"), bad::getMessage);
    assertTrue(lines.get(2).startsWith(file + ":3: liveness.tick = 3"), bad::getMessage);
  }

  @ParameterizedTest
  @CsvSource({"1, 7002", "60000, 67001"})
  void refusesASentinelPortThatIsTakenOrTooHigh(int offset, int port) {
    String file =
        "replicas = [{ id = 1, host = 127.0.0.1, artery-port = 2551, link-port = 7002,"
            + " client-port = 7001 }], discovery.sentinel-port-offset = "
            + offset;

    BadSettings bad = assertThrows(BadSettings.class, () -> Settings.parse(file, Map.of()));

    assertTrue(bad.getMessage().contains("gives replica 1 the port " + port), bad::getMessage);
  }

  @Test
  void namesAFileThatIsMissingOrMalformed(@TempDir Path directory) throws IOException {
    Path missing = directory.resolve("missing.conf");
    Path broken = Files.writeString(directory.resolve("broken.conf"), "replicas = [");

    for (Path file : List.of(missing, broken)) {
      BadSettings bad = assertThrows(BadSettings.class, () -> Settings.load(file, Map.of()));
      assertTrue(bad.getMessage().contains(file.toString()), bad::getMessage);
    }
  }

  @Test
  void theEnvironmentSelectsAnotherFile(@TempDir Path directory) throws Exception {
    Path other = Files.writeString(directory.resolve("other.conf"), "cluster = other\n" + THREE);

    assertEquals("other", Settings.load(SHIPPED, Map.of("SYNOD_CONF", other.toString())).cluster());
  }

  @Test
  void theEnvironmentOrTheFileSetsTheDataDirectory(@TempDir Path directory) throws Exception {
    ReplicaId two = new ReplicaId(2);
    Path file = Files.writeString(directory.resolve("s.conf"), THREE + "store.data = here");

    assertEquals(Path.of("run/data/2"), Settings.parse(THREE, Map.of()).dataOf(two));
    assertEquals(
        Path.of("/r/data/2"), Settings.parse(THREE, Map.of("SYNOD_RUN", "/r")).dataOf(two));
    assertEquals(directory.resolve("here/2"), Settings.load(file, Map.of()).dataOf(two));
    assertEquals(Path.of("/mine"), Settings.load(file, Map.of("SYNOD_DATA", "/mine")).dataOf(two));
  }
}
