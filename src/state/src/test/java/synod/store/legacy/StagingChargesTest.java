package synod.store.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.base.Rules;
import synod.store.tables.Hash64;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * A recorded log shows a charge only where it leads to a refusal. This test compares each charge of
 * random changes with that of the code that kept the changes in pieces. Never change its hashes.
 */
class StagingChargesTest {
  private final Tables tables = new Tables();

  @ParameterizedTest
  @CsvSource({"20, 1944887142188031731", "60, 8637278393626829345", "2000, 3524735787762427677"})
  void level8ChargesWhatItDidForItsPieces(int keys, long expected) {
    SplittableRandom random = new SplittableRandom(keys);
    long hash = 0;
    for (int slot = 0; slot < 200; slot++) {
      Undo undo = new Undo(Rules.of(8), StagingCharges::new);
      LoggedTable table = new LoggedTable(tables, Table.ELEMENTS, undo);
      for (int command = 0; command < 20; command++) {
        run(() -> change(table, random, keys), undo, random);
        hash = Hash64.mix(Hash64.mix(hash, undo.budget().staged()), undo.budget().growth());
        hash = Hash64.mix(Hash64.mix(hash, undo.budget().maxNeeded()), table.work());
      }
    }
    assertEquals(expected, hash);
  }

  /** A command makes up to five changes, and one of three fails after them. */
  private static void run(Runnable change, Undo undo, SplittableRandom random) {
    int changes = 1 + random.nextInt(5);
    boolean fails = random.nextInt(3) == 0;
    Runnable command =
        () ->
            undo.atomically(() -> {
              for (int i = 0; i < changes; i++) {
                change.run();
              }
              if (fails) {
                throw new CancellationException();
              }
              return changes;
            });
    if (fails) {
      assertThrows(CancellationException.class, command::run);
    } else {
      command.run();
    }
  }

  private static void change(LoggedTable table, SplittableRandom random, int keys) {
    int at = random.nextInt(keys);
    switch (random.nextInt(8)) {
      case 0 -> table.cut(key(at), key(at + random.nextInt(8)));
      case 1 -> table.delete(key(at));
      default -> table.put(key(at), Bytes.of(new byte[random.nextInt(50)]));
    }
  }

  /** No key lies between an even number and the next one. */
  private static Bytes key(int number) {
    byte[] key = new byte[2 + number % 2];
    key[0] = (byte) (number >> 9);
    key[1] = (byte) (number >> 1);
    return Bytes.of(key);
  }
}
