package synod.store.tables;

import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * The place of the keys of one database. A database gets another space when it is swapped or
 * flushed, so neither touches its keys.
 *
 * <p>Space 0 has tables of its own, in which a key stands under its name. All other spaces share
 * two tables, in which a name follows the id as a varint. No varint begins with another one, so the
 * names of a space stand together, and no name in one space equals a name in another.
 */
public record Space(int id) {
  public static final Space FIRST = new Space(0);

  /** The space of a record in {@link Table#OTHER_DATA}. */
  public static Space of(Bytes stored) {
    return new Space((int) ByteReader.of(stored).readVarint());
  }

  public boolean isFirst() {
    return id == 0;
  }

  /** The table with the records of the keys. */
  public Table table() {
    return isFirst() ? Table.DATA : Table.OTHER_DATA;
  }

  /** The name under which the table holds a key. */
  public Bytes stored(Bytes name) {
    return isFirst() ? name : new ByteWriter(prefix() + name.size()).varint(id).raw(name).done();
  }

  /** The reverse of {@link #stored}. */
  public Bytes nameOf(Bytes stored) {
    return isFirst() ? stored : ByteReader.of(stored.array(), prefix(), stored.size()).readRest();
  }

  /** Whether a record of {@link #table} belongs to this space. */
  public boolean holds(Bytes stored) {
    return isFirst() || of(stored).id == id;
  }

  /** The change of the state's digest when a key gets another record. */
  public long digestChange(Bytes stored, KeyRecord before, KeyRecord after) {
    return Hash64.change(isFirst() ? 0 : Table.OTHER_DATA.seed(), stored, before, after);
  }

  /** The number of keys in the tables, with those that have expired. */
  public long size(Tables tables) {
    return isFirst()
        ? tables.size(Table.DATA)
        : tables.rank(Table.OTHER_DATA, end()) - rankOfFirst(tables);
  }

  /** The name of the key with this rank in this space. */
  public Bytes nameAt(Tables tables, long rank) {
    return nameOf(tables.keyAt(table(), rankOfFirst(tables) + rank));
  }

  /** The least stored name after all of this space, which must not be the first one. */
  public Bytes end() {
    byte[] end = stored(Bytes.EMPTY).array();
    end[end.length - 1]++;
    return Bytes.of(end);
  }

  private long rankOfFirst(Tables tables) {
    return isFirst() ? 0 : tables.rank(Table.OTHER_DATA, stored(Bytes.EMPTY));
  }

  /** The bytes that {@link #stored} adds to a name. */
  public int prefix() {
    return isFirst() ? 0 : ByteWriter.varintSize(id);
  }
}
