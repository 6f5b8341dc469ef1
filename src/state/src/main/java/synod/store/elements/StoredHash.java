package synod.store.elements;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Expiry;
import synod.commands.HashFields;
import synod.commands.Slice;
import synod.store.tables.CommandClock;
import synod.store.tables.ElementsInfo;
import synod.store.tables.LoggedTable;
import synod.store.tables.StoredValue;

/**
 * The fields of one hash: its elements, and the times of those that expire. As in Valkey, the first
 * such time makes a hash large.
 *
 * <p>Each slot first removes expired fields ({@code ExpiredFields}), but only a bounded amount.
 * This class hides the rest. A hash never keeps expired fields alone: it discards them with its
 * last other field, and {@link StoredValue#isAlive} covers the case that all expire.
 */
public final class StoredHash implements HashFields, StoredElements.Owner {
  private final StoredElements.Owner key;
  private final CommandClock time;

  /** Fields with an earlier time have expired. */
  private final long now;

  private final int minFieldBytes;
  private final GrowingElements elements;
  private final StoredFieldTimes times;

  /** Of each expired field in order: how many living fields precede it. Null until it is needed. */
  private long @Nullable [] gaps;

  public StoredHash(
      ElementTables tables,
      StoredElements.Owner key,
      ElementsInfo before,
      CommandClock time,
      boolean isImporting) {
    this.key = key;
    this.time = time;
    this.now = isImporting ? Long.MIN_VALUE : time.now();
    this.minFieldBytes = tables.prices().quotas().expiredFieldBytes();
    this.elements = new GrowingElements(tables, this, before);
    this.times = new StoredFieldTimes(tables.order(), () -> elements.large().id(), before.times());
  }

  @Override
  public long newId() {
    return key.newId();
  }

  /** The record of the key is written here, so the times change before the elements do. */
  @Override
  public void changed(ElementsInfo next) {
    gaps = null;
    key.changed(next.with(times.summary()));
  }

  /** No field of a packed hash expires. */
  @Override
  public Slice changed(ElementsInfo next, Slice... parts) {
    return key.changed(next, parts);
  }

  // ---------------------------------------------------------------- reads

  private boolean hasExpiredFields() {
    return times.summary().earliest() < now;
  }

  @Override
  public boolean hasExpired(Bytes field) {
    return hasExpiredFields() && time.hasPassed(times.of(field).at());
  }

  @Override
  public long size() {
    requireSlotIfAnyIsDue();
    return elements.size() - times.countBefore(now);
  }

  /** A size or a rank meets all fields. */
  private void requireSlotIfAnyIsDue() {
    long ended = time.ofSlot();
    time.requireSlotIf(now > ended && times.countBefore(now) > times.countBefore(ended));
  }

  @Override
  public Optional<Bytes> get(Bytes field) {
    return hasExpired(field) ? Optional.empty() : elements.get(field);
  }

  @Override
  public Expiry expiry(Bytes field) {
    return times.of(field);
  }

  @Override
  public void scan(Bytes from, Database.InPlace visitor) {
    elements.scanInPlace(
        from,
        hasExpiredFields()
            ? (field, value) -> hasExpired(field.bytes()) || visitor.visit(field, value)
            : visitor);
  }

  @Override
  public void scanNames(Bytes from, Predicate<Bytes> visitor) {
    elements.scanNames(from, field -> hasExpired(field) || visitor.test(field));
  }

  @Override
  public boolean isSorted() {
    return elements.isSorted();
  }

  @Override
  public Database.Names storedNames() {
    return elements;
  }

  @Override
  public long rank(Bytes field) {
    long stored = elements.rank(field);
    long[] all = gaps();
    return stored - countWhile(all.length, i -> all[i] + i < stored);
  }

  @Override
  public Bytes nameAt(long rank) {
    long[] all = gaps();
    return elements.nameAt(rank + countWhile(all.length, i -> all[i] <= rank));
  }

  private long[] gaps() {
    if (gaps == null) {
      requireSlotIfAnyIsDue();
      LongStream.Builder ranks = LongStream.builder();
      times.scanBefore(
          now,
          field -> {
            ranks.add(elements.rank(field));
            return true;
          });
      long[] sorted = ranks.build().sorted().toArray();
      Arrays.setAll(sorted, i -> sorted[i] - i);
      gaps = sorted;
    }
    return gaps;
  }

  /** A binary search for the first index that fails a test, which all later ones fail too. */
  private static int countWhile(int length, IntPredicate test) {
    int low = 0;
    int high = length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (test.test(middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  // ---------------------------------------------------------------- changes

  @Override
  public boolean put(Bytes field, Bytes value) {
    boolean hasExpired = hasExpired(field);
    times.set(field, Expiry.NONE);
    return elements.put(field, value).isEmpty() || hasExpired;
  }

  @Override
  public void expect(long fields) {
    elements.expect(fields);
  }

  @Override
  public void fill(Map<Bytes, Bytes> fields) {
    if (elements.outgrowsForm(fields.keySet())) {
      List<Bytes> names = List.copyOf(fields.keySet());
      List<Bytes> values = List.copyOf(fields.values());
      elements
          .large()
          .fill(names, (to, i) -> to.add(Slice.of(names.get(i)), Slice.of(values.get(i))));
    } else {
      HashFields.super.fill(fields);
    }
  }

  @Override
  public void update(Bytes field, Bytes value) {
    if (hasExpired(field)) {
      times.set(field, Expiry.NONE);
    }
    elements.put(field, value);
  }

  @Override
  public Optional<Bytes> remove(Bytes field) {
    if (hasExpired(field)) {
      return Optional.empty();
    }
    if (hasExpiredFields() && size() == 1) {
      return removeLast(field);
    }
    times.set(field, Expiry.NONE);
    return elements.remove(field);
  }

  private Optional<Bytes> removeLast(Bytes field) {
    Optional<Bytes> value = elements.get(field);
    if (value.isPresent()) {
      times.forget();
      elements.large().clear();
    }
    return value;
  }

  @Override
  public void expire(Bytes field, Expiry expiry) {
    if (expiry.at() < now) {
      remove(field);
    } else {
      StoredElements large = elements.large();
      times.set(field, expiry.withinLog());
      large.save();
    }
  }

  @Override
  public long removeExpired(long bytes) {
    List<Bytes> expired = new ArrayList<>();
    long[] amount = {0};
    times.scanBefore(
        now,
        field -> {
          long size = (long) field.size() + LoggedTable.sizeOf(elements.get(field));
          amount[0] += Math.max(minFieldBytes, size);
          return expired.add(field) && amount[0] < bytes;
        });
    expired.forEach(field -> times.set(field, Expiry.NONE));
    elements.removeAll(expired);
    return amount[0];
  }
}
