package synod.store.caches;

import java.util.Optional;
import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.Footprint;
import synod.store.tables.Hash64;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * What the {@link CacheIndex} knows of a key.
 *
 * <p>The counter grows with the logarithm of the uses (Morris, Counting large numbers of events in
 * small registers, 1978), and falls by one for each minute without a use. It has the range and the
 * start of the counter of Redis. Unlike that one, it counts each of the first uses, so a key that
 * was read a few times outlasts keys that took several commands to write.
 *
 * @param counter as it was at {@code time}
 * @param time of the last use, in the log; of the expiry if the policy goes by that
 * @param recordBytes the memory that is free as soon as the key is deleted
 * @param elementBytes the memory that later slots free
 * @param isTag the key goes after all others of its cache. The place of the entry tells that
 */
public record CacheEntry(
    int counter, long time, long recordBytes, long elementBytes, boolean isTag) {
  /** The counter of a new key. Keys that were idle for long have less. */
  static final int NEW = 5;

  static final int MAX = 255;

  /** So many uses are counted exactly. */
  private static final int EXACT = 4;

  /** Each later step takes so many uses more than the one before. */
  private static final int USES_PER_STEP = 10;

  private static final long DECAY_MS = 60_000;

  /** The value of an entry counts as so long. Its numbers make it a little longer or shorter. */
  private static final int VALUE_BYTES = 10;

  /**
   * The id of a cache, and 32 bits of the hash of a name. Names that share it share their reads.
   */
  public static long placeOf(Cache cache, Bytes name) {
    return place(cache.id, Hash64.mix(0, name));
  }

  static long place(int id, long hash) {
    return (long) id << Integer.SIZE | hash >>> Integer.SIZE;
  }

  static int idOf(long place) {
    return (int) (place >>> Integer.SIZE);
  }

  /** The first entry at a place, in the stored state. */
  public static Optional<CacheEntry> at(long place, Tables tables) {
    return at(place, false, tables).or(() -> at(place, true, tables));
  }

  private static Optional<CacheEntry> at(long place, boolean isTag, Tables tables) {
    Bytes start = CacheIndex.key(place, isTag, Bytes.EMPTY);
    CacheEntry[] found = {null};
    tables.scan(
        Table.CACHES,
        start,
        (key, value) -> {
          found[0] = key.startsWith(start) ? decode(value, isTag) : null;
          return false;
        });
    return Optional.ofNullable(found[0]);
  }

  /** The memory that the entry of a name takes. */
  static long footprint(Bytes name) {
    return Footprint.of(Long.BYTES + name.size(), VALUE_BYTES);
  }

  long bytes() {
    return recordBytes + elementBytes;
  }

  public long idleMs(long now) {
    return Math.max(0, now - time);
  }

  /** The counter at this time. */
  public int frequency(long now) {
    return (int) Math.max(0, counter - idleMs(now) / DECAY_MS);
  }

  /** One for a new key, and one more for each step that its counter has above that. */
  int weight(long now) {
    return Math.max(1, frequency(now) - NEW + 1);
  }

  /** By how much so many uses raise the counter. {@code seed} decides where chance is needed. */
  int stepsFor(int uses, long now, long seed) {
    int before = frequency(now);
    int after = before;
    long left = uses;
    while (left > 0 && after < MAX) {
      long needed = Math.max(1, (long) USES_PER_STEP * (after + 1 - NEW - EXACT));
      after += left >= needed || Long.remainderUnsigned(seed, needed) < left ? 1 : 0;
      left -= needed;
    }
    return after - before;
  }

  CacheEntry used(int steps, long now) {
    return new CacheEntry(
        Math.min(MAX, frequency(now) + steps), now, recordBytes, elementBytes, isTag);
  }

  Bytes encode() {
    int size =
        1
            + ByteWriter.varintSize(time)
            + ByteWriter.varintSize(recordBytes)
            + ByteWriter.varintSize(elementBytes);
    ByteWriter value = new ByteWriter(size).putByte(counter).varint(time);
    return value.varint(recordBytes).varint(elementBytes).done();
  }

  static CacheEntry decode(Bytes value, boolean isTag) {
    ByteReader from = ByteReader.of(value);
    return new CacheEntry(
        from.readByte(), from.readVarint(), from.readVarint(), from.readVarint(), isTag);
  }
}
