package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.NOW;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.shown;

import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.StateMachineFixture;

/** Reads at a time that no slot has reached yet. */
final class DueKeysTest {
  private static final long LATER = NOW + 30;

  private final StateMachineFixture state = new StateMachineFixture();

  @BeforeEach
  void setKeys() {
    Stream.of(
            "set due v px 10",
            "set stays v px 100",
            "rpush list a",
            "pexpire list 10",
            "hset hash due v stays v",
            "hpexpire hash 10 fields 1 due",
            "hpexpire hash 100 fields 1 stays",
            "hsetex emptied px 10 fields 1 f v",
            "synod lock lock me px 100",
            "xadd stream 1-1 f v",
            "xgroup create stream g 0",
            "xreadgroup group g c streams stream >")
        .forEach(state::call);
  }

  private Reply readAt(long time, String request) {
    return state.machine().read(argumentsOf(request), StateMachineFixture.LIMITS, time);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get due",
        "mget stays due",
        "strlen due",
        "getbit due 1",
        "exists due",
        "type due",
        "pttl due",
        "synod token due",
        "dump due",
        "llen list",
        "get list",
        "keys *",
        "scan 0",
        "dbsize",
        "hget hash due",
        "hpttl hash fields 1 due",
        "hlen hash",
        "hgetall hash",
        "hscan hash 0",
        "hrandfield hash",
        "exists emptied",
        "eval_ro return~redis.call('get','due') 0",
        "eval_ro return~{pcall(redis.pcall,'get','due')} 0"
      })
  void aReadThatMeetsADueKeyOrFieldNeedsASlot(String request) {
    assertEquals(Reply.NEEDS_SLOT, readAt(LATER, request));

    state.advance(LATER - NOW).noOp();

    assertEquals(state.call(request), readAt(LATER, request));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get stays                 | v
          get none                  | -
          pttl stays                | 70
          hget hash stays           | v
          exists hash               | 1
          hpttl hash fields 1 stays | [70]
          xpending stream g - + 1   | [[1-1 c 30 1]]
          """)
  void otherReadsCountFromTheirOwnTimeAndNeedNoSlot(String request, String reply) {
    assertEquals(reply, shown(readAt(LATER, request)));
  }

  @Test
  void aLockHasTheTimeLeftThatItsKeyHas() {
    assertTrue(shown(readAt(LATER, "synod token lock")).endsWith(" me 70]"));
  }

  @Test
  void aKeyIsDueAfterItsLastMillisecond() {
    assertEquals("0", shown(readAt(NOW + 10, "pttl due")));
    assertEquals(Reply.NEEDS_SLOT, readAt(NOW + 11, "pttl due"));
  }

  @Test
  void aReadBehindTheStateCountsFromTheState() {
    state.advance(50).noOp();

    assertEquals("50", shown(readAt(LATER, "pttl stays")));
    assertEquals("-", shown(readAt(NOW, "get due")));
  }

  @Test
  void keysAndFieldsThatASlotHasEndedButNotRemovedNeedNoOtherSlot() {
    state.call("eval for~i=1,1000~do~redis.call('set','k'..i,'v','px',5)~end 0");
    state.call("eval for~i=1,5000~do~redis.call('hsetex','h','px',5,'fields',1,i,i)~end 0");
    state.call("hset h stays v");
    state.advance(20).noOp();
    assertTrue(state.machine().hasBacklog());

    assertEquals("-", shown(readAt(LATER, "get due")));
    assertEquals("-", shown(readAt(LATER, "hget h 999")));
    assertEquals("1", shown(readAt(LATER, "hlen h")));
  }

  @Test
  void theTimeOfDayAdvancesWithTheReadAndAnExpiryStays() {
    state.apply(new Batch(NOW, 5_000_000, Bytes.EMPTY));

    assertEquals("[5000 30000]", shown(readAt(LATER, "time")));
    assertEquals(readAt(NOW, "pexpiretime stays"), readAt(LATER, "pexpiretime stays"));
  }

  @Test
  void aLaterSlotMayKnowTheTimeOfDay() {
    state.apply(new Batch(NOW, 0, Bytes.EMPTY));

    assertEquals(Reply.NEEDS_SLOT, readAt(LATER, "time"));
    assertTrue(readAt(NOW, "time") instanceof Reply.Failure);
  }

  @Test
  void aKeyCountsAsDueIfOneOfItsFieldsIs() {
    assertTrue(state.machine().hasDueKey(0, argumentsOf("stays due"), LATER));
    assertTrue(state.machine().hasDueKey(0, argumentsOf("hash"), LATER));
    assertFalse(state.machine().hasDueKey(0, argumentsOf("stays none"), LATER));
    assertFalse(state.machine().hasDueKey(1, argumentsOf("due"), LATER));
  }
}
