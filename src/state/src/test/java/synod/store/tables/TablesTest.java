package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;

/** The tables behave like a map, and frozen leaves do not change. */
class TablesTest {
  private final Tables tables = new Tables();
  private final TreeMap<Bytes, Bytes> map = new TreeMap<>();
  private Random random = new Random(1);

  private static Bytes bytes(String text) {
    return Bytes.utf8(text);
  }

  private void put(Bytes key, Bytes value) {
    Changes changes = new Changes();
    changes.put(Table.DATA, key, value);
    tables.commit(changes);
    map.put(key, value);
  }

  private void remove(Bytes key) {
    Changes changes = new Changes();
    changes.delete(Table.DATA, key);
    tables.commit(changes);
    map.remove(key);
  }

  private static Map<Bytes, Bytes> records(Tables reader, Bytes from) {
    TreeMap<Bytes, Bytes> found = new TreeMap<>();
    List<Bytes> order = new ArrayList<>();
    reader.scan(
        Table.DATA,
        from,
        (key, value) -> {
          found.put(key, value);
          return order.add(key);
        });
    assertEquals(List.copyOf(found.keySet()), order);
    return found;
  }

  private static Map<Bytes, Bytes> records(FrozenLeaves image) {
    TreeMap<Bytes, Bytes> found = new TreeMap<>();
    image.forEach(records ->
        records.forEach((key, value) -> {
          Bytes before = found.put(key, value);
          assertEquals(null, before, "twice in an image: " + key);
          return true;
        }));
    return found;
  }

  private void holdsWhatTheMapHolds() {
    assertEquals(map, records(tables, Bytes.EMPTY));
    assertEquals(map.size(), tables.size(Table.DATA));
    long bytes = 0;
    for (Map.Entry<Bytes, Bytes> each : map.entrySet()) {
      bytes += each.getKey().size() + each.getValue().size();
    }
    assertEquals(bytes, tables.bytes());
  }

  /**
   * Inserts keys in ascending, descending and random order, with values of all sizes, and deletes.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void agreesWithATreeMap(long seed) {
    random = new Random(seed);
    int range = 1 + random.nextInt(5_000);
    int largest = List.of(4, 100, 1_500, 9_000).get(random.nextInt(4));
    boolean ordered = random.nextInt(3) == 0;
    for (int i = 0; i < 12_000; i++) {
      int number = ordered ? i % range : random.nextInt(range);
      Bytes key = bytes("k" + (seed % 2 == 0 ? range - number : number));
      boolean shrinks = i / 3_000 % 2 == 1;
      if (random.nextInt(10) < (shrinks ? 8 : 2)) {
        remove(key);
      } else {
        put(key, Bytes.of(new byte[random.nextInt(largest)]));
      }
      if (i % 3_000 == 2_999) {
        holdsWhatTheMapHolds();
      }
    }
    Bytes middle = bytes("k" + range / 2);
    assertEquals(map.tailMap(middle), records(tables, middle));
    List.copyOf(map.keySet()).forEach(this::remove);
    holdsWhatTheMapHolds();
  }

  /** The leaves of a snapshot come early if they changed while it was made. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  @Tag("slow")
  void isTheSameFromItsLeavesInAnyOrder(long seed) {
    random = new Random(seed);
    int largest = List.of(4, 200, 9_000).get(random.nextInt(3));
    Tables source = new Tables();
    for (int i = 0; i < 8_000; i++) {
      Bytes key = bytes("k" + random.nextInt(6_000));
      Bytes value = Bytes.of(new byte[random.nextInt(largest)]);
      Changes changes = new Changes();
      changes.put(Table.DATA, key, value);
      source.commit(changes);
      map.put(key, value);
    }
    List<Records> leaves = new ArrayList<>();
    try (FrozenLeaves frozen = source.leaves()) {
      frozen.forEach(leaves::add);
    }
    for (int moved = seed % 2 == 0 ? random.nextInt(5) : 3 * leaves.size(); moved > 0; moved--) {
      leaves.add(random.nextInt(leaves.size()), leaves.remove(random.nextInt(leaves.size())));
    }

    leaves.forEach(tables::put);

    holdsWhatTheMapHolds();
    assertTrue(tables.memory() <= source.memory(), tables.memory() + " of " + source.memory());
    for (int i = 0; i < 6_000; i += 7) {
      remove(bytes("k" + i));
      put(bytes("k" + (i + 1) + "x"), Bytes.of(new byte[random.nextInt(largest)]));
    }
    holdsWhatTheMapHolds();
    assertEquals(
        List.copyOf(map.keySet()).get(map.size() / 2), tables.keyAt(Table.DATA, map.size() / 2));
  }

  /** A replica that was just below {@code store.max-memory} must not be above it after a start. */
  @ParameterizedTest
  @ValueSource(ints = {0, 14, 40, 100})
  @Tag("slow")
  void aCopyOfFullLeavesTakesNoMoreMemory(int valueBytes) {
    for (int i = 0; i < 20_000; i++) {
      put(bytes(String.format(Locale.ROOT, "%09d", i)), Bytes.of(new byte[valueBytes]));
    }

    long copy = tables.copy().memory();

    assertTrue(copy <= tables.memory(), copy + " of " + tables.memory());
  }

