package synod.store.events;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Clearing;
import synod.base.DatabaseKey;
import synod.base.Emitted;
import synod.base.Rules;
import synod.commands.Database;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.tables.KeyRecord;
import synod.store.tables.StoredValue;

/**
 * The changes and messages that the commands of one slot have produced, in order. Apart from the
 * notifications, they are the same at every replica.
 *
 * @param notifications empty unless a subscriber at this replica wants them
 * @param messages of {@code PUBLISH}
 * @param misses the attempts of blocked clients that found nothing to take
 * @param log lines that scripts have written
 * @param changeUsers whether a user has changed, or the pause of clients
 * @param kills of {@code CLIENT KILL}
 * @param expired how many expired keys were removed, by the clean-up or by a write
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
    List<Kill> kills,
    int expired,
    int evicted,
    List<Orphaned> orphaned) {

  /** The size of a notification without its key, which it shares with the change. */
  private static final int NOTIFICATION_BYTES = 32;

  /** A message that was published. */
  public record Publication(Topic channel, Bytes message) implements Emitted {}

  /**
   * A keyspace notification.
   *
   * @param messagesBefore the number of the slot's messages that were published before it
   */
  public record Notification(String event, int database, Bytes key, int messagesBefore)
      implements Emitted {
    /** The event for a new key. Redis does not send it with the setting {@code KEA}. */
    public static final String CREATED = "new";
  }

  /**
   * A blocked client of this replica found nothing in the key, because another client was faster.
   */
  public record Miss(long replica, DatabaseKey key) {}

  /**
   * The numbers of elements from a replica's orphaned pops that were returned to their keys or
   * dropped.
   */
  public record Orphaned(ReplicaId replica, long returned, long dropped) {}

  /**
   * A {@code CLIENT KILL} that a replica has passed on.
   *
   * @param number counts the kills of the log, from 1
   * @param sentAt the time of the log when its client sent it, or a later one
   */
  public record Kill(long number, long sentAt, ReplicaId replica, List<Bytes> request) {}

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

    /** The event of a change that has given a database the keys of another one. */
    public static final String SWAPPED = "swapdb";

    /** The database of {@code FLUSHALL}. */
    public static final int ALL_DATABASES = -1;

    public KeyChange(long version, String event, int database, Bytes key, KeyRecord record) {
      this(version, event, database, key, record, false, false);
    }

    public KeyChange superseded() {
      return new KeyChange(version, event, database, key, KeyRecord.NONE, true, false);
    }

    public KeyChange with(KeyRecord known, boolean hasSharedPages) {
      return new KeyChange(version, event, database, key, known, false, hasSharedPages);
    }

    public int size() {
      return record.size();
    }

    public boolean isDeletion() {
      return !record.isPresent() && !isSuperseded;
    }

    public boolean isOfAllKeys() {
      return event.equals(ALL_DELETED) || event.equals(SWAPPED);
    }

    public Clearing clearing() {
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
        && kills.isEmpty()
        && !changeUsers;
  }

  /** About how many bytes the events keep in memory. */
  public long memory() {
    long each = Rules.NEWEST.prices().heap().event();
    long bytes = each * (1 + changes.size() + messages.size() + misses.size());
    for (KeyChange change : changes) {
      bytes += (long) change.key().size() + change.size();
    }
    bytes += (long) NOTIFICATION_BYTES * notifications.size();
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
        bare, notifications, messages, misses, log, changeUsers, kills, expired, evicted, orphaned);
  }
}
