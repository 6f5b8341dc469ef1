package synod.server.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.commands.CommandLimits;
import synod.commands.Sha1;
import synod.paxos.ReplicaId;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;

/**
 * An ordinary script runs once (rule 42). No trial ends here, so a reply shows that there was none.
 */
final class FirstAttemptsTest extends SimulatedFixture {
  private static final String COUNT =
      "for i = 1, ARGV[1] + 0 do redis.call('get', 'n') end return redis.call('exists', 'lock')";
  private static final String ORDINARY = "3000";
  private static final String ENDLESS = "1e15";

  /** The full budget is then about 10,000 calls, and the small one 2,500. */
  @BeforeEach
  void lowerTheLimitAndHoldTrials() {
    var limits = new CommandLimits(2_000_000, 8 * MIB, 64 * MIB);
    write(
        new Command.Announce(
            new ReplicaId(9), new Command.Capacity(300 * MIB, 1024 * MIB, 8 * MIB, limits)));
    holdTrials();
  }

  private void holdTrials() {
    machine.process().orElseThrow().loop().hangWorkers("short-scripts", "long-scripts");
  }

  @AfterEach
  void endTrials() {
    await("no trial is left", () -> ask("SCRIPT", "KILL").startsWith("-"));
    machine.process().orElseThrow().loop().hangWorkers();
  }

  private boolean runsAtOnce(String name, String calls) {
    TestClient client = connect().call("EVAL", COUNT + " --" + name, "0", calls);
    pass(50);
    return client.hasReply();
  }

  @Test
  @Tag("slow")
  void theBudgetGrowsWithAScriptToAHundredThousandWrites() {
    startAnew(worldSettings());
    holdTrials();
    for (String calls : List.of("15000", "28000", "53000", "100000")) {
      assertEquals(
          "nil", ask("EVAL", "for i = 1, ARGV[1] + 0 do redis.call('incr', 'n') end", "0", calls));
    }
  }

  @Test
  @Tag("slow")
  void aNewScriptOfManyCallsNeedsOneTrial() {
    startAnew(worldSettings());
    holdTrials();
    assertFalse(runsAtOnce("held", "30000"));
    endTrials();
    assertEquals(":0", ask("EVAL", COUNT + " --tried", "0", "30000"));
    holdTrials();

    assertTrue(runsAtOnce("tried", "30000"));
  }

  @Test
  @Tag("slow")
  void theTrialOfATextServesItsHashAfterManyOtherScripts() {
    startAnew(worldSettings());
    assertEquals(":0", ask("EVAL", COUNT, "0", "30000"));
    ask("SCRIPT", "LOAD", COUNT);
    holdTrials();
    for (int i = 0; i < 15; i++) {
      Stream<String> others =
          IntStream.range(1000 * i, 1000 * i + 1000)
              .mapToObj(n -> frame("EVAL", "return " + n, "0"));
      TestClient client = connect().send(others.collect(Collectors.joining()));
      IntStream.range(0, 1000).forEach(n -> client.reply());
    }

    TestClient client = connect().call("EVALSHA", Sha1.hex(Bytes.utf8(COUNT)).utf8(), "0", "30000");
    pass(50);

    assertTrue(client.hasReply());
  }

  /** The loop makes no calls, so the minimum of the full budget is 500,000 steps. */
  @Test
  @Tag("slow")
  void afterARunThatNoFirstAttemptCoversTheNextOneWastesOnlyTheMinimum() {
    String loop = "for i = 1, ARGV[1] + 0 do end return 1";
    endTrials();
    assertEquals(":1", ask("EVAL", loop, "0", "2500000"));
    holdTrials();

    TestClient client = connect().call("EVAL", loop, "0", "700000");
    pass(50);

    assertFalse(client.hasReply());
    machine.process().orElseThrow().loop().hangWorkers("short-scripts");
    assertEquals(":1", client.reply());
    holdTrials();
    assertEquals(":1", ask("EVAL", loop, "0", "700000"));
  }

  @Test
  void manyClientsSeeTheirShortLockAndKeepTheirWatch() {
    String requests =
        frame("SET", "lock", "1", "PX", "100")
            + frame("WATCH", "n")
            + frame("MULTI")
            + frame("EVAL", COUNT, "0", ORDINARY)
            + frame("EXEC");
    List<TestClient> clients = Stream.generate(() -> connect().send(requests)).limit(10).toList();
    pass(50);
    ask("INCR", "n");

    for (TestClient client : clients) {
      assertEquals(
          List.of("+OK", "+OK", "+OK", "+QUEUED", "[:1]"),
          Stream.generate(client::reply).limit(5).toList());
    }
  }

  @Test
  void anEndlessScriptLeavesTheFullBudgetOnlyToKnownOnesUntilTheRefill() {
    assertTrue(runsAtOnce("known", ORDINARY));

    assertFalse(runsAtOnce("faulty", ENDLESS));

    assertTrue(runsAtOnce("known", ORDINARY));
    assertTrue(runsAtOnce("new and short", "10"));
    assertFalse(runsAtOnce("new", ORDINARY));
    assertTrue(runsAtOnce("faulty", "10"));
    assertFalse(runsAtOnce("faulty", ORDINARY));
    pass(FirstAttempts.REFILL.toMillis());
    assertTrue(runsAtOnce("newer", ORDINARY));
  }

  @Test
  void aLongScriptThatEndsCostsLaterOnesNothing() {
    endTrials();
    assertEquals(":0", ask("EVAL", COUNT + " --long", "0", "15000"));
    holdTrials();

    assertTrue(runsAtOnce("long", ORDINARY));
    assertTrue(runsAtOnce("new", ORDINARY));
  }

  @ParameterizedTest
  @CsvSource({"~* +@read +@scripting, false", "%R~* +@all, false", "~* +@read +eval +lpush, true"})
  void onlyAUserThatMayWriteGetsTheFullBudget(String rules, boolean getsIt) {
    TestClient client = connect();
    client.ask("ACL SETUSER app on nopass " + rules);
    assertEquals("+OK", client.ask("AUTH app x"));

    client.call("EVAL", COUNT, "0", ORDINARY);
    pass(50);

    assertEquals(getsIt, client.hasReply());
  }

  @Test
  void aNewLoopWithoutCallsGetsLittleMoreThanTheSmallBudget() {
    TestClient client = connect().call("EVAL", "for i = 1, 700000 do end", "0");
    pass(50);

    assertFalse(client.hasReply());
  }

  @Test
  @Tag("slow")
  void manyClientsThatHaveLeftLoseNoLongScript() {
    for (int i = 0; i < 20; i++) {
      connect()
          .call("EVAL", "for i = 1, 700000 do end return redis.call('incr', 'n')", "0")
          .close();
    }
    pass(1000);
    machine.process().orElseThrow().loop().hangWorkers();

    await("all have run", () -> ask("GET", "n").equals("20"));
  }
}