  /** A leaf may overlap others, and may fall into a range whose keys were deleted. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  @Tag("slow")
  void takesLeavesBetweenAnyChanges(long seed) {
    random = new Random(seed);
    for (int round = 0; round < 600; round++) {
      boolean removes = random.nextInt(3) == 0;
      Changes changes = new Changes();
      int first = random.nextInt(4_000);
      for (int i = first + random.nextInt(removes ? 200 : 40); i >= first; i--) {
        Bytes key = bytes(String.format(Locale.ROOT, "%05d", i));
        if (removes) {
          remove(key);
        } else {
          map.put(key, bytes("v".repeat(random.nextInt(200))));
          changes.put(Table.DATA, key, map.get(key));
        }
      }
      Tables more = new Tables();
      more.commit(changes);
      try (FrozenLeaves frozen = more.leaves()) {
        frozen.forEach(tables::put);
      }
      map.forEach((key, value) -> assertEquals(Optional.of(value), tables.get(Table.DATA, key)));
    }
    holdsWhatTheMapHolds();
  }

  @Test
  void eachTableHasItsOwnCode() {
    for (Table table : Table.values()) {
      assertEquals(table, Table.of(table.code()));
    }
  }

  @Test
  void frozenLeavesDoNotSeeLeavesThatAreAddedLater() {
    put(bytes("a"), bytes("1"));
    Tables more = new Tables();
    for (int i = 0; i < 1_000; i++) {
      Changes changes = new Changes();
      changes.put(Table.DATA, bytes("b" + i), bytes("2"));
      more.commit(changes);
    }

    try (FrozenLeaves before = tables.leaves();
        FrozenLeaves added = more.leaves()) {
      added.forEach(tables::put);

      assertEquals(map, records(before));
    }
    assertEquals(1_001, tables.size(Table.DATA));
  }

  /** As eviction leaves a cache whose names are numbers. A reader keeps the state before. */
  @ParameterizedTest
  @ValueSource(ints = {3, 20, 1000})
  @Tag("slow")
  void theFewRecordsThatStayOfManyTakeAboutTheirFootprint(int oneIn) {
    List<Bytes> keys = new ArrayList<>();
    for (int i = 100_000; i < 130_000; i++) {
      keys.add(bytes("page:" + i));
      put(bytes("page:" + i), Bytes.of(new byte[100]));
    }
    Map<Bytes, Bytes> before = new TreeMap<>(map);
    Tables frozen = tables.freeze();
    long empty = new Tables().memory();

    Collections.shuffle(keys, random);
    keys.subList(keys.size() / oneIn, keys.size()).forEach(this::remove);

    assertTrue(tables.memory() - empty < 1.1 * tables.footprint(), tables.memory() + " bytes");
    assertEquals(map, records(tables, Bytes.EMPTY));
    assertEquals(map.lastKey(), tables.keyAt(Table.DATA, map.size() - 1));
    map.keySet().forEach(key -> assertTrue(tables.get(Table.DATA, key).isPresent()));
    assertEquals(before, records(frozen, Bytes.EMPTY));
  }

