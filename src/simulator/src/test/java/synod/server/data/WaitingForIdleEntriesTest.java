package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;

/** {@code XREADGROUP} with {@code BLOCK} and {@code CLAIM}. */
final class WaitingForIdleEntriesTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @BeforeEach
  void createGroup() {
    ask("XGROUP", "CREATE", "s", "g", "0", "MKSTREAM");
  }

  private static String[] request(String consumer, String options) {
    return ("XREADGROUP GROUP g " + consumer + " " + options + " STREAMS s >").split(" ");
  }

  private void deliverToAFailedWorker() {
    ask("XADD", "s", "1", "f", "v");
    ask(request("failed", "COUNT 1"));
  }

  private static void assertClaimed(String reply, long idleMs, int deliveries) {
    String[] words = reply.replace("]", "").split(", :");
    assertEquals("[[s, [[1-0, [f, v", words[0]);
    long idle = Long.parseLong(words[1]);
    assertTrue(idle >= idleMs && idle < idleMs + 100, reply);
    assertEquals(deliveries, Integer.parseInt(words[2]));
  }

  @Test
  void aWorkerWakesWhenAnEntryHasBeenIdleAndCostsNoSlotUntilThen() {
    deliverToAFailedWorker();
    TestClient worker = waiting(request("a", "BLOCK 0 CLAIM 7300"));
    pass(2_000);
    long logged = loggedCommands();
    pass(5_000);

    assertFalse(worker.hasReply());
    assertEquals(logged, loggedCommands());
    assertClaimed(worker.reply(), 7_300, 1);
  }

  @Test
  void soDoesOneAtAFollowerWhileTheLeaderChanges() {
    lead(1);
    deliverToAFailedWorker();
    TestClient worker = connect(machine(3), new Line(256 << 10, 64 << 10, 20, 0));
    worker.call(request("a", "BLOCK 0 CLAIM 4300"));
    pass(500);
    lead(2);

    assertClaimed(worker.reply(), 4_300, 1);
  }

  @Test
  void workersTakeOverFromEachOtherInTheirOrder() {
    TestClient plain = waiting(request("plain", "BLOCK 0"));
    TestClient first = waiting(request("a", "BLOCK 0 CLAIM 300"));
    TestClient second = waiting(request("b", "BLOCK 0 CLAIM 300"));
    ask("XADD", "s", "1", "f", "v");

    assertEquals("[[s, [[1-0, [f, v]]]]]", plain.reply());
    assertClaimed(first.reply(), 300, 1);
    assertClaimed(second.reply(), 300, 2);
  }

  @Test
  void aNewOrReleasedEntryWakesAWorkerAtOnce() {
    TestClient first = waiting(request("a", "BLOCK 0 CLAIM 60000"));
    TestClient second = waiting(request("b", "BLOCK 500 CLAIM 60000"));
    ask("XADD", "s", "1", "f", "v");
    assertClaimed(first.reply(), 0, 0);

    ask("XNACK", "s", "g", "FAIL", "IDS", "1", "1");

    assertTrue(second.reply().startsWith("[[s, [[1-0, [f, v], :"));
  }

  @Test
  void anAcknowledgedEntryWakesNobody() {
    deliverToAFailedWorker();
    TestClient worker = waiting(request("a", "BLOCK 2000 CLAIM 500"));

    ask("XACK", "s", "g", "1");

    assertEquals("nil array", worker.reply());
  }

  @Test
  void aDeletedEntryCausesNoEndlessAttempts() {
    deliverToAFailedWorker();
    ask("XDEL", "s", "1");
    TestClient worker = waiting(request("a", "BLOCK 3000 CLAIM 500"));
    long logged = loggedCommands();

    assertEquals("nil array", worker.reply());
    assertTrue(loggedCommands() - logged <= 3, "attempts: " + (loggedCommands() - logged));
  }

  @Test
  void anyOfSeveralStreamsWakesAWorker() {
    ask("XGROUP", "CREATE", "t", "g", "0", "MKSTREAM");
    deliverToAFailedWorker();

    String request = "XREADGROUP GROUP g a BLOCK 0 CLAIM 300 STREAMS t s > >";

    assertClaimed(waiting(request.split(" ")).reply(), 300, 1);
  }

  /** At this level, a call finds only the entries that it has indexed. */
  @Test
  @Tag("slow")
  @Tag("limits")
  void theTimeoutDoesNotEndAWaitThatStillBuildsTheIndex() {
    startAtLevel(Level.UNINDEXED_CLAIMS - 1);
    createGroup();
    for (int i = 0; i < 11; i++) {
      ask("EVAL", "for i = 1, 10000 do redis.call('XADD', KEYS[1], '0-*', 'f', 'v') end", "1", "s");
      ask(request("busy", "COUNT 10000"));
    }
    ask("XCLAIM", "s", "g", "failed", "0", "0-110000", "IDLE", "7200000", "JUSTID");

    String reply = ask(request("a", "BLOCK 1 CLAIM 3600000"));

    assertTrue(reply.startsWith("[[s, [[0-110000, [f, v], :72"), reply);
    assertEquals("nil array", ask(request("a", "BLOCK 1 CLAIM 3600000")));
  }
}
