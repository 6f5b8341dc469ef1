package synod.server.pubsub;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Watch;
import synod.server.pubsub.MessageQueue.Message;
import synod.store.events.ChangeHistory;
import synod.store.events.ChangeHistory.Page;
import synod.store.events.ChangeHistory.Place;
import synod.store.events.InterimDeletions;
import synod.store.events.SlotEvents.KeyChange;

/**
 * The changes of all keys that one client watches, in the order of their versions. The keys are in
 * one database, since a message names none.
 *
 * <p>A client that is behind reads them from the history as fast as it can. Once it has caught up,
 * it gets the changes of each slot directly. A client that then reads too slowly goes back to the
 * history, so the memory for it is bounded, and it is never disconnected for that.
 *
 * <ol>
 *   <li>A change that {@link #changed} drops while the client is behind stands in the history after
 *       the place where the client reads.
 *   <li>The changes of a command become ready together.
 *   <li>A mark stands between two slots, since a large slot leaves out some of its changes. It is
 *       above all versions that were sent, also after a new watch has gone back in the history.
 * </ol>
 */
final class WatchStream {
  /** A client for which more than this is ready reads the rest from the history. */
  private static final int MAX_READY_BYTES = 256 << 10;

  private final ChangeHistory history;
  private final ClientMemory memory;
  private final Connection connection;

  private final ClientWatches watches;
  private final MessageQueue ready;

  /** How many watches begin at each version, of those whose confirmations are not written yet. */
  private final NavigableMap<Long, Integer> unconfirmed = new TreeMap<>();

  private int database;

  /** Where the client reads the history. Empty if it has caught up. */
  private Optional<Place> behind = Optional.empty();

  /** Earlier changes were read from the history. */
  private long next;

  private long lastSent = WatchMessages.NO_VERSION;
  private long highestSent = WatchMessages.NO_VERSION;

  /** A watch with marks has had a change since the last mark. */
  private boolean needsMark;

  WatchStream(ChangeHistory history, Connection connection) {
    this.history = history;
    this.memory = connection.client().memory();
    this.watches = new ClientWatches(memory, history);
    this.ready = new MessageQueue(memory);
    this.connection = connection;
  }

  // ---------------------------------------------------------------- watches

  int count() {
    return watches.count();
  }

  int database() {
    return database;
  }

  List<Watch> all() {
    return watches.all();
  }

  /**
   * Begins a watch with the changes since a version. All watches of the client then go on from the
   * earliest place, so that it receives the changes of a key in order, whichever watches cover it.
   *
   * @param passed all changes before this version have gone through {@link #changed}
   * @return false, and begins nothing, if some of the changes are no longer known
   */
  boolean begin(Call call, Watch watch, Watch.Options options, long passed) {
    long from = options.from();
    if (count() > 0 && call.database() != database) {
      throw CommandError.formatted(
          "this connection watches keys of database %d: use another connection for database %d",
          database, call.database());
    }
    if (!history.isKnown(from)) {
      return false;
    }
    watches.requireMemoryFor(watch);
    database = call.database();
    long reached = behind.map(Place::version).orElse(Math.max(next, passed));
    if (count() == 0) {
      dropFrom(WatchMessages.NO_VERSION);
      needsMark = false;
      behind = Optional.of(Place.of(from));
    } else if (from < reached) {
      // Only a watch of an owner tolerates that the rest of a command precedes earlier changes.
      boolean keepsRest =
          watch.kind().hasOwner() && !ready.isEmpty() && ready.first().version() == lastSent;
      long dropped = dropFrom(keepsRest ? Math.max(from, lastSent + 1) : from);
      watches.advanceTo(Math.min(reached, dropped));
      behind = Optional.of(Place.of(from));
    }
    watches.add(watch, options);
    holdUntilAnswered(call, from);
    connection.wake();
    return true;
  }

  private void holdUntilAnswered(Call call, long from) {
    unconfirmed.merge(from, 1, Integer::sum);
    call.afterAnswer(() ->
        unconfirmed.computeIfPresent(from, (version, count) -> count == 1 ? null : count - 1));
  }

