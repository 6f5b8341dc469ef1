package synod.commands.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.RefusalCode;
import synod.commands.Section;
import synod.commands.StreamRecords;

/**
 * The stream of one key. Each method stores its change at once. An object holds a copy of the
 * header, so a command changes a stream only through the object that it has opened last.
 *
 * <p>A visitor returns whether to continue, and must not change the stream.
 */
public final class StreamValue {
  private static final Bytes HEADER = Bytes.utf8("h");
  private static final int HEADER_BYTES = 4 * Long.BYTES + 3 * EntryId.BYTES;

  private final Database database;
  private final Database.Key key;
  private final Section all;
  private final StreamRecords.Entries entries;
  private final Section groups;

  private long length;
  private EntryId first;
  private Past past;
  private long numbers;
  private long groupCount;

  /**
   * What a stream remembers of all entries that it ever had.
   *
   * @param last a new entry needs a greater id
   * @param lastDeleted the greatest id that {@code XDEL} has removed
   */
  public record Past(EntryId last, EntryId lastDeleted, long added) {}

  /** A missing key is an empty stream, and the first change creates it. */
  public StreamValue(Database database, Bytes key) {
    this.database = database;
    this.key = database.key(key);
    this.all = new Section(this.key.stream(), Bytes.EMPTY);
    this.entries = all.elements().entries();
    this.groups = all.below('g');
    ByteBuffer header =
        ByteBuffer.wrap(all.get(HEADER).map(Bytes::array).orElseGet(() -> new byte[HEADER_BYTES]));
    this.length = header.getLong();
    this.first = EntryId.read(header);
    this.past = new Past(EntryId.read(header), EntryId.read(header), header.getLong());
    this.numbers = header.getLong();
    this.groupCount = header.getLong();
  }

  private void save() {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putLong(length);
    first.write(header);
    past.last().write(header);
    past.lastDeleted().write(header);
    header.putLong(past.added()).putLong(numbers).putLong(groupCount);
    all.put(HEADER, Bytes.of(header.array()));
  }

  /** {@link Database.Key#emit}. */
  void emit(String event) {
    key.emit(event);
  }

  public boolean exists() {
    return all.elements().size() > 0;
  }

  public long length() {
    return length;
  }

  /** The id of the oldest entry; {@link EntryId#ZERO} if there is none. */
  public EntryId first() {
    return first;
  }

  /** The id of the newest entry; {@link EntryId#ZERO} if there is none. */
  public EntryId newest() {
    List<EntryId> found = new ArrayList<>(1);
    entries.scan(past.last().bytes(), true, (id, fields) -> !found.add(EntryId.read(id)));
    return found.isEmpty() ? EntryId.ZERO : found.get(0);
  }

  public Past past() {
    return past;
  }

  /** No entry may have a greater id than its last one. */
  public void setPast(Past other) {
    past = other;
    save();
  }

  // ---------------------------------------------------------------- entries

  /** The id must be greater than {@link Past#last}. */
  public void add(StreamEntry entry) {
    entries.add(entry.id().bytes(), entry.fields());
    first = length == 0 ? entry.id() : first;
    length++;
    long added = past.added() == Long.MAX_VALUE ? Long.MAX_VALUE : past.added() + 1;
    setPast(new Past(entry.id(), past.lastDeleted(), added));
  }

  /** Gives a new stream these entries, whose ids must ascend, and its past. */
  public void fill(List<StreamEntry> all, Past ofAll) {
    if (entries.defersWrites() && !all.isEmpty()) {
      all.forEach(entry -> entries.add(entry.id().bytes(), entry.fields()));
      first = all.get(0).id();
      length = all.size();
    } else {
      all.forEach(this::add);
    }
    setPast(ofAll);
  }

  public Optional<StreamEntry> get(EntryId id) {
    return entries.get(id.bytes()).map(fields -> decode(id, fields));
  }

  boolean has(EntryId id) {
    return entries.get(id.bytes()).isPresent();
  }

  /** There must be an entry with this rank. */
  EntryId idAt(long rank) {
    return EntryId.read(entries.idAt(rank));
  }

