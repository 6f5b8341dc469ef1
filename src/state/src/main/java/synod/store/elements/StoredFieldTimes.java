package synod.store.elements;

import java.util.function.LongSupplier;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Expiry;
import synod.commands.Lifetime;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo.FieldTimes;
import synod.store.tables.Hash64;
import synod.store.tables.LoggedTable;

/**
 * When the fields of one hash expire. The records are in the table {@code ORDER} under the id of
 * the hash, so they are copied and deleted with its fields. A hash without such fields has none.
 *
 * <pre>
 *   id (8 bytes), 0, field             time in the log (8 bytes), time of day if any (varint)
 *   id (8 bytes), 1, time (8), field   empty
 * </pre>
 */
final class StoredFieldTimes {
  private static final int BY_FIELD = 0;
  private static final int BY_TIME = 1;
  private static final int PREFIX = Long.BYTES + 1;

  private final LoggedTable table;
  private final LongSupplier id;
  private FieldTimes summary;

  StoredFieldTimes(LoggedTable table, LongSupplier id, FieldTimes summary) {
    this.table = table;
    this.id = id;
    this.summary = summary;
  }

  FieldTimes summary() {
    return summary;
  }

  private Bytes byField(Bytes field) {
    return new ByteWriter(PREFIX + field.size())
        .putLong(id.getAsLong())
        .putByte(BY_FIELD)
        .raw(field)
        .done();
  }

  private Bytes byTime(long time, Bytes field) {
    return new ByteWriter(PREFIX + Long.BYTES + field.size())
        .putLong(id.getAsLong())
        .putByte(BY_TIME)
        .putLong(time)
        .raw(field)
        .done();
  }

  private static long timeIn(Bytes byTime) {
    return ByteReader.of(byTime.array(), PREFIX, byTime.size()).readLong();
  }

  private static Bytes fieldIn(Bytes byTime) {
    return ByteReader.of(byTime.array(), PREFIX + Long.BYTES, byTime.size()).readRest();
  }

  private static Bytes encode(Expiry expiry) {
    long timeOfDay = expiry.timeOfDay();
    int size = Long.BYTES + (expiry.hasTimeOfDay() ? ByteWriter.varintSize(timeOfDay) : 0);
    ByteWriter record = new ByteWriter(size).putLong(expiry.at());
    return (expiry.hasTimeOfDay() ? record.varint(timeOfDay) : record).done();
  }

  private static Expiry decode(Bytes record) {
    ByteReader from = ByteReader.of(record);
    long at = from.readLong();
    return from.atEnd() ? Expiry.inLog(at) : new Expiry(at, from.readVarint());
  }

  private static long checksum(Bytes field, Expiry expiry) {
    long ofLog = Hash64.mix(expiry.at(), field);
    return expiry.hasTimeOfDay() ? Hash64.mix(ofLog, expiry.timeOfDay()) : ofLog;
  }

  // ---------------------------------------------------------------- reads

  /** {@link Expiry#NONE} for a field without a time. */
  Expiry of(Bytes field) {
    return summary.count() == 0
        ? Expiry.NONE
        : table.get(byField(field)).map(StoredFieldTimes::decode).orElse(Expiry.NONE);
  }

  /** The number of fields with an earlier time. */
  long countBefore(long time) {
    return summary.earliest() >= time
        ? 0
        : table.rank(byTime(time, Bytes.EMPTY)) - table.rank(byTime(0, Bytes.EMPTY));
  }

  /**
   * Visits the fields with an earlier time, the earliest first, until the visitor returns false.
   */
  void scanBefore(long time, Predicate<Bytes> visitor) {
    if (summary.earliest() < time) {
      Bytes end = byTime(time, Bytes.EMPTY);
      table.scan(
          byTime(0, Bytes.EMPTY),
          (key, empty) -> key.compareTo(end) < 0 && visitor.test(fieldIn(key)));
    }
  }

  // ---------------------------------------------------------------- changes

  /** {@code expiry} may be {@link Expiry#NONE}. */
  void set(Bytes field, Expiry expiry) {
    Expiry before = of(field);
    if (before.equals(expiry)) {
      return;
    }
    if (!before.isNever()) {
      remove(field, before);
    }
    if (!expiry.isNever()) {
      long time = expiry.at();
      table.put(byField(field), encode(expiry));
      table.put(byTime(time, field), Bytes.EMPTY);
      summary =
          new FieldTimes(
              summary.count() + 1,
              Math.min(summary.earliest(), time),
              Math.max(summary.latest(), time),
              summary.checksum() + checksum(field, expiry));
    }
  }

  private void remove(Bytes field, Expiry expiry) {
    long time = expiry.at();
    table.delete(byField(field));
    table.delete(byTime(time, field));
    summary =
        summary.count() == 1
            ? FieldTimes.NONE
            : new FieldTimes(
                summary.count() - 1,
                time == summary.earliest() ? earliest() : summary.earliest(),
                time == summary.latest() ? latest() : summary.latest(),
                summary.checksum() - checksum(field, expiry));
  }

  private long earliest() {
    return timeIn(table.keyAt(table.rank(byTime(0, Bytes.EMPTY))));
  }

  private long latest() {
    return timeIn(table.keyAt(table.rank(byTime(Lifetime.NEVER, Bytes.EMPTY)) - 1));
  }

  /** The hash has discarded its id, and later slots delete the records. */
  void forget() {
    summary = FieldTimes.NONE;
  }
}
