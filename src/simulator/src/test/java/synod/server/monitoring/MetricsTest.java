package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import synod.diagnostics.BackupState;
import synod.diagnostics.RoleName;
import synod.diagnostics.Upkeep;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerStats;
import synod.tools.sim.script.WorldSettings;
import synod.transport.Clock;

/** {@code SYNOD METRICS}, and the file with the same text. */
final class MetricsTest extends SimulatedFixture {
  private static final Path PAGE = Path.of("docs/reference/info.md");
  private static final String LABELS = "{cluster_name=\"synod\",replica_id=\"2\"";

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  private String metrics(TestClient client) {
    return client.call("SYNOD", "METRICS").reply();
  }

  @Test
  void answersWhatClientsAndDisksDid() {
    Optional<Instant> certificateEnds = Optional.of(Instant.ofEpochSecond(2_000));
    tap.report(
        new Upkeep(
            OptionalLong.of(1 << 30),
            0,
            Optional.empty(),
            Optional.empty(),
            certificateEnds,
            List.of()));
    replica.flightRecorder().synced(RoleName.ACCEPTOR, 3_000_000);
    TestClient client = connect();
    for (String line : List.of("SET a 1", "SET a 2", "GET a", "GET", "INCR a b", "HGET a b")) {
      client.call(line.split(" ", -1)).reply();
    }

    List<String> lines = metrics(client).lines().toList();

    for (String sample :
        List.of(
            "synod_leading" + LABELS + "} 0",
            "synod_leader" + LABELS + "} 1",
            "synod_peer_reached" + LABELS + ",peer=\"1\"} 1",
            "synod_keys" + LABELS + "} 1",
            "synod_commands_total" + LABELS + ",kind=\"write\",outcome=\"done\"} 2",
            "synod_commands_total" + LABELS + ",kind=\"write\",outcome=\"refused\"} 1",
            "synod_commands_total" + LABELS + ",kind=\"read\",outcome=\"failed\"} 1",
            "synod_command_duration_seconds_count" + LABELS + ",kind=\"write\"} 2",
            "synod_command_duration_seconds_bucket" + LABELS + ",kind=\"write\",le=\"+Inf\"} 2",
            "synod_errors_total" + LABELS + ",code=\"WRONGTYPE\"} 1",
            "synod_disk_free_bytes" + LABELS + "} 1073741824",
            "synod_certificate_expiry_timestamp_seconds" + LABELS + "} 2000")) {
      assertTrue(lines.contains(sample), () -> sample + " is missing in " + lines);
    }
  }

  @Test
  void metricsInfoAndStatusTellTheNewestRestorablePoint() {
    String age = "\nsynod_restorable_age_seconds" + LABELS + "} ";
    TestClient client = connect();
    assertFalse(metrics(client).contains(age));

    tap.report(new BackupState("/b", 0, Optional.empty(), Optional.of("full")));
    assertTrue(metrics(client).contains(age + "+Inf\n"));
    assertTrue(metrics(client).contains("synod_backup_failing" + LABELS + "} 1\n"));
    assertTrue(client.call("INFO").reply().contains("backup:full\r\nrestorable_slot:\r\n"));

    Instant then = machine.process().orElseThrow().loop().timeOfDay().minusSeconds(7_000);
    tap.report(new BackupState("/b", 42, Optional.of(then), Optional.empty()));
    assertTrue(metrics(client).contains(age + "7"));
    assertTrue(client.call("INFO").reply().contains("backup:right\r\nrestorable_slot:42\r\n"));
    assertTrue(client.call("SYNOD", "STATUS").reply().contains(then.toString()));
  }

  /** Scripts choose the codes of their errors. */
  @Test
  void textOfUsersStaysText() {
    try (TestClient client = connect()) {
      client.call("EVAL", "return {err = 'A\"}\\\\n#:1 no'}", "0").reply();

      String label = "synod_errors_total" + LABELS + ",code=\"A\\\"}\\\\n#:1\"} 1";
      assertTrue(metrics(client).lines().toList().contains(label), () -> label);
      String info = client.call("INFO", "errorstats").reply();
      assertTrue(info.contains("\r\nerrorstat_A\"}\\n__1:count=1\r\n"), info);
    }
    assertEquals(
        "# HELP m a\\\\b\\nc\n# TYPE m gauge\nm{x=\"\\\"\\\\\\n\",y=\"ü\"} 0.5\n",
        new MetricsText(List.of("x", "\"\\\n"))
            .metric("m", MetricsText.Type.GAUGE, "a\\b\nc", to -> to.sample(0.5, "y", "ü"))
            .toString());
  }

  @Test
  void aScriptCannotInventAnyNumberOfCodes() {
    ServerStats stats = new ServerStats(Clock.MACHINE);

    for (int i = 0; i < 1000; i++) {
      stats.recordError("CODE" + i + " text");
    }
    stats.recordError("x".repeat(100) + " text");
    stats.recordError("CODE7 text");

    assertEquals(130, stats.errors().size());
    assertEquals(1, stats.errors().get("ERR"));
    assertEquals(872, stats.errors().get("ERRORSTATS_OVERFLOW"));
    assertEquals(2, stats.errors().get("CODE7"));
  }

  @Test
  void thePageListsAllMetrics() throws IOException {
    String table =
        Metrics.ALL.stream()
            .map(metric ->
                String.format(
                    Locale.ROOT,
                    "| `%s` | %s | %s |\n",
                    metric.name(),
                    metric.type().name().toLowerCase(Locale.ROOT),
                    metric.help()))
            .collect(Collectors.joining());

    assertTrue(
        Files.readString(PAGE).contains(table), "docs/reference/info.md should have\n" + table);
  }

  @Test
  void aSyncCountsInItsBucketAndInTheSum() {
    String name = "synod_disk_sync_duration_seconds_";
    double before = sample(name + "sum" + LABELS + "} ");

    replica.flightRecorder().synced(RoleName.ACCEPTOR, 3_000_000);

    double faster = sample(name + "bucket" + LABELS + ",le=\"0.002048\"} ");
    assertEquals(faster + 1, sample(name + "bucket" + LABELS + ",le=\"0.004096\"} "));
    assertEquals(before + 0.003, sample(name + "sum" + LABELS + "} "), 0.0005);
  }

  private double sample(String head) {
    String line =
        ask("SYNOD", "METRICS").lines().filter(one -> one.startsWith(head)).findAny().orElseThrow();
    return Double.parseDouble(line.substring(head.length()));
  }
}
