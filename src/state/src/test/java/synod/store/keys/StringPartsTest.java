package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.shown;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Expiry;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.tables.KeyRecord;
import synod.store.tables.LongValue;
import synod.store.tables.StoredValue;

/** Commands on a part of a long string. */
final class StringPartsTest {
  private static final int LENGTH = 64_000;

  /** The steps for one copy of a page. */
  private static final int COPY = LongValue.PAGE / 64;

  private final SlotFixture slot = new SlotFixture(Level.NEWEST);

  @ParameterizedTest
  @CsvSource({
    "getbit s 400000, 0, 0",
    "setbit s 400000 0, 0, 0",
    "bitfield_ro s get u8 0 get u8 #63999, [0 120], 0",
    "bitcount s -1 -1, 4, 0",
    "bitpos s 0, 0, 0",
    "strlen s, 64000, 0",
    "getrange s -1 -1, x, 0",
    "pfadd s a, WRONGTYPE Key is not a valid HyperLogLog string value., 0",
    "setbit s 400000 1, 0, 1",
    "bitfield s incrby u8 8 1 incrby u8 16 2 get u8 #63999, [1 2 120], 1"
  })
  void copyAPageOnlyToChangeIt(String request, String reply, int copies) {
    slot.call("setrange s " + (LENGTH - 1) + " x");
    slot.commit();

    assertEquals(reply, shown(slot.call(request)));
    assertEquals(copies, slot.keys().work() / COPY);
    assertEquals(copies, slot.keys().budget().needed() / LongValue.PAGE);
  }

  @Test
  void aChangeKeepsTheLifetimeAndGivesANewToken() {
    StateMachineFixture store = new StateMachineFixture();
    store.call("set s a");
    store.call("pexpire s 100");
    long token = token(store);

    assertEquals("1", shown(store.call("getbit s 7")));
    store.call("setbit s 6 1");

    assertEquals("c 100", store.describe("s"));
    assertTrue(token(store) > token);
  }

  private static long token(StateMachineFixture store) {
    return ((Reply.Int) ((Reply.Array) store.call("synod token s")).items().get(0)).value();
  }

  @Test
  void aKeyThatHasExpiredIsMissingBeforeItIsRemoved() {
    slot.call("rpush list x");
    slot.commit();
    Bytes record = slot.keys().key(Bytes.utf8("list")).record().head();
    slot.keys()
        .key(Bytes.utf8("list"))
        .replace(KeyRecord.of(StoredValue.withExpiry(record, 1, Expiry.inLog(1))));

    assertEquals("0", shown(slot.call("getbit list 1")));
    assertEquals("0", shown(slot.call("setbit list 1 1")));
    assertEquals("@", shown(slot.call("get list")));
    assertEquals("-1", shown(slot.call("pttl list")));
  }

  @Test
  void soIsAHashWhoseFieldsHaveAllExpired() {
    slot.call("hsetex hash px 1 fields 1 f v");
    slot.commit();
    KeyRecord record = slot.keys().key(Bytes.utf8("hash")).record();
    assertTrue(shown(slot.call("getbit hash 1")).startsWith("WRONGTYPE"));
    slot.commit();

    assertFalse(
        new StoredString(record::part, slot.keys().databases().current(), Bytes.EMPTY).exists());
  }

  @ParameterizedTest
  @ValueSource(strings = {"setbit s 800000 1", "bitfield s set u8 0 1 set u8 #100000 1"})
  void aStringDoesNotGrowPastItsLimit(String request) {
    assertTrue(shown(slot.call(request)).contains("exceeds maximum allowed size"));
    assertEquals("0", shown(slot.call("exists s")));
    assertEquals("0", shown(slot.call("getbit s 4294967295")));
  }
}
