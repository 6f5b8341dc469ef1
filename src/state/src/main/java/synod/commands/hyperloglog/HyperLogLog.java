package synod.commands.hyperloglog;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Lifetime;
import synod.commands.StringParts;
import synod.commands.WorkLimit;

/**
 * The value of one key. A command changes it here, and then saves it.
 *
 * <pre>
 *   magic       4 bytes   HYLL
 *   encoding    1 byte    0 for {@link DenseRegisters}, 1 for {@link SparseRegisters}
 *   unused      3 bytes
 *   count       8 bytes   little-endian; the highest bit is set if the count is out of date
 *   registers
 * </pre>
 */
final class HyperLogLog {
  static final int HEADER = 16;

  private static final Bytes MAGIC = Bytes.utf8("HYLL");
  private static final int ENCODING = 4;
  private static final int COUNT = 8;
  private static final byte DENSE = 0;
  private static final byte SPARSE = 1;

  private final ByteBuffer header;
  private final WorkLimit work;
  private final boolean isNew;

  /** The registers are in one of these, as the header says. */
  private SparseRegisters sparse = SparseRegisters.empty();

  private DenseRegisters dense = new DenseRegisters(new byte[0]);

  /** A missing key has no elements. Throws if the key holds anything but a HyperLogLog. */
  HyperLogLog(StringParts string, WorkLimit work) {
    this.work = work;
    this.isNew = !string.exists();
    this.header = ByteBuffer.wrap(string.read(0, HEADER)).order(ByteOrder.LITTLE_ENDIAN);
    if (isNew) {
      header.put(MAGIC.array()).put(SPARSE);
      return;
    }
    int length = string.length() - HEADER;
    boolean fits =
        isDense() ? length == DenseRegisters.BYTES : header.get(ENCODING) == SPARSE && length >= 0;
    if (!fits || !Bytes.of(header.array()).startsWith(MAGIC)) {
      throw new CommandError("WRONGTYPE Key is not a valid HyperLogLog string value.");
    }
    if (length > SparseRegisters.MAX_BYTES) {
      throw corrupted();
    }
    byte[] registers = string.read(HEADER, string.length());
    if (isDense()) {
      dense = new DenseRegisters(registers);
    } else {
      sparse = new SparseRegisters(registers);
    }
  }

  static CommandError corrupted() {
    return new CommandError("INVALIDOBJ Corrupted HLL object detected");
  }

  boolean isNew() {
    return isNew;
  }

  boolean isDense() {
    return header.get(ENCODING) == DENSE;
  }

  /** Empty if the encoding is dense. */
  Optional<String> describeRuns() {
    work.spend((long) work.prices().steps().describedRun() * sparse.bytes().length);
    return isDense() ? Optional.empty() : Optional.of(sparse.describe());
  }

  /** One byte for each register. */
  byte[] values() {
    work.spend(work.prices().steps().registers());
    return isDense() ? dense.values() : sparse.values();
  }

  /** The count that Redis has left in the header, or else a new estimate. */
  long count() {
    long cached = header.getLong(COUNT);
    if (cached >= 0) {
      return cached;
    }
    work.spend(work.prices().steps().registers());
    return Estimate.of(isDense() ? Registers.histogram(dense.values()) : sparse.histogram());
  }

  // ---------------------------------------------------------------- changes

  /** Returns whether the register had a lower value. */
  boolean raise(int register, int value) {
    if (!isDense()) {
      work.spend(sparse.bytes().length / work.prices().steps().runsPerStep());
      SparseRegisters.Change change = sparse.raise(register, value);
      if (change != SparseRegisters.Change.TOO_LARGE) {
        return change == SparseRegisters.Change.RAISED;
      }
      makeDense();
    }
    return dense.raise(register, value);
  }

  /** Returns whether the encoding was sparse. */
  boolean makeDense() {
    if (isDense()) {
      return false;
    }
    dense = DenseRegisters.of(values());
    header.put(ENCODING, DENSE);
    return true;
  }

  void forgetCount() {
    header.putLong(COUNT, header.getLong(COUNT) | Long.MIN_VALUE);
  }

  /** The key keeps its lifetime. */
  void save(Bytes key, Database database) {
    byte[] registers = isDense() ? dense.bytes() : sparse.bytes();
    if (HEADER + registers.length > database.maxValueBytes()) {
      throw CommandError.tooLong();
    }
    ByteBuffer value = ByteBuffer.allocate(HEADER + registers.length);
    value.put(header.array()).put(registers);
    database.key(key).set(Bytes.of(value.array()), new Lifetime.Unchanged());
  }
}
