package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.base.Rules;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.paxos.Snapshot;
import synod.store.log.Answer;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;

/** Keys expire by the time in the log, in the same slot on all replicas. */
class ExpiryTest {
  private static final int PER_SLOT = Rules.NEWEST.prices().quotas().expiredKeys();

  private final StateMachineFixture feed = new StateMachineFixture();

  @Test
  void aKeyExistsUntilItsExpiry() {
    feed.apply(StateMachineFixture.putFor("k", "v", 100));

    feed.advance(100).noOp();
    assertEquals(
        "v 0", feed.describe("k"), "times are rounded down: it may have a part of this ms");
    feed.advance(1).noOp();
    assertEquals("none", feed.describe("k"));
    assertEquals(new Reply.Int(-2), feed.read("pttl", "k"));
    assertEquals(new Reply.Int(0), feed.read("exists", "k", "k"));
  }

  @Test
  void aLaterSlotRemovesTheExpiredKey() {
    feed.apply(StateMachineFixture.putFor("k", "v", 100));
    assertEquals(1, feed.store.tables().size(Table.EXPIRY));

    feed.advance(101).noOp();

    assertEquals(0, feed.store.tables().size(Table.DATA));
    assertEquals(0, feed.store.tables().size(Table.EXPIRY));
    assertEquals(0, feed.machine().summary().keys());
    assertEquals(StateSummary.EMPTY.digest(), feed.machine().summary().digest());
  }

  @Test
  void aClockThatGoesBackDoesNotReviveAKey() {
    feed.apply(StateMachineFixture.putFor("k", "v", 100));
    feed.advance(101).noOp();

    feed.advance(-1000).apply(StateMachineFixture.putFor("l", "v", 100));

    assertEquals("none", feed.describe("k"));
    assertEquals("v 100", feed.describe("l"));
  }

  @Test
  void aKeyWithANewExpiryHasOneIndexEntry() {
    feed.apply(
        StateMachineFixture.putFor("a", "v", 100),
        StateMachineFixture.putFor("b", "v", 100),
        StateMachineFixture.putFor("c", "v", 100));
    feed.apply(
        StateMachineFixture.expire("a", 500),
        StateMachineFixture.put("b", "w"),
        StateMachineFixture.command("getdel c"));
    assertEquals(1, feed.store.tables().size(Table.EXPIRY));

    feed.advance(200).noOp();

    assertEquals("v 300", feed.describe("a"));
    assertEquals("w", feed.describe("b"));
    assertEquals(feed.machine().audit().counted(), feed.machine().summary());
  }

  @Test
  void aSlotRemovesALimitedNumberOfExpiredKeys() {
    int many = 3 * PER_SLOT;
    feed.apply(IntStream.range(0, many).mapToObj(ExpiryTest::ending).toArray(Command[]::new));

    feed.advance(101).noOp();
    assertEquals(many - PER_SLOT, feed.machine().summary().keys());
    assertEquals(many - PER_SLOT, feed.store.tables().size(Table.EXPIRY));
    assertEquals("none", feed.describe("k" + (many - 1)));
    feed.noOp();
    feed.noOp();

    assertEquals(0, feed.machine().summary().keys());
    assertEquals(0, feed.store.tables().size(Table.EXPIRY));
  }

  @Test
  void theNextSlotRemovesTheRemainingExpiredKeys() {
    int many = PER_SLOT + 1;
    feed.apply(IntStream.range(0, many).mapToObj(ExpiryTest::ending).toArray(Command[]::new));
    feed.apply(StateMachineFixture.putFor("later", "v", 500));

    feed.advance(101).noOp();
    feed.noOp();

    assertEquals(1, feed.machine().summary().keys());
  }

  private static Command ending(int key) {
    return StateMachineFixture.putFor("k" + key, "v", 100);
  }

  @Test
  void commandsDoNotSeeAnExpiredKeyThatIsStillStored() {
    int many = 3 * PER_SLOT;
    feed.apply(IntStream.range(0, many).mapToObj(ExpiryTest::ending).toArray(Command[]::new));
    String last = "k" + (many - 1);

    List<Answer> answers =
        feed.advance(101)
            .apply(StateMachineFixture.expire(last, 10), StateMachineFixture.increment(last, 1));

    assertEquals(List.of(Answers.integer(0), Answers.integer(1)), answers);
    assertEquals("1", feed.describe(last));
    assertEquals(feed.machine().audit().counted(), feed.machine().summary());
  }

  @Test
  void aSlotRemovesFewerLargeKeys() {
    String large = "x".repeat(1024 * 1024);
    IntStream.range(0, 8).forEach(i -> feed.apply(StateMachineFixture.putFor("k" + i, large, 100)));

    feed.advance(101).noOp();

    assertEquals(4, feed.machine().summary().keys());
  }

  /** Each command adds at most one key that expires, and lets its slot remove one more. */
  @Test
  void expiredKeysDoNotAccumulate() {
    int many = 2 * PER_SLOT;
    for (int slot = 0; slot < 20; slot++) {
      int first = slot * many;
      feed.advance(101)
          .apply(
              IntStream.range(first, first + many)
                  .mapToObj(ExpiryTest::ending)
                  .toArray(Command[]::new));
      assertEquals(many, feed.machine().summary().keys());
    }
  }

  @Test
  void aRestartedReplicaRemovesTheSameKeysInTheSameSlot() {
    StateMachineFixture other = new StateMachineFixture();
    Random random = new Random(5);
    boolean removed = false;
    for (int slot = 0; slot < 400; slot++) {
      Batch batch = feed.advance(random.nextInt(40)).batch(any(random), any(random));
      long before = feed.machine().summary().keys();

      List<Answer> answers = feed.apply(batch);
      assertEquals(answers, other.apply(batch));
      if (random.nextInt(4) == 0) {
        other.reopen();
      }

      assertEquals(feed.machine().summary(), other.machine().summary());
      assertEquals(feed.machine().audit().counted(), feed.machine().summary());
      assertEquals(feed.store.tables().size(Table.EXPIRY), other.store.tables().size(Table.EXPIRY));
      removed |= feed.machine().summary().keys() < before;
    }
    assertTrue(removed);
  }

  @Test
  void keysFromASnapshotExpire() {
    feed.noOp();
    StateMachineFixture other = new StateMachineFixture();
    other.apply(StateMachineFixture.putFor("k", "v", 100));
    other.store.snapshots().make();
    Snapshot snapshot = other.store.snapshots().newest().orElseThrow();
    feed.store.snapshots().receive(snapshot);
    other.store.snapshots().read(snapshot, 0, 9999).ifPresent(feed.store.snapshots()::append);

    feed.machine().install();
    assertEquals("v 100", feed.describe("k"));
    assertEquals(List.of(feed.machine().summary()), feed.machine().summaries(1, 9));
    feed.advance(101).noOp();

    assertEquals(0, feed.machine().summary().keys());
  }

  private static Command any(Random random) {
    String key = "k" + random.nextInt(12);
    return switch (random.nextInt(4)) {
      case 0 -> StateMachineFixture.put(key, "v");
      case 1 -> StateMachineFixture.expire(key, random.nextInt(200) - 10);
      case 2 -> StateMachineFixture.increment(key, 1);
      default -> StateMachineFixture.putFor(key, "7", 1 + random.nextInt(200));
    };
  }
}
