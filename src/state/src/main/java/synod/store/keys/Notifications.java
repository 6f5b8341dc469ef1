package synod.store.keys;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import synod.commands.Database;
import synod.commands.HashFields;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.store.events.SlotEvents.Notification;

/**
 * Collects the keyspace notifications of one slot. {@link Database.Key#emit} has the rules.
 *
 * <p>A replica collects them only while it has a subscriber for them. So they must not affect the
 * slot: they count as neither work nor memory, and register nothing with the undo log. A command
 * has only a few of them for each key that it names.
 */
final class Notifications {
  private static final String DELETED = "del";
  private static final String EXPIRED = "expired";

  private final EventCollector events;
  private List<Notification> all = Collections.emptyList();

  /** The keys of the current command. */
  private Map<StagedKey, Change> changes = Collections.emptyMap();

  private boolean isWanted;
  private boolean hasEmitted;

  /** What the current command has done to a key. */
  private static final class Change {
    private final boolean existed;
    private boolean hasLostLastElement;

    Change(StagedKey key) {
      this.existed = key.exists();
    }
  }

  Notifications(EventCollector events) {
    this.events = events;
  }

  /** Turns collection on. It must be called before the slot's first change. */
  void collect() {
    isWanted = true;
    all = new ArrayList<>();
    changes = new LinkedHashMap<>();
  }

  List<Notification> all() {
    return all;
  }

  // ---------------------------------------------------------------- during a command

  /**
   * Notes that the key is about to change, and reports the expiry of its old value if that is due.
   */
  void willChange(StagedKey key) {
    if (isWanted) {
      Change change = changes.computeIfAbsent(key, Change::new);
      change.hasLostLastElement = false;
      if (key.header().isPresent() && !key.exists()) {
        change.hasLostLastElement = key.hasExpiredFields();
        send(key, key.hasExpiredFields() ? HashFields.EXPIRED : EXPIRED, change);
      }
    }
  }

  void lostLastElement(StagedKey key) {
    if (isWanted) {
      changes.computeIfAbsent(key, Change::new).hasLostLastElement = true;
    }
  }

  void emit(StagedKey key, String event) {
    if (isWanted) {
      hasEmitted = true;
      send(key, event, changes.computeIfAbsent(key, Change::new));
    }
  }

  private void send(StagedKey key, String event, Change change) {
    add(key, event);
    if (change.hasLostLastElement) {
      change.hasLostLastElement = false;
      send(key, DELETED, change);
    }
  }

  private void add(StagedKey key, String event) {
    all.add(new Notification(event, key.database(), key.name(), events.publications()));
  }

  // ---------------------------------------------------------------- after a command

  void end(RedisCommand command) {
    if (changes.isEmpty()) {
      return;
    }
    String event = command.usage().event();
    if (!hasEmitted && !command.usage().has(Trait.NO_DEFAULT_EVENT)) {
      changes.forEach((key, change) -> sendDefault(key, event, change));
    }
    changes.forEach((key, change) -> {
      if (!change.existed && key.exists()) {
        add(key, Notification.CREATED);
      }
    });
    forgetCommand();
  }

  private void sendDefault(StagedKey key, String event, Change change) {
    if (key.exists() || change.hasLostLastElement) {
      send(key, event, change);
    } else if (change.existed) {
      send(key, DELETED, change);
    }
  }

  /** Resets the state of the current command, so that the next change starts another one. */
  void forgetCommand() {
    changes.clear();
    hasEmitted = false;
  }

  /** Drops the notifications after the first {@code count}, because their command was undone. */
  void keepFirst(int count) {
    all.subList(count, all.size()).clear();
    forgetCommand();
  }

  /**
   * Removes duplicates after the first {@code count} notifications. A command that runs in parts on
   * one key emits its events once for each part.
   */
  void keepDistinctAfter(int count) {
    List<Notification> ofCommand = all.subList(count, all.size());
    List<Notification> distinct = ofCommand.stream().distinct().toList();
    ofCommand.clear();
    all.addAll(distinct);
  }
}
