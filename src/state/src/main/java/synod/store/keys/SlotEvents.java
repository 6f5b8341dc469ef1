package synod.store.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Clearing;
import synod.base.DatabaseKey;
import synod.base.Rules;
import synod.commands.Database;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.tables.KeyRecord;
import synod.store.tables.StoredValue;
import synod.store.tables.Undo;

/**
 * What the commands of one slot have changed and said, in order. It is the same at every replica.
 *
 * @param notifications empty unless a subscriber at this replica wants them
 * @param messages of {@code PUBLISH}
 * @param misses of clients that wait
 * @param log lines that scripts have written
 * @param changeUsers whether a user has changed
 * @param evicted how many of the changes are evictions
 * @param orphaned held pops whose replicas have not reported on them
 */
public record SlotEvents(
    List<KeyChange> changes,
    List<Notification> notifications,
    List<Publication> messages,
    List<Miss> misses,
    List<String> log,
    boolean changeUsers,
    int evicted,
    List<Orphaned> orphaned) {

  /** A message that was published. */
  public record Publication(Topic channel, Bytes message) {}

  /**
   * A keyspace notification.
   *
   * @param isStandard Redis sends it with the setting {@code KEA}. The others go only to clients
   *     that have subscribed to the channel of the event by its name
   * @param messagesBefore so many of the slot's messages were published before it
   */
  public record Notification(
      String event, int database, Bytes key, boolean isStandard, int messagesBefore) {}

  /** A client of a replica waits for a key, and another one was faster. */
  public record Miss(long replica, DatabaseKey key) {}

  /**
   * So many elements that pops of a replica had removed went back to their keys, or were dropped.
   */
  public record Orphaned(ReplicaId replica, long returned, long dropped) {}

  /**
   * A change of a key.
   *
   * @param version of the command; one command may change several keys
   * @param event the name of the command in lower case, or {@code del}, {@link #EXPIRED}, {@link
   *     #EVICTED}, {@link #ALL_DELETED}, {@link #SWAPPED}
   * @param database of the key, or {@link #ALL_DATABASES}
   * @param record {@link KeyRecord#NONE} if the key is gone
   * @param isSuperseded the record is not known any more, and a later change of the key follows
   * @param sharesPages the record was made from a long string of the state, without a copy
   */
  public record KeyChange(
      long version,
      String event,
      int database,
      Bytes key,
      KeyRecord record,
      boolean isSuperseded,
      boolean sharesPages) {
    public static final String EXPIRED = "expired";
    public static final String EVICTED = "evicted";

    /** The event of a change that has deleted all keys. It names none of them. */
    public static final String ALL_DELETED = "flushdb";

    /** The same for a change that has given a database the keys of another one. */
    public static final String SWAPPED = "swapdb";

    /** The database of {@code FLUSHALL}. */
    public static final int ALL_DATABASES = -1;

    KeyChange(long version, String event, int database, Bytes key, KeyRecord record) {
      this(version, event, database, key, record, false, false);
    }

    private KeyChange superseded() {
      return new KeyChange(version, event, database, key, KeyRecord.NONE, true, false);
    }

    private KeyChange with(StagedKey known) {
      return new KeyChange(
          version, event, database, key, known.record(), false, known.sharesPages());
    }

    private int size() {
      return record.size();
    }

    public boolean isDeletion() {
      return !record.isPresent() && !isSuperseded;
    }

    public boolean isOfAllKeys() {
      return event.equals(ALL_DELETED) || event.equals(SWAPPED);
    }

    private Clearing clearing() {
      return database == ALL_DATABASES
          ? new Clearing(Clearing.Kind.FLUSHALL, 0)
          : new Clearing(
              event.equals(SWAPPED) ? Clearing.Kind.SWAPDB : Clearing.Kind.FLUSHDB, database);
    }

    public boolean concerns(int someDatabase) {
      return database == someDatabase || database == ALL_DATABASES;
    }

    public DatabaseKey databaseKey() {
      return new DatabaseKey(database, key);
    }

    /** The new value of a string. */
    public Optional<Bytes> value() {
      return type().filter(Database.DataType.STRING::equals).map(string -> record.value());
    }

    /** The new type; empty if the key is gone. */
    public Optional<Database.DataType> type() {
      return record.isPresent() ? Optional.of(StoredValue.type(record.head())) : Optional.empty();
    }
  }

  public boolean isEmpty() {
    return changes.isEmpty()
        && notifications.isEmpty()
        && messages.isEmpty()
        && misses.isEmpty()
        && log.isEmpty()
        && orphaned.isEmpty()
        && !changeUsers;
  }

  /** About how many bytes the events keep in memory. */
  public long memory() {
    long each = Rules.NEWEST.prices().heap().event();
    long bytes = each * (1 + changes.size() + messages.size() + misses.size());
    for (KeyChange change : changes) {
      bytes += (long) change.key().size() + change.size();
    }
    bytes += (long) Collector.NOTIFICATION_BYTES * notifications.size();
    for (Publication message : messages) {
      bytes += (long) message.channel().name().size() + message.message().size();
    }
    return bytes;
  }

  /** The part of {@link #memory} for long strings that the slot has changed without a copy. */
  public long sharedBytes() {
    long bytes = 0;
    for (KeyChange change : changes) {
      bytes += change.sharesPages() ? change.size() : 0;
    }
    return bytes;
  }

  /** The same events, without the records of the changes. */
  public SlotEvents withoutValues() {
    List<KeyChange> bare = changes.stream().map(KeyChange::superseded).toList();
    return new SlotEvents(
        bare, notifications, messages, misses, log, changeUsers, evicted, orphaned);
  }

  /** Collects the events while the commands of a slot run. */
  public static final class Collector {
    /** Past this, only the last record of each key stays. */
    private static final long MAX_RECORD_BYTES = 16L << 20;

    /** It shares its key with the change. */
    private static final int NOTIFICATION_BYTES = 32;

    /** Lines of a log are cut there, as in Redis. */
    private static final int MAX_LINE = 1024;

    /** Of one command. */
    private static final int MAX_CLEARINGS = 64;

    private final Undo undo;
    private final OutputMemory memory;
    private final List<KeyChange> changes = new ArrayList<>(4);
    private final Notifications notifications = new Notifications(this);
    private List<Publication> messages = List.of();
    private List<Miss> misses = List.of();
    private List<String> log = List.of();
    private List<Orphaned> orphaned = List.of();

    /** The last key that the present command has changed. Most commands change one. */
    private @Nullable StagedKey lastTouched;

    /** The keys before {@link #lastTouched}. */
    private List<StagedKey> touched = List.of();

    /** The changes that were added without their records. */
    private List<Drafted> drafted = List.of();

    /** So many of them belong to commands that have ended. */
    private int passedDrafts;

    /** Of all records in {@link #changes}. */
    private long recordBytes;

    private boolean changeUsers;
    private int evicted;

    /** No change before this place is a clearing that has not been taken. */
    private int firstClearing = Integer.MAX_VALUE;

    private record Drafted(StagedKey key, int place, KeyChange change) {}

    Collector(Undo undo, OutputMemory memory) {
      this.undo = undo;
      this.memory = memory;
    }

    public SlotEvents all() {
      return new SlotEvents(
          changes, notifications.all(), messages, misses, log, changeUsers, evicted, orphaned);
    }

    /** Without this call the slot has no notifications. */
    public void collectNotifications() {
      notifications.collect();
    }

    List<KeyChange> changes() {
      return changes;
    }

    Notifications notifications() {
      return notifications;
    }

    int publications() {
      return messages.size();
    }

    /** Returns how to take back all changes of keys from now on. */
    Runnable mark() {
      int count = changes.size();
      long bytes = recordBytes;
      return () -> {
        changes.subList(count, changes.size()).clear();
        recordBytes = bytes;
      };
    }

    void userChanged() {
      changeUsers = true;
    }

    /** Like {@link #end}, after the deletion of one key. */
    void endEviction(long version) {
      evicted++;
      end(version, KeyChange.EVICTED);
    }

    void touched(StagedKey key) {
      if (lastTouched != null && lastTouched != key) {
        touched = growing(touched);
        touched.add(lastTouched);
      }
      lastTouched = key;
    }

    /** The present command ends here. */
    void end(long version, String event) {
      StagedKey last = lastTouched;
      if (last != null) {
        for (int i = 0; i < touched.size(); i++) {
          addChange(touched.get(i), version, event);
        }
        addChange(last, version, event);
        forgetTouched();
      }
    }

    private void addChange(StagedKey key, long version, String event) {
      String what = key.header().isPresent() || isOfStore(event) ? event : "del";
      KeyChange change = new KeyChange(version, what, key.database(), key.name(), key.header());
      if (key.draftBytes() == 0 && (!undo.isNested() || key.bulkyBytes() == 0)) {
        add(change, key);
      } else {
        add(change.superseded(), key);
        drafted = growing(drafted);
        drafted.add(new Drafted(key, changes.size() - 1, changes.get(changes.size() - 1)));
      }
    }

    private static boolean isOfStore(String event) {
      return event.equals(KeyChange.EXPIRED) || event.equals(KeyChange.EVICTED);
    }

    /**
     * Gives the last change of each draft or large string its record. No command may be running.
     *
     * @param isLast whether the slot ends. Until then, records are copied only while there is room
     */
    void copyDrafts(boolean isLast) {
      if (drafted.isEmpty()) {
        return;
      }
      List<Drafted> due = drafted.subList(isLast ? 0 : passedDrafts, drafted.size());
      due.removeIf(each -> !isOpen(each));
      for (int i = 0; i < due.size(); i++) {
        Drafted each = due.get(i);
        if (isLast || recordBytes + each.key().bulkyBytes() <= MAX_RECORD_BYTES) {
          KeyChange change = each.change().with(each.key());
          changes.set(each.place(), change);
          recordBytes += change.size();
          if (change.sharesPages()) {
            // A later command may copy pages and fail. The history needs those of the tables.
            due.set(i, new Drafted(each.key(), each.place(), change));
          }
        }
      }
      passedDrafts = drafted.size();
    }

    /** Whether the change is the last of its key, was not undone, and has no final record. */
    @SuppressWarnings("ReferenceEquality") // an equal one may have taken its place
    private boolean isOpen(Drafted some) {
      return some.key().lastChange() == some.place()
          && some.place() < changes.size()
          && changes.get(some.place()) == some.change();
    }

    /** The changes of the present command were added, or undone. */
    void forgetTouched() {
      lastTouched = null;
      touched = List.of();
    }

    private void add(KeyChange change, StagedKey key) {
      int last = key.lastChange();
      if (recordBytes > MAX_RECORD_BYTES && last >= 0) {
        supersede(last);
      }
      add(changes, change, change.key().size());
      recordBytes += change.size();
      key.setLastChange(changes.size() - 1);
      if (undo.isActive()) {
        undo.addCharged(
            undo.prices().heap().changedKey(),
            0,
            () -> {
              recordBytes -= change.size();
              key.setLastChange(last);
            });
      }
    }

    private void supersede(int place) {
      KeyChange change = changes.get(place);
      changes.set(place, change.superseded());
      recordBytes -= change.size();
      if (undo.isActive()) {
        undo.add(
            change.size(),
            () -> {
              changes.set(place, change);
              recordBytes += change.size();
            });
      }
    }

    void allChanged(long version, String event, int database) {
      forgetTouched();
      firstClearing = Math.min(firstClearing, changes.size());
      add(changes, new KeyChange(version, event, database, Bytes.EMPTY, KeyRecord.NONE), 0);
    }

    /** The distinct clearings since the last call, without those that were taken back. */
    public List<Clearing> takeClearings() {
      int first = firstClearing;
      firstClearing = Integer.MAX_VALUE;
      return first >= changes.size()
          ? List.of()
          : changes.subList(first, changes.size()).stream()
              .filter(KeyChange::isOfAllKeys)
              .map(KeyChange::clearing)
              .distinct()
              .limit(MAX_CLEARINGS)
              .toList();
    }

    void publish(Topic channel, Bytes message) {
      messages = growing(messages);
      add(
          messages,
          new Publication(channel, message),
          (long) channel.name().size() + message.size());
    }

    void missed(long replica, DatabaseKey key) {
      misses = growing(misses);
      add(misses, new Miss(replica, key), key.name().size());
    }

    void orphaned(Orphaned elements) {
      orphaned = growing(orphaned);
      orphaned.add(elements);
    }

    void log(String line) {
      String text = line.length() > MAX_LINE ? line.substring(0, MAX_LINE) : line;
      log = growing(log);
      // A fault is described with lines of the JVM, which may differ between replicas. The cost
      // must not.
      add(log, text, 2L * MAX_LINE);
    }

    /** Most slots leave most lists empty, so each is made for its first item. */
    private static <T> List<T> growing(List<T> list) {
      return list instanceof ArrayList<T> ? list : new ArrayList<>();
    }

    private <T> void add(List<T> events, T event, long size) {
      memory.take(undo.prices().heap().event() + size);
      events.add(event);
      if (undo.isActive()) {
        undo.add(0, () -> events.remove(events.size() - 1));
      }
    }
  }
}
