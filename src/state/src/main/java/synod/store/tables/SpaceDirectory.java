package synod.store.tables;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Databases;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * Which database is in which {@link Space}. Database n is in space n unless a record of {@link
 * Table#SPACES} says otherwise, so a store that uses only database 0 has no records here.
 *
 * <pre>
 *   key (1 + 4 bytes)   value (8 bytes each)
 *   'd', database       its space
 *   'e', space          the number of its keys that expire; space 0 has an index of its own
 *   'o', space          its {@link Owner}: database, least version
 *   'x', space          the number of keys that a dropped space still has
 * </pre>
 */
public final class SpaceDirectory {
  private static final int SPACE = 'd';
  private static final int EXPIRING = 'e';
  private static final int OWNER = 'o';
  private static final int DROPPED = 'x';

  private final Tables tables;
  private final Undo undo;

  /** The table had no records when this object was made. */
  private final boolean wasEmpty;

  /** Most slots and reads never need it. */
  private @Nullable LoggedTable records;

  /**
   * The database that a space holds.
   *
   * @param minVersion that of the last {@code SWAPDB}: no key has a lower version or token
   */
  public record Owner(int database, long minVersion) {
    /** The database was flushed, and later slots delete the keys. */
    public static final Owner NONE = new Owner(-1, 0);

    private static final Owner FIRST = new Owner(0, 0);

    public boolean isNone() {
      return database == NONE.database;
    }
  }

  /** How many keys a database has, and how many of them expire. */
  public record Size(int database, long keys, long expiring) {}

  public SpaceDirectory(Tables tables, Undo undo) {
    this.tables = tables;
    this.undo = undo;
    this.wasEmpty = tables.size(Table.SPACES) == 0;
  }

  // ---------------------------------------------------------------- the stored state

  /** The databases that have keys, in the order of their numbers. */
  public static List<Size> sizes(Tables tables) {
    SpaceDirectory directory = new SpaceDirectory(tables, new Undo());
    List<Size> sizes = new ArrayList<>();
    for (Space space : usedSpaces(tables)) {
      Owner owner = directory.ownerOf(space);
      if (!owner.equals(Owner.NONE)) {
        long expiring = space.isFirst() ? tables.size(Table.EXPIRY) : directory.expiring(space);
        sizes.add(new Size(owner.database(), space.size(tables), expiring));
      }
    }
    sizes.sort(Comparator.comparingInt(Size::database));
    return sizes;
  }

  /** The length of the records of these keys. It copies none of them. */
  public static long bytesOf(Tables tables, int database, List<Bytes> names) {
    Space space = new SpaceDirectory(tables, new Undo()).spaceOf(database);
    long bytes = 0;
    for (Bytes name : names) {
      bytes +=
          tables
              .part(space.table(), space.stored(name), 0, 0)
              .map(Tables.Part::wholeLength)
              .orElse(0);
    }
    return bytes;
  }

  private static List<Space> usedSpaces(Tables tables) {
    List<Space> used = new ArrayList<>();
    if (tables.size(Table.DATA) > 0) {
      used.add(Space.FIRST);
    }
    for (long rank = 0; rank < tables.size(Table.OTHER_DATA); ) {
      Space next = Space.of(tables.keyAt(Table.OTHER_DATA, rank));
      used.add(next);
      rank += next.size(tables);
    }
    return used;
  }

  /** Whether later slots have keys of a flushed database to delete. */
  public static boolean hasDropped(Tables tables) {
    return tables.size(Table.SPACES) > 0
        && new SpaceDirectory(tables, new Undo()).droppedAfter(-1).isPresent();
  }

  /** How many stored keys belong to no database, according to this record of the table. */
  public static long droppedKeys(Bytes key, Bytes value) {
    return ByteReader.of(key).readByte() == DROPPED ? ByteReader.of(value).readLong() : 0;
  }

  // ---------------------------------------------------------------- reads

  public Space spaceOf(int database) {
    int id = isEmpty() ? database : (int) number(SPACE, database, database);
    return id == 0 ? Space.FIRST : new Space(id);
  }

  public Owner ownerOf(Space space) {
    ByteReader record = get(OWNER, space.id()).orElse(null);
    if (record != null) {
      return new Owner((int) record.readLong(), record.readLong());
    }
    return space.isFirst() ? Owner.FIRST : new Owner(space.id(), 0);
  }

  private long expiring(Space space) {
    return number(EXPIRING, space.id(), 0);
  }

  /**
   * An empty space for a database that leaves its present one. Its own space is preferred, since
   * that has the shortest prefix.
   */
  public Space freeSpaceFor(int database) {
    if (spaceOf(database).id() != database && get(OWNER, database).isEmpty()) {
      return new Space(database);
    }
    int[] id = {Databases.MAX_COUNT};
    records()
        .scanDown(
            key(OWNER + 1, 0),
            (key, value) -> {
              id[0] = Math.max(id[0], idIn(key, OWNER).orElse(0) + 1);
              return false;
            });
    return new Space(id[0]);
  }

  /** The next space with a greater id that was dropped before this slot. */
  public Optional<Space> droppedAfter(int id) {
    if (isEmpty()) {
      return Optional.empty();
    }
    List<Space> first = new ArrayList<>(1);
    records()
        .scan(
            key(DROPPED, id + 1),
            (key, value) -> {
              idIn(key, DROPPED).map(Space::new).ifPresent(first::add);
              return false;
            });
    return first.stream().findFirst();
  }

  // ---------------------------------------------------------------- changes

  public void assign(Space space, Owner owner) {
    ByteWriter value = new ByteWriter(2 * Long.BYTES);
    value.putLong(owner.database()).putLong(owner.minVersion());
    records().put(key(OWNER, space.id()), value.done());
    if (!owner.equals(Owner.NONE)) {
      set(SPACE, owner.database(), space.id(), owner.database());
    }
  }

  /** Sets how many keys a dropped space has left. Without any, the space is free. */
  public void setKeysLeft(Space space, long keys) {
    set(DROPPED, space.id(), keys, 0);
    if (keys == 0) {
      records().delete(key(OWNER, space.id()));
    }
  }

  public void addExpiring(Space space, long difference) {
    if (difference != 0 && !space.isFirst()) {
      set(EXPIRING, space.id(), expiring(space) + difference, 0);
    }
  }

  /** What the changes so far add to the digest. */
  public long digestChange() {
    return records == null ? 0 : records.digestChange();
  }

  // ---------------------------------------------------------------- records

  private boolean isEmpty() {
    return records == null && wasEmpty;
  }

  private LoggedTable records() {
    if (records == null) {
      records = new LoggedTable(tables, Table.SPACES, undo);
    }
    return records;
  }

  private Optional<ByteReader> get(int kind, int id) {
    if (isEmpty()) {
      return Optional.empty();
    }
    Bytes key = key(kind, id);
    return (records == null ? tables.get(Table.SPACES, key) : records.get(key)).map(ByteReader::of);
  }

  private long number(int kind, int id, long ifAbsent) {
    Optional<ByteReader> value = get(kind, id);
    return value.isPresent() ? value.get().readLong() : ifAbsent;
  }

  private void set(int kind, int id, long number, long ifAbsent) {
    if (number == ifAbsent) {
      records().delete(key(kind, id));
    } else {
      records().put(key(kind, id), new ByteWriter(Long.BYTES).putLong(number).done());
    }
  }

  private static Bytes key(int kind, int id) {
    return new ByteWriter(1 + Integer.BYTES).putByte(kind).putInt(id).done();
  }

  private static Optional<Integer> idIn(Bytes key, int kind) {
    ByteReader from = ByteReader.of(key);
    return from.readByte() == kind ? Optional.of(from.readInt()) : Optional.empty();
  }
}
