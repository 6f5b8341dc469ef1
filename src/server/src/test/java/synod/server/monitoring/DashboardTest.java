package synod.server.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;

/** The queries of the dashboard for Grafana. */
final class DashboardTest {
  private static final Path DASHBOARD = Path.of("src/dist/monitoring/synod-dashboard.json");
  private static final Pattern NAME = Pattern.compile("\\bsynod_\\w+");
  private static final String OF_ONE_CLUSTER =
      "{cluster_name=\"$cluster\",job=\"$job\",namespace=\"$namespace\""
          + ",app_kubernetes_io_name=\"$release\"";

  private final ObjectMapper json = new ObjectMapper();

  private List<String> queries() throws IOException {
    List<String> queries = json.readTree(DASHBOARD.toFile()).findValuesAsText("expr");
    assertFalse(queries.isEmpty());
    return queries;
  }

  @Test
  void eachNamesMetricsThatExistAndKeepsToOneCluster() throws IOException {
    List<String> known =
        Metrics.ALL.stream()
            .map(one -> one.name() + (one.type() == MetricsText.Type.HISTOGRAM ? "_bucket" : ""))
            .toList();
    for (String query : queries()) {
      List<MatchResult> names = NAME.matcher(query).results().toList();
      assertFalse(names.isEmpty(), query);
      for (MatchResult name : names) {
        assertTrue(known.contains(name.group()), name.group());
        assertTrue(query.startsWith(OF_ONE_CLUSTER, name.end()), query);
      }
    }
  }

  @Test
  @Tag("full")
  void prometheusParsesEach(@TempDir Path directory) throws Exception {
    Tools.need("promtool", "prometheus");
    List<Map<String, String>> rules =
        queries().stream()
            .map(
                query -> Map.of("record", "panel", "expr", query.replace("$__rate_interval", "1m")))
            .toList();
    Path file = directory.resolve("rules.json");
    json.writeValue(
        file.toFile(), Map.of("groups", List.of(Map.of("name", "all", "rules", rules))));

    Process promtool =
        new ProcessBuilder("promtool", "check", "rules", "--lint=none", file.toString())
            .redirectErrorStream(true)
            .start();

    String output = new String(promtool.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, promtool.waitFor(), output);
  }
}
