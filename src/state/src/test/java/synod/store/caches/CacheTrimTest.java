package synod.store.caches;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.store.StateRepair;
import synod.store.log.EvictionPolicy;
import synod.store.tables.FrozenLeaves;
import synod.store.tables.SpaceDirectory;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** A state loses cached keys while it is loaded, and goes on as if they had been deleted. */
class CacheTrimTest {
  private static final long LARGE = 100 << 20;
  private static final int KEYS = 400;
  private static final String VALUE = "v".repeat(500);

  /** Each type, with each kind of record beside that of the key. */
  private static final List<String> WRITES =
      List.of(
          "set @# " + VALUE + " ex 9000",
          "hsetex @h# ex 9000 fields 1 f " + VALUE,
          "zadd @z# 1 " + VALUE,
          "rpush @l# a " + VALUE);

  private final CacheFixture state = new CacheFixture(LARGE);

  private CacheTrim trim() {
    return new CacheTrim(reader -> {
      try (FrozenLeaves leaves = state.store.tables().leaves()) {
        leaves.forEach(reader);
      }
    });
  }

  private Tables load(long limit) {
    CacheTrim trim = trim();
    Tables tables = trim.load(trim.stepFor(limit));
    StateRepair.recount(tables);
    return tables;
  }

  private CacheFixture trimTo(long limit) {
    CacheFixture next = state.continueWith(load(limit));
    next.finishBacklog();
    next.check();
    return next;
  }

  private void writeEachType(int database, String prefix) {
    WRITES.forEach(write -> state.writeAll(database, write.replace("@", prefix), KEYS));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  @Tag("slow")
  void theResultEqualsAStateFromWhichTheKeysWereDeleted(int database) {
    state.addCache(database, "page:", EvictionPolicy.ALLKEYS_LRU);
    writeEachType(database, "job:");
    long fixed = state.footprint();
    writeEachType(database, "page:");
    state.write(database, "synod lock page:lock me ex 9000");
    long limit = fixed + (state.footprint() - fixed) / 3;

    CacheFixture trimmed = trimTo(limit);

    assertTrue(trimmed.footprint() <= limit && trimmed.footprint() > (fixed + limit) / 2);
    assertEquals(state.read(database, "keys job:*"), trimmed.read(database, "keys job:*"));
    assertEquals("me", trimmed.read(database, "get page:lock"));
    for (String name : state.read(database, "keys page:*").split("[\\[\\] ]+", -1)) {
      if (!name.isEmpty() && trimmed.read(database, "exists " + name).equals("0")) {
        state.write(database, "del " + name);
      }
    }
    state.finishBacklog();
    assertSameKeys(state.store.tables(), trimmed.store.tables());
    assertEquals(state.onlyCache().bytes(), trimmed.onlyCache().bytes());
  }

  private static void assertSameKeys(Tables expected, Tables actual) {
    assertEquals(SpaceDirectory.sizes(expected), SpaceDirectory.sizes(actual));
    for (Table table : Table.values()) {
      if (table.isOfKeys()) {
        assertEquals(expected.size(table), actual.size(table), table.name());
        expected.scan(
            table,
            Bytes.EMPTY,
            (key, value) -> {
              assertEquals(Optional.of(value), actual.get(table, key), table.name());
              return true;
            });
      }
    }
  }

  @Test
  void aStateThatARunningStoreMayHaveLosesNothing() {
    state.addCache(1, "", 0);
    writeEachType(1, "");

    assertEquals(0, trim().stepFor(state.footprint() / 8 * 7));
  }

  @Test
  void namedCachesGoBeforeTheKeysOfThePolicy() {
    state.setPolicy(EvictionPolicy.VOLATILE_LRU);
    state.addCache(1, "", EvictionPolicy.ALLKEYS_LFU);
    state.writeAll(0, "set job:# 1", KEYS);
    state.writeAll(0, "set session:# " + VALUE + " ex 9000", KEYS);
    long others = state.footprint();
    writeEachType(1, "");

    assertEquals(KEYS, trimTo(others * 2).count(0, "session:", KEYS));
    CacheFixture smaller = trimTo(others / 2);

    assertEquals("0", smaller.read(1, "dbsize"));
    assertEquals(KEYS, smaller.count(0, "job:", KEYS));
    assertEquals(KEYS / 4.0, smaller.count(0, "session:", KEYS), KEYS / 8.0);
  }

  @Test
  void aCacheWithTagsGoesAsAWhole() {
    state.addCache(1, "", 0);
    state.writeAll(1, "set item# " + VALUE + " ex 9000", KEYS);
    state.writeAll(1, "sadd tag item#", KEYS);

    assertEquals("0", trimTo(state.footprint() / 4 * 3).read(1, "dbsize"));
  }

  @Test
  @Tag("slow")
  void theKeysOfAFlushedCacheAreLeftOut() {
    state.write(0, "set job 1");
    state.addCache(1, "", 0);
    state.writeAll(1, "set page:# " + VALUE + " ex 9000", 20_000);
    state.write(1, "flushdb");

    Tables loaded = load(state.footprint() / 10);

    state.finishBacklog();
    assertSameKeys(state.store.tables(), loaded);
    state.continueWith(loaded).check();
  }
}
