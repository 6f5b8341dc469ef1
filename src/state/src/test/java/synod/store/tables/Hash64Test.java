package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;

class Hash64Test {
  /** The first outputs of the authors' SplitMix64 for the seed 1234567. */
  @Test
  void mixingInZeroIsSplitMix64() {
    assertEquals(6457827717110365317L, Hash64.mix(1234567, 0));
    assertEquals(3203168211198807973L, Hash64.mix(1234567 + 0x9e3779b97f4a7c15L, 0));
  }

  /** Replicas of different versions compare their digests, so this number must never change. */
  @Test
  void theHashNeverChanges() {
    assertEquals(-8210521506251284187L, Hash64.mix(0, Bytes.utf8("a word and a bit more")));
  }

  @Test
  void theHashDependsOnTheBoundariesBetweenStrings() {
    assertNotEquals(two("ab", "c"), two("a", "bc"));
    assertNotEquals(two("", "a"), two("a", ""));
    assertNotEquals(two("a", "b"), two("b", "a"));
  }

  @Test
  void theHashDependsOnEveryByteAndOnTheLength() {
    Set<Long> hashes = new HashSet<>();
    int strings = 0;
    for (int length = 0; length <= 40; length++) {
      for (int at = 0; at <= length; at++) {
        byte[] bytes = new byte[length];
        if (at < length) {
          bytes[at] = 1;
        }
        hashes.add(Hash64.mix(0, Bytes.of(bytes)));
        strings++;
      }
    }

    assertEquals(strings, hashes.size());
  }

  /** One flipped input bit flips about half of the output bits. */
  @Test
  void oneFlippedBitChangesHalfOfTheHash() {
    Random random = new Random(9);
    for (int bit = 0; bit < Long.SIZE; bit++) {
      int flipped = 0;
      for (int i = 0; i < 100; i++) {
        long before = random.nextLong();
        long word = random.nextLong();
        flipped += Long.bitCount(Hash64.mix(before, word) ^ Hash64.mix(before, word ^ 1L << bit));
      }
      assertTrue(flipped > 2_800 && flipped < 3_600, flipped + " of 6400 for bit " + bit);
    }
  }

  @Test
  void twoHashesSideBySideAreThoseOfEachAlone() {
    Random random = new Random(3);
    for (int first = 0; first <= 33; first++) {
      for (int second = 0; second <= 33; second++) {
        Bytes plus = randomBytes(first, random);
        Bytes minus = randomBytes(second, random);
        long hash = random.nextLong();

        assertEquals(
            Hash64.mix(hash, plus) - Hash64.mix(hash, minus), Hash64.difference(hash, plus, minus));
      }
    }
  }

  private static Bytes randomBytes(int length, Random random) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }

  private static long two(String first, String second) {
    return Hash64.mix(Hash64.mix(0, Bytes.utf8(first)), Bytes.utf8(second));
  }
}
