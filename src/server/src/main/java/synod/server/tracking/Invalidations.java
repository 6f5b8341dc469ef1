package synod.server.tracking;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.server.call.Connection;
import synod.server.call.Feed;

/**
 * The messages about cached keys that wait until a connection can receive them. A key waits once,
 * however often it changes.
 */
final class Invalidations implements Feed {
  /** The memory of a waiting key besides its bytes. */
  private static final int OVERHEAD = 96;

  private static final Reply INVALIDATE = Reply.text("invalidate");
  private static final Reply MESSAGE = Reply.text("message");
  private static final Reply CHANNEL = Reply.text("__redis__:invalidate");

  private final Connection connection;
  private final ClientMemory memory;
  private long bytes;
  private Set<Bytes> keys = new LinkedHashSet<>();
  private boolean isOfAllKeys;

  /** The id of a connection that got the messages of this one and has closed, or 0. */
  private long brokenRedirect;

  Invalidations(Connection connection) {
    this.connection = connection;
    this.memory = connection.client().memory();
  }

  long bytes() {
    return bytes;
  }

  /** If too many wait, one message for the whole cache replaces those for keys. */
  void add(Bytes key) {
    if (keys.add(key)) {
      count(memoryOf(key));
      connection.wake();
    }
    if (bytes > memory.accounts().ceiling() / 4
        || (bytes > ClientMemory.SMALL && !memory.accounts().hasCapacity(Account.MESSAGES, 0))) {
      dropKeys();
      addAllKeys();
    }
  }

  private void count(long more) {
    bytes += more;
    memory.add(Account.MESSAGES, more);
  }

  private static long memoryOf(Bytes key) {
    return (long) OVERHEAD + key.size();
  }

  /** Adds the message that ends the whole cache. */
  void addAllKeys() {
    isOfAllKeys = true;
    connection.wake();
  }

  void addBrokenRedirect(long id) {
    brokenRedirect = id;
    connection.wake();
  }

  @Override
  public boolean hasNext() {
    return isOfAllKeys || brokenRedirect != 0 || !keys.isEmpty();
  }

  @Override
  public Reply next() {
    if (isOfAllKeys) {
      isOfAllKeys = false;
      return message(Reply.NIL);
    }
    if (brokenRedirect != 0) {
      List<Reply> items =
          List.of(Reply.text("tracking-redir-broken"), new Reply.Int(brokenRedirect));
      brokenRedirect = 0;
      return connection.client().protocol() == 3 ? new Reply.Message(items) : Reply.NOTHING;
    }
    Bytes key = keys.iterator().next();
    keys.remove(key);
    count(-memoryOf(key));
    if (keys.isEmpty()) {
      dropKeys();
    }
    return message(Reply.array(new Reply.Bulk(key)));
  }

  /** In RESP2 only a subscriber can tell a message from a reply. */
  private Reply message(Reply names) {
    if (connection.client().protocol() == 3) {
      return new Reply.Message(List.of(INVALIDATE, names));
    }
    return connection.isSubscriber()
        ? new Reply.Message(List.of(MESSAGE, CHANNEL, names))
        : Reply.NOTHING;
  }

  /** A hash table that is merely cleared keeps its size. */
  private void dropKeys() {
    keys = new LinkedHashSet<>();
    count(-bytes);
  }

  @Override
  public void close() {
    dropKeys();
  }
}
