package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Rules;

/** A logged table behaves like a sorted map with ranks, and deleted records cost it nothing. */
class LoggedTableTest {
  private static final Table TABLE = Table.ELEMENTS;
  private static final int KEYS = 3_000;

  private final Tables tables = new Tables();
  private final Undo undo = new Undo();
  private TreeMap<Bytes, Bytes> map = new TreeMap<>();
  private LoggedTable logged = new LoggedTable(tables, TABLE, undo);
  private SplittableRandom random = new SplittableRandom(1);
  private long digest;

  private static Bytes key(int number) {
    return Bytes.utf8(String.format(Locale.ROOT, "%06d", number));
  }

  private void put(int number, int valueBytes) {
    Bytes value = Bytes.of(new byte[valueBytes]);
    logged.put(key(number), value);
    map.put(key(number), value);
  }

  private void commit() {
    digest += logged.digestChange();
    tables.commit(new Changes());
    assertEquals(tables.footprint(), undo.budget().growth());
    logged = new LoggedTable(tables, TABLE, undo);
  }

  private static List<Map.Entry<Bytes, Bytes>> first(int count, Consumer<Tables.Visitor> scan) {
    List<Map.Entry<Bytes, Bytes>> found = new ArrayList<>();
    scan.accept((key, value) -> found.add(Map.entry(key, value)) && found.size() < count);
    return found;
  }

  private static List<Map.Entry<Bytes, Bytes>> first(int count, Map<Bytes, Bytes> records) {
    return records.entrySet().stream().limit(count).toList();
  }

  private void change() {
    int at = random.nextInt(KEYS);
    int kind = random.nextInt(100);
    if (kind < 60) {
      put(at, random.nextInt(3) * 600);
    } else if (kind < 96) {
      logged.delete(key(at));
      map.remove(key(at));
    } else {
      Bytes last = key(at + random.nextInt(kind == 99 ? 200 : 10));
      logged.cut(key(at), last);
      map.subMap(key(at), true, last, true).clear();
    }
  }

  private void changeAndFail() {
    TreeMap<Bytes, Bytes> before = new TreeMap<>(map);
    assertThrows(
        IllegalStateException.class,
        () ->
            undo.atomically(() -> {
              random.ints(10).forEach(each -> change());
              throw new IllegalStateException();
            }));
    map = before;
  }

  private void compareAtAnyKey() {
    Bytes key = key(random.nextInt(KEYS));
    assertEquals(map.size(), logged.size());
    assertEquals(Optional.ofNullable(map.get(key)), logged.get(key));
    assertEquals(map.headMap(key).size(), logged.rank(key));
    if (map.ceilingKey(key) != null) {
      assertEquals(map.ceilingKey(key), logged.keyAt(logged.rank(key)));
    }
    assertEquals(first(9, map.tailMap(key)), first(9, visitor -> logged.scan(key, visitor)));
    assertEquals(
        first(9, map.headMap(key, false).descendingMap()),
        first(9, visitor -> logged.scanDown(key, visitor)));
  }

  private void compareStored() {
    assertEquals(first(KEYS, map), first(KEYS, all -> tables.scan(TABLE, Bytes.EMPTY, all)));
    long expected = 0;
    long bytes = 0;
    for (Map.Entry<Bytes, Bytes> record : map.entrySet()) {
      expected += Changes.digest(TABLE, record.getKey(), record.getValue());
      bytes += record.getKey().size() + record.getValue().size();
    }
    assertEquals(expected, digest);
    assertEquals(bytes, tables.bytes());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void isAsASortedMapOfJava(long seed) {
    random = new SplittableRandom(seed);
    for (int i = 0; i < KEYS; i++) {
      put(i, 600);
    }
    for (int i = 0; i < 4_000; i++) {
      change();
      if (random.nextInt(20) == 0) {
        changeAndFail();
      }
      compareAtAnyKey();
      if (random.nextInt(100) == 0) {
        commit();
        compareStored();
      }
    }
  }

  @Test
  void aScanDoesNotWalkOverDeletedRecords() {
    for (int i = 0; i < KEYS; i++) {
      put(i, 0);
    }
    commit();
    for (int i = 1; i < KEYS - 1; i++) {
      logged.delete(key(i));
    }

    long before = tables.steps();
    assertEquals(2, first(9, visitor -> logged.scan(Bytes.EMPTY, visitor)).size());
    assertEquals(2, first(9, visitor -> logged.scanDown(key(KEYS), visitor)).size());

    assertTrue(tables.steps() - before < 10, "steps: " + (tables.steps() - before));
  }

  @Test
  @Tag("slow")
  void aCutChangesEachLeafOnceAndAViewKeepsItsRecords() {
    for (int i = 0; i < 30_000; i++) {
      put(i, 0);
    }
    commit();
    long memory = tables.memory();

    List<Bytes> seen = new ArrayList<>();
    try (FrozenLeaves frozen = tables.leaves()) {
      long before = tables.steps();
      logged.cut(key(5), key(29_994));
      commit();
      assertTrue(tables.steps() - before < 200, "steps: " + (tables.steps() - before));
      frozen.forEach(leaf -> leaf.forEach((key, value) -> seen.add(key)));
    }

    assertEquals(List.copyOf(map.keySet()), seen.stream().sorted().toList());
    assertEquals(10, tables.size(TABLE));
    assertEquals(key(29_995), tables.keyAt(TABLE, 5));
    assertTrue(tables.memory() < memory / 50, tables.memory() + " of " + memory);
  }

  @Test
  void aCommandPaysForOldValuesAsFarAsNewOnesTakeTheirPlace() {
    IntStream.range(0, 100).forEach(i -> put(i, 1000));
    commit();
    Bytes value = Bytes.of(new byte[1000]);
    long entry = Rules.NEWEST.prices().heap().oldRecord() + key(0).size();

    assertEquals(entry, keptFor(table -> table.cut(key(10), key(49))));
    assertEquals(entry, keptFor(table -> table.put(key(100), value)));
    assertEquals(entry + 1000, keptFor(table -> table.put(key(5), value)));
    assertEquals(
        2 * entry + 1000,
        keptFor(table -> {
          table.cut(key(50), key(89));
          table.put(key(200), value);
        }));
  }

  private long keptFor(Consumer<LoggedTable> change) {
    Undo own = new Undo();
    long kept =
        own.atomically(() -> {
          change.accept(new LoggedTable(tables, TABLE, own));
          return own.kept();
        });
    assertEquals(0, own.budget().staged() + own.kept());
    return kept;
  }

  @Test
  void aVisitorThatChangesTheTableEndsItsScan() {
    IntStream.range(0, 3).forEach(i -> put(i, 0));

    assertThrows(
        ConcurrentModificationException.class,
        () ->
            logged.scan(
                Bytes.EMPTY,
                (key, value) -> {
                  logged.delete(key);
                  return true;
                }));
  }

  @ParameterizedTest
  @CsvSource({"8, 120", "9, 40"})
  void fromLevel9OnAChangeIsChargedOnceHoweverManyActionsUndoIt(int level, long bytes) {
    Undo own = new Undo(Rules.of(level), Undo.Tariff.OF_LOG);

    own.atomically(() -> {
      own.addCharged(own.prices().heap().change(), 0, () -> {});
      own.add(0, () -> {});
      own.add(0, () -> {});
      return level;
    });

    assertEquals(bytes, own.budget().maxNeeded());
  }
}
