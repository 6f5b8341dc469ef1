package synod.commands.dump;

import static synod.commands.dump.PayloadInput.check;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;

/**
 * The packed encodings of small values: each is one string that holds all elements. Numbers are
 * elements like others, in decimal. The ways back through a listpack or a ziplist are skipped.
 */
final class Packed {
  static final int END = 0xff;

  /** The number of elements is not known if it does not fit into 16 bits. */
  static final int MANY = 0xffff;

  private Packed() {}

  private static Bytes decimal(long number) {
    return Bytes.utf8(Long.toString(number));
  }

  private static void checkCount(long count, List<Bytes> found) {
    check(count == MANY || count == found.size());
  }

  // ---------------------------------------------------------------- listpack

  /** {@code listpack.c} of Redis: size (4 bytes), number of elements (2), elements, end. */
  static List<Bytes> listpack(PayloadInput in) {
    check(in.readUnsigned(4) == in.size());
    long count = in.readUnsigned(2);
    List<Bytes> elements = new ArrayList<>();
    while (in.peek() != END) {
      elements.add(in.budget().element(listpackElement(in)));
    }
    in.skip(1);
    check(in.isAtEnd());
    checkCount(count, elements);
    return elements;
  }

  private static Bytes listpackElement(PayloadInput in) {
    int first = in.readByte();
    if (first < 0x80) {
      return sized(1, decimal(first), in);
    }
    if (first < 0xc0) {
      return string(1, first & 0x3f, in);
    }
    if (first < 0xe0) {
      int bits = (first & 0x1f) << 8 | in.readByte();
      return sized(2, decimal(bits < 1 << 12 ? bits : bits - (1 << 13)), in);
    }
    if (first < 0xf0) {
      return string(2, (first & 0x0f) << 8 | in.readByte(), in);
    }
    return switch (first) {
      case 0xf0 -> string(5, in.readUnsigned(4), in);
      case 0xf1 -> sized(3, decimal(in.readSigned(2)), in);
      case 0xf2 -> sized(4, decimal(in.readSigned(3)), in);
      case 0xf3 -> sized(5, decimal(in.readSigned(4)), in);
      case 0xf4 -> sized(9, decimal(in.readSigned(8)), in);
      default -> throw PayloadInput.malformed();
    };
  }

  private static Bytes string(int header, long length, PayloadInput in) {
    return sized(header + length, in.readBytes(length), in);
  }

  private static Bytes sized(long size, Bytes element, PayloadInput in) {
    // Redis 8.8 writes a size of all ones without the leading zero byte of older versions.
    in.skip(bytesOfSize(in.peek() == 0x7f ? size - 1 : size));
    return element;
  }

  /** After each element stands its size, 7 bits a byte. All ones already need one byte more. */
  static int bytesOfSize(long size) {
    return size <= 127 ? 1 : size < 16_383 ? 2 : size < 2_097_151 ? 3 : size < 268_435_455 ? 4 : 5;
  }

  // ---------------------------------------------------------------- ziplist

  /**
   * {@code ziplist.c} of Redis: size (4 bytes), place of the last element (4), number of elements
   * (2), elements, end.
   */
  static List<Bytes> ziplist(PayloadInput in) {
    check(in.readUnsigned(4) == in.size());
    in.skip(4);
    long count = in.readUnsigned(2);
    List<Bytes> elements = new ArrayList<>();
    while (in.peek() != END) {
      in.skip(in.peek() < 0xfe ? 1 : 5); // the size of the element before
      elements.add(in.budget().element(ziplistElement(in)));
    }
    in.skip(1);
    check(in.isAtEnd());
    checkCount(count, elements);
    return elements;
  }

  private static Bytes ziplistElement(PayloadInput in) {
    int first = in.readByte();
    return switch (first >>> 6) {
      case 0 -> in.readBytes(first);
      case 1 -> in.readBytes((first & 0x3f) << 8 | in.readByte());
      case 2 -> in.readBytes(in.readBigEndian(4));
      default -> decimal(ziplistNumber(first, in));
    };
  }

  private static long ziplistNumber(int first, PayloadInput in) {
    return switch (first) {
      case 0xc0 -> in.readSigned(2);
      case 0xd0 -> in.readSigned(4);
      case 0xe0 -> in.readSigned(8);
      case 0xf0 -> in.readSigned(3);
      case 0xfe -> in.readSigned(1);
      default -> {
        check(first > 0xf0 && first < 0xfe);
        yield first - 0xf1; // 0 to 12
      }
    };
  }

  // ---------------------------------------------------------------- intset and zipmap

  /** {@code intset.c} of Redis: bytes a number (4 bytes), how many there are (4), the numbers. */
  static List<Bytes> intset(PayloadInput in) {
    int size = (int) in.readUnsigned(4);
    check(size == 2 || size == 4 || size == 8);
    long count = in.readUnsigned(4);
    check(in.size() == 8 + size * count);
    List<Bytes> numbers = new ArrayList<>();
    while (!in.isAtEnd()) {
      numbers.add(in.budget().element(decimal(in.readSigned(size))));
    }
    return numbers;
  }

  /** {@code zipmap.c}, for hashes before Redis 2.6. After each value may be unused bytes. */
  static List<Bytes> zipmap(PayloadInput in) {
    in.skip(1); // the number of fields, if there are few
    List<Bytes> elements = new ArrayList<>();
    while (in.peek() != END) {
      elements.add(in.budget().element(in.readBytes(zipmapLength(in))));
      long length = zipmapLength(in);
      int unused = in.readByte();
      elements.add(in.budget().element(in.readBytes(length)));
      in.skip(unused);
    }
    in.skip(1);
    check(in.isAtEnd());
    return elements;
  }

  private static long zipmapLength(PayloadInput in) {
    int first = in.readByte();
    check(first != END);
    return first < 0xfe ? first : in.readUnsigned(4);
  }
}
