package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.diagnostics.RoleName;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.CommandStats;
import synod.server.call.ServerSettings;

/** INFO, SLOWLOG, LATENCY, MONITOR and CLIENT. */
final class MonitoringTest extends SimulatedFixture {

  private void restartWith(ServerSettings.Monitoring monitoring) {
    restartServer(ExampleSettings.of(limits(), monitoring));
  }

  @Test
  void infoCountsCallsErrorsAndHits() {
    TestClient client = connect();
    for (String line : List.of("SET a 1", "GET a", "GET b", "GET", "INCR a", "FLY", "CLIENT ID")) {
      client.call(line.split(" ", -1)).reply();
    }

    String all = client.call("INFO", "all").reply();
    List.of(
            "\r\nkeyspace_hits:1\r\nkeyspace_misses:1\r\n",
            "\r\nloading:0\r\n",
            "\r\nblocked_clients:0\r\n",
            "\r\ncmdstat_client|id:calls=1,",
            "\r\nerrorstat_ERR:count=2\r\n",
            "\r\nlatency_percentiles_usec_get:p50=")
        .forEach(part -> assertTrue(all.contains(part), all));
    String figures = "(?s).*\r\ncmdstat_get:calls=2,usec=\\d+,usec_per_call=[0-9.]+,";
    assertTrue(all.matches(figures + "rejected_calls=1,failed_calls=0\r\n.*"), all);
    assertTrue(!client.call("INFO").reply().contains("cmdstat_"));
  }

  /** All fields that redis_exporter turns into metrics and that a replica has. */
  @Test
  void infoHasTheFieldsThatExportersUse() {
    TestClient client = connect();
    client.call("SET", "a", "1").reply();
    client.call("FLY").reply();

    String all = "\r\n" + client.call("INFO", "ALL").reply();

    String number = ":[0-9]+\r\n";
    for (String field :
        List.of(
            "uptime_in_seconds",
            "process_id",
            "connected_clients",
            "maxclients",
            "blocked_clients",
            "used_memory",
            "maxmemory",
            "loading",
            "aof_enabled",
            "total_connections_received",
            "rejected_connections",
            "total_commands_processed",
            "instantaneous_ops_per_sec",
            "total_net_input_bytes",
            "total_net_output_bytes",
            "keyspace_hits",
            "keyspace_misses",
            "evicted_keys",
            "connected_slaves")) {
      assertTrue(all.matches("(?s).*\r\n" + field + number + ".*"), field + " in " + all);
    }
    for (String line :
        List.of(
            "redis_version:[0-9.]+",
            "redis_mode:standalone",
            "maxmemory_policy:noeviction",
            "aof_last_write_status:ok",
            "role:master",
            "cmdstat_set:calls=1,usec=\\d+,usec_per_call=[0-9.]+,rejected_calls=0,failed_calls=0",
            "latency_percentiles_usec_set:p50=\\d+,p99=\\d+,p99.9=\\d+",
            "errorstat_ERR:count=1")) {
      assertTrue(all.matches("(?s).*\r\n" + line + "\r\n.*"), line + " in " + all);
    }
  }

  @Test
  void usedMemoryFallsWithTheKeysAndItsPeakStays() {
    TestClient client = connect();
    client.call("SETRANGE", "large", "500000", "x").reply();
    long full = memoryField(client, "used_memory");
    client.call("FLUSHALL").reply();

    assertEquals(500_000, (double) full, 2000);
    assertEquals(0, (double) memoryField(client, "used_memory"), 2000);
    assertEquals(full, memoryField(client, "used_memory_peak"));
  }

  @Test
  void theMemoryOfLuaGrowsWithACompiledScript() {
    TestClient client = connect();
    long before = memoryField(client, "used_memory_lua");

    client.call("EVAL", "return redis.call('SET', 'a', 'b')", "0").reply();

    assertTrue(memoryField(client, "used_memory_lua") > before);
  }

  private static long memoryField(TestClient client, String name) {
    String info = client.call("INFO", "memory").reply();
    return Long.parseLong(info.replaceFirst("(?s).*\n" + name + ":(\\d+).*", "$1"));
  }

  /** A read is answered while it is written, so its error comes late. */
  @Test
  void aReadThatFailsIsCountedAsFailed() {
    TestClient client = connect();
    client.call("SET", "a", "1").reply();
    assertTrue(client.call("HGET", "a", "b").reply().startsWith("-WRONGTYPE"));

    String all = client.call("INFO", "all").reply();

    assertTrue(all.contains("\r\nerrorstat_WRONGTYPE:count=1\r\n"), all);
    assertTrue(all.matches("(?s).*\r\ncmdstat_hget:[^\r]*,failed_calls=1\r\n.*"), all);
  }

