package synod.store.keys;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Databases;
import synod.store.elements.ElementTables;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.Space;
import synod.store.tables.SpaceDirectory;
import synod.store.tables.SpaceDirectory.Owner;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * The numbered databases, as the commands of one slot see and change them.
 *
 * <ol>
 *   <li>Each database is in one {@link Space}, and no two are in the same one.
 *   <li>A store that has used only database 0 has the records and hashes of one without databases.
 *   <li>A swap or a flush touches no key. It changes the {@link SpaceDirectory}.
 *   <li>The keys of a dropped space belong to no database. They are not counted, cause no events,
 *       and are deleted by later slots ({@link DroppedKeys}). Only then is the space used again.
 *   <li>The version and the fencing token of a key in a database never fall. A key that is moved or
 *       copied gets those of that command. A swap gives them to all keys of both databases, as the
 *       least version of their spaces.
 *   <li>A command carries its database and the number of databases. The settings of the replica
 *       that applies it decide nothing.
 * </ol>
 *
 * <p>The elements of all databases share their tables, so a large value moves as fast as it is
 * renamed.
 */
final class StagedDatabases implements Databases {
  private final Keyspace slot;

  /** The digest of the keys in the tables when this object was created. */
  private final long digestBefore;

  private Content content;
  private int selected;

  /**
   * Whether a space has left a database that is being imported, so that its overdue keys can now
   * expire.
   */
  private boolean hasMovedImport;

  /** The space of the selected database. It is looked up on first use. */
  private @Nullable StagedSpace current;

  /** The staged state that is replaced as a whole when all keys are deleted. */
  private final class Content {
    private final boolean isCleared;
    private final SpaceDirectory directory;
    private final SmallMap<Space, StagedSpace> spaces = new SmallMap<>();

    /** The number of keys in all databases. */
    private long keys;

    private @Nullable ElementTables elements;
    private @Nullable Tables before;

    Content(boolean isCleared, long keys) {
      this.isCleared = isCleared;
      this.directory = new SpaceDirectory(tables(), slot.undo());
      this.keys = keys;
    }
  }

  /** Starts from the digest and the number of all keys that are in the tables now. */
  StagedDatabases(Keyspace slot, long digest, long keys) {
    this.slot = slot;
    this.digestBefore = digest;
    this.content = new Content(false, keys);
  }

  private Tables tables() {
    return slot.tables();
  }

  @Override
  public int count() {
    return slot.rights().limits().databases();
  }

  @Override
  public int selected() {
    return selected;
  }

  @Override
  public void select(int database) {
    if (database != selected) {
      selected = database;
      current = null;
    }
  }

  @Override
  public StagedKey key(int database, Bytes name) {
    return of(database).key(name);
  }

  /** The keys of the selected database. */
  StagedSpace current() {
    if (current == null) {
      current = in(content.directory.spaceOf(selected));
    }
    return current;
  }

  StagedSpace of(int database) {
    return database == selected ? current() : in(content.directory.spaceOf(database));
  }

  StagedSpace in(Space space) {
    StagedSpace staged = content.spaces.get(space);
    if (staged == null) {
      staged = new StagedSpace(slot, space, content.directory.ownerOf(space), content.isCleared);
      content.spaces.add(space, staged);
    }
    return staged;
  }

  /** Whether an import holds the database of a space. The check does not stage the space. */
  boolean isImporting(Space space) {
    return slot.side().hasImports()
        && slot.side().isImporting(content.directory.ownerOf(space).database());
  }

  /**
   * Returns the next space after this id that a flush dropped before this slot, and that still has
   * keys to delete. Returns empty if there is none.
   */
  Optional<StagedSpace> droppedAfter(int id) {
    return content.directory.droppedAfter(id).map(this::in);
  }

  /** The number of keys in all databases. */
  long keys() {
    return content.keys;
  }

  void countKeys(long difference) {
    content.keys += difference;
  }

  ElementTables elements() {
    if (content.elements == null) {
      content.elements = new ElementTables(tables(), slot.undo(), slot.rules());
      content.elements.reportDiscardsTo(slot::discarded);
    }
    return content.elements;
  }

  /** Returns the element tables, or null if no command has asked for {@link #elements} yet. */
  @Nullable ElementTables usedElements() {
    return content.elements;
  }

  /** See {@link ElementTables#deleteGarbageForWrites}. */
  void deleteGarbageForWrites() {
    if (content.elements != null) {
      content.elements.deleteGarbageForWrites();
    }
  }

  // ---------------------------------------------------------------- whole databases

