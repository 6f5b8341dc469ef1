package synod.commands.hyperloglog;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import synod.base.Bytes;

/**
 * What one element tells: the lowest bits of its hash choose a register, and the zeros at the end
 * of the others give a value. A register keeps the greatest value that it has seen.
 */
record Observation(int register, int value) {
  private static final int INDEX_BITS = 14;

  static final int REGISTERS = 1 << INDEX_BITS;

  /** The bits of a hash that decide the value. The greatest value is one more. */
  static final int VALUE_BITS = Long.SIZE - INDEX_BITS;

  private static final long SEED = 0xadc83b19L;
  private static final long MULTIPLIER = 0xc6a4a7935bd1e995L;
  private static final int SHIFT = 47;

  static Observation of(Bytes element) {
    long hash = hash(element.array());
    int zeros = Math.min(VALUE_BITS, Long.numberOfTrailingZeros(hash >>> INDEX_BITS));
    return new Observation((int) hash & (REGISTERS - 1), zeros + 1);
  }

  /** Austin Appleby's MurmurHash64A, with little-endian words. */
  private static long hash(byte[] bytes) {
    ByteBuffer words = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    long hash = SEED ^ (bytes.length * MULTIPLIER);
    while (words.remaining() >= Long.BYTES) {
      hash = (hash ^ mix(words.getLong() * MULTIPLIER)) * MULTIPLIER;
    }
    if (words.hasRemaining()) {
      for (int shift = 0; words.hasRemaining(); shift += Byte.SIZE) {
        hash ^= (words.get() & 0xffL) << shift;
      }
      hash *= MULTIPLIER;
    }
    hash = mix(hash);
    return hash ^ (hash >>> SHIFT);
  }

  private static long mix(long word) {
    return (word ^ (word >>> SHIFT)) * MULTIPLIER;
  }
}