  /** Returns whether there was such an entry. */
  public boolean delete(EntryId id) {
    if (!entries.remove(id.bytes())) {
      return false;
    }
    length--;
    first = id.equals(first) ? firstFrom(id) : first;
    setPast(new Past(past.last(), past.lastDeleted().atLeast(id), past.added()));
    return true;
  }

  /** Removes the oldest entries, which have these ids. */
  public void trim(List<EntryId> oldest) {
    if (!oldest.isEmpty()) {
      oldest.forEach(id -> entries.remove(id.bytes()));
      length -= oldest.size();
      first = firstFrom(oldest.getLast());
      save();
    }
  }

  /** Cuts out entries from a rank on. They must exist, and be at least one. */
  void cut(long rank, long count) {
    entries.removeRange(rank, count);
    length -= count;
    first = firstFrom(first);
    save();
  }

  /** The number of entries with a lower id. */
  public long countBefore(EntryId id) {
    return id.isAfter(first) ? entries.rank(id.bytes()) : 0;
  }

  private EntryId firstFrom(EntryId from) {
    List<EntryId> found = new ArrayList<>(1);
    entries.scan(from.bytes(), false, (id, fields) -> !found.add(EntryId.read(id)));
    return found.isEmpty() ? EntryId.ZERO : found.get(0);
  }

  /** Visits the ids of all entries, the oldest first. */
  public void scanIds(Predicate<EntryId> visitor) {
    if (length > 0) {
      entries.scan(first.bytes(), false, (id, fields) -> visitor.test(EntryId.read(id)));
    }
  }

  /** Visits the entries from this id on. */
  public void scan(EntryId from, Predicate<StreamEntry> visitor) {
    if (length > 0) {
      entries.scan(
          from.atLeast(first).bytes(),
          false,
          (id, fields) -> visitor.test(decode(EntryId.read(id), fields)));
    }
  }

  /** Visits the entries from this id down. */
  public void scanDown(EntryId from, Predicate<StreamEntry> visitor) {
    entries.scan(
        from.bytes(), true, (id, fields) -> visitor.test(decode(EntryId.read(id), fields)));
  }

  private StreamEntry decode(EntryId id, Supplier<List<Bytes>> fields) {
    StreamEntry entry = new StreamEntry(id, fields.get());
    database.addWork((long) database.prices().steps().streamArgument() * entry.fields().size());
    return entry;
  }

  // ---------------------------------------------------------------- groups

  public long groupCount() {
    return groupCount;
  }

  public Optional<ConsumerGroup> group(Bytes name) {
    return groups.get(name).map(record -> new ConsumerGroup(this, name, record));
  }

  /** Visits the groups in the order of their names. */
  public void scanGroups(Predicate<ConsumerGroup> visitor) {
    groups.scan(Bytes.EMPTY, (name, record) -> visitor.test(new ConsumerGroup(this, name, record)));
  }

  /** There must be no group of this name. */
  public ConsumerGroup createGroup(Bytes name, ConsumerGroup.Position position) {
    groupCount++;
    ConsumerGroup group = ConsumerGroup.empty(this, name, nextNumber());
    group.moveTo(position);
    return group;
  }

  /** Costs the same for any number of pending entries. */
  public void destroy(ConsumerGroup group) {
    group.discardMembers();
    groups.remove(group.name());
    groupCount--;
    save();
  }

  boolean isStoreOverfull() {
    return database.isOverfull();
  }

  void saveGroup(Bytes name, Bytes record) {
    groups.put(name, record);
  }

  /** The consumers and pending entries of the group with this number. */
  Section membersOf(long group) {
    return all.below('m', group);
  }

  /** For a new group or consumer. */
  long nextNumber() {
    numbers++;
    save();
    return numbers;
  }

  /** Checks the name of a group or consumer. Each pending entry repeats that of its consumer. */
  void checkName(Bytes name) {
    int most = database.dialect().maxNameBytes(database);
    if (name.size() > most) {
      throw RefusalCode.LONG_GROUP_NAME.error(most);
    }
  }
}
