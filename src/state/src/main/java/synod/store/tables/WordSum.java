package synod.store.tables;

import java.util.Arrays;
import synod.store.encoding.ByteReader;

/**
 * The checksum of a long string: the sum of one hash for each word of 8 bytes with its position. A
 * change subtracts the old words and adds the new ones (Bellare, Micciancio: A New Paradigm for
 * Collision-free Hashing, AdHash). Like {@link Hash64}, it does not resist an attacker.
 *
 * <ol>
 *   <li>Positions count from the start of the value. The borders of pages differ between replicas,
 *       and do not matter.
 *   <li>A word of zeros adds nothing, so the sum does not change when zeros are appended.
 * </ol>
 */
final class WordSum {
  /** A whole number of words. */
  private static final int PIECE = 4096;

  private WordSum() {}

  /** The sum of a value in an array, from one index to before another. */
  static long of(byte[] array, int from, int to) {
    int words = (to - from) / Long.BYTES;
    byte[] rest = Arrays.copyOfRange(array, from + words * Long.BYTES, to);
    return ofWords(array, from, words, 0) + ofWords(Arrays.copyOf(rest, Long.BYTES), 0, 1, words);
  }

  /**
   * The sum of the words that overlap a range of a value. The value begins after {@code skipped}
   * bytes of the pages.
   */
  static long of(byte[][] pages, int skipped, int from, int to) {
    int start = from & -Long.BYTES;
    int end = (to + Long.BYTES - 1) & -Long.BYTES;
    byte[] piece = new byte[Math.min(PIECE, end - start)];
    long sum = 0;
    for (int at = start; at < end; at += PIECE) {
      int bytes = Math.min(PIECE, end - at);
      LongValue.copy(pages, skipped + at, piece, 0, bytes);
      sum += ofWords(piece, 0, bytes / Long.BYTES, at / Long.BYTES);
    }
    return sum;
  }

  private static long ofWords(byte[] array, int from, int count, long firstPosition) {
    long sum = 0;
    for (int i = 0; i < count; i++) {
      long word = (long) ByteReader.LONG.get(array, from + i * Long.BYTES);
      sum += word == 0 ? 0 : Hash64.mix(Hash64.mix(0, firstPosition + i), word);
    }
    return sum;
  }
}
