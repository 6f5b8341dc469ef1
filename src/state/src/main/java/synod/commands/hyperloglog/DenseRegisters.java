package synod.commands.hyperloglog;

/** Six bits for each register. The first one has the lowest bits of the first byte. */
final class DenseRegisters {
  private static final int BITS = 6;

  static final int MAX_VALUE = (1 << BITS) - 1;
  static final int BYTES = Observation.REGISTERS * BITS / Byte.SIZE;

  private final byte[] bytes;

  /** Keeps the array, and changes it. */
  DenseRegisters(byte[] bytes) {
    this.bytes = bytes;
  }

  /** {@code values} has one byte for each register. */
  static DenseRegisters of(byte[] values) {
    DenseRegisters dense = new DenseRegisters(new byte[BYTES]);
    for (int register = 0; register < values.length; register++) {
      dense.raise(register, values[register]);
    }
    return dense;
  }

  byte[] bytes() {
    return bytes;
  }

  int get(int register) {
    int at = register * BITS / Byte.SIZE;
    int pair = (bytes[at] & 0xff) | (at + 1 < BYTES ? bytes[at + 1] << Byte.SIZE : 0);
    return (pair >> (register * BITS % Byte.SIZE)) & MAX_VALUE;
  }

  /** Returns whether the register had a lower value. */
  boolean raise(int register, int value) {
    int before = get(register);
    if (value <= before) {
      return false;
    }
    int at = register * BITS / Byte.SIZE;
    int different = (before ^ value) << (register * BITS % Byte.SIZE);
    bytes[at] ^= (byte) different;
    if (different > 0xff) {
      bytes[at + 1] ^= (byte) (different >> Byte.SIZE);
    }
    return true;
  }

  /** One byte for each register. */
  byte[] values() {
    byte[] values = new byte[Observation.REGISTERS];
    for (int at = 0, register = 0; at < BYTES; at += BITS, register += Long.BYTES) {
      Registers.setLong(values, register, eightAt(at));
    }
    return values;
  }

  /** Spreads the eight registers of six bytes over a long: as halves, as pairs, and singly. */
  private long eightAt(int at) {
    // A long that began with the last six bytes would pass the end of the array.
    long all = at == 0 ? Registers.longAt(bytes, 0) : Registers.longAt(bytes, at - 2) >>> 16;
    long halves = (all & 0xffffffL) | ((all & 0xffffff000000L) << 8);
    long pairs = (halves & 0x00000fff00000fffL) | ((halves & 0x00fff00000fff000L) << 4);
    return (pairs & 0x003f003f003f003fL) | ((pairs & 0x0fc00fc00fc00fc0L) << 2);
  }
}
