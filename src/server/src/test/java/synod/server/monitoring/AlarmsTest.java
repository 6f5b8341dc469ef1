package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Tools;

/** Each alarm for Prometheus fires when it should, and no other one does. */
class AlarmsTest {
  private static final Path ALARMS = Path.of("src/dist/chart/synod-alarms.yml");
  private static final Pattern NAME = Pattern.compile("\\bsynod_[a-z0-9_]+");

  /** A sample each 15 s, for half an hour. */
  private static final int SAMPLES = 120;

  private static final String ENDED = "1x4";

  private final List<String> tests = new ArrayList<>();

  /** Three healthy replicas, of which the first leads: values by series. */
  private static Map<String, String> healthy() {
    Map<String, String> series = new TreeMap<>();
    for (int id = 1; id <= 3; id++) {
      series.put(of("alive_timestamp_seconds", id), "100+15x" + SAMPLES);
      series.put(of("leading", id), constant(id == 1 ? 1 : 0));
      for (int peer = 1; peer <= 3; peer++) {
        if (peer != id) {
          series.put(reached(id, peer), constant(1));
        }
      }
      series.put(of("catching_up", id), constant(0));
      series.put(slowDisk(id), constant(0));
      series.put(of("diverged", id), constant(0));
      series.put(of("differing_replicas", id), constant(0));
      series.put(of("disk_free_bytes", id), constant(1000));
      series.put(of("disk_reserve_bytes", id), constant(64));
      series.put(of("data_memory_bytes", id), constant(79));
      series.put(of("data_memory_limit_bytes", id), constant(100));
      series.put(of("certificate_expiry_timestamp_seconds", id), constant(15 * 86_400));
      series.put(of("clock_wrong", id), constant(0));
      series.put(of("clock_rate_wrong", id), constant(0));
      series.put(of("restorable_age_seconds", id), constant(61));
      series.put(of("backup_failing", id), constant(0));
    }
    return series;
  }

  private static String constant(long value) {
    return value + "x" + SAMPLES;
  }

  private static String of(String metric, int id) {
    return String.format(
        Locale.ROOT, "synod_%s{cluster_name=\"a\\\\b\",replica_id=\"%d\"}", metric, id);
  }

  private static String reached(int id, int peer) {
    return of("peer_reached", id).replace("}", ",peer=\"" + peer + "\"}");
  }

  private static String slowDisk(int id) {
    return of("bottleneck", id).replace("}", ",kind=\"disk\"}");
  }

  /** {@code alarms}: the names of those that fire, with their number if it is not 1. */
  private void expect(String when, Map<String, String> change, String... alarms) {
    Map<String, String> series = healthy();
    series.putAll(change);
    StringBuilder test = new StringBuilder("- interval: 15s\n  name: " + when + "\n");
    test.append("  input_series:\n");
    series.forEach((name, values) ->
        test.append("  - series: '" + name + "'\n    values: '" + values + "'\n"));
    test.append("  promql_expr_test:\n  - eval_time: 25m\n");
    test.append("    expr: count by (alertname) (ALERTS{alertstate=\"firing\"})\n");
    test.append("    exp_samples:" + (alarms.length == 0 ? " []" : "") + "\n");
    for (String alarm : alarms) {
      String[] parts = alarm.split(" ", 2);
      test.append("    - labels: '{alertname=\"" + parts[0] + "\"}'\n");
      test.append("      value: " + (parts.length == 1 ? "1" : parts[1]) + "\n");
    }
    tests.add(test.toString());
  }

  /** Whether the alarm fires at this time, if the gauge has this value for 25 hours. */
  private void expectOfUpgrade(int gauge, String at, boolean fires) {
    tests.add(
        String.format(
            Locale.ROOT,
            """
            - interval: 30s
              input_series:
              - { series: '%s', values: '100+30x3000' }
              - { series: '%s', values: '%dx3000' }
              promql_expr_test:
              - eval_time: %s
                expr: count(ALERTS{alertname="SynodUpgradeUnfinished",alertstate="firing"})
                exp_samples: [%s]
            """,
            of("alive_timestamp_seconds", 1),
            of("upgrade_unfinished", 1),
            gauge,
            at,
            fires ? "{ labels: '{}', value: 1 }" : ""));
  }

  /** The series of a replica that has gone, with its machine or gracefully. */
  private static Map<String, String> gone(int... ids) {
    Map<String, String> change = new TreeMap<>();
    for (int id : ids) {
      healthy().keySet().stream()
          .filter(name -> name.contains("replica_id=\"" + id + "\""))
          .forEach(name -> change.put(name, ENDED));
      for (int other = 1; other <= 3; other++) {
        if (other != id) {
          change.putIfAbsent(reached(other, id), constant(0));
        }
      }
    }
    return change;
  }

  /** The replica was killed, and its file stays. */
  private static Map<String, String> killed(int... ids) {
    Map<String, String> change = new TreeMap<>();
    for (int id : ids) {
      change.put(of("alive_timestamp_seconds", id), "100+15x20 400+0x" + SAMPLES);
      for (int other = 1; other <= 3; other++) {
        if (!contains(ids, other)) {
          change.put(reached(other, id), constant(0));
        }
      }
    }
    return change;
  }

