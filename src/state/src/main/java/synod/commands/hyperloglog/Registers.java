package synod.commands.hyperloglog;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Passes over decoded registers: arrays with one byte for each. A long holds eight of them. */
final class Registers {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private Registers() {}

  /** The byte at this index is the lowest. */
  static long longAt(byte[] bytes, int at) {
    return (long) LONGS.get(bytes, at);
  }

  static void setLong(byte[] bytes, int at, long eight) {
    LONGS.set(bytes, at, eight);
  }

  /** Gives each register the greater of both values. */
  static void raise(byte[] values, byte[] others) {
    // No value has the highest bit of its byte, so a subtraction can borrow it.
    long highest = 0x8080808080808080L;
    for (int at = 0; at < values.length; at += Long.BYTES) {
      long own = longAt(values, at);
      long other = longAt(others, at);
      long notLess = ((own | highest) - other) & highest;
      long kept = (notLess >>> 7) * 0xff;
      setLong(values, at, (own & kept) | (other & ~kept));
    }
  }

  /** How many registers have each value. */
  static int[] histogram(byte[] values) {
    int[] histogram = new int[DenseRegisters.MAX_VALUE + 1];
    // Neighbors are often equal. With one counter for a value, each would wait for the one before.
    int[] counters = new int[4 * histogram.length];
    for (int at = 0; at < values.length; at += 4) {
      counters[4 * values[at]]++;
      counters[4 * values[at + 1] + 1]++;
      counters[4 * values[at + 2] + 2]++;
      counters[4 * values[at + 3] + 3]++;
    }
    for (int i = 0; i < counters.length; i++) {
      histogram[i / 4] += counters[i];
    }
    return histogram;
  }
}
