package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.Server;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings;

/** The metrics as the tools of Prometheus read them. */
final class MetricsFileTest extends ServerFixture {
  /** {@code promtool} knows the rules for names, units and types. */
  @Test
  @Tag("full")
  void prometheusFindsNothingWrong(@TempDir Path directory) throws Exception {
    Tools.need("promtool", "prometheus");
    Path file = directory.resolve("metrics");
    try (RawClient client = new RawClient(server)) {
      client.call("EVAL", "return {err = 'A\"\\\\ no'}", "0").reply();
      Files.writeString(file, client.call("SYNOD", "METRICS").reply());
    }

    Process check =
        new ProcessBuilder("promtool", "check", "metrics")
            .redirectInput(file.toFile())
            .redirectErrorStream(true)
            .start();

    assertEquals("", new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    assertEquals(0, check.waitFor());
  }

  @Test
  void aReplicaThatRunsHasAFileAndOneThatHasEndedHasNone(@TempDir Path directory) throws Exception {
    restartWith(directory);
    Path file = directory.resolve("synod-shop-1.prom");
    List<String> seen = new ArrayList<>();
    awaitUntil(
        "the file exists",
        () -> {
          seen.addAll(files(directory));
          return Files.exists(file);
        });

    String text = Files.readString(file);
    assertTrue(text.contains("\nsynod_keys{cluster_name=\"shop\",replica_id=\"1\"} 0\n"), text);
    assertTrue(text.endsWith("\n"), text);
    seen.removeIf(name -> !name.endsWith(".prom") || name.equals("synod-shop-1.prom"));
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

  private void restartWith(Path directory) {
    server.close();
    ServerSettings usual = ExampleSettings.of(limits());
    var shop =
        new ServerSettings(
            "shop",
            usual.host(),
            usual.port(),
            usual.limits(),
            new ServerSettings.Monitoring(Duration.ofSeconds(9), false, Optional.of(directory)),
            usual.access(),
            usual.keepAlive(),
            usual.discovery(),
            usual.databases(),
            usual.orphans());
    server = Server.open(shop, loop, replica);
  }

  private static List<String> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.map(file -> String.valueOf(file.getFileName())).toList();
    }
  }
}
