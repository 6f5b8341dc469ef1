package synod.store.keys;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Clearing;
import synod.base.DatabaseKey;
import synod.base.Emitted;
import synod.commands.Topic;
import synod.store.events.SlotEvents;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.events.SlotEvents.Miss;
import synod.store.events.SlotEvents.Orphaned;
import synod.store.events.SlotEvents.Publication;
import synod.store.tables.KeyRecord;
import synod.store.tables.Undo;

/** Collects the events while the commands of a slot run. */
public final class EventCollector {
  /**
   * Once the collected records exceed this size, a new change of a key drops its previous record.
   */
  private static final long MAX_RECORD_BYTES = 16L << 20;

  /** Log lines are truncated to this length, as in Redis. */
  private static final int MAX_LINE = 1024;

  /** The maximum number of flushes and swaps that are reported for one command. */
  private static final int MAX_CLEARINGS = 64;

  private final Undo undo;
  private final OutputMemory memory;
  private final List<KeyChange> changes = new ArrayList<>(4);
  private final Notifications notifications = new Notifications(this);
  private List<Publication> messages = List.of();
  private List<Miss> misses = List.of();
  private List<String> log = List.of();
  private List<Orphaned> orphaned = List.of();
  private List<SlotEvents.Kill> kills = List.of();

  /** The last key that the current command has changed. Most commands change one. */
  private @Nullable StagedKey lastTouched;

  /** The keys that the current command has changed before {@link #lastTouched}. */
  private List<StagedKey> touched = List.of();

  /** The changes whose records {@link #copyDrafts} fills in later. */
  private List<Drafted> drafted = List.of();

  /** The number of entries in {@link #drafted} that belong to finished commands. */
  private int passedDrafts;

  /** The total size of the records in {@link #changes}. */
  private long recordBytes;

  private boolean changeUsers;
  private boolean hasChangedOldCollection;
  private int expired;
  private int evicted;

  /** The index in {@link #changes} at which {@link #takeClearings} starts to search. */
  private int firstClearing = Integer.MAX_VALUE;

  /** The numbers of messages and notifications at the last {@link #skipEmitted}. */
  private int skippedMessages;

  private int skippedNotifications;

  private record Drafted(StagedKey key, int place, KeyChange change) {}

  EventCollector(Undo undo, OutputMemory memory) {
    this.undo = undo;
    this.memory = memory;
  }

  public SlotEvents all() {
    return new SlotEvents(
        changes,
        notifications.all(),
        messages,
        misses,
        log,
        changeUsers,
        kills,
        expired,
        evicted,
        orphaned);
  }

  /** Whether {@link Repacking} may find work. The change may have been undone. */
  boolean hasChangedOldCollection() {
    return hasChangedOldCollection;
  }

  boolean hasChanges() {
    return !changes.isEmpty();
  }

  /** Turns on keyspace notifications for this slot. They are off by default. */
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

  /** Returns an action that drops all changes of keys that are collected after this call. */
  Runnable mark() {
    int count = changes.size();
    long bytes = recordBytes;
    int expiredBefore = expired;
    return () -> {
      expired = expiredBefore;
      changes.subList(count, changes.size()).clear();
      recordBytes = bytes;
    };
  }

  void killed(SlotEvents.Kill kill) {
    kills = mutable(kills);
    kills.add(kill);
  }

  void userChanged() {
    changeUsers = true;
  }

  /** The number of expired keys that the slot has removed or overwritten so far. */
  int expired() {
    return expired;
  }

  void setExpired(int count) {
    expired = count;
  }

  /** Records and counts the eviction of the key that was just deleted. */
  void endEviction(long version) {
    evicted++;
    end(version, KeyChange.EVICTED);
  }

  void touched(StagedKey key) {
    if (lastTouched != null && lastTouched != key) {
      touched = mutable(touched);
      touched.add(lastTouched);
    }
    lastTouched = key;
  }

  /** Ends the current command, and records a change for each key that it has touched. */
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
    hasChangedOldCollection |= Repacking.isOld(key.header());
    String what = key.header().isPresent() || isOfStore(event) ? event : "del";
    KeyChange change =
        new KeyChange(version, what, key.database(), key.name(), key.header().withoutElements());
    if (key.draftBytes() == 0 && (!undo.isNested() || key.bulkyBytes() == 0)) {
      add(change, key);
    } else {
      add(change.superseded(), key);
      drafted = mutable(drafted);
      drafted.add(new Drafted(key, changes.size() - 1, changes.getLast()));
    }
  }

  private static boolean isOfStore(String event) {
    return event.equals(KeyChange.EXPIRED) || event.equals(KeyChange.EVICTED);
  }

  /**
   * Fills in the records of the changes that were collected without one, because the value was a
   * {@link Draft} or a large string. Only the last change of each key gets its record. No command
   * may be running.
   *
   * @param isLast whether the slot ends. Until then, records are copied only up to {@link
   *     #MAX_RECORD_BYTES}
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
        KeyChange change = each.change().with(each.key().record(), each.key().sharesPages());
        changes.set(each.place(), change);
        recordBytes += change.size();
        if (change.sharesPages()) {
          // The change stays open, and gets its record again when the slot ends. A later command
          // may copy these pages and then fail. The change history must share its pages with the
          // tables.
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

  /** Forgets the keys of the current command, after their changes were recorded or undone. */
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

  /** Returns the distinct flushes and swaps since the last call, except those that were undone. */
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

  /** A command begins. The messages and notifications so far are not its own. */
  public void skipEmitted() {
    skippedMessages = messages.size();
    skippedNotifications = notifications.all().size();
  }

  /**
   * Returns the messages and notifications since {@link #skipEmitted}. The messages lack their
   * content, which no account would count.
   */
  public List<Emitted> emitted() {
    List<SlotEvents.Notification> notified = notifications.all();
    if (messages.size() == skippedMessages && notified.size() == skippedNotifications) {
      return List.of();
    }
    List<Emitted> all = new ArrayList<>(notified.subList(skippedNotifications, notified.size()));
    for (Publication each : messages.subList(skippedMessages, messages.size())) {
      all.add(new Publication(each.channel(), Bytes.EMPTY));
    }
    return List.copyOf(all);
  }

  void publish(Topic channel, Bytes message) {
    messages = mutable(messages);
    add(messages, new Publication(channel, message), (long) channel.name().size() + message.size());
  }

  void missed(long replica, DatabaseKey key) {
    misses = mutable(misses);
    add(misses, new Miss(replica, key), key.name().size());
  }

  void orphaned(Orphaned elements) {
    orphaned = mutable(orphaned);
    orphaned.add(elements);
  }

  void log(String line) {
    String text = line.length() > MAX_LINE ? line.substring(0, MAX_LINE) : line;
    log = mutable(log);
    // The charge is fixed, because the stack trace of a fault may differ between replicas.
    add(log, text, 2L * MAX_LINE);
  }

  /**
   * Returns a list that can grow. Most lists stay empty, so each is allocated for its first item.
   */
  private static <T> List<T> mutable(List<T> list) {
    return list instanceof ArrayList<T> ? list : new ArrayList<>();
  }

  private <T> void add(List<T> events, T event, long size) {
    memory.take(undo.prices().heap().event() + size);
    events.add(event);
    if (undo.isActive()) {
      undo.add(0, () -> events.removeLast());
    }
  }
}
