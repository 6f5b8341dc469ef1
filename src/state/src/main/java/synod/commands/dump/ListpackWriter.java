package synod.commands.dump;

import synod.base.Bytes;

/** Writes a listpack. {@link Packed#listpack} has the opposite. */
final class ListpackWriter {
  private final Output elements = new Output();
  private int count;

  void add(long number) {
    int start = elements.size();
    if (number >= 0 && number < 0x80) {
      elements.putByte((int) number);
    } else if (number == (short) number) {
      elements.putByte(0xf1);
      elements.putNumber(number, Short.BYTES);
    } else {
      elements.putByte(0xf4);
      elements.putNumber(number, Long.BYTES);
    }
    endElement(elements.size() - start);
  }

  void add(Bytes string) {
    int start = elements.size();
    if (string.size() < 1 << 6) {
      elements.putByte(0x80 | string.size());
    } else if (string.size() < 1 << 12) {
      elements.putByte(0xe0 | string.size() >>> 8);
      elements.putByte(string.size());
    } else {
      elements.putByte(0xf0);
      elements.putNumber(string.size(), Integer.BYTES);
    }
    elements.putBytes(string.array());
    endElement(elements.size() - start);
  }

  /** Redis reads the size backwards, until a byte lacks the highest bit. */
  private void endElement(int size) {
    int highest = Packed.bytesOfSize(size) - 1;
    for (int i = highest; i >= 0; i--) {
      elements.putByte(((size >>> (7 * i)) & 0x7f) | (i == highest ? 0 : 0x80));
    }
    count++;
  }

  Bytes done() {
    Output whole = new Output();
    whole.putNumber(Integer.BYTES + Short.BYTES + 1L + elements.size(), Integer.BYTES);
    whole.putNumber(Math.min(count, Packed.MANY), Short.BYTES);
    whole.putBytes(elements.bytes(0));
    whole.putByte(Packed.END);
    return Bytes.of(whole.bytes(0));
  }
}
