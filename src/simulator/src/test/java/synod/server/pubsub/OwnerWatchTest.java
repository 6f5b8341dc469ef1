package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.TestClient;

/** {@code SYNOD WATCH [PREFIX] key OWNER owner}. */
final class OwnerWatchTest extends WatchFixture {
  private void queue(String... owners) {
    for (String owner : owners) {
      run("SYNOD LOCK k " + owner + " PX 60000 WAIT");
    }
  }

  @Test
  void aWaiterHearsOnlyOfItsOwnLockAndOfAFreeOneAlsoFromTheHistory() {
    long start = nextVersion();
    TestClient live = watching("k OWNER bob");
    run("SYNOD LOCK k ann PX 500");
    queue("bob", "cat");
    pass(1000);
    run("SYNOD UNLOCK k bob");
    run("SYNOD UNLOCK k cat");
    run("SADD k bob");
    ask("EVAL", "redis.call('del','k') redis.call('set','k','bob') redis.call('del','k')", "0");
    run("FLUSHDB");
    run("SWAPDB 0 1");

    for (TestClient client : List.of(live, watching("k OWNER bob FROM " + start))) {
      assertReceives(client, "set k bob", "gone k", "gone k", "all-gone", "lost");
    }
  }

  @Test
  void inAPrefixItHearsOnlyOfKeysThatAreSetToItsOwnerAlsoFromTheHistory() {
    long start = nextVersion();
    TestClient live = watching("PREFIX s/ OWNER bob");
    for (String other : List.of("PREFIX s/1 OWNER cat", "PREFIX s/0 OWNER bob", "s/1 OWNER cat")) {
      watching(other);
    }
    run("MSET s/1 ann s/2 bob s bob t/1 bob s/ bob");
    run("DEL s/1 s/2");
    run("SET s/1 bob");
    run("FLUSHDB");
    run("SWAPDB 0 1");

    for (TestClient client : List.of(live, watching("PREFIX s/ OWNER bob FROM " + start))) {
      assertReceives(client, "set s/2 bob", "set s/ bob", "set s/1 bob", "all-gone", "lost");
    }
  }

  @Test
  void theWatchesOfOwnersInAPrefixStartAtOnceAndEndAlone() {
    TestClient client = client();
    long before = machine.state().summary().applied();
    StringBuilder requests = new StringBuilder();
    for (int i = 0; i < 40; i++) {
      requests.append("INCR n\r\nSYNOD WATCH PREFIX s/ OWNER w" + i + "\r\n");
    }
    client.send(requests.toString());
    for (int i = 0; i < 80; i++) {
      assertFalse(client.reply().startsWith("-"));
    }
    assertTrue(machine.state().summary().applied() - before < 10);

    client.ask("SYNOD UNWATCH PREFIX s/ OWNER w1");
    run("MSET s/1 w1 s/2 w2");
    run("DEL s/2");

    assertReceives(client, "set s/2 w2");
  }

