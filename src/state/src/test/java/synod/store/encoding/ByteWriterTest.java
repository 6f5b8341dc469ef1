package synod.store.encoding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Invariant;

/** The writer checks the announced size, and the reader checks every length. */
class ByteWriterTest {

  @Test
  void anIncompleteEncodingViolatesAnInvariant() {
    ByteWriter two = new ByteWriter(2).putByte(1);

    assertThrows(Invariant.Violation.class, two::done);
  }

  @Test
  void aNegativeVarintViolatesAnInvariant() {
    ByteWriter to = new ByteWriter(10);

    assertThrows(Invariant.Violation.class, () -> to.varint(-1));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 0x7f, 0x80, 0x3fff, 0x4000, Long.MAX_VALUE - 1, Long.MAX_VALUE})
  void readsEveryVarintThatItWrites(long value) {
    Bytes bytes = new ByteWriter(ByteWriter.varintSize(value)).varint(value).done();

    assertEquals(value, ByteReader.of(bytes).readVarint());
  }

  /** Three bytes are left, and each item takes at least two. */
  @Test
  void rejectsACountThatExceedsTheInput() {
    Bytes bytes = Bytes.of(new byte[] {2, 0, 0, 0});

    MalformedException malformed =
        assertThrows(MalformedException.class, () -> ByteReader.of(bytes).readCount(2));

    assertTrue(String.valueOf(malformed.getMessage()).startsWith("2 items announced"));
    assertEquals(2, ByteReader.of(bytes).readCount(1));
  }
}
