package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.diagnostics.BackupState;
import synod.diagnostics.RoleName;
import synod.fixtures.Tools;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.Server;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings;
import synod.server.call.ServerStats;
import synod.transport.Clock;

/** {@code SYNOD METRICS}, and the file with the same text. */
final class MetricsTest extends ServerFixture {
  private static final Path PAGE = Path.of("docs/operate/monitoring.md");
  private static final String LABELS = "{cluster_name=\"synod\",replica_id=\"2\"";

  private String metrics(RawClient client) throws IOException {
    return client.call("SYNOD", "METRICS").reply();
  }

  @Test
  void answersWhatClientsAndDisksDid() throws IOException {
    replica.flightRecorder().synced(RoleName.ACCEPTOR, 3_000_000);
    try (RawClient client = new RawClient(server)) {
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
              "synod_disk_sync_duration_seconds_bucket" + LABELS + ",le=\"0.002048\"} 0",
              "synod_disk_sync_duration_seconds_bucket" + LABELS + ",le=\"0.004096\"} 1",
              "synod_disk_sync_duration_seconds_sum" + LABELS + "} 0.003",
              "synod_disk_free_bytes" + LABELS + "} 1073741824",
              "synod_certificate_expiry_timestamp_seconds" + LABELS + "} 2000")) {
        assertTrue(lines.contains(sample), () -> sample + " is missing in " + lines);
      }
    }
  }

  @Test
  void metricsInfoAndStatusTellTheNewestRestorablePoint() throws IOException {
    String age = "\nsynod_restorable_age_seconds" + LABELS + "} ";
    try (RawClient client = new RawClient(server)) {
      assertFalse(metrics(client).contains(age));

      replica.setBackupState(new BackupState("/b", 0, Optional.empty(), Optional.of("full")));
      assertTrue(metrics(client).contains(age + "+Inf\n"));
      assertTrue(metrics(client).contains("synod_backup_failing" + LABELS + "} 1\n"));
      assertTrue(client.call("INFO").reply().contains("backup:full\r\nrestorable_slot:\r\n"));

      Instant then = Instant.now().minusSeconds(7_000);
      replica.setBackupState(new BackupState("/b", 42, Optional.of(then), Optional.empty()));
      assertTrue(metrics(client).contains(age + "7"));
      assertTrue(client.call("INFO").reply().contains("backup:right\r\nrestorable_slot:42\r\n"));
      assertTrue(client.call("SYNOD", "STATUS").reply().contains(then.toString()));
    }
  }

  /** Scripts choose the codes of their errors. */
  @Test
  void textOfUsersStaysText() throws IOException {
    try (RawClient client = new RawClient(server)) {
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

    assertEquals(129, stats.errors().size());
    assertEquals(873, stats.errors().get("ERRORSTATS_OVERFLOW"));
    assertEquals(2, stats.errors().get("CODE7"));
  }

  @Test
  void thePageListsAllMetrics() throws IOException {
    String table =
        Metrics.ALL.stream()
            .map(
                metric ->
                    String.format(
                        Locale.ROOT,
                        "| `%s` | %s | %s |\n",
                        metric.name(),
                        metric.type().name().toLowerCase(Locale.ROOT),
                        metric.help()))
            .collect(Collectors.joining());

    assertTrue(
        Files.readString(PAGE).contains(table), "docs/operate/monitoring.md should have\n" + table);
  }

  /** {@code promtool} knows the rules for names, units and types. */
  @Test
  void prometheusFindsNothingWrong(@TempDir Path directory) throws Exception {
    Tools.need("promtool", "prometheus");
    Path file = directory.resolve("metrics");
    try (RawClient client = new RawClient(server)) {
      client.call("EVAL", "return {err = 'A\"\\\\ no'}", "0").reply();
      Files.writeString(file, metrics(client));
    }

    Process check =
        new ProcessBuilder("promtool", "check", "metrics")
            .redirectInput(file.toFile())
            .redirectErrorStream(true)
            .start();

    assertEquals("", new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    assertEquals(0, check.waitFor());
  }

  // ---------------------------------------------------------------- the file

  private void restartWith(Path directory) {
    server.close();
    var monitoring =
        new ServerSettings.Monitoring(
            Duration.ofSeconds(9),
            false,
            new ServerSettings.MetricsTarget("shop", Optional.of(directory)));
    server = Server.open(ExampleSettings.of(limits(), monitoring), loop, replica);
  }

  private static List<String> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.map(file -> String.valueOf(file.getFileName())).toList();
    }
  }

  @Test
  void aReplicaThatRunsHasAFileAndOneThatHasEndedHasNone(@TempDir Path directory) throws Exception {
    restartWith(directory);
    Path file = directory.resolve("synod-shop-2.prom");
    List<String> seen = new ArrayList<>();
    awaitUntil(
        "the file exists",
        () -> {
          seen.addAll(files(directory));
          return Files.exists(file);
        });

    String text = Files.readString(file);
    assertTrue(text.contains("\nsynod_keys{cluster_name=\"shop\",replica_id=\"2\"} 0\n"), text);
    assertTrue(text.endsWith("\n"), text);
    seen.removeIf(name -> !name.endsWith(".prom") || name.equals("synod-shop-2.prom"));
    assertEquals(List.of(), seen, "drafts that the node exporter would read");

    server.close();

    assertEquals(List.of(), files(directory));
  }

  @Test
  void aReplicaServesWithoutTheDirectory(@TempDir Path directory) throws IOException {
    restartWith(directory.resolve("missing"));

    try (RawClient client = new RawClient(server)) {
      assertEquals("+OK", client.call("SET", "a", "1").reply());
    }
  }
}