  /** Adds a healthy cluster of the same name, whose targets differ only in this label. */
  private static Map<String, String> besideANamesake(String label, Map<String, String> change) {
    Map<String, String> both = new TreeMap<>(change);
    healthy()
        .forEach(
            (name, values) -> both.put(name.replace("}", "," + label + "=\"other\"}"), values));
    return both;
  }

  private static boolean contains(int[] ids, int wanted) {
    for (int id : ids) {
      if (id == wanted) {
        return true;
      }
    }
    return false;
  }

  @Test
  @Tag("full")
  void eachFiresWhenItShould(@TempDir Path directory) throws Exception {
    Tools.need("promtool", "prometheus");
    expect("healthy", Map.of());
    expect(
        "another one leads", Map.of(of("leading", 1), "1x40 0x80", of("leading", 2), "0x41 1x80"));
    expect("two were killed", killed(1, 2), "SynodNoQuorum", "SynodReplicaDown 2");
    expect("all were killed", killed(1, 2, 3), "SynodNoQuorum");
    expect("all machines are gone", gone(1, 2, 3), "SynodNoQuorum");
    expect("one was killed", killed(3), "SynodReplicaDown");
    expect("one machine is gone", gone(3), "SynodReplicaDown");
    expect(
        "one is cut off",
        Map.of(
            reached(3, 1), constant(0),
            reached(3, 2), constant(0),
            reached(1, 3), constant(0),
            reached(2, 3), constant(0)),
        "SynodReplicaDown");
    Map<String, String> unwatched = gone(3);
    unwatched.putAll(Map.of(reached(1, 3), constant(1), reached(2, 3), constant(1)));
    expect("one has no metrics", unwatched, "SynodNoMetrics");
    expect("one has stopped", Map.of(of("diverged", 2), constant(1)), "SynodStatesDiffer");
    expect("two differ", Map.of(of("differing_replicas", 2), constant(1)), "SynodStatesDiffer");
    expect("one is behind", Map.of(of("catching_up", 2), constant(1)), "SynodReplicaBehind");
    expect("a disk is slow", Map.of(slowDisk(2), constant(1)), "SynodBottleneck");
    expect("a disk is slow for two minutes", Map.of(slowDisk(2), "0x93 1x8 0x20"));
    Map<String, String> slowUntilKilled = killed(3);
    slowUntilKilled.put(slowDisk(3), constant(1));
    expect("a slow one was killed", slowUntilKilled, "SynodReplicaDown");
    expect("a disk is full", Map.of(of("disk_free_bytes", 2), "90x120"), "SynodDiskAlmostFull");
    expect(
        "a full cache",
        Map.of(of("data_memory_bytes", 2), "100x120", of("cache_memory_bytes", 2), "21x120"));
    expect("much data", Map.of(of("data_memory_bytes", 2), "81x120"), "SynodMemoryAlmostFull");
    expect(
        "an old certificate",
        Map.of(of("certificate_expiry_timestamp_seconds", 1), constant(14 * 86_400)),
        "SynodCertificateExpires");
    expect("old backups", Map.of(of("restorable_age_seconds", 2), "0+15x120"), "SynodBackupsStale");
    String infinite = "Inf ".repeat(SAMPLES).strip();
    expect("no backups", Map.of(of("restorable_age_seconds", 2), infinite), "SynodBackupsStale");
    expect("no snapshots", Map.of(of("backup_failing", 2), constant(1)), "SynodBackupsStale");
    expect("a wrong clock", Map.of(of("clock_wrong", 3), constant(1)), "SynodClocksApart");
    expect("a fast clock", Map.of(of("clock_rate_wrong", 3), constant(1)), "SynodClockRatesApart");
    expectOfUpgrade(1, "23h", false);
    expectOfUpgrade(1, "25h", true);
    expectOfUpgrade(0, "25h", false);
    for (String label : List.of("job", "namespace", "app_kubernetes_io_name")) {
      expect(
          "two were killed, by " + label,
          besideANamesake(label, killed(1, 2)),
          "SynodNoQuorum",
          "SynodReplicaDown 2");
      expect("no metrics, by " + label, besideANamesake(label, unwatched), "SynodNoMetrics");
    }
    Path file = directory.resolve("tests.yml");
    Files.writeString(
        file,
        "rule_files: ['"
            + ALARMS.toAbsolutePath()
            + "']\nevaluation_interval: 1m\ntests:\n"
            + String.join("", tests));

    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", file.toString())
            .redirectErrorStream(true)
            .start();

    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, promtool.waitFor(), output);
  }

  @Test
  void allMetricsInThemExist() throws Exception {
    List<String> known = Metrics.ALL.stream().map(Metrics.Metric::name).toList();
    Matcher name = NAME.matcher(Files.readString(ALARMS));
    while (name.find()) {
      assertTrue(known.contains(name.group()), name.group());
    }
  }
}