  @Test
  void slowlogKeepsTheArgumentsAndTheClientOfACommand() {
    restartWith(ExampleSettings.monitoring(Duration.ofNanos(1), false));
    TestClient client = connect();
    client.call("CLIENT", "SETNAME", "me").reply();
    client.call("SET", "k", "v".repeat(200)).reply();
    tap.hold();
    client.call("GET", "k");
    assertHeld(1);
    tap.releaseAll();
    client.reply();

    String newest = client.call("SLOWLOG", "GET", "1").reply();
    String entry = "\\[\\[:\\d+, :\\d{10}, :\\d+, \\[GET, k\\], 10.0.0.100:\\d+, me\\]\\]";
    assertTrue(newest.matches(entry), newest);
    String kept = "[SET, k, " + "v".repeat(128) + "... (72 more bytes)]";
    String all = client.call("SLOWLOG", "GET", "9").reply();
    assertTrue(all.contains(kept), all);
    assertEquals("+OK", client.call("SLOWLOG", "RESET").reply());
    assertTrue(client.call("LATENCY", "LATEST").reply().startsWith("[[command, :"));
    assertTrue(client.call("LATENCY", "DOCTOR").reply().contains("took longer than 0 ms"));
  }

  @Test
  void latencyReportsSlowSyncsAsASeparateEvent() {
    TestClient client = connect();
    assertEquals("[]", client.call("LATENCY", "LATEST").reply());
    String none = client.call("LATENCY", "DOCTOR").reply();
    assertTrue(none.contains("No sync of this replica's disk took longer than 100 ms."), none);

    replica.flightRecorder().synced(RoleName.ACCEPTOR, 100_000_000);
    replica.flightRecorder().synced(RoleName.PROPOSER, 250_000_000);
    replica.flightRecorder().synced(RoleName.ACCEPTOR, 120_000_000);

    String latest = client.ask("LATENCY LATEST");
    assertTrue(latest.matches("\\[\\[fsync, :\\d{10}, :250, :250]]"), latest);
    assertTrue(client.ask("LATENCY HISTORY fsync").matches("\\[\\[:\\d{10}, :250]]"));
    assertEquals("[]", client.call("LATENCY", "HISTORY", "command").reply());
    String some = client.call("LATENCY", "DOCTOR").reply();
    assertTrue(some.contains("In 1 second a sync of this replica's disk took longer"), some);
    assertEquals(":0", client.call("LATENCY", "RESET", "command").reply());
    assertEquals(":1", client.call("LATENCY", "RESET", "command", "FSYNC").reply());
    assertEquals("[]", client.call("LATENCY", "LATEST").reply());
  }

  @Test
  void monitorIsRefusedUnlessItIsAllowed() {
    TestClient client = connect();
    assertTrue(client.call("MONITOR").reply().startsWith("-ERR MONITOR is off"));
  }

  @Test
  void monitorStreamsCommandsInTheFormatOfRedis() {
    restartWith(ExampleSettings.monitoring(Duration.ofSeconds(9), true));
    TestClient monitor = connect();
    TestClient client = connect();
    assertEquals("+OK", monitor.call("MONITOR").reply());
    client.call("SET", "a", "x \"\u0001").reply();

    String line = monitor.reply();
    String form = "[+]\\d+[.]\\d{6} \\[0 10.0.0.100:\\d+\\] \"SET\" \"a\" \"x ";
    assertTrue(line.matches(form + "\\\\\"\\\\x01\""), line);
  }

  @Test
  void monitorShowsTheCommandsOfAScriptAfterIt() {
    restartWith(ExampleSettings.monitoring(Duration.ofSeconds(9), true));
    TestClient monitor = connect();
    TestClient client = connect();
    monitor.call("MONITOR").reply();
    client.call("EVAL", "redis.call('select', 2) redis.call('set', 'a', 1)", "0").reply();
    client.call("EVAL_RO", "return redis.call('get', 'a')", "0").reply();
    client.call("PING").reply();

    for (String part :
        List.of(
            "] \"EVAL\"",
            " [0 lua] \"select\" \"2\"",
            " [2 lua] \"set\" \"a\" \"1\"",
            "] \"EVAL_RO\"",
            " [0 lua] \"get\" \"a\"",
            "] \"PING\"")) {
      String line = monitor.reply();
      assertTrue(line.contains(part), line);
    }
  }

  @Test
  void monitorKeepsOnlyTheFirstLargeCommandsOfAScript() {
    restartWith(ExampleSettings.monitoring(Duration.ofSeconds(9), true));
    TestClient monitor = connect();
    TestClient client = connect();
    monitor.call("MONITOR").reply();
    String script = "for i = 1, 9 do redis.call('echo', string.rep('x', 1e6)) end";
    client.call("EVAL", script, "0").reply();
    client.call("PING").reply();

    for (String command : List.of("EVAL", "echo", "echo", "echo", "echo", "PING")) {
      String line = monitor.reply();
      assertTrue(line.contains("] \"" + command + "\""), line);
    }
    assertTrue(client.call("INFO").reply().contains("monitor_dropped:5"));
  }