  @Test
  void countsWhatLargeRecordsWasteInAHeapOfRegions() {
    for (int i = 0; i < 1_000; i++) {
      put(bytes("k" + i), Bytes.of(new byte[i]));
    }
    assertEquals(0, tables.regionWaste());

    put(bytes("k500 takes two regions"), Bytes.of(new byte[9 << 20]));
    put(bytes("k700 takes half a region"), Bytes.of(new byte[3 << 20]));
    assertEquals(8 << 20, tables.regionWaste(), 10_000);
    assertEquals(tables.regionWaste(), tables.copy().regionWaste());

    put(bytes("k700 takes half a region"), Bytes.of(new byte[(3 << 20) - 1000]));
    assertEquals(tables.copy().regionWaste(), tables.regionWaste(), "whatever its page was before");

    remove(bytes("k500 takes two regions"));
    put(bytes("k700 takes half a region"), Bytes.EMPTY);
    assertEquals(0, tables.regionWaste());
  }

  /** The expiry index is a queue: new entries come last, and old ones are deleted first. */
  @Test
  @Tag("slow")
  void aQueueDoesNotGrowTheTree() {
    for (int i = 0; i < 50_000; i++) {
      put(bytes(String.format(Locale.ROOT, "%09d", i)), Bytes.EMPTY);
      if (i >= 100) {
        remove(map.firstKey());
      }
    }
    holdsWhatTheMapHolds();
    assertEquals(100, map.size());
  }

  /** {@code store.max-memory} relies on it: a leaf with few records takes little memory. */
  @Test
  void releasesMemoryWhenMostKeysAreDeleted() {
    for (int i = 0; i < 30_000; i++) {
      put(bytes(String.format(Locale.ROOT, "%09d", i)), Bytes.of(new byte[100]));
    }
    long full = tables.memory();
    for (int i = 0; i < 30_000; i++) {
      if (i % 30 > 0) {
        remove(bytes(String.format(Locale.ROOT, "%09d", i)));
      }
    }
    holdsWhatTheMapHolds();
    assertTrue(full > 30_000 * 109 && full < 30_000 * 250, "" + full);
    assertTrue(tables.memory() < full / 8, tables.memory() + " of " + full);
  }

  @Test
  void ordersKeysByUnsignedBytes() {
    byte[][] keys = {{}, {0}, {0, 1}, {0x7f}, {(byte) 0x80}, {(byte) 0x80, 0}, {-1}, {-1, -1}};
    for (int i : new int[] {5, 0, 7, 2, 6, 1, 4, 3}) {
      put(Bytes.of(keys[i]), bytes("x"));
    }
    List<Bytes> found = List.copyOf(records(tables, Bytes.of(new byte[] {0x7f, 1})).keySet());
    assertEquals(List.of(keys).subList(4, 8).stream().map(Bytes::of).toList(), found);
    holdsWhatTheMapHolds();
  }

  /** Keys that share long prefixes, that end in zeros, and that are prefixes of others. */
  private Bytes similarKey() {
    byte[] letters = {0, 0, 1, (byte) 0x80, (byte) 0xff};
    ByteArrayOutputStream key = new ByteArrayOutputStream();
    for (int run = random.nextInt(5); run > 0; run--) {
      byte[] same = new byte[List.of(1, 1, 2, 7, 8, 9).get(random.nextInt(6))];
      Arrays.fill(same, letters[random.nextInt(letters.length)]);
      key.writeBytes(same);
    }
    return Bytes.of(key.toByteArray());
  }

