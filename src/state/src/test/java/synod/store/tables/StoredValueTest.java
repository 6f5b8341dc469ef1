package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Expiry;
import synod.commands.Lifetime;
import synod.store.encoding.MalformedException;

class StoredValueTest {
  private static final Bytes KEY = Bytes.utf8("k");

  /** Later versions must read the records that exist on disk. */
  @Test
  void aRecordContainsVersionExpiryAndValue() {
    Bytes record =
        StoredValue.encode(
            0x0102030405060708L, Expiry.inLog(0x1112131415161718L), Bytes.utf8("ab"));

    assertEquals("010203040506070811121314151617186162", hex(record));
  }

  @Test
  void aTimeOfDayStandsBetweenExpiryAndToken() {
    Expiry expiry = new Expiry(0x11, 0x102);
    Bytes record = StoredValue.encode(1, expiry, Bytes.utf8("a"));
    Bytes renewed = StoredValue.withExpiry(record, 2, expiry);

    assertEquals("0000000000000001 8000000000000011 80 8202 61".replace(" ", ""), hex(record));
    assertEquals(
        "0000000000000002 8000000000000011 81 8202 0000000000000001 61".replace(" ", ""),
        hex(renewed));
  }

  /** Versions, tokens and times can have 63 bits, so none of their bits is free for a mark. */
  @Test
  void theGreatestNumbersAreNoMarks() {
    long most = Long.MAX_VALUE - 1;
    Bytes value = Bytes.of(new byte[] {(byte) 0x81});
    for (Expiry expiry : List.of(Expiry.NONE, Expiry.inLog(most), new Expiry(most, most + 1))) {
      Bytes record = StoredValue.encode(most, expiry, value);
      for (Bytes each : List.of(record, StoredValue.withExpiry(record, most + 1, expiry))) {
        assertEquals(expiry, StoredValue.expiry(each));
        assertEquals(most, StoredValue.token(each));
        assertEquals(value, StoredValue.value(each));
        assertTrue(StoredValue.startOfString(each) <= StoredValue.MAX_HEADER);
      }
    }
  }

  private static String hex(Bytes record) {
    return HexFormat.of().formatHex(record.array());
  }

  @Test
  void aRecordWithoutExpiryHasTimeZero() {
    Bytes record = StoredValue.encode(1, Expiry.NONE, Bytes.EMPTY);

    assertEquals("00000000000000010000000000000000", hex(record));
    assertEquals(Lifetime.NEVER, StoredValue.expiresAt(record));
  }

  @Test
  void aRecordIsAliveThroughTheMsOfItsExpiry() {
    Bytes record = StoredValue.encode(1, Expiry.inLog(50), Bytes.EMPTY);

    assertTrue(StoredValue.isAlive(record, 50));
    assertFalse(StoredValue.isAlive(record, 51));
    assertTrue(
        StoredValue.isAlive(StoredValue.encode(1, Expiry.NONE, Bytes.EMPTY), Long.MAX_VALUE - 1));
  }

  @Test
  void versionsRiseWithTheCommandAndTheSlot() {
    assertEquals((7L << 20) + 3, StoredValue.version(7, 3));
    assertTrue(StoredValue.version(7, 0) < StoredValue.version(7, 1));
    assertTrue(StoredValue.version(7, 900_000) < StoredValue.version(8, 0));
  }

  @Test
  void decodesEveryValueThatItEncodes() {
    for (String value : new String[] {"", "v", "\0\0"}) {
      assertEquals(
          Bytes.utf8(value),
          StoredValue.value(StoredValue.encode(7, Expiry.inLog(9), Bytes.utf8(value))));
    }
  }

  @Test
  void rejectsTruncatedRecords() {
    assertThrows(MalformedException.class, () -> StoredValue.value(Bytes.EMPTY));
    assertThrows(MalformedException.class, () -> StoredValue.value(Bytes.of(new byte[15])));
  }

  @Test
  void theDigestDependsOnKeyVersionExpiryAndValue() {
    Bytes value = Bytes.utf8("v");
    Bytes record = StoredValue.encode(1, Expiry.inLog(5), value);

    assertEquals(
        StoredValue.digest(KEY, record),
        StoredValue.digest(KEY, StoredValue.encode(1, Expiry.inLog(5), value)));
    Stream.of(
            StoredValue.digest(Bytes.utf8("l"), record),
            StoredValue.digest(KEY, StoredValue.encode(2, Expiry.inLog(5), value)),
            StoredValue.digest(KEY, StoredValue.encode(1, Expiry.inLog(6), value)),
            StoredValue.digest(KEY, StoredValue.encode(1, Expiry.inLog(5), Bytes.EMPTY)))
        .forEach(other -> assertNotEquals(StoredValue.digest(KEY, record), other));
  }
}
