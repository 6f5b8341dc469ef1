package synod.store.caches;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.store.log.EvictionPolicy;

/** Under the default policy, no item outlives the set that lists it for its tag. */
class TagsTest {
  private static final String VALUE = "v".repeat(300);
  private static final int POPULAR = 10;

  private final CacheFixture state = new CacheFixture(60_000);
  private final ReadReporter reads = new ReadReporter(1);

  @AfterEach
  void theStateIsSound() {
    state.check();
  }

  private void save(String item, String addToTag) {
    state.apply(
        List.of(
            CacheFixture.call(1, "set " + item + " " + VALUE + " ex 9000"),
            CacheFixture.call(1, addToTag.replace("#", item))));
  }

  private void read(String key) {
    reads.read(state.machine().caches(), 1, Bytes.utf8(key));
    state.advance(ReadReporter.PAUSE_MS);
    state.report(reads);
  }

  /** Returns how often a popular item was there without its tag. Nobody reads the tags. */
  private int staleItems(String addToTag) {
    int stale = 0;
    for (int i = 0; i < 1500; i++) {
      String popular = "item" + i % POPULAR;
      if (state.read(1, "exists " + popular).equals("0")) {
        save(popular, addToTag);
      }
      read(popular);
      save("other" + i, addToTag);
      String found = state.read(1, "exists " + popular) + state.read(1, "exists of:" + popular);
      stale += found.equals("10") ? 1 : 0;
    }
    return stale;
  }

  @ParameterizedTest
  @CsvSource({"sadd of:# #, 0", "zadd of:# 1 #, 0", "sadd of:# #, 30000"})
  @Tag("slow")
  void aTagStaysAsLongAsItsItem(String addToTag, long size) {
    state.addCache(1, "", size);

    assertEquals(0, staleItems(addToTag));
    assertTrue(state.evictions.stream().anyMatch(gone -> gone.key().utf8().startsWith("of:")));
  }

  @Test
  void anAllkeysPolicyEvictsIt() {
    state.addCache(1, "", EvictionPolicy.ALLKEYS_LFU);

    assertTrue(staleItems("sadd of:# #") > 0);
  }

  @Test
  void aCacheThatTagsHaveFilledTakesItemsAgain() {
    state.addCache(1, "", 0);
    state.writeAll(1, "sadd of:# item", 1000);

    state.writeAll(1, "set item# " + VALUE, 30);

    assertTrue(state.count(1, "item", 30) > 25);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "0, 20", "50000, 1", "50000, 20"})
  void newItemsEvictOnlyTheSetsWhoseMemoryTheyNeed(long size, int items) {
    state.addCache(1, "", size);
    state.writeAll(1, "sadd friends# member", 1000);
    state.finishBacklog();
    long full = state.onlyCache().bytes();

    state.writeAll(1, "set item# " + VALUE, items);
    state.finishBacklog();

    assertEquals(items, state.count(1, "item", items));
    assertEquals((double) full, (double) state.onlyCache().bytes(), 200.0 * (items + 1));
  }

  /** The second {@code SADD} changes nothing, since the tag still lists an earlier item. */
  @Test
  void aSurplusTagStaysOnceItListsAnItemAgain() {
    state.addCache(1, "", 5000);
    state.writeAll(1, "sadd tag# item", 100);
    state.write(1, "set item " + VALUE);
    List<String> tags =
        IntStream.range(0, 100)
            .mapToObj(i -> "tag" + i)
            .filter(tag -> state.read(1, "exists " + tag).equals("1"))
            .toList();
    tags.forEach(tag -> state.write(1, "sadd " + tag + " item"));

    state.write(1, "set more " + VALUE);

    assertEquals(tags.size(), state.count(1, "tag", 100));
  }

  @Test
  void aCacheOfSetsStaysFullAndKeepsThoseThatAreRead() {
    state.addCache(1, "", 0);
    state.writeAll(1, "sadd popular# member", POPULAR);

    for (int i = 0; i < 1500; i++) {
      read("popular" + i % POPULAR);
      state.write(1, "sadd other" + i + " member");
    }

    assertEquals(POPULAR, state.count(1, "popular", POPULAR));
    assertTrue(state.footprint() > 59_000, state.footprint() + " bytes");
  }

  @Test
  void aTagThatOutgrowsItsCacheTakesItsItemsWithIt() {
    state.addCache(1, "", 5000);
    state.writeAll(1, "set item# v ex 9000", 5);

    state.write(1, "sadd tag " + "x".repeat(3000) + " " + "y".repeat(3000));

    assertEquals("0", state.read(1, "dbsize"));
  }

  @Test
  void anItemThatIsLargerThanItsCacheCostsNoTag() {
    state.addCache(1, "", 5000);
    state.writeAll(1, "sadd tag# item", 5);

    state.write(1, "set item " + "x".repeat(6000));

    assertEquals(5, state.count(1, "tag", 5));
  }

  /** The tags come first in the order of the names, in which a new cache counts its keys. */
  @Test
  @Tag("slow")
  void aCacheThatStillCountsItsKeysEvictsNoTag() {
    state.limitTo(10 << 20);
    state.writeAll(1, "sadd a# item", 3 * Quota.KEYS_OF_SLOT);
    state.writeAll(1, "set item# v ex 9000", 100);

    state.addCache(1, "", 100_000);
    state.finishBacklog();

    assertTrue(
        IntStream.range(0, 100)
            .allMatch(i -> state.evictions.get(i).key().utf8().startsWith("item")));
  }
}
