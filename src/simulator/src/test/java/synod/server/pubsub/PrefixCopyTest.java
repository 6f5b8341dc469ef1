package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.heap.Account;
import synod.server.TestClient;

/** {@code SYNOD ENTRIES} and {@code SYNOD WATCH PREFIX ... MARKS}. */
final class PrefixCopyTest extends WatchFixture {
  private static String fill(int keys, int bytes) {
    return "for i = 1, " + keys + " do redis.call('set', 'p' .. i, ('x'):rep(" + bytes + ")) end";
  }

  private static String entries(String reply) {
    return brief(reply).replaceFirst("^:\\d+ ?", "");
  }

  @Test
  void aPingIsAnsweredAfterTheEarlierChangesOrWithBusy() {
    long start = nextVersion();
    run("SET p1 a");
    long size = replica.accounts().capacity(Account.MESSAGES);
    onLoop(() -> replica.accounts().add(Account.MESSAGES, size));
    TestClient client = watching("PREFIX p FROM " + start + " MARKS");

    assertEquals("-BUSY some changes of the watched keys are not sent yet", client.ask("PING"));

    onLoop(() -> replica.accounts().add(Account.MESSAGES, -size));
    client.call("PING");
    assertReceives(client, "set p1 a", "mark", "+PONG");
  }

  @Test
  void marksFollowOnlyCoveredChangesUntilTheWatchEnds() {
    TestClient client = watching("PREFIX p MARKS");
    client.ask("SYNOD WATCH PREFIX p");
    client.ask("SYNOD WATCH q");

    run("MSET p1 a p2 b");
    run("SET q c");
    run("FLUSHALL");
    assertReceives(client, "set p1 a", "set p2 b", "mark", "set q c", "all-gone", "mark");

    client.ask("SYNOD UNWATCH PREFIX p");
    client.ask("SYNOD WATCH PREFIX p");
    run("SET p1 d");
    assertReceives(client, "set p1 d");
  }

  @Test
  void marksStandBetweenSlotsAlsoForAClientThatFallsBehindOrReadsTheHistory() {
    long start = nextVersion();
    TestClient live = watching("PREFIX p MARKS");
    for (int i = 0; i < 4; i++) {
      ask("EVAL", fill(30, 10_000), "0");
    }

    for (TestClient client : List.of(live, watching("PREFIX p FROM " + start + " MARKS"))) {
      assertEquals(List.of(30, 60, 90, 120), changesBeforeMarks(received(client)));
    }

    live.ask("SYNOD WATCH PREFIX p FROM " + start);
    assertEquals(List.of(120), changesBeforeMarks(received(live)));
  }

  private static List<Integer> changesBeforeMarks(List<String> messages) {
    List<Integer> counts = new ArrayList<>();
    long last = 0;
    for (int i = 0; i < messages.size(); i++) {
      long version = version(messages.get(i));
      boolean isMark = messages.get(i).contains("mark");
      assertTrue(isMark ? version > last : version >= last);
      last = version;
      if (isMark) {
        counts.add(i - counts.size());
      }
    }
    return counts;
  }

  @Test
  void theEntriesAndAWatchFromTheirVersionHaveEachChangeOnce() {
    run("MSET o 0 p 1 q 2");
    run("SADD ps member");
    TestClient client = client().send("SET p1 a PX 500\r\nSYNOD ENTRIES p\r\nSET p2 b\r\n");
    String reply = received(client).get(1);
    assertEquals("p 1 p1 a", entries(reply));
    assertTrue(reply.contains("p1, :" + version(run("SYNOD VERSION p1"))), reply);

    TestClient watcher = watching("PREFIX p FROM " + version(reply) + " MARKS");
    assertReceives(watcher, "set p2 b", "mark");
    pass(1000);
    assertEquals(List.of(1), changesBeforeMarks(received(watcher)));
  }

  @Test
  void aDueKeyIsDeletedBeforeTheEntriesAreRead() {
    run("SET p a PX 5");
    pass(10);

    String reply = run("SYNOD ENTRIES p");

    assertEquals("", entries(reply));
    TestClient watcher = watching("PREFIX p FROM " + version(reply));
    pass(1000);
    assertReceives(watcher);
  }

  @Test
  void theEntriesAreThoseThatAWatchWouldShow() {
    run("MSET pa 1 pb 2");
    run("ACL SETUSER u on nopass ~pa +@pubsub");
    TestClient client = client();
    client.ask("AUTH u any");
    assertEquals("pa 1", entries(client.ask("SYNOD ENTRIES p")));
    assertTrue(client.ask("SYNOD WATCH pb OWNER 2").startsWith("-NOPERM"));

    run("ACL SETUSER u -synod|watch");

    assertTrue(client.ask("SYNOD ENTRIES p").startsWith("-NOPERM"));
  }

  @Test
  void theEntriesAreOfTheSelectedDatabaseAndOfNoTransaction() {
    run("SET p0 a");
    TestClient client = client();
    client.ask("SELECT 1");
    assertEquals("", entries(client.ask("SYNOD ENTRIES ")));
    client.ask("SET p1 b");
    assertEquals("p1 b", entries(client.ask("SYNOD ENTRIES ")));

    client.ask("MULTI");
    assertTrue(client.ask("SYNOD ENTRIES p").endsWith("not allowed inside a transaction"));
  }

  @Test
  @Tag("slow")
  void tooManyEntriesAreRefused() {
    assertEquals("nil", ask("EVAL", fill(100_000, 1), "0"));
    run("MSET o 1 q 1");
    assertEquals(100_000, run("SYNOD ENTRIES p").chars().filter(c -> c == 'x').count());

    run("SET p 1");

    assertTrue(run("SYNOD ENTRIES p").startsWith("-ERR more than 100000 keys"));
  }
}