  /** The read is too long for one pass of the event loop, so it begins twice. */
  @Test
  void infoCountsEachCommandOfAScriptOnce() {
    TestClient client = connect();
    String writes = "redis.call('hset', 'h', 'f', 1) redis.pcall('incr', 'h') redis.pcall('fly')";
    client.call("EVAL", writes + " redis.call('object', 'refcount', 'h')", "0").reply();
    client.call("EVAL_RO", "for i = 1, 8000 do redis.call('get', i) end", "0").reply();

    String all = client.call("INFO", "commandstats").reply();
    List.of(
            "cmdstat_hset:calls=1,",
            "cmdstat_incr:calls=1,usec=0,usec_per_call=0.00,rejected_calls=0,failed_calls=1",
            "cmdstat_object|refcount:calls=1,",
            "cmdstat_get:calls=8000,")
        .forEach(part -> assertTrue(all.contains(part), all));
  }

  /** A thousand lines may wait for a slow reader, so they must be short. */
  @Test
  void monitorTruncatesLongArguments() {
    restartWith(ExampleSettings.monitoring(Duration.ofSeconds(9), true));
    TestClient monitor = connect();
    TestClient client = connect();
    monitor.call("MONITOR").reply();
    client.call("SET", "a", "x".repeat(100_000)).reply();

    String line = monitor.reply();
    assertTrue(line.endsWith("\"" + "x".repeat(128) + "... (99872 more bytes)\""), line);
  }

  @Test
  void aClientIsListedAndKilledByItsId() {
    TestClient one = connect();
    TestClient other = connect();
    String id = other.call("CLIENT", "ID").reply().substring(1);
    String line = one.call("CLIENT", "LIST", "ID", id).reply();
    assertTrue(line.startsWith("id=" + id + " addr=") && line.contains(" cmd=client|id "), line);

    assertEquals(":1", one.call("CLIENT", "KILL", "ID", id).reply());
    assertTrue(other.isClosedByServer());
    assertEquals(":0", one.call("CLIENT", "KILL", "ID", "999").reply());
    assertEquals("-ERR No such client", one.call("CLIENT", "KILL", "1.2.3.4:5").reply());
  }

  @Test
  void latencyHistogramCountsTheCallsBelowEachPowerOfTwo() {
    TestClient client = connect();
    assertEquals("[]", client.call("LATENCY", "HISTOGRAM", "set").reply());
    client.call("SET", "a", "1").reply();
    client.call("SET", "a", "2").reply();

    String histogram = client.call("LATENCY", "HISTOGRAM", "set").reply();

    String buckets = "(:\\d+, :1, )?:\\d+, :2";
    assertTrue(
        histogram.matches("\\[set, \\[calls, :2, histogram_usec, \\[" + buckets + "]]]"),
        histogram);
  }

  @Test
  void countsCallsExactlyAtPowersOfTwo() {
    CommandStats stats = new CommandStats();
    for (int exponent = 0; exponent <= 27; exponent++) {
      stats.recordCall((1L << exponent) - 1, true);
      stats.recordCall(1L << exponent, true);
    }

    for (int exponent = 0; exponent <= 27; exponent++) {
      assertEquals(2L * exponent + 1, stats.callsBelow(exponent));
    }
  }

  @Test
  void percentilesAreAtMostASixteenthTooHigh() {
    for (long micros = 0; micros < 100_000_000; micros += 1 + micros / 7) {
      CommandStats stats = new CommandStats();
      stats.recordCall(micros, true);

      long median = stats.percentile(50);

      assertTrue(median >= micros && median - micros <= micros / 16, micros + " in " + median);
    }
  }

  @Test
  void recordsCallsOfAnyLength() {
    CommandStats stats = new CommandStats();

    stats.recordCall(Long.MAX_VALUE / 2, true);

    assertEquals(1, stats.calls());
    assertEquals(0, stats.callsBelow(27));
  }

  /** redis-py needs them for {@code client_info()} and {@code acl_log()}. */
  @Test
  void aConnectionIsDescribedWithAllFieldsOfRedis() {
    String fields =
        "id addr laddr fd name age idle flags db sub psub ssub multi qbuf qbuf-free argv-mem"
            + " multi-mem rbs rbp obl oll omem tot-mem events cmd user redir resp";
    TestClient client = connect();
    client.call("AUTH", "nobody", "x").reply();
    String refusal = client.call("ACL", "LOG").reply();

    for (String line : List.of(client.call("CLIENT", "INFO").reply().strip(), refusal)) {
      for (String field : fields.split(" ", -1)) {
        assertTrue(line.matches(".*\\b" + field + "=.*"), field + " is missing in " + line);
      }
    }
  }
}
