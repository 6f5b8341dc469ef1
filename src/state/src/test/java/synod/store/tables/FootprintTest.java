package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.store.encoding.ByteWriter;

class FootprintTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final Tables tables = new Tables();

  private static Bytes key(int number, int bytes) {
    return new ByteWriter(bytes).raw(Bytes.of(new byte[bytes - 8])).putLong(number).done();
  }

  @Test
  void equalStatesCountTheSameWhateverTheShapeOfTheirTrees() {
    for (int slot = 0; slot < 200; slot++) {
      Changes changes = new Changes();
      for (int i = 0; i < 50; i++) {
        Bytes key = key(random.nextInt(2000), 12);
        if (random.nextInt(3) == 0) {
          changes.delete(Table.DATA, key);
        } else {
          changes.put(Table.DATA, key, Bytes.of(new byte[random.nextInt(1 << random.nextInt(14))]));
        }
      }
      tables.commit(changes);
    }

    assertEquals(tables.copy().footprint(), tables.footprint());
  }

  /** The tree grows to three levels, and shrinks again. */
  @Test
  @Tag("slow")
  void aRangeCountsForExactlyItsRecordsAfterEachKindOfChange() {
    for (int pass = 0; pass < 40; pass++) {
      tables.freeze();
      for (int i = 0; i < (pass < 20 ? 400 : 10); i++) {
        Bytes key = key(random.nextInt(10_000), 12);
        int length = random.nextInt(1 << random.nextInt(13));
        tables.exchange(Table.DATA, key, Optional.of(Bytes.of(new byte[length])));
        tables.set(
            Table.DATA, key, Optional.of(Bytes.of(new byte[length + random.nextInt(3)])), null);
      }
      int first = random.nextInt(10_000);
      List<Records> gone = new ArrayList<>();
      tables.cut(Table.DATA, key(first, 12), key(first + 1500, 12), gone::add);
      if (pass < 20) {
        gone.forEach(tables::putBack);
      }

      assertExactRanges(tables);
      assertExactRanges(tables.copy());
    }
  }

  private static void assertExactRanges(Tables state) {
    long[] sum = {0};
    state.scan(
        Table.DATA,
        Bytes.EMPTY,
        (key, value) -> {
          assertEquals(sum[0], state.footprint(Table.DATA, Bytes.EMPTY, key));
          sum[0] += Footprint.of(key.size(), value.size());
          return true;
        });
  }

  @ParameterizedTest
  @CsvSource({"16, 16", "16, 100", "24, 1000", "16, 2100", "700, 0", "2108, 0", "4096, 100000"})
  void aRecordCountsForWhatItTakesInATree(int keyBytes, int valueBytes) {
    Changes changes = new Changes();
    for (int i = 0; i < 4_000_000 / (keyBytes + valueBytes); i++) {
      Bytes key = key(random.nextInt(Integer.MAX_VALUE), keyBytes);
      changes.put(Table.DATA, key, Bytes.of(new byte[valueBytes]));
    }
    tables.commit(changes);

    double ratio = (double) tables.footprint() / tables.memory();
    assertTrue(ratio > 0.95 && ratio < 1.25, "counted / taken = " + ratio);
  }

  @Test
  void aValueThatShrinksGivesItsMemoryBack() {
    for (int bytes : new int[] {1_000_000, 600_000}) {
      Changes changes = new Changes();
      changes.put(Table.DATA, key(1, 8), Bytes.of(new byte[bytes]));
      tables.commit(changes);
    }

    assertTrue(tables.memory() < 610_000, "memory " + tables.memory());
  }
}
