package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import synod.base.Bytes;

/**
 * The numbers and strings of which values consist, as {@code rdb.c} of Redis writes them. A payload
 * ({@link PayloadInput}) and a file ({@link RdbInput}) differ only in where the bytes come from,
 * and in their limits: a payload is refused if it is too large, and a file skips what is too long.
 */
abstract sealed class ValueInput permits PayloadInput, RdbInput {
  /** A length with this in its highest bits is the kind of a string that is packed. */
  private static final int PACKED = 3;

  private static final int COMPRESSED = 3;

  abstract int readByte();

  abstract Bytes readBytes(long count);

  abstract void skip(long count);

  /** A number with the highest byte first. */
  abstract long readBigEndian(int size);

  /** An element of the value, or a string. */
  abstract Bytes element();

  /** The name of a group or a consumer. */
  abstract Bytes name();

  /** Reads a string, and the elements that are packed in it. */
  abstract <T> List<T> unpacked(Function<PayloadInput, List<T>> elements);

  /** Whether something of the present value was too long, and is empty or missing. */
  abstract boolean isIncomplete();

  /** Before that many bytes are unpacked. */
  abstract void payForBytes(long size);

  /** Before something is read that costs as much as so many elements. */
  abstract void payForElements(int count);

  abstract PayloadFilter filter();

  // ---------------------------------------------------------------- numbers

  /** A number with a sign, and with its lowest byte first. */
  final long readSigned(int size) {
    return Long.reverseBytes(readBigEndian(size)) >> (Long.SIZE - size * Byte.SIZE);
  }

  final long length() {
    long length = unsigned();
    check(length >= 0);
    return length;
  }

  /** A number that is written like a length, and may use all 64 bits. */
  final long unsigned() {
    return unsigned(readByte());
  }

  /** Two bits tell how the number goes on. */
  private long unsigned(int first) {
    return switch (first >>> 6) {
      case 0 -> first;
      case 1 -> (first & 0x3f) << 8 | readByte();
      default -> {
        check(first == 0x80 || first == 0x81);
        yield readBigEndian(first == 0x80 ? 4 : 8);
      }
    };
  }

  final void skipNumbers(int count) {
    for (int i = 0; i < count; i++) {
      unsigned();
    }
  }

  // ---------------------------------------------------------------- strings

  /** Skips a string of more than {@code most} bytes. */
  final Optional<Bytes> string(long most) {
    int first = readByte();
    if (first >>> 6 != PACKED) {
      long size = unsigned(first);
      check(size >= 0);
      return size <= most ? Optional.of(readBytes(size)) : skipped(size);
    }
    int kind = first & 0x3f;
    check(kind <= COMPRESSED);
    return kind == COMPRESSED
        ? compressed(most)
        : Optional.of(Bytes.utf8(Long.toString(readSigned(1 << kind))));
  }

  private Optional<Bytes> compressed(long most) {
    long packed = length();
    long size = length();
    if (Math.max(size, packed / 2) > most) {
      check(size / Lzf.MAX_GROWTH <= packed && packed / 2 <= size);
      return skipped(packed);
    }
    byte[] source = readBytes(packed).array();
    check(size <= Lzf.MAX_GROWTH * source.length);
    payForBytes(size);
    return Optional.of(Bytes.of(Lzf.unpack(source, (int) size)));
  }

  private Optional<Bytes> skipped(long count) {
    skip(count);
    return Optional.empty();
  }

  final void skipString() {
    string(0);
  }
}
