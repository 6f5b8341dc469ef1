package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.commands.Reply;
import synod.store.Audit;

/** What programs do with keys of many elements. */
class LargeKeysTest {
  private final SlotFixture slot = new SlotFixture(Level.NEWEST);

  /** Runs a part of a script for each number {@code i} of a range. */
  private Reply repeat(int first, int end, String body) {
    return slot.call("eval for~i=" + first + "," + (end - 1) + "~do~" + body + "~end~return~1 0");
  }

  private void fill(int count, String arguments) {
    for (int first = 0; first < count; first += 1_000) {
      int end = Math.min(count, first + 1_000);
      assertEquals(new Reply.Int(1), repeat(first, end, "redis.call(" + arguments + ")"));
    }
    slot.commit();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  @Tag("slow")
  void aSetThatIsReplacedAgainAndAgainDoesNotFillTheStore(int inASlot) {
    fill(5_000, "'sadd','online',string.rep('x',100)..i");
    long one = slot.tables.memory();

    for (int i = 1; i <= 20; i++) {
      assertEquals(new Reply.Int(5_000), slot.call("sunionstore copy online"));
      if (i % inASlot == 0) {
        slot.commit();
        assertTrue(slot.tables.memory() < 2.5 * one, slot.tables.memory() + " for " + one);
      }
    }
    assertTrue(Audit.of(slot.committed()).isConsistent());
  }

  @Test
  void largeValuesThatAreReplacedDoNotPileUpBehindSmallOnes() {
    fill(10_000, "'zadd','small',i,i");
    slot.call("del small");
    long before = slot.tables.memory();

    for (int i = 0; i < 100; i++) {
      slot.call("hset large field " + "x".repeat(50_000));
      slot.call("del large");
    }
    slot.commit();

    assertTrue(slot.tables.memory() < before, slot.tables.memory() + " after " + before);
  }

  @Test
  void aScriptOfPopsTakesAFewStepsForEach() {
    fill(12_000, "'zadd','scores',i,i");
    long before = slot.tables.steps();

    assertEquals(new Reply.Int(1), repeat(0, 10_000, "redis.call('zpopmin','scores')"));
    slot.commit();

    long steps = slot.tables.steps() - before;
    assertTrue(steps < 30 * 10_000, "steps: " + steps);
    assertEquals("[10000]", shown(slot.call("zrange scores 0 0")));
  }

  @Test
  void aScriptPaysForAScanThatFails() {
    fill(10_000, "'set',i..string.rep('x',900),''");
    long before = slot.keys().work();

    assertTrue(shown(slot.call("keys *")).contains("larger than 8 MiB"));

    assertTrue(slot.keys().work() - before > (8 << 20) / 64);
  }

  @Test
  void randomMembersAreSpreadOverTheSet() {
    fill(1_000, "'sadd','set',i");
    fill(10, "'sadd','later',i");
    TreeSet<String> popped = new TreeSet<>();

    for (int i = 0; i < 1_000; i++) {
      popped.add(shown(slot.call("spop set")));
      if (i == 100) {
        assertEquals(
            9,
            popped.stream()
                .map(member -> member.charAt(0))
                .filter(digit -> digit != '0')
                .distinct()
                .count());
      }
    }

    assertEquals(1_000, popped.size());
    assertEquals("0", shown(slot.call("exists set")));
  }

  /** Commands of the log remember no cursors, like another replica. */
  @ParameterizedTest
  @ValueSource(strings = {"", "srem", "sadd"})
  void aScanReturnsEachMemberOnceWhileRanksChange(String change) {
    fill(5_000, "'sadd','set','m'..i");
    List<String> found = new ArrayList<>();

    String cursor = "0";
    do {
      List<Reply> reply = ((Reply.Array) slot.call("sscan set " + cursor + " count 700")).items();
      cursor = shown(reply.get(0));
      List<String> some =
          ((Reply.Array) reply.get(1)).items().stream().map(each -> shown(each)).toList();
      found.addAll(some);
      assertTrue(found.size() <= 5_000, "the scan has begun anew");
      if (!change.isEmpty()) {
        String before = change.equals("sadd") ? " a" : " ";
        slot.call(change + " set" + before + String.join(before, some));
      }
    } while (!cursor.equals("0"));

    assertEquals(IntStream.range(0, 5_000).mapToObj(i -> "m" + i).sorted().toList(), found);
  }
}
