package synod.commands.hyperloglog;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The registers as runs of equal values. A length or a value in a run is stored less one.
 *
 * <pre>
 *   00llllll            1 to 64 registers are 0
 *   01llllll llllllll   1 to 16,384 registers are 0
 *   1vvvvvll            1 to 4 registers have a value of 1 to 32
 * </pre>
 *
 * <p>The same registers can have different runs. They are split and joined as in Redis, so the same
 * commands give the same bytes.
 */
final class SparseRegisters {
  private static final int MAX_VALUE = 32;
  private static final int MAX_VALUE_RUN = 4;
  private static final int MAX_SHORT_RUN = 64;

  /** The default of {@code hll-sparse-max-bytes} in Redis, without the header. */
  private static final int MAX_GROWN = 3000 - HyperLogLog.HEADER;

  /** A change looks for neighbors to join so many times, from the run before it on. */
  private static final int JOINS = 5;

  /** No valid encoding is longer. */
  static final int MAX_BYTES = 2 * Observation.REGISTERS;

  private byte[] bytes;

  /** The result of {@link #raise}. */
  enum Change {
    NONE,
    RAISED,
    /** Nothing has changed: the registers need the dense encoding first. */
    TOO_LARGE
  }

  /** Keeps the array, and changes it. */
  SparseRegisters(byte[] bytes) {
    this.bytes = bytes;
  }

  static SparseRegisters empty() {
    ByteBuffer run = ByteBuffer.allocate(2);
    putRun(0, Observation.REGISTERS, run);
    return new SparseRegisters(run.array());
  }

  byte[] bytes() {
    return bytes;
  }

  // ---------------------------------------------------------------- the run at an index

  private int valueAt(int at) {
    return bytes[at] < 0 ? ((bytes[at] >> 2) & 0x1f) + 1 : 0;
  }

  private int bytesAt(int at) {
    return bytes[at] >= 0x40 ? 2 : 1;
  }

  private int lengthAt(int at) {
    if (at + bytesAt(at) > bytes.length) {
      throw HyperLogLog.corrupted();
    }
    if (bytesAt(at) == 2) {
      return ((bytes[at] & 0x3f) << Byte.SIZE | (bytes[at + 1] & 0xff)) + 1;
    }
    return (bytes[at] < 0 ? bytes[at] & 0x03 : bytes[at]) + 1;
  }

  private static void putRun(int value, int length, ByteBuffer to) {
    if (length == 0) {
      return;
    }
    if (value > 0) {
      to.put((byte) (0x80 | (value - 1) << 2 | (length - 1)));
    } else if (length <= MAX_SHORT_RUN) {
      to.put((byte) (length - 1));
    } else {
      to.putShort((short) (0x4000 | (length - 1)));
    }
  }

  // ---------------------------------------------------------------- changes

  /** Splits the run of the register into the registers before it, itself, and those after it. */
  Change raise(int register, int value) {
    if (value > MAX_VALUE) {
      return Change.TOO_LARGE;
    }
    int previous = 0;
    int at = 0;
    int first = 0;
    for (; at < bytes.length && first + lengthAt(at) <= register; at += bytesAt(at)) {
      first += lengthAt(at);
      previous = at;
    }
    if (at == bytes.length) {
      throw HyperLogLog.corrupted();
    }
    if (valueAt(at) >= value) {
      return Change.NONE;
    }
    ByteBuffer runs = ByteBuffer.allocate(5);
    putRun(valueAt(at), register - first, runs);
    putRun(value, 1, runs);
    putRun(valueAt(at), first + lengthAt(at) - 1 - register, runs);
    int growth = runs.position() - bytesAt(at);
    if (growth > 0 && bytes.length + growth > MAX_GROWN) {
      return Change.TOO_LARGE;
    }
    replace(at, at + bytesAt(at), runs);
    joinFrom(previous);
    return Change.RAISED;
  }

  private void joinFrom(int start) {
    int at = start;
    for (int tries = 0; tries < JOINS && at + 1 < bytes.length; tries++) {
      int value = valueAt(at);
      if (value > 0
          && value == valueAt(at + 1)
          && lengthAt(at) + lengthAt(at + 1) <= MAX_VALUE_RUN) {
        ByteBuffer run = ByteBuffer.allocate(1);
        putRun(value, lengthAt(at) + lengthAt(at + 1), run);
        replace(at, at + 2, run);
      } else {
        at += bytesAt(at);
      }
    }
  }

  private void replace(int from, int to, ByteBuffer runs) {
    ByteBuffer next = ByteBuffer.allocate(bytes.length - (to - from) + runs.position());
    bytes = next.put(bytes, 0, from).put(runs.flip()).put(bytes, to, bytes.length - to).array();
  }

  // ---------------------------------------------------------------- all registers

  /** One byte for each register. Throws if the runs have another number of them. */
  byte[] values() {
    byte[] values = new byte[Observation.REGISTERS];
    forEachRun((first, end, value) -> {
      if (value > 0) {
        Arrays.fill(values, first, end, (byte) value);
      }
    });
    return values;
  }

  /** How many registers have each value. Throws as {@link #values} does. */
  int[] histogram() {
    int[] histogram = new int[DenseRegisters.MAX_VALUE + 1];
    forEachRun((first, end, value) -> histogram[value] += end - first);
    return histogram;
  }

  private interface RunVisitor {
    /** The registers from one to before another have this value. */
    void visit(int first, int end, int value);
  }

  private void forEachRun(RunVisitor visitor) {
    int first = 0;
    for (int at = 0; at < bytes.length; at += bytesAt(at)) {
      int end = first + lengthAt(at);
      if (end > Observation.REGISTERS) {
        throw HyperLogLog.corrupted();
      }
      visitor.visit(first, end, valueAt(at));
      first = end;
    }
    if (first < Observation.REGISTERS) {
      throw HyperLogLog.corrupted();
    }
  }

  /** The runs as {@code PFDEBUG DECODE} shows them. */
  String describe() {
    List<String> runs = new ArrayList<>();
    for (int at = 0; at < bytes.length; at += bytesAt(at)) {
      String zeros = bytesAt(at) == 2 ? "Z:" : "z:";
      runs.add((valueAt(at) > 0 ? "v:" + valueAt(at) + "," : zeros) + lengthAt(at));
    }
    return String.join(" ", runs);
  }
}
