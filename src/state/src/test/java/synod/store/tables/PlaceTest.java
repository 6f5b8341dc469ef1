package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;

/** A commit changes the right record, whatever has happened since a search found its place. */
class PlaceTest {
  private static final Bytes KEY = Bytes.utf8("b");

  private final Tables tables = new Tables();
  private final Place place;

  PlaceTest() {
    Changes changes = new Changes();
    changes.put(Table.DATA, KEY, Bytes.utf8("old"));
    tables.commit(changes);
    place = tables.find(Table.DATA, KEY).orElseThrow().place();
  }

  private void commitAfter(Changes changes, String value) {
    tables.commit(changes);
    tables.set(Table.DATA, KEY, Optional.of(Bytes.utf8(value)), place);
    tables.commit(new Changes());
  }

  private static Map<String, String> records(Tables tables) {
    Map<String, String> all = new TreeMap<>();
    tables.scan(Table.DATA, Bytes.EMPTY, (key, value) -> all.put(key.utf8(), value.utf8()) == null);
    return all;
  }

  @Test
  void aRecordThatHasMovedIsSoughtAgain() {
    Changes changes = new Changes();
    changes.put(Table.DATA, Bytes.utf8("a"), Bytes.utf8("one"));

    commitAfter(changes, "new");

    assertEquals(Map.of("a", "one", "b", "new"), records(tables));
  }

  @Test
  void aLongerValueIsCounted() {
    commitAfter(new Changes(), "longer");

    assertEquals(Map.of("b", "longer"), records(tables));
    assertEquals(tables.copy().footprint(), tables.footprint());
  }

  @Test
  void aDeletedRecordComesBack() {
    Changes changes = new Changes();
    changes.delete(Table.DATA, KEY);

    commitAfter(changes, "new");

    assertEquals(Map.of("b", "new"), records(tables));
  }

  @Test
  void aRecordOfClearedTablesComesBack() {
    tables.clearKeys();

    commitAfter(new Changes(), "new");

    assertEquals(Map.of("b", "new"), records(tables));
  }

  @Test
  void frozenTablesKeepTheOldValue() {
    Tables frozen = tables.freeze();

    commitAfter(new Changes(), "new");

    assertEquals(Map.of("b", "old"), records(frozen));
    assertEquals(Map.of("b", "new"), records(tables));
  }

  @Test
  void aMarkKeepsTheOldValueEachTime() {
    Runnable restore = tables.mark(Table::isOfKeys);

    for (int i = 0; i < 2; i++) {
      commitAfter(new Changes(), "new");
      assertEquals(Map.of("b", "new"), records(tables));
      restore.run();
      assertEquals(Map.of("b", "old"), records(tables));
    }
  }

  @Test
  void frozenLeavesKeepTheOldValue() {
    Tables seen = new Tables();
    try (FrozenLeaves frozen = tables.leaves()) {
      commitAfter(new Changes(), "new");
      frozen.forEach(seen::put);
    }

    assertEquals(Map.of("b", "old"), records(seen));
  }
}
