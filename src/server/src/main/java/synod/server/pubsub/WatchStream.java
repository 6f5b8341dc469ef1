package synod.server.pubsub;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.heap.SharedBytes;
import synod.server.call.Connection;
import synod.server.call.Feed;
import synod.server.pubsub.MessageQueue.Message;
import synod.store.keys.ChangeHistory;
import synod.store.keys.ChangeHistory.Page;
import synod.store.keys.ChangeHistory.Place;
import synod.store.keys.SlotEvents.KeyChange;

/**
 * The changes of all keys that one client watches, in the order of their versions. The keys are in
 * one database, since a message names none.
 *
 * <p>A client that is behind reads them from the history as fast as it can. Once it has caught up,
 * each slot brings its own. A client that then reads too slowly goes back to the history, so the
 * memory for it is bounded, and it is never disconnected for that.
 *
 * <p>Invariant: a change that {@link #changed} drops while the client is behind stands in the
 * history after the place where the client reads.
 */
final class WatchStream implements Feed {
  /** A client for which more than this is ready reads the rest from the history. */
  private static final int MAX_READY_BYTES = 256 << 10;

  private final ChangeHistory history;
  private final ClientMemory memory;
  private final Connection connection;

  /** Watched keys and prefixes, each with the first version that concerns the client. */
  private final Map<Bytes, Long> keys = new TreeMap<>();

  private final Map<Bytes, Long> prefixes = new TreeMap<>();
  private final MessageQueue ready;

  private int database;

  /** Where the client reads the history. Empty if it has caught up. */
  private Optional<Place> behind = Optional.empty();

  /** Earlier changes were read from the history. */
  private long next;

  WatchStream(ChangeHistory history, Connection connection) {
    this.history = history;
    this.memory = connection.client().memory();
    this.ready = new MessageQueue(memory);
    this.connection = connection;
  }

  // ---------------------------------------------------------------- watches

  int count() {
    return keys.size() + prefixes.size();
  }

  private Map<Bytes, Long> watched(boolean arePrefixes) {
    return arePrefixes ? prefixes : keys;
  }

  List<Bytes> all(boolean arePrefixes) {
    return List.copyOf(watched(arePrefixes).keySet());
  }

  /**
   * Begins a watch with the changes since a version. All watches of the client then go on from the
   * earliest place, so that it receives the changes of a key in order, whichever watches cover it.
   *
   * @param passed all changes before this version have gone through {@link #changed}
   * @return false, and begins nothing, if some of the changes are no longer known
   */
  boolean begin(DatabaseKey key, boolean isPrefix, long from, long passed) {
    if (count() > 0 && key.database() != database) {
      throw CommandError.formatted(
          "this connection watches keys of database %d: use another connection for database %d",
          database, key.database());
    }
    if (!history.isKnown(from)) {
      return false;
    }
    database = key.database();
    long reached = count() == 0 ? from : reached(passed);
    keys.replaceAll((other, first) -> Math.max(first, reached));
    prefixes.replaceAll((other, first) -> Math.max(first, reached));
    watched(isPrefix).merge(key.name(), from, Math::min);
    ready.clear();
    behind = Optional.of(Place.of(Math.min(from, reached)));
    connection.wake();
    return true;
  }

  /** The first version that the client has not been sent. */
  private long reached(long passed) {
    return ready.isEmpty()
        ? behind.map(Place::version).orElse(Math.max(next, passed))
        : ready.first().version();
  }

  /** Ends a watch, if there is one. */
  void end(Bytes key, boolean isPrefix) {
    watched(isPrefix).remove(key);
  }

  private boolean wants(KeyChange change) {
    long version = change.version();
    if (!change.concerns(database)) {
      return false;
    }
    if (change.isOfAllKeys()) {
      return keys.values().stream().anyMatch(first -> first <= version)
          || prefixes.values().stream().anyMatch(first -> first <= version);
    }
    return wants(change.key(), version)
        && connection
            .client()
            .has(rights -> rights.allowRead(database, change.key(), PubSubCommands.WATCH));
  }

  private boolean wants(Bytes key, long version) {
    return keys.getOrDefault(key, Long.MAX_VALUE) <= version
        || prefixes.entrySet().stream()
            .anyMatch(watch -> watch.getValue() <= version && key.startsWith(watch.getKey()));
  }

  // ---------------------------------------------------------------- changes

  /**
   * A slot has changed a key, which the client may watch.
   *
   * @param message what a client is told of this change
   */
  void changed(KeyChange change, Message message) {
    if (behind.isPresent() || change.version() < next || !wants(change)) {
      return;
    }
    if (ready.bytes() < MAX_READY_BYTES
        && memory.accounts().hasCapacity(Account.MESSAGES, message.bytes().size())) {
      ready.add(message);
    } else {
      behind = Optional.of(Place.of(change.version()));
    }
    connection.wake();
  }

  static Message message(KeyChange change) {
    long bytes = (long) change.key().size() + change.record().size();
    return new Message(
        reply(change), new SharedBytes(MessageQueue.OVERHEAD + bytes), change.version());
  }

  /** The changes from the version {@code passed} on come from the history. */
  void fallBehind(long passed) {
    if (behind.isEmpty()) {
      behind = Optional.of(Place.of(Math.max(next, passed)));
      connection.wake();
    }
  }

  /** This replica has skipped slots. */
  void skipped() {
    behind = Optional.of(Place.of(Long.MIN_VALUE));
    connection.wake();
  }

  private void readHistory(Place from) {
    Optional<Page> found = history.read(from, key -> wants(key, Long.MAX_VALUE - 1));
    if (found.isEmpty()) {
      long version = history.next();
      ready.add(new Message(lost(version), new SharedBytes(MessageQueue.OVERHEAD), version));
      behind = Optional.of(Place.of(version));
      return;
    }
    Page page = found.get();
    page.changes().stream().filter(this::wants).forEach(change -> ready.add(message(change)));
    next = page.next().version();
    behind = Optional.of(page.next()).filter(place -> !page.isLast());
  }

  // ---------------------------------------------------------------- messages

  /** While the memory for all clients is full, those that are behind wait. */
  @Override
  public boolean hasNext() {
    while (ready.isEmpty()
        && behind.isPresent()
        && memory.admitOrQueue(Account.MESSAGES, MAX_READY_BYTES)) {
      readHistory(behind.get());
    }
    return !ready.isEmpty();
  }

  @Override
  public Reply next() {
    return ready.take();
  }

  @Override
  public void written() {
    ready.written();
  }

  @Override
  public void close() {
    keys.clear();
    prefixes.clear();
    behind = Optional.empty();
    ready.clear();
  }

  /**
   * Messages about changes: {@code set key version value}, {@code gone key version}, or {@code
   * all-gone version}. The value is nil unless it is a string. A swap of the database is {@code
   * lost}.
   */
  private static Reply reply(KeyChange change) {
    if (change.event().equals(KeyChange.SWAPPED)) {
      return lost(change.version() + 1);
    }
    Reply version = new Reply.Int(change.version());
    if (change.isOfAllKeys()) {
      return new Reply.Message(List.of(Reply.text("all-gone"), version));
    }
    Reply key = new Reply.Bulk(change.key());
    return new Reply.Message(
        change.record().isPresent()
            ? List.of(Reply.text("set"), key, version, Reply.of(change.value()))
            : List.of(Reply.text("gone"), key, version));
  }

  /** The watches go on, but the client has to read its keys again. */
  private static Reply lost(long next) {
    return new Reply.Message(List.of(Reply.text("lost"), new Reply.Int(next)));
  }
}
