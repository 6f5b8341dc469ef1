package synod.store.tables;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.zip.CRC32C;
import synod.base.Bytes;

/**
 * A 64-bit hash that is the same on every machine. It detects accidental differences and does not
 * resist an attacker. Each word is mixed into the previous hash by the finalizer of SplitMix64
 * (Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators, section 5).
 */
public final class Hash64 {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** A whole number of words. */
  private static final int PIECE = 4096;

  /** A packed collection of more bytes is hashed by its {@link #checksum}. */
  private static final int SHORT_PACKED = 128;

  private Hash64() {}

  public static long mix(long hash, long word) {
    long z = hash + 0x9e3779b97f4a7c15L ^ word;
    z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
    z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
    return z ^ z >>> 31;
  }

  /** Mixes in the length and the bytes. With the length, "ab", "c" differs from "a", "bc". */
  public static long mix(long hash, Bytes bytes) {
    return mix(hash, bytes.array(), 0, bytes.size());
  }

  /** The same for the bytes from one index to before another. */
  static long mix(long hash, byte[] array, int from, int to) {
    return mixRest(mix(hash, to - from), array, from, to);
  }

  /**
   * Like {@link #mix(long, byte[], int, int)}, for a record that is hashed again whenever one of
   * its elements changes. Processors compute CRC-32C ten times as fast. It misses one difference in
   * four billion.
   */
  static long checksum(long hash, byte[] array, int from, int to) {
    CRC32C crc = new CRC32C();
    crc.update(array, from, to - from);
    return mix(hash, ((long) (to - from) << Integer.SIZE) | crc.getValue());
  }

  private static long checksum(long hash, Optional<Bytes> run) {
    return run.isPresent() ? checksum(hash, run.get().array(), 0, run.get().size()) : 0;
  }

  /** Hashes the record of a key, which may be {@linkplain StoredValue#summed summed} or packed. */
  static long mixRecord(long hash, byte[] array, int from, int to) {
    if (to - from > SHORT_PACKED && StoredValue.isPacked(array, from)) {
      return checksum(hash, array, from, to);
    }
    Optional<Bytes> header = StoredValue.summedHeader(array, from, to);
    if (header.isEmpty()) {
      return mix(hash, array, from, to);
    }
    int value = from + header.get().size();
    return mixSummed(hash, header.get(), to - value, WordSum.of(array, value, to));
  }

  private static long mixRecord(long hash, KeyRecord record) {
    LongValue tail = record.tail();
    if (tail != null) {
      return record.isSummed()
          ? mixSummed(hash, record.head(), tail.length(), tail.sum())
          : difference(hash, record, KeyRecord.NONE);
    }
    if (hasChecksum(record)) {
      return checksum(hash, record.head().array(), 0, record.size());
    }
    return record.isPresent() ? mix(hash, record.head()) : 0;
  }

  private static boolean hasChecksum(KeyRecord record) {
    return record.isPacked() && record.size() > SHORT_PACKED;
  }

  private static long mixSummed(long hash, Bytes header, int length, long sum) {
    return mix(mix(mix(hash, header), length), sum);
  }

  /** The change of a sum of record hashes when a key gets another value, or is deleted. */
  static long change(Table table, Bytes key, Optional<Bytes> before, Optional<Bytes> after) {
    long hash = mix(table.seed(), key);
    if (table == Table.RUNS) {
      return checksum(hash, after) - checksum(hash, before);
    }
    if (before.isPresent()) {
      return after.isPresent()
          ? difference(hash, after.get(), before.get())
          : -mix(hash, before.get());
    }
    return after.isPresent() ? mix(hash, after.get()) : 0;
  }

  /** The same for the record of a key. */
  static long change(long seed, Bytes key, KeyRecord before, KeyRecord after) {
    long hash = mix(seed, key);
    if (hasChecksum(before) || hasChecksum(after) || before.isSummed() || after.isSummed()) {
      return mixRecord(hash, after) - mixRecord(hash, before);
    }
    if (before.tail() != null || after.tail() != null) {
      return difference(hash, after, before);
    }
    if (before.isPresent()) {
      return after.isPresent()
          ? difference(hash, after.head(), before.head())
          : -mix(hash, before.head());
    }
    return after.isPresent() ? mix(hash, after.head()) : 0;
  }

  /** Reads both records piece by piece, since their pages are not aligned to words. */
  private static long difference(long hash, KeyRecord plus, KeyRecord minus) {
    byte[] first = new byte[PIECE];
    byte[] second = new byte[PIECE];
    long ofFirst = mix(hash, plus.size());
    long ofSecond = mix(hash, minus.size());
    for (int at = 0; at < Math.max(plus.size(), minus.size()); at += PIECE) {
      int inFirst = plus.copy(at, first);
      int inSecond = minus.copy(at, second);
      int common = Math.min(inFirst, inSecond) & -Long.BYTES;
      for (int i = 0; i < common; i += Long.BYTES) {
        ofFirst = mix(ofFirst, (long) LONGS.get(first, i));
        ofSecond = mix(ofSecond, (long) LONGS.get(second, i));
      }
      ofFirst = mixRest(ofFirst, first, common, inFirst);
      ofSecond = mixRest(ofSecond, second, common, inSecond);
    }
    return (plus.isPresent() ? ofFirst : 0) - (minus.isPresent() ? ofSecond : 0);
  }

  /**
   * Equals {@code mix(hash, plus) - mix(hash, minus)}. Each step of a hash waits for the one
   * before, so a processor computes two of them side by side in the time of one.
   */
  static long difference(long hash, Bytes plus, Bytes minus) {
    byte[] first = plus.array();
    byte[] second = minus.array();
    int common = Math.min(first.length, second.length) & -Long.BYTES;
    long ofFirst = mix(hash, first.length);
    long ofSecond = mix(hash, second.length);
    for (int i = 0; i < common; i += Long.BYTES) {
      ofFirst = mix(ofFirst, (long) LONGS.get(first, i));
      ofSecond = mix(ofSecond, (long) LONGS.get(second, i));
    }
    return mixRest(ofFirst, first, common, first.length)
        - mixRest(ofSecond, second, common, second.length);
  }

  private static long mixRest(long hash, byte[] array, int from, int to) {
    int words = from + ((to - from) & -Long.BYTES);
    long mixed = hash;
    for (int i = from; i < words; i += Long.BYTES) {
      mixed = mix(mixed, (long) LONGS.get(array, i));
    }
    long rest = 0;
    for (int i = words; i < to; i++) {
      rest = rest << 8 | (array[i] & 0xff);
    }
    return words == to ? mixed : mix(mixed, rest);
  }
}
