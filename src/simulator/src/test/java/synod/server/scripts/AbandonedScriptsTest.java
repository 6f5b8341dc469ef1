package synod.server.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.commands.CommandLimits;
import synod.paxos.ReplicaId;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;

/** The waiting scripts of clients that have left do not take all 64 connections. */
final class AbandonedScriptsTest extends SimulatedFixture {
  private static final String LOOP = "for i = 1, ARGV[1] + 0 do end ";
  private static final String COUNT = LOOP + "return redis.call('incr', 'n')";
  private static final String ENDLESS = "1e15";

  /** {@code #} stands for the number of the attempt. */
  enum Retry {
    EVAL("EVAL \"" + COUNT + "\" 0 1e15"),
    NEW_ARGUMENT("EVAL \"" + COUNT + "\" 0 1e15 #"),
    NEW_TEXT("EVAL \"" + COUNT + " -- #\" 0 1e15"),
    WITH_KEY("EVAL \"" + COUNT + "\" 1 n 1e15 #"),
    EVAL_RO("EVAL_RO \"" + LOOP + "\" 0 1e15"),
    FCALL("FCALL f 0"),
    TRANSACTION("MULTI\r\nEVAL \"" + COUNT + "\" 0 1e15\r\nEXEC"),
    NUMBERED("SYNOD DO SESSION 1 EVAL \"" + COUNT + "\" 0 1e15");

    final String requests;

    Retry(String requests) {
      this.requests = requests + "\r\n";
    }
  }

  @BeforeEach
  void lowerTheLimit() {
    var limits = new CommandLimits(4_000, 8 * MIB, 64 * MIB);
    write(
        new Command.Announce(
            new ReplicaId(9), new Command.Capacity(300 * MIB, 1024 * MIB, 8 * MIB, limits)));
  }

  private void holdTrials() {
    machine.process().orElseThrow().loop().hangWorkers("short-scripts", "long-scripts");
  }

  @AfterEach
  void releaseTrials() {
    machine.process().orElseThrow().loop().hangWorkers();
  }

  private void retry(String requests, int times, boolean resets) {
    for (int attempt = 0; attempt < times; attempt++) {
      TestClient client = connect().send(requests.replace("#", "" + attempt));
      pass(50);
      if (resets) {
        client.reset();
      } else {
        client.close();
      }
    }
  }

  private void assertServes(int clients) {
    List<TestClient> pool = Stream.generate(this::connect).limit(clients).toList();
    pool.forEach(client -> assertEquals("+PONG", client.ask("PING")));
  }

  @ParameterizedTest
  @EnumSource
  void retriesOfAnEndlessScriptLeaveConnectionsForOthers(Retry retry) {
    ask(
        "FUNCTION",
        "LOAD",
        "#!lua name=l\nredis.register_function('f', function() while 1 do end end)");
    String session = ask("SYNOD", "SESSION", "OPEN").substring(1);
    holdTrials();

    for (boolean resets : List.of(true, false)) {
      retry(retry.requests.replace("SESSION", session), 80, resets);
      assertServes(10);
    }
    String guard = retry == Retry.WITH_KEY ? "guard_overload" : "guard_script";
    assertFalse(ask("INFO", "stats").contains(guard + ":0\r"));
  }

  @Test
  void retriesThatWaitForTheKeyOfAnEndlessScriptEndWithItsFailure() {
    holdTrials();
    retry(Retry.WITH_KEY.requests, 10, false);
    TestClient next = connect().call("SET", "n", "7");

    assertEquals("+OK", ask("SCRIPT", "KILL"));

    assertEquals("+OK", next.reply());
    assertTrue(ask("INFO", "stats").contains("guard_script:9\r"));
  }

  @Test
  void scriptsOfOneKeyRunAlthoughTheirClientsHaveLeft() {
    holdTrials();
    retry(frame("EVAL", COUNT, "1", "n", "10000"), 20, false);

    releaseTrials();
    pass(1_000);

    assertEquals("20", ask("GET", "n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "10000"})
  void thatAlsoHoldsForAScriptThatHasEndedBefore(String rounds) {
    assertEquals(":1", ask("EVAL", COUNT, "0", rounds));
    machine.process().orElseThrow().loop().hangWorkers("long-scripts");

    retry(frame("EVAL", COUNT, "0", ENDLESS), 80, true);

    assertServes(10);
  }

  @Test
  void theyGiveWayToClientsThatComeAfterTheLastRetry() {
    holdTrials();
    retry(Retry.EVAL.requests, 80, false);

    for (int clients = 0; clients < 60; clients += 2) {
      assertServes(2);
      pass(500);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 200", "10000, 30"})
  void scriptsThatEndRunAlthoughTheirClientsHaveLeft(String rounds, int clients) {
    holdTrials();
    retry(frame("EVAL", COUNT, "0", rounds), clients, false);
    pass(10_000);

    releaseTrials();
    pass(1_000);

    assertEquals("" + clients, ask("GET", "n"));
    assertTrue(ask("INFO", "stats").contains("guard_script:0\r"));
  }

  @Test
  void anOrdinaryScriptOfAClientThatLeavesRunsBesideTheRetries() {
    machine.process().orElseThrow().loop().hangWorkers("long-scripts");
    retry(Retry.EVAL.requests, 80, false);

    for (int i = 0; i < 10; i++) {
      connect().call("EVAL", "return redis.call('incr', 'm') -- " + i, "0").close();
    }
    pass(1_000);

    assertEquals("10", ask("GET", "m"));
  }

  @Test
  void aClientThatStaysKeepsItsScript() {
    holdTrials();
    retry(Retry.EVAL.requests, 40, false);
    TestClient patient = connect().call("EVAL", COUNT, "0", "10000");
    retry(Retry.EVAL.requests, 40, false);

    releaseTrials();

    assertEquals(":1", patient.reply());
  }
}
