package synod.store.held;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Expiry;
import synod.commands.HeldPops;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The held pops in {@link Table#HELD}, as the commands of one slot or a read see them.
 *
 * <pre>
 *   'h', session                                   {@link Holder}: until, 1 if it is overdue
 *   'k', database, length, key, session, number    the expiry of the key
 *   'p', session, number                           {@link PopCodec}
 * </pre>
 *
 * <p>Database and length have 4 bytes, and the other numbers 8. Each pop has both of its records,
 * and its session has a holder.
 */
public final class StoredPops implements HeldPops {
  private static final Bytes HOLDERS = Bytes.utf8("h");
  private static final Bytes BY_KEY = Bytes.utf8("k");
  private static final Bytes POPS = Bytes.utf8("p");
  private static final int ID_BYTES = 2 * Long.BYTES;

  private final LoggedTable table;
  private final LongConsumer work;
  private long countedWork;

  /** {@code work}: is told the steps of each scan and change. */
  public StoredPops(Tables tables, Undo undo, LongConsumer work) {
    this.table = new LoggedTable(tables, Table.HELD, undo);
    this.work = work;
  }

  /**
   * A holder in the stored state.
   *
   * @param pops how many it holds
   */
  public record Holding(Holder holder, long pops) {}

  /** All holders of a state. */
  public static List<Holding> holdings(Tables tables) {
    if (tables.size(Table.HELD) == 0) {
      return List.of();
    }
    return tables.readAtomically(state -> {
      StoredPops held = new StoredPops(state, new Undo(), steps -> {});
      return held.holders().stream()
          .map(holder -> new Holding(holder, held.countOf(holder.session())))
          .toList();
    });
  }

  /** What the changes so far add to the digest. */
  public long digestChange() {
    return table.digestChange();
  }

  // ---------------------------------------------------------------- holders

  public List<Holder> holders() {
    List<Holder> holders = new ArrayList<>();
    table.scan(
        HOLDERS, (key, value) -> key.startsWith(HOLDERS) && holders.add(decodeHolder(key, value)));
    return holders;
  }

  private static Holder decodeHolder(Bytes key, Bytes value) {
    ByteReader from = ByteReader.of(value);
    return new Holder(ByteReader.longAt(key, 1), from.readLong(), from.readByte() == 1);
  }

  public boolean isHolder(long session) {
    return table.get(keyOfHolder(session)).isPresent();
  }

  public void put(Holder holder) {
    Bytes key = keyOfHolder(holder.session());
    ByteWriter to = new ByteWriter(Long.BYTES + 1).putLong(holder.until());
    Bytes value = to.putByte(holder.isOverdue() ? 1 : 0).done();
    if (!table.get(key).equals(Optional.of(value))) {
      table.put(key, value);
    }
  }

  /** It must hold nothing. */
  public void delete(Holder holder) {
    table.delete(keyOfHolder(holder.session()));
  }

  /** The number of pops that a session holds. */
  public long countOf(long session) {
    return table.rank(endOf(session)) - table.rank(keyOf(new Id(session, 0)));
  }

  // ---------------------------------------------------------------- single pops

  public void add(Pop pop) {
    table.put(keyOf(pop.id()), PopCodec.encode(pop));
    table.put(keyInIndex(pop), PopCodec.encode(pop.expiry()));
    countWork();
  }

  public Optional<Pop> find(Id id) {
    return table.get(keyOf(id)).map(record -> decode(id, record));
  }

  private Pop decode(Id id, Bytes record) {
    return PopCodec.decode(
        id,
        record,
        key -> table.get(withId(startOf(key.database(), key.name()), id)).orElseThrow());
  }

  /** The last pop that a session holds. */
  public Optional<Pop> newestOf(long session) {
    return countOf(session) == 0
        ? Optional.empty()
        : find(idAtEndOf(table.keyAt(table.rank(endOf(session)) - 1)));
  }

  public void remove(Pop pop) {
    table.delete(keyOf(pop.id()));
    table.delete(keyInIndex(pop));
    countWork();
  }

  // ---------------------------------------------------------------- keys and databases

  @Override
  public boolean mayHaveAny() {
    return table.size() > 0;
  }

  @Override
  public void scanBefore(Id id, Predicate<Pop> visitor) {
    table.scanDown(
        keyOf(id),
        (key, record) -> key.startsWith(POPS) && visitor.test(decode(idAtEndOf(key), record)));
    countWork();
  }

  @Override
  public void forEachOf(int database, Bytes key, Consumer<Pop> visitor) {
    forEach(idsAt(startOf(database, key)), visitor);
  }

  @Override
  public void dropOf(int database, Bytes key) {
    forEachOf(database, key, this::remove);
  }

  /** The key has another expiry now. It may lose its last element before the pops return. */
  public void setExpiry(int database, Bytes key, Expiry expiry) {
    Bytes start = startOf(database, key);
    idsAt(start).forEach(id -> table.put(withId(start, id), PopCodec.encode(expiry)));
    countWork();
  }

  /** The pops follow their key to another name. */
  public void move(DatabaseKey from, DatabaseKey to) {
    forEachOf(
        from.database(),
        from.name(),
        pop -> {
          remove(pop);
          add(pop.at(to.database(), to.name()));
        });
  }

  /** The database is flushed. */
  public void dropOf(int database) {
    forEach(idsAt(startOf(database)), this::remove);
  }

  /** All databases are flushed. */
  public void dropAll() {
    forEach(idsAt(BY_KEY), this::remove);
  }

  /** The pops follow their keys into the other database. */
  public void swap(int one, int other) {
    List<Id> ids = idsAt(startOf(one));
    ids.addAll(idsAt(startOf(other)));
    forEach(
        ids,
        pop -> {
          remove(pop);
          add(pop.at(pop.database() == one ? other : one, pop.elements().key()));
        });
  }

  private void forEach(List<Id> ids, Consumer<Pop> visitor) {
    ids.forEach(id -> visitor.accept(find(id).orElseThrow()));
    countWork();
  }

  /** Searches by ranks: a scan would copy the record after the last one, which may be large. */
  private List<Id> idsAt(Bytes prefix) {
    List<Id> ids = new ArrayList<>();
    for (long rank = table.rank(prefix); rank < table.size(); rank++) {
      Bytes key = table.keyAt(rank);
      if (!key.startsWith(prefix)) {
        break;
      }
      ids.add(idAtEndOf(key));
    }
    return ids;
  }

  private void countWork() {
    work.accept(table.work() - countedWork);
    countedWork = table.work();
  }

  // ---------------------------------------------------------------- the keys of the records

  private static Bytes keyOfHolder(long session) {
    return new ByteWriter(1 + Long.BYTES).raw(HOLDERS).putLong(session).done();
  }

  private static Bytes keyOf(Id id) {
    return withId(POPS, id);
  }

  private static Bytes endOf(long session) {
    return Tables.after(keyOf(new Id(session, Long.MAX_VALUE)));
  }

  private static Bytes keyInIndex(Pop pop) {
    return withId(startOf(pop.database(), pop.elements().key()), pop.id());
  }

  private static Bytes startOf(int database) {
    return new ByteWriter(1 + Integer.BYTES).raw(BY_KEY).putInt(database).done();
  }

  private static Bytes startOf(int database, Bytes key) {
    ByteWriter to = new ByteWriter(1 + 2 * Integer.BYTES + key.size());
    return to.raw(BY_KEY).putInt(database).putInt(key.size()).raw(key).done();
  }

  private static Bytes withId(Bytes start, Id id) {
    ByteWriter to = new ByteWriter(start.size() + ID_BYTES);
    return to.raw(start).putLong(id.session()).putLong(id.number()).done();
  }

  private static Id idAtEndOf(Bytes key) {
    int at = key.size() - ID_BYTES;
    return new Id(ByteReader.longAt(key, at), ByteReader.longAt(key, at + Long.BYTES));
  }
}
