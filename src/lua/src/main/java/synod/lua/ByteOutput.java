package synod.lua;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/** Collects the bytes of a new string. The run is charged for the memory before it is allocated. */
public final class ByteOutput {
  private final @Nullable Budget budget;
  private byte[] bytes = new byte[32];
  private int size;

  /** For text whose size is bounded already. */
  public ByteOutput() {
    budget = null;
  }

  public ByteOutput(Budget budget) {
    this.budget = budget;
    budget.allocate(budget.prices().scripts().stringBytes() + bytes.length);
  }

  public int size() {
    return size;
  }

  public void write(int value) {
    reserve(1);
    bytes[size++] = (byte) value;
  }

  public void write(Bytes text) {
    write(text.array(), 0, text.size());
  }

  public void write(byte[] from, int start, int length) {
    reserve(length);
    System.arraycopy(from, start, bytes, size, length);
    size += length;
  }

  /** Writes characters below 256, each as one byte. */
  public void write(String text) {
    for (int index = 0; index < text.length(); index++) {
      write(text.charAt(index));
    }
  }

  /** Writes the lowest bytes of the value, the most significant first or last. */
  public void write(long value, int count, boolean bigEndian) {
    for (int index = 0; index < count; index++) {
      int shift = 8 * (bigEndian ? count - 1 - index : index);
      write(shift < Long.SIZE ? (int) (value >> shift) : value < 0 ? 0xff : 0);
    }
  }

  private void reserve(int more) {
    if (more <= bytes.length - size) {
      return;
    }
    long capacity = Math.max(2L * bytes.length, (long) size + more);
    if (budget != null) {
      budget.allocate(capacity);
    }
    bytes = Arrays.copyOf(bytes, (int) Math.min(capacity, Integer.MAX_VALUE - 8));
  }

  public Bytes toBytes() {
    return Bytes.of(Arrays.copyOf(bytes, size));
  }
}