  /** Takes back the ready messages from a version on. Returns the lowest version among them. */
  private long dropFrom(long version) {
    long lowest = Long.MAX_VALUE;
    while (!ready.isEmpty() && ready.last().version() >= version) {
      Message dropped = ready.removeLast();
      needsMark |= watches.haveMarks() && WatchMessages.isMark(dropped);
      lowest = dropped.version();
    }
    return lowest;
  }

  /** Ends a watch, if there is one. */
  void end(Watch watch) {
    watches.remove(watch);
    needsMark &= watches.haveMarks();
  }

  private boolean wants(KeyChange change, InterimDeletions interim) {
    return change.concerns(database)
        && watches.want(change, interim)
        && (change.isOfAllKeys() || mayRead(change.key()));
  }

  private boolean mayRead(Bytes key) {
    return connection.client().has(rights -> rights.allowRead(database, key, WatchCommands.WATCH));
  }

  // ---------------------------------------------------------------- changes

  /**
   * A slot has changed a key, which the client may watch.
   *
   * @param message what a client is told of this change
   */
  void changed(KeyChange change, InterimDeletions interim, Message message) {
    if (behind.isPresent() || change.version() < next || !wants(change, interim)) {
      return;
    }
    if (ready.bytes() < MAX_READY_BYTES
        && memory.accounts().hasCapacity(Account.MESSAGES, message.bytes().size())) {
      add(change, interim, message);
    } else {
      dropFrom(change.version());
      behind = Optional.of(Place.of(change.version()));
    }
    connection.wake();
  }

  private void add(KeyChange change, InterimDeletions interim, Message message) {
    ready.add(message);
    needsMark =
        !change.event().equals(KeyChange.SWAPPED)
            && (needsMark || watches.wantMarkAfter(change, interim));
  }

  /** All changes of a slot have gone through {@link #changed}. They are before this version. */
  void slotEnded(long version) {
    if (behind.isEmpty()) {
      mark(version);
    }
  }

  private void mark(long version) {
    if (needsMark && version > highestSent) {
      ready.add(WatchMessages.mark(version));
      needsMark = false;
    }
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
    Optional<Page> found = history.read(from, watches::concern);
    if (found.isEmpty()) {
      long version = history.next();
      ready.add(WatchMessages.lost(version));
      needsMark = false;
      behind = Optional.of(Place.of(version));
      return;
    }
    Page page = found.get();
    for (KeyChange change : page.changes()) {
      if (wants(change, page.interim())) {
        add(change, page.interim(), WatchMessages.of(change));
      }
    }
    next = page.next().version();
    if (page.end() != Page.End.COMMAND) {
      mark(next);
    }
    behind = Optional.of(page.next()).filter(place -> !page.isLast());
  }

  // ---------------------------------------------------------------- messages

  /** While the memory for all clients is full, those that are behind wait. */
  boolean hasNext() {
    while (ready.isEmpty()
        && behind.isPresent()
        && memory.admitOrQueue(Account.MESSAGES, MAX_READY_BYTES)) {
      readHistory(behind.get());
    }
    return !ready.isEmpty() && !awaitsConfirmation(ready.first());
  }

  boolean hasUnsent() {
    return count() > 0 && (!ready.isEmpty() || behind.isPresent());
  }

  private boolean awaitsConfirmation(Message message) {
    return !unconfirmed.isEmpty()
        && (message.version() == WatchMessages.NO_VERSION
            || message.version() >= unconfirmed.firstKey());
  }

  Reply next() {
    lastSent = ready.first().version();
    highestSent = Math.max(highestSent, lastSent);
    return ready.take();
  }

  void written() {
    ready.written();
  }

  /** Takes the messages that are ready. Call it after all watches have ended. */
  List<Reply> takeRest() {
    behind = Optional.empty();
    List<Reply> rest = new ArrayList<>();
    while (!ready.isEmpty()) {
      rest.add(next());
    }
    return rest;
  }

  /** Call it after all watches have ended. */
  void close() {
    behind = Optional.empty();
    ready.clear();
  }
}