  /** If each value fills a leaf, each key stands in an inner node. Else they share leaves. */
  @ParameterizedTest
  @CsvSource({"1, 2048", "2, 2048", "3, 2048", "4, 500", "5, 100", "6, 0"})
  @Tag("slow")
  void findsSimilarKeys(long seed, int valueBytes) {
    random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      Bytes key = similarKey();
      Bytes next = map.ceilingKey(key);
      if (next != null && random.nextInt(10) < (i / 5_000 % 2 == 1 ? 8 : 1)) {
        remove(next);
      } else {
        put(key, Bytes.of(new byte[valueBytes]));
      }
      Bytes sought = similarKey();
      assertEquals(Optional.ofNullable(map.get(sought)), tables.get(Table.DATA, sought));
      if (i % 5_000 == 4_999) {
        holdsWhatTheMapHolds();
      }
    }
  }

  @Test
  void tablesAreIndependent() {
    Changes changes = new Changes();
    for (Table table : Table.values()) {
      changes.put(table, bytes("a"), bytes(table.name()));
    }
    tables.commit(changes);
    for (Table table : Table.values()) {
      assertEquals(Optional.of(bytes(table.name())), tables.get(table, bytes("a")));
      assertEquals(1, tables.size(table));
    }
  }

  // ---------------------------------------------------------------- images

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void frozenLeavesDoNotSeeLaterChanges(long seed) {
    random = new Random(seed);
    for (int i = 0; i < 3_000; i++) {
      change(5_000);
    }
    TreeMap<Bytes, Bytes> first = new TreeMap<>(map);
    try (FrozenLeaves one = tables.leaves()) {
      List<Records> read = readSomeWhileItChanges(one);
      TreeMap<Bytes, Bytes> second = new TreeMap<>(map);
      try (FrozenLeaves two = tables.leaves()) {
        read.addAll(readSomeWhileItChanges(one));
        assertEquals(second, records(two));
      }
      Map<Bytes, Bytes> rest = records(one);
      read.forEach(records ->
          records.forEach((key, value) -> {
            assertEquals(null, rest.put(key, value), "twice in an image: " + key);
            return true;
          }));
      assertEquals(first, rest);
    }
    holdsWhatTheMapHolds();
  }

  /** A copy of each changed leaf would take a large part of the heap, and then be old garbage. */
  @Test
  void aReaderOfAllLeavesKeepsOnlyCopiesThatItHasNotTaken() {
    for (int i = 0; i < 20_000; i++) {
      put(bytes("k" + i), bytes("old".repeat(30)));
    }
    TreeMap<Bytes, Bytes> before = new TreeMap<>(map);
    Tables read = new Tables();
    try (FrozenLeaves leaves = tables.leaves()) {
      for (int i = 0; i < 20_000; i++) {
        put(bytes("k" + random.nextInt(20_000)), bytes("new".repeat(30)));
        assertTrue(leaves.backlog() <= LeafNode.MAX_BYTES);
        leaves.next().ifPresent(read::put);
      }
    }

    assertEquals(before, records(read, Bytes.EMPTY));
    assertEquals(0, tables.unshared());
  }

  @Test
  void aReaderThatFallsTooFarBehindIsGivenUp() {
    for (int i = 0; i < 5_000; i++) {
      put(bytes("k" + i), bytes("old".repeat(30)));
    }
    try (FrozenLeaves leaves = tables.leaves(50_000)) {
      List.copyOf(map.keySet()).forEach(key -> put(key, bytes("new")));

      assertTrue(leaves.backlog() <= 50_000 + LeafNode.MAX_BYTES);
      assertThrows(FrozenLeaves.Overtaken.class, leaves::next);
    }
    holdsWhatTheMapHolds();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("slow")
  void frozenTablesAndFrozenLeavesShareATree(long seed) {
    random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      change(30_000);
    }
    TreeMap<Bytes, Bytes> first = new TreeMap<>(map);
    Tables before = tables.freeze();
    Tables read = new Tables();
    try (FrozenLeaves leaves = tables.leaves()) {
      readSomeWhileItChanges(leaves).forEach(read::put);
      TreeMap<Bytes, Bytes> second = new TreeMap<>(map);
      Tables meanwhile = tables.freeze();
      readSomeWhileItChanges(leaves).forEach(read::put);
      leaves.forEach(read::put);
      readSomeWhileItChanges(leaves).forEach(read::put);
      assertEquals(second, records(meanwhile, Bytes.EMPTY));
    }

    assertEquals(first, records(read, Bytes.EMPTY));
    assertEquals(first, records(before, Bytes.EMPTY));
    holdsWhatTheMapHolds();
  }

  private void change(int range) {
    Bytes key = bytes("k" + random.nextInt(range));
    if (random.nextInt(3) == 0) {
      remove(key);
    } else {
      put(key, bytes("v".repeat(random.nextInt(60)) + random.nextInt()));
    }
  }

  private List<Records> readSomeWhileItChanges(FrozenLeaves image) {
    List<Records> read = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      for (int changes = random.nextInt(60); changes > 0; changes--) {
        change(5_000);
      }
      image.next().ifPresent(read::add);
    }
    return read;
  }

  @Test
  void aCopyIsIndependent() {
    put(bytes("a"), bytes("1"));
    Tables copy = tables.copy();
    put(bytes("a"), bytes("2"));

    assertEquals(Optional.of(bytes("1")), copy.get(Table.DATA, bytes("a")));
    assertTrue(copy.bytes() > 0);
  }
}
