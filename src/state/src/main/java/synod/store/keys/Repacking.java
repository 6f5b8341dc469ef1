package synod.store.keys;

import java.util.List;
import java.util.Optional;
import synod.store.elements.OldCollection;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.ElementsInfo;
import synod.store.tables.KeyRecord;
import synod.store.tables.StoredValue;

/**
 * Converts the {@link OldCollection}s that the commands of a slot have changed. It runs between
 * commands, so it can make none of them exceed a limit. Beyond the quota of the slot, a collection
 * waits for its next change.
 */
final class Repacking {
  private final Keyspace keys;
  private long elementsLeft;

  /** The number of the slot's changes that have been looked at. */
  private int seen;

  Repacking(Keyspace keys) {
    this.keys = keys;
    this.elementsLeft = keys.prices().quotas().repackedElements();
  }

  void afterCommand() {
    List<KeyChange> changes = keys.events().changes();
    for (; elementsLeft > 0 && seen < changes.size(); seen++) {
      KeyChange change = changes.get(seen);
      if (isOld(change.record())) {
        convert(keys.databases().key(change.database(), change.key()));
      }
    }
  }

  static boolean isOld(KeyRecord record) {
    return record.isPresent() && StoredValue.isOldCollection(record.head());
  }

  private void convert(StagedKey key) {
    if (isOld(key.header())) {
      ElementsInfo old = StoredValue.elements(key.header().head()).orElseThrow();
      Optional<ElementsInfo> now = OldCollection.convert(keys.elements(), old);
      if (now.isPresent()) {
        key.changeForm(now.get());
        elementsLeft -= now.get().form().isPacked() ? old.size() : 1;
      }
    }
  }
}
