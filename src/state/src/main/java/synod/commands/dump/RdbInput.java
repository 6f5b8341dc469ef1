package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.CommandLimits;
import synod.commands.RefusalCode;

/** The bytes of an RDB file as they arrive. It reads nothing ahead. */
final class RdbInput extends ValueInput {
  /** The longest value that is kept as a payload, and the step in which long strings are read. */
  private static final int BLOCK = 256 << 10;

  /** A packed block may be so much longer than an element. */
  private static final int PACKED_BYTES = 64 << 20;

  /** Four million elements in one block. By default a server packs at most some thousands. */
  private static final CommandLimits OF_PACKED = new CommandLimits(40_000_000, 0, 1 << 30);

  private final RdbReader.Source source;
  private final int maxElementBytes;
  private final byte[] scratch = new byte[BLOCK];
  private final byte[] copy = new byte[BLOCK];
  private long copyFrom;
  private long offset;
  private long checksum;
  private boolean isIncomplete;

  RdbInput(RdbReader.Source source, int maxElementBytes) {
    this.maxElementBytes = maxElementBytes;
    this.source = source;
  }

  long offset() {
    return offset;
  }

  long checksum() {
    return checksum;
  }

  /** Begins a copy of the next bytes. */
  void beginCopy() {
    copyFrom = offset;
  }

  /** Empty if they were too many. */
  Optional<byte[]> endCopy() {
    long size = offset - copyFrom;
    return size > BLOCK ? Optional.empty() : Optional.of(Arrays.copyOf(copy, (int) size));
  }

  // ---------------------------------------------------------------- bytes

  private void fill(byte[] bytes, int from, int to) {
    long copied = offset - copyFrom;
    for (int at = from; at < to; ) {
      int count = source.read(bytes, at, to - at);
      if (count < 0) {
        throw new RdbError(RdbError.Kind.TRUNCATED, offset, 0);
      }
      at += count;
      offset += count;
    }
    checksum = Crc64.after(checksum, bytes, from, to);
    if (offset - copyFrom <= BLOCK) {
      System.arraycopy(bytes, from, copy, (int) copied, to - from);
    }
  }

  @Override
  int readByte() {
    fill(scratch, 0, 1);
    return scratch[0] & 0xff;
  }

  /** A damaged length takes no more memory than twice the bytes that follow it. */
  @Override
  Bytes readBytes(long count) {
    byte[] bytes = new byte[(int) Math.min(count, BLOCK)];
    fill(bytes, 0, bytes.length);
    while (bytes.length < count) {
      int filled = bytes.length;
      bytes = Arrays.copyOf(bytes, (int) Math.min(count, 2L * filled));
      fill(bytes, filled, bytes.length);
    }
    return Bytes.of(bytes);
  }

  @Override
  void skip(long count) {
    for (long left = count; left > 0; left -= BLOCK) {
      fill(scratch, 0, (int) Math.min(left, BLOCK));
    }
  }

  @Override
  long readBigEndian(int size) {
    fill(scratch, 0, size);
    long number = 0;
    for (int i = 0; i < size; i++) {
      number = number << Byte.SIZE | (scratch[i] & 0xff);
    }
    return number;
  }

  // ---------------------------------------------------------------- values

  @Override
  Bytes element() {
    return upTo(maxElementBytes).orElse(Bytes.EMPTY);
  }

  @Override
  Bytes name() {
    return element();
  }

  /** A string that is no element, such as the name of a key. */
  Optional<Bytes> block() {
    return upTo(maxElementBytes + PACKED_BYTES);
  }

  private Optional<Bytes> upTo(int most) {
    Optional<Bytes> string = string(most);
    isIncomplete |= string.isEmpty();
    return string;
  }

  /** A block that is too large has no elements. */
  @Override
  <T> List<T> unpacked(Function<PayloadInput, List<T>> elements) {
    PayloadInput.Budget budget = new PayloadInput.Budget(maxElementBytes, OF_PACKED, work -> {});
    Optional<Bytes> block = block();
    try {
      return block
          .map(bytes -> elements.apply(new PayloadInput(bytes.array(), bytes.size(), budget)))
          .orElse(List.of());
    } catch (CommandError e) {
      check(!e.is(RefusalCode.BAD_FORMAT));
      isIncomplete = true;
      return List.of();
    }
  }

  @Override
  boolean isIncomplete() {
    return isIncomplete;
  }

  void setIncomplete(boolean lacksPart) {
    isIncomplete = lacksPart;
  }

  @Override
  void payForBytes(long size) {}

  @Override
  void payForElements(int count) {}

  @Override
  PayloadFilter filter() {
    return PayloadFilter.NONE;
  }
}
