package synod.commands.types;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/**
 * The hash XXH3 with 64 bits, the seed 0 and the default secret, by which Redis names the value of
 * a string. The algorithm and its numbers are those of the "xxHash fast digest algorithm"
 * specification, which has one case for each range of lengths.
 */
final class Xxh3 {
  private static final long PRIME32_1 = 0x9E3779B1L;
  private static final long PRIME32_2 = 0x85EBCA77L;
  private static final long PRIME32_3 = 0xC2B2AE3DL;
  private static final long PRIME64_1 = 0x9E3779B185EBCA87L;
  private static final long PRIME64_2 = 0xC2B2AE3D27D4EB4FL;
  private static final long PRIME64_3 = 0x165667B19E3779F9L;
  private static final long PRIME64_4 = 0x85EBCA77C2B2AE63L;
  private static final long PRIME64_5 = 0x27D4EB2F165667C5L;
  private static final long PRIME_MX1 = 0x165667919E3779F9L;
  private static final long PRIME_MX2 = 0x9FB21C651E98DF25L;

  private static final ByteBuffer SECRET =
      littleEndian(
          HexFormat.of()
              .parseHex(
                  "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f"
                      + "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c"
                      + "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                      + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364"
                      + "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e"
                      + "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e"));

  private static final int STRIPE = 64;
  private static final int STRIPES_PER_BLOCK = 16;
  private static final int LANES = STRIPE / Long.BYTES;

  private final ByteBuffer input;
  private final int length;

  private Xxh3(byte[] input) {
    this.input = littleEndian(input);
    this.length = input.length;
  }

  static long of(byte[] input) {
    return new Xxh3(input).hash();
  }

  private long hash() {
    if (length == 0) {
      return avalancheOfXxh64(secretPair(56));
    }
    if (length <= 16) {
      return length <= 3 ? upTo3() : length <= 8 ? upTo8() : upTo16();
    }
    return avalanche(length <= 128 ? upTo128() : length <= 240 ? upTo240() : large());
  }

  // ---------------------------------------------------------------- small and medium inputs

  private long upTo3() {
    int combined = byteAt(length - 1) | length << 8 | byteAt(0) << 16 | byteAt(length / 2) << 24;
    return avalancheOfXxh64(Integer.toUnsignedLong(SECRET.getInt(0) ^ SECRET.getInt(4) ^ combined));
  }

  private long upTo8() {
    long combined = (long) input.getInt(0) << 32 | Integer.toUnsignedLong(input.getInt(length - 4));
    long value = secretPair(8) ^ combined;
    value = (value ^ Long.rotateLeft(value, 49) ^ Long.rotateLeft(value, 24)) * PRIME_MX2;
    value = (value ^ ((value >>> 35) + length)) * PRIME_MX2;
    return value ^ value >>> 28;
  }

  private long upTo16() {
    long low = secretPair(24) ^ input.getLong(0);
    long high = secretPair(40) ^ input.getLong(length - 8);
    return avalanche(length + Long.reverseBytes(low) + high + foldedProduct(low, high));
  }

  private long upTo128() {
    long sum = length * PRIME64_1;
    for (int i = 0; i <= (length - 1) / 32; i++) {
      sum += mix(16 * i, 32 * i) + mix(length - 16 * i - 16, 32 * i + 16);
    }
    return sum;
  }

  private long upTo240() {
    long sum = length * PRIME64_1;
    for (int i = 0; i < 8; i++) {
      sum += mix(16 * i, 16 * i);
    }
    sum = avalanche(sum);
    for (int i = 8; i < length / 16; i++) {
      sum += mix(16 * i, 16 * (i - 8) + 3);
    }
    return sum + mix(length - 16, 119);
  }

  private long mix(int at, int secretAt) {
    return mix(input.getLong(at), input.getLong(at + 8), secretAt);
  }

  // ---------------------------------------------------------------- large inputs

  private long large() {
    long[] sums = {
      PRIME32_3, PRIME64_1, PRIME64_2, PRIME64_3, PRIME64_4, PRIME32_2, PRIME64_5, PRIME32_1
    };
    for (int stripe = 0; stripe < (length - 1) / STRIPE; stripe++) {
      accumulate(sums, stripe * STRIPE, stripe % STRIPES_PER_BLOCK * Long.BYTES);
      if ((stripe + 1) % STRIPES_PER_BLOCK == 0) {
        scramble(sums);
      }
    }
    accumulate(sums, length - STRIPE, SECRET.capacity() - 71);
    long merged = length * PRIME64_1;
    for (int lane = 0; lane < LANES; lane += 2) {
      merged += mix(sums[lane], sums[lane + 1], 11 + lane * Long.BYTES);
    }
    return merged;
  }

  private void accumulate(long[] sums, int at, int secretAt) {
    for (int lane = 0; lane < LANES; lane++) {
      long word = input.getLong(at + lane * Long.BYTES);
      long keyed = word ^ SECRET.getLong(secretAt + lane * Long.BYTES);
      sums[lane ^ 1] += word;
      sums[lane] += (keyed & 0xffffffffL) * (keyed >>> 32);
    }
  }

  private static void scramble(long[] sums) {
    for (int lane = 0; lane < LANES; lane++) {
      long secret = SECRET.getLong(SECRET.capacity() - STRIPE + lane * Long.BYTES);
      sums[lane] = (sums[lane] ^ sums[lane] >>> 47 ^ secret) * PRIME32_1;
    }
  }

  // ---------------------------------------------------------------- arithmetic

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private int byteAt(int at) {
    return input.get(at) & 0xff;
  }

  private static long secretPair(int at) {
    return SECRET.getLong(at) ^ SECRET.getLong(at + 8);
  }

  private static long mix(long first, long second, int secretAt) {
    return foldedProduct(first ^ SECRET.getLong(secretAt), second ^ SECRET.getLong(secretAt + 8));
  }

  /** The exclusive or of the two halves of the product without signs. */
  private static long foldedProduct(long one, long other) {
    long high = Math.multiplyHigh(one, other) + (one < 0 ? other : 0) + (other < 0 ? one : 0);
    return (one * other) ^ high;
  }

  private static long avalanche(long value) {
    long mixed = (value ^ value >>> 37) * PRIME_MX1;
    return mixed ^ mixed >>> 32;
  }

  private static long avalancheOfXxh64(long value) {
    long mixed = (value ^ value >>> 33) * PRIME64_2;
    mixed = (mixed ^ mixed >>> 29) * PRIME64_3;
    return mixed ^ mixed >>> 32;
  }
}
