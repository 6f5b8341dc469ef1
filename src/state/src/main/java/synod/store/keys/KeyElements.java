package synod.store.keys;

import java.util.Optional;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.Items;
import synod.commands.Database.SortedSet;
import synod.commands.Expiry;
import synod.commands.HashFields;
import synod.commands.Slice;
import synod.commands.StreamRecords;
import synod.store.elements.GrowingElements;
import synod.store.elements.GrowingSortedSet;
import synod.store.elements.PackedList;
import synod.store.elements.StoredElements;
import synod.store.elements.StoredHash;
import synod.store.elements.StoredList;
import synod.store.tables.ChangeInRead;
import synod.store.tables.ElementsInfo;
import synod.store.tables.KeyRecord;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;

/**
 * Opens the collection of a {@link StagedKey}, and writes its changes into the record of the key.
 */
final class KeyElements implements StoredElements.Owner {
  private final StagedKey key;
  private final Keyspace keys;
  private ElementsInfo info;

  /** Throws a {@link CommandError} if the key has another type. */
  KeyElements(StagedKey key, DataType type) {
    this.key = key;
    this.keys = key.keys;
    Optional<ElementsInfo> found =
        key.exists()
            ? StoredValue.elements(key.header().head())
            : Optional.of(keys.elements().empty(type));
    if (found.isEmpty() || found.get().type() != type) {
      throw CommandError.wrongType();
    }
    this.info = found.get();
  }

  Elements members() {
    return new GrowingElements(keys.elements(), this, info);
  }

  StreamRecords stream() {
    return new StoredElements(keys.elements(), this, info);
  }

  HashFields fields() {
    return new StoredHash(keys.elements(), this, info, keys.time(), key.space.isImporting());
  }

  SortedSet sortedSet() {
    return new GrowingSortedSet(keys.elements(), this, info);
  }

  Items items() {
    return info.form().isPacked()
        ? new PackedList(keys.elements(), this, info)
        : new StoredList(keys.elements(), this, info);
  }

  @Override
  public long newId() {
    return keys.nextElementId();
  }

  @Override
  public void changed(ElementsInfo now) {
    changed(now, now.packed());
  }

  @Override
  public Slice changed(ElementsInfo now, Slice... parts) {
    if (keys.isReadOnly()) {
      throw new ChangeInRead(Table.DATA);
    }
    long growth = keys.budget().growth();
    Slice packed = write(now, parts);
    if (info.form().isPacked() && now.form().isPacked() && mayHaveLostElements(now)) {
      keys.limit().excuse(Math.max(0, keys.budget().growth() - growth));
    }
    info = now;
    return packed;
  }

  /** The size of a stream does not count its entries. */
  private boolean mayHaveLostElements(ElementsInfo now) {
    return (now.type() == DataType.STREAM && now.size() == info.size())
        ? now.packed().size() <= info.packed().size()
        : now.size() < info.size();
  }

  /** Returns the parts as the record has them. */
  private Slice write(ElementsInfo now, Slice... parts) {
    boolean exists = key.exists();
    if (!exists) {
      key.discardElements();
    }
    if (now.size() == 0) {
      key.replace(KeyRecord.NONE);
      keys.events().notifications().lostLastElement(key);
      return Slice.EMPTY;
    }
    long version = keys.nextVersion();
    Bytes record =
        exists
            ? StoredValue.withElements(key.header().head(), version, now, parts)
            : StoredValue.encode(version, Expiry.NONE, version, now, parts);
    key.replace(KeyRecord.of(record));
    return Slice.of(record).skip(record.size() - Slice.sizeOf(parts));
  }
}