  @Override
  public void swap(int one, int other) {
    if (slot.side().hasGrants()) {
      slot.side().grants().swap(one, other);
    }
    StagedSpace first = of(one);
    StagedSpace second = of(other);
    assign(first, new Owner(other, slot.nextVersion()));
    assign(second, new Owner(one, slot.nextVersion()));
    if (slot.heldPops().mayHaveAny()) {
      slot.heldPops().swap(one, other);
    }
    if (slot.rules().swapsLockQueues() && slot.side().hasLockWaiters()) {
      slot.lockQueues().swap(one, other);
    }
    slot.events().allChanged(slot.nextVersion(), KeyChange.SWAPPED, one);
    slot.events().allChanged(slot.nextVersion(), KeyChange.SWAPPED, other);
  }

  /**
   * Deletes the keys of the selected database. Their memory is free at once if no other database
   * has keys.
   */
  void clearSelected() {
    StagedSpace flushed = current();
    long keys = flushed.count();
    if (keys == content.keys || !slot.rules().hasDatabases()) {
      clear();
    } else if (keys > 0) {
      StagedSpace empty = in(content.directory.freeSpaceFor(selected));
      assign(flushed, Owner.NONE);
      assign(empty, new Owner(selected, 0));
      countKeys(-keys);
      ifUndone(() -> countKeys(keys));
    }
    if (slot.heldPops().mayHaveAny()) {
      slot.heldPops().dropOf(selected);
    }
    if (slot.side().hasLockWaiters()) {
      slot.lockQueues().dropOf(selected);
    }
    if (slot.side().hasGrants()) {
      slot.side().grants().dropOf(selected);
    }
    slot.events().allChanged(slot.nextVersion(), KeyChange.ALL_DELETED, selected);
  }

  @Override
  public void clearAll() {
    clear();
    if (slot.heldPops().mayHaveAny()) {
      slot.heldPops().dropAll();
    }
    if (slot.side().hasLockWaiters()) {
      slot.lockQueues().dropAll();
    }
    if (slot.side().hasGrants()) {
      slot.side().grants().dropAll();
    }
    slot.events().allChanged(slot.nextVersion(), KeyChange.ALL_DELETED, KeyChange.ALL_DATABASES);
  }

  private void clear() {
    Content last = content;
    if (slot.undo().isActive()) {
      Runnable restore = tables().mark(Table::isOfKeys);
      slot.undo()
          .addCharged(
              slot.prices().heap().flush(),
              0,
              () -> {
                restore.run();
                content = last;
                current = null;
              });
    }
    tables().clearKeys();
    slot.limit().flushes();
    slot.addWork(slot.workOnElements());
    content = new Content(true, 0);
    current = null;
  }

  private void assign(StagedSpace space, Owner owner) {
    Owner last = space.owner();
    hasMovedImport |= space.isImporting();
    ifUndone(() -> space.setOwner(last));
    space.setOwner(owner);
    current = null;
    content.directory.assign(space.space(), owner);
    slot.addWork(slot.prices().steps().database());
  }

  private void ifUndone(Runnable action) {
    if (slot.undo().isActive()) {
      slot.undo()
          .add(
              0,
              () -> {
                action.run();
                current = null;
              });
    }
  }

  // ---------------------------------------------------------------- the tables

  /** See {@link Keyspace#writeKeys}. */
  void writeKeys() {
    content.spaces.forEach(StagedSpace::writeKeys);
  }

  /** See {@link Keyspace#recycle}. */
  void unloadAll() {
    if (content.spaces.size() > 1) {
      content.spaces.clear();
      current = null;
    }
    content.spaces.forEach(StagedSpace::unloadAll);
    content.elements = null;
  }

  /**
   * The records of the keys as they were before the slot, its last checkpoint or its last deletion
   * of all keys. Only levels without {@link synod.base.Rules#seesOnlyPresentKeys} need them.
   */
  Tables before() {
    if (slot.isReadOnly()) {
      return tables();
    }
    if (content.before == null) {
      content.spaces.forEach(StagedSpace::revertKeys);
      content.before = tables().freeze(table -> table == Table.DATA || table == Table.OTHER_DATA);
      writeKeys();
    }
    return content.before;
  }

  /** Writes all keys and the directory, and returns the new digest of the keys. */
  long finish() {
    long digest = content.isCleared ? 0 : digestBefore;
    if (hasMovedImport) {
      slot.expiry().rewind();
    }
    digest += content.spaces.sum(space -> space.finish(content.directory));
    digest += content.directory.digestChange();
    return digest + (content.elements == null ? 0 : content.elements.digestChange());
  }
}
