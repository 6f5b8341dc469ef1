package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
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
