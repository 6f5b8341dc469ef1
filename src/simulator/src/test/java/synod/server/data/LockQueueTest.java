package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;

/** The holder of a lock is at one follower, and its waiter at the other. */
final class LockQueueTest extends SimulatedFixture {
  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  private static List<String> items(String reply) {
    return List.of(reply.replaceAll("[\\[\\]>:]", "").split(", ", -1));
  }

  /** Bob joins the queue, and watches from the version of that reply. */
  private TestClient waiter() {
    TestClient waiter = connect(machine(3), Line.FAST);
    List<String> place = items(waiter.ask("SYNOD LOCK k bob PX 60000 WAIT"));
    assertEquals(List.of("ann", "1"), List.of(place.get(0), place.get(2)));
    waiter.ask("SYNOD WATCH k FROM " + place.get(3));
    return waiter;
  }

  @Test
  void theSlotOfTheReleaseHandsTheLockOver() {
    ask("SYNOD", "LOCK", "k", "ann", "PX", "60000");
    TestClient waiter = waiter();
    assertTrue(ask("INFO", "clients").contains("lock_waiters:1"));
    long slot = machine.state().summary().applied();

    assertEquals(":1", ask("SYNOD", "UNLOCK", "k", "ann"));

    assertEquals("gone", items(waiter.reply()).get(0));
    List<String> change = items(waiter.reply());
    String token = change.get(2);
    assertEquals(List.of("set", "k", token, "bob"), change);
    assertEquals(slot + 1, machine(3).state().summary().applied());
    assertEquals(OptionalLong.of(slot + 1), machine.state().reader().slotOf(Long.parseLong(token)));
    assertEquals(":" + token, ask("SYNOD", "RENEW", "k", "bob", "PX", "60000"));
  }

  @Test
  void anIdleClusterHandsALockOverSoonAfterItsEnd() {
    for (int ms = 3000; ms < 3500; ms += 100) {
      ask("DEL", "k");
      ask("SYNOD", "LOCK", "k", "ann", "PX", "" + ms);
      TestClient waiter = waiter();

      pass(ms - 20);
      assertFalse(waiter.hasReply());
      pass(160);
      assertTrue(waiter.hasReply());
    }
  }

  @Test
  void aSubscriberOfTheKeyHearsOfTheEndAndOfTheNextOwner() {
    ask("SYNOD", "LOCK", "k", "ann", "PX", "60000");
    ask("SYNOD", "LOCK", "k", "bob", "PX", "60000", "WAIT");
    TestClient subscriber = connect();
    subscriber.ask("SUBSCRIBE __keyspace@0__:k");

    ask("SYNOD", "UNLOCK", "k", "ann");

    for (String event : List.of("del", "set", "expire")) {
      assertEquals(event, items(subscriber.reply()).get(2));
    }
  }

  @Test
  void aShortDiskKeepsAWaiterAndRefusesANewOne() {
    TestClient client = connect();
    client.ask("SELECT 1");
    client.ask("SYNOD LOCK k ann PX 60000");
    client.ask("SYNOD LOCK k bob PX 60000 WAIT");
    machine.fillDisk();
    pass(3000);

    assertTrue(client.ask("SYNOD LOCK k cy PX 60000 WAIT").startsWith("-MISCONF"));
    assertTrue(client.ask("SYNOD LOCK other bob PX 60000").startsWith("-MISCONF"));
    assertEquals("ann", items(client.ask("SYNOD LOCK k bob PX 60000 WAIT")).get(0));
    client.ask("SYNOD UNLOCK k ann");
    assertTrue(client.ask("SYNOD LOCK k bob PX 60000 WAIT").startsWith(":"));
  }

  @Test
  void level9NamesTheCommandThatPermitsAQueue() {
    startAtLevel(Level.LOCK_QUEUES - 1);

    String refusal = ask("SYNOD", "LOCK", "k", "bob", "PX", "60000", "WAIT");

    assertTrue(refusal.startsWith("-ERR") && refusal.contains("'upgrade finish'"), refusal);
    assertTrue(ask("SYNOD", "LOCK", "k", "bob", "PX", "60000").startsWith(":"));
  }
}
