package synod.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.commands.CommandLimits;
import synod.paxos.ReplicaId;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;

/** The tools of an operator still work after much has piled up (rule 43). */
final class LongOperationTest extends SimulatedFixture {
  @Test
  void inventedErrorCodesLeaveTheServersOwnTheirCounters() {
    TestClient client = connect();
    for (int i = 0; i < 140; i++) {
      client.call("EVAL_RO", "return {err = ARGV[1]}", "0", "E" + i + " invented").reply();
    }

    client.ask("SET k v");
    client.ask("LPOP k");

    assertTrue(client.ask("INFO errorstats").contains("errorstat_WRONGTYPE:count=1"));
  }

  @Test
  void clientsThatWaitBehindACostlyCommandDoNotPushItOutOfTheSlowLog() {
    ask("EVAL", "for i = 1, 2000 do redis.call('zadd', 'z', i, i) end", "0");
    ask("CONFIG", "SET", "slowlog-max-len", "8", "slowlog-log-slower-than", "10000");
    tap.hold();
    connect().call("ZUNIONSTORE", "all", "1", "z");
    for (int i = 0; i < 12; i++) {
      connect().call("INCR", "n" + i);
    }
    pass(20);

    tap.releaseAll();
    pass(20);

    String log = ask("SLOWLOG", "GET", "100");
    assertTrue(log.contains("ZUNIONSTORE") && log.contains("n11"), log);
    assertEquals(":8", ask("SLOWLOG", "LEN"));
  }

  @ParameterizedTest
  @CsvSource({"10, true", "50, false", "0, false"})
  void latencyHasAThresholdOfItsOwn(String ms, boolean isRecorded) {
    assertEquals(
        "+OK",
        ask("CONFIG", "SET", "latency-monitor-threshold", ms, "slowlog-log-slower-than", "-1"));
    tap.hold();
    TestClient client = connect().call("INCR", "n");
    pass(20);
    tap.releaseAll();
    client.reply();

    assertEquals(isRecorded, ask("LATENCY", "LATEST").contains("command"));
    assertEquals("[latency-monitor-threshold, " + ms + "]", ask("CONFIG", "GET", "latency-mon*"));
  }

  @Test
  void eachKeyHasAFrequencyUnderAVolatilePolicy() {
    ask("SET", "stays", "v");
    assertTrue(ask("OBJECT", "FREQ", "stays").startsWith("-ERR An LFU"));

    ask("CONFIG", "SET", "maxmemory-policy", "volatile-lfu");

    assertEquals(":0", ask("OBJECT", "FREQ", "stays"));
  }

  @Test
  @Tag("slow")
  void forgottenConsumersCanBeListed() {
    var limits = new CommandLimits(25_000_000, 16 * MIB, 64 * MIB);
    write(
        new Command.Announce(
            new ReplicaId(9), new Command.Capacity(300 * MIB, 1024 * MIB, 8 * MIB, limits)));
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    for (int i = 0; i < 10; i++) {
      ask(
          "EVAL",
          "for i = 1, 20000 do redis.call('xgroup', 'createconsumer', 's', 'g', ARGV[1] .. i) end",
          "0",
          "worker-" + i + "-");
    }

    String list = ask("XINFO", "CONSUMERS", "s", "g");

    assertEquals(200_000, list.split("pending", -1).length - 1, list.substring(0, 60));
    String full = ask("XINFO", "STREAM", "s", "FULL", "COUNT", "1");
    assertEquals(200_000, full.split("seen-time", -1).length - 1, full.substring(0, 60));
  }
}
