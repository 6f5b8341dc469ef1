package synod.commands;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;
import synod.base.Bytes;

/**
 * Reads parts of a string, at the cost of the parts. A missing key is an empty string. The object
 * is valid until the key changes.
 */
public interface StringParts {
  /** Of a string that has been copied already. */
  static StringParts of(Optional<Bytes> value) {
    byte[] all = value.orElse(Bytes.EMPTY).array();
    return new StringParts() {
      @Override
      public boolean exists() {
        return value.isPresent();
      }

      @Override
      public int length() {
        return all.length;
      }

      @Override
      public byte[] read(int from, int to) {
        return from < all.length ? Arrays.copyOfRange(all, from, to) : new byte[to - from];
      }
    };
  }

  boolean exists();

  int length();

  /** Returns a copy of the bytes from one index to before another. Zeros follow the string. */
  byte[] read(int from, int to);

  /**
   * Returns the count of a HyperLogLog. A read outside the log skips the counter if its replica
   * knows the result for this version of the key.
   */
  default long count(LongSupplier counter) {
    return counter.getAsLong();
  }
}