  @Test
  void inAPrefixItHearsOnlyOfKeysThatTheUserMayRead() {
    run("ACL SETUSER bob on nopass +@all ~s/2");
    TestClient client = client();
    client.ask("AUTH bob x");
    client.ask("SYNOD WATCH PREFIX s/ OWNER bob");

    run("MSET s/1 bob s/2 bob");

    assertReceives(client, "set s/2 bob");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void aHandOverSendsAsManyBytesWith900WaitersAsWith90(int connections) {
    run("SYNOD FENCE 100000000000"); // all versions have the same number of digits
    assertEquals(bytesOfHandOver("a", 90, connections), bytesOfHandOver("b", 900, connections));
  }

  private int bytesOfHandOver(String key, int waiters, int connections) {
    run("SYNOD LOCK " + key + " ann PX 600000");
    List<TestClient> clients = new ArrayList<>();
    for (int first = 0; first < waiters; first += waiters / connections) {
      TestClient client = client();
      join(client, key, first, waiters / connections);
      clients.add(client);
    }
    run("SYNOD UNLOCK " + key + " ann");
    List<String> sent = clients.stream().flatMap(client -> received(client).stream()).toList();
    assertEquals("set " + key + " w0", brief(sent.get(0)));
    clients.forEach(TestClient::close);
    return sent.stream().mapToInt(String::length).sum();
  }

  private static void join(TestClient client, String key, int first, int count) {
    StringBuilder requests = new StringBuilder();
    for (int i = first; i < first + count; i++) {
      requests.append("SYNOD LOCK " + key + " w" + i + " PX 600000 WAIT\r\n");
      requests.append("SYNOD WATCH " + key + " OWNER w" + i + "\r\n");
      requests.append("SYNOD UNWATCH " + key + " OWNER other\r\n");
    }
    client.send(requests.toString());
    for (int i = 0; i < 3 * count; i++) {
      assertFalse(client.reply().startsWith("-"));
    }
  }

  @Test
  void theWritesAroundItShareTheirSlots() {
    queue("ann");
    long before = machine.state().summary().applied();

    join(client(), "k", 0, 40);

    long slots = machine.state().summary().applied() - before;
    assertTrue(slots < 10, slots + " slots");
  }

  @Test
  void itsMessagesFollowAConfirmationThatWaitsBehindAWrite() {
    startAnew(threeReplicas());
    long start = nextVersion();
    queue("bob");

    TestClient client = client().send("INCR n\r\nSYNOD WATCH k OWNER bob FROM " + start + "\r\n");

    assertReceives(client, ":1", "watch k", "set k bob");
  }

  @Test
  void aMixOfWatchesGetsEachChangeOnceAndEachEndsAlone() {
    long start = nextVersion();
    TestClient client = watching("k");
    for (String prefix : List.of("k", "", "j", "kk")) {
      client.ask("SYNOD WATCH PREFIX " + prefix);
    }
    queue("ann", "bob", "cat");
    run("SET kl 1");
    assertReceives(client, "set k ann", "set kl 1");

    client.send(
        "SYNOD WATCH k OWNER bob FROM "
            + (start + 1)
            + "\r\nSYNOD WATCH k OWNER cat FROM "
            + start
            + "\r\n");
    run("SYNOD UNLOCK k ann");
    assertReceives(client, "watch k", "watch k", "gone k", "set k bob");

    for (String watch : List.of("k", "PREFIX k", "PREFIX ", "k OWNER bob")) {
      client.ask("SYNOD UNWATCH " + watch);
    }
    queue("bob");
    run("SYNOD UNLOCK k bob");
    assertReceives(client, "set k cat");
  }

  @Test
  void aKeyMayBeNamedPrefixAndAPrefixOwner() {
    TestClient ofKey = watching("PREFIX OWNER bob");
    TestClient ofPrefix = watching("PREFIX OWNER MARKS");

    run("MSET PREFIX bob OWNERS 1");

    assertReceives(ofKey, "set PREFIX bob");
    assertReceives(ofPrefix, "set OWNERS 1", "mark");
    for (String wrong :
        List.of("k OWNER", "k MARKS", "k OWNER a MARKS", "PREFIX k OWNER a MARKS")) {
      assertTrue(run("SYNOD WATCH " + wrong).startsWith("-ERR SYNOD WATCH"), wrong);
    }
  }

  @Test
  void itTakesMemoryUntilItEnds() {
    startWithClientMemory(8 * MIB);
    TestClient client = client();
    String watch = "k OWNER " + "o".repeat(MIB / 8);
    int count = 0;
    String reply;
    do {
      reply = client.ask("SYNOD WATCH " + watch + count++);
    } while (count < 100 && !reply.startsWith("-"));
    assertTrue(reply.startsWith("-OOM"), reply);

    client.ask("SYNOD UNWATCH " + watch + 0);

    assertEquals("watch k", brief(client.ask("SYNOD WATCH " + watch)));
  }
}
