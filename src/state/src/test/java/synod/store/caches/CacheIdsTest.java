package synod.store.caches;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A cache can be flushed any number of times (rule 43). */
final class CacheIdsTest {
  @Test
  void idsStartAgainAndSkipThoseInUse() {
    CacheFixture state = new CacheFixture(1 << 20);
    state.addCache(0, "", 0);
    state.addCache(1, "", 0);
    state.write(0, "set stays v");
    state.machine().caches().lastId = Integer.MAX_VALUE - 2;

    for (int id : List.of(Integer.MAX_VALUE - 1, 2, 3)) {
      state.write(1, "set k v");
      state.write(1, "flushdb");
      assertEquals(id, state.machine().caches().all().get(1).id);
    }
    state.write(1, "set k v");

    Caches stored = Caches.read(state.store.tables());
    assertEquals(0, stored.staleBytes);
    stored.all().forEach(cache -> assertEquals(1, cache.keys()));
  }
}
