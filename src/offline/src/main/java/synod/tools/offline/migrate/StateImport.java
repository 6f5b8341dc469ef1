package synod.tools.offline.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import synod.base.Bytes;
import synod.commands.Lifetime;
import synod.paxos.Batch;
import synod.paxos.learner.Snapshots;
import synod.store.Audit;
import synod.store.KvStateMachine;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.sessions.ClientSession;
import synod.store.tables.Changes;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.Space;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * Reads a state of commit d908e0a, which kept the same tables in RocksDB, and applies slots by the
 * rules of that version.
 *
 * <p>Records of keys, sessions and answers are those of today, and so are the commands in a batch.
 * The differences are:
 *
 * <ol>
 *   <li>The summary had one time, which was the time of day.
 *   <li>A key did not exist any more in the ms of its expiry.
 *   <li>A fencing token was the version of the key, also after a change of the expiry.
 * </ol>
 */
public final class StateImport {
  private static final List<Table> TABLES =
      List.of(Table.DATA, Table.EXPIRY, Table.SESSIONS, Table.CLIENTS, Table.ANSWERS);

  /** The format of the summary. All later versions read the next one, that of commit 9c92186. */
  private static final int FORMAT = 2;

  private static final int NEXT_FORMAT = 3;

  private final Tables tables;
  private KvStateMachine machine;

  private StateImport(Tables tables) {
    this.tables = tables;
    this.machine = KvStateMachine.open(new InMemory(tables));
  }

  /** The tables, by their names in lower case. */
  public interface Source {
    void scan(String table, Bytes from, Tables.Visitor visitor);
  }

  /** A state without a disk. */
  private record InMemory(Tables tables) implements KvStateMachine.Storage {
    @Override
    public Snapshots snapshots() {
      throw new UnsupportedOperationException("an import makes no snapshots");
    }

    @Override
    public void install() {
      throw new UnsupportedOperationException("an import installs no snapshots");
    }
  }

  // ---------------------------------------------------------------- reads

  /**
   * Copies all tables.
   *
   * @throws MalformedException if the records do not add up to the summary
   */
  public static StateImport read(Source source) {
    Tables tables = new Tables();
    for (Table table : TABLES) {
      copy(table, source, tables);
    }
    summary(source).ifPresent(summary -> put(Table.STATE, StateSummary.KEY, summary, tables));
    Audit audit = Audit.of(tables);
    if (!audit.isUsable()) {
      throw new MalformedException("its state does not add up: " + audit);
    }
    return new StateImport(tables);
  }

  private static void copy(Table table, Source source, Tables tables) {
    source.scan(
        table.name().toLowerCase(Locale.ROOT),
        Bytes.EMPTY,
        (key, value) -> {
          put(table, key, value, tables);
          return true;
        });
  }

  private static void put(Table table, Bytes key, Bytes value, Tables tables) {
    Changes changes = new Changes();
    changes.put(table, key, value);
    tables.commit(changes);
  }

  /** The last applied slot of a state, 0 at first. */
  public static long applied(Source source) {
    return summary(source).map(StateSummary::decode).map(StateSummary::applied).orElse(0L);
  }

  private static Optional<Bytes> summary(Source source) {
    List<Bytes> found = new ArrayList<>();
    source.scan("state", StateSummary.KEY, (key, value) -> !found.add(value));
    return found.stream().findFirst().map(StateImport::withTimeOfDay);
  }

  private static Bytes withTimeOfDay(Bytes record) {
    ByteReader from = ByteReader.of(record);
    int format = from.readByte();
    if (format != FORMAT) {
      throw new MalformedException("the state has format " + format);
    }
    Bytes appliedToDigest = from.readBytes(4 * Long.BYTES);
    long time = from.readLong();
    ByteWriter to = new ByteWriter(1 + 7 * Long.BYTES).putByte(NEXT_FORMAT);
    return to.raw(appliedToDigest).putLong(time).putLong(time).putLong(from.readLong()).done();
  }

  // ---------------------------------------------------------------- slots

  /** The last applied slot. */
  public long applied() {
    return machine.applied();
  }

  /** Applies the next slot. */
  public void apply(Batch batch) {
    long now = Math.max(machine.time(), batch.time());
    List<Bytes> ended = new ArrayList<>();
    new ExpiryIndex(tables).removeExpired(now + 1, (space, name) -> ended.add(name));
    change(ended, record -> Optional.empty());
    machine.apply(machine.applied() + 1, batch);
  }

  /** Changes or deletes the records of some keys outside of a slot. */
  private void change(List<Bytes> keys, UnaryOperator<Optional<Bytes>> change) {
    if (keys.isEmpty()) {
      return;
    }
    StateSummary before = StateSummary.read(tables);
    ExpiryIndex expiry = new ExpiryIndex(tables);
    Changes changes = new Changes();
    long count = before.keys();
    long digest = before.digest();
    for (Bytes key : keys) {
      Optional<Bytes> old = tables.get(Table.DATA, key);
      Optional<Bytes> next = change.apply(old);
      next.ifPresentOrElse(
          record -> changes.put(Table.DATA, key, record), () -> changes.delete(Table.DATA, key));
      expiry.move(Space.FIRST, key, expiresAt(old), expiresAt(next));
      count += next.isPresent() ? 0 : -1;
      digest += digest(key, next) - digest(key, old);
    }
    before.withCounts(count, digest, before.sessions()).stage(changes);
    tables.commit(changes);
    machine = KvStateMachine.open(new InMemory(tables));
  }

  private static long expiresAt(Optional<Bytes> record) {
    return record.map(StoredValue::expiresAt).orElse(Lifetime.NEVER);
  }

  private static long digest(Bytes key, Optional<Bytes> record) {
    return record.map(bytes -> StoredValue.digest(key, bytes)).orElse(0L);
  }

  // ---------------------------------------------------------------- the end

  /**
   * Returns the state for the new version, at this time of day.
   *
   * <p>All open sessions get their whole time again. Otherwise a migration that takes longer than a
   * session may be idle would end them, and a client could not learn what became of its last
   * command.
   */
  public Tables finish(long timeOfDay) {
    List<Bytes> withToken = new ArrayList<>();
    tables.scan(
        Table.DATA,
        Bytes.EMPTY,
        (key, record) ->
            StoredValue.token(record) == StoredValue.version(record) || withToken.add(key));
    change(withToken, record -> record.map(StateImport::withoutToken));
    restartSessions(timeOfDay);
    return tables;
  }

  private static Bytes withoutToken(Bytes record) {
    return StoredValue.encode(
        StoredValue.version(record), StoredValue.expiry(record), StoredValue.value(record));
  }

  private void restartSessions(long timeOfDay) {
    StateSummary before = StateSummary.read(tables);
    long now = Math.max(before.time(), timeOfDay);
    Changes changes = new Changes();
    tables.scan(
        Table.CLIENTS,
        Bytes.EMPTY,
        (key, record) -> {
          long id = ByteReader.of(key).readLong();
          if (id != 0) {
            restart(ClientSession.load(id, record), before.time(), now, changes);
          }
          return true;
        });
    long sessions = before.sessions() + changes.sessionDigestChange();
    before.withCounts(before.keys(), before.digest(), sessions).stage(changes);
    tables.commit(changes);
  }

  private static void restart(ClientSession session, long last, long now, Changes changes) {
    if (session.deadline() >= last) {
      session.use(now);
      session.stage(changes);
    }
  }
}
