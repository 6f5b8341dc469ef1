package synod.store.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Imports;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The imports in {@link Table#IMPORTS}, as the commands of one slot see and change them.
 *
 * <pre>
 *   'd', database (4 bytes)                         the name of the import that holds it
 *   'n', length of the name (4 bytes), name, note   the value of the note
 *   's', name                                       the last step
 * </pre>
 */
public final class StoredImports implements Imports {
  private static final Bytes DATABASES = Bytes.utf8("d");
  private static final Bytes NOTES = Bytes.utf8("n");
  private static final Bytes STEPS = Bytes.utf8("s");

  private final LoggedTable table;
  private final LongConsumer work;
  private Optional<Bytes> present = Optional.empty();
  private boolean hasEnded;

  /** {@code work}: is told the steps of each scan and change. */
  public StoredImports(Tables tables, Undo undo, LongConsumer work) {
    this.table = new LoggedTable(tables, Table.IMPORTS, undo);
    this.work = work;
  }

  /** The next command of the log belongs to no import yet. */
  public void beginCommand() {
    present = Optional.empty();
  }

  /** Whether an import may have ended in this slot. */
  public boolean hasEnded() {
    return hasEnded;
  }

  // ---------------------------------------------------------------- reads

  /** It is free, since replicas differ in how many overdue keys they ask for. */
  @Override
  public Optional<Bytes> holderOf(int database) {
    return table.get(keyOf(database));
  }

  @Override
  public List<Bytes> names() {
    List<Bytes> names = new ArrayList<>();
    scan(STEPS, (key, step) -> names.add(after(STEPS, key)));
    return names;
  }

  @Override
  public Bytes stepOf(Bytes name) {
    return table.get(joined(STEPS, name)).orElse(Bytes.EMPTY);
  }

  @Override
  public List<Integer> databasesOf(Bytes name) {
    List<Integer> held = new ArrayList<>();
    scan(
        DATABASES,
        (key, holder) -> {
          if (holder.equals(name)) {
            held.add(ByteReader.of(after(DATABASES, key)).readInt());
          }
        });
    return held;
  }

  @Override
  public List<Bytes> notesOf(Bytes name, Bytes prefix) {
    Bytes start = startOfNotes(name);
    List<Bytes> flat = new ArrayList<>();
    scan(joined(start, prefix), (key, value) -> flat.addAll(List.of(after(start, key), value)));
    return flat;
  }

  @Override
  public Optional<Bytes> present() {
    return present;
  }

  // ---------------------------------------------------------------- changes

  @Override
  public void step(Bytes name, Bytes step) {
    paid(() -> table.put(joined(STEPS, name), step));
    present = Optional.of(name);
  }

  @Override
  public void hold(Bytes name, int database) {
    paid(() -> table.put(keyOf(database), name));
  }

  @Override
  public void note(Bytes name, Bytes note, Bytes value) {
    Bytes key = joined(startOfNotes(name), note);
    if (value.size() == 0) {
      paid(() -> table.delete(key));
    } else if (table.get(key).isPresent() || countNotes(name) < MAX_NOTES) {
      paid(() -> table.put(key, value));
    } else {
      throw CommandError.of("an import has at most " + MAX_NOTES + " notes");
    }
  }

  /** The notes end where those of the next name of the same length would begin. */
  private long countNotes(Bytes name) {
    byte[] end = startOfNotes(name).array();
    int last = end.length - 1;
    while (++end[last] == 0) {
      last--;
    }
    return table.rank(Bytes.of(end)) - table.rank(startOfNotes(name));
  }

  @Override
  public void end(Bytes name) {
    List<Bytes> keys = new ArrayList<>(List.of(joined(STEPS, name)));
    databasesOf(name).forEach(database -> keys.add(keyOf(database)));
    scan(startOfNotes(name), (key, value) -> keys.add(key));
    paid(() -> keys.forEach(table::delete));
    present = present.filter(other -> !other.equals(name));
    hasEnded = true;
  }

  /** What the changes so far add to the digest. */
  public long digestChange() {
    return table.digestChange();
  }

  // ---------------------------------------------------------------- records

  private void scan(Bytes prefix, BiConsumer<Bytes, Bytes> visitor) {
    paid(() ->
        table.scan(
            prefix,
            (key, value) -> {
              if (key.startsWith(prefix)) {
                visitor.accept(key, value);
              }
              return key.startsWith(prefix);
            }));
  }

  private void paid(Runnable access) {
    long before = table.work();
    access.run();
    work.accept(table.work() - before);
  }

  private static Bytes keyOf(int database) {
    return new ByteWriter(1 + Integer.BYTES).raw(DATABASES).putInt(database).done();
  }

  private static Bytes startOfNotes(Bytes name) {
    ByteWriter key = new ByteWriter(1 + Integer.BYTES + name.size());
    return key.raw(NOTES).putInt(name.size()).raw(name).done();
  }

  private static Bytes joined(Bytes start, Bytes rest) {
    return new ByteWriter(start.size() + rest.size()).raw(start).raw(rest).done();
  }

  private static Bytes after(Bytes start, Bytes key) {
    return ByteReader.of(key.array(), start.size(), key.size()).readRest();
  }
}
