package synod.server.pubsub;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.server.call.Call;
import synod.server.call.ClientSubscriptions;
import synod.server.call.Connection;
import synod.server.call.Feed;
import synod.server.call.MemoryBudget;

/**
 * The subscriptions of one client, and the messages that wait until the client can receive them. A
 * client that reads messages of channels too slowly is disconnected: it must know that it has
 * missed something. Changes of watched keys wait in the history instead.
 */
public final class Subscriptions implements ClientSubscriptions, Feed, PubSub.Subscriber {
  private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

  /** The memory of a message besides its bytes. */
  static final int OVERHEAD = 128;

  private final PubSub pubSub;
  private final MemoryBudget.Share memory;
  private final Connection connection;
  private final Set<Topic> topics = new LinkedHashSet<>();
  private final WatchStream watches;
  private final Deque<Reply> messages = new ArrayDeque<>();
  private boolean isClosed;

  /** The subscriptions to each kind of topic. */
  private final int[] counts = new int[Topic.Kind.values().length];

  /** The calls whose confirmations are not written yet. Messages wait for them. */
  private int unconfirmed;

  public Subscriptions(PubSub pubSub, MemoryBudget budget, Connection connection) {
    this.pubSub = pubSub;
    this.memory = budget.share();
    this.connection = connection;
    this.watches = new WatchStream(pubSub.history(), budget.share(), connection);
  }

  @Override
  public boolean mayRead(int database, Bytes key) {
    return connection.client().has(rights -> rights.allowRead(database, key));
  }

  // ---------------------------------------------------------------- messages

  @Override
  public void deliver(Reply message) {
    if (isClosed) {
      return;
    }
    if (memory.tryReserve(bytes(message))) {
      messages.add(message);
      connection.wake();
    } else {
      hasMissedMessages();
    }
  }

  @Override
  public void hasMissedMessages() {
    if (!isClosed) {
      isClosed = true;
      LOG.warn(
          "closing a connection: its messages wait for a slow reader, and the memory for requests"
              + " and replies is full: {}",
          connection.client().address());
      connection.close();
    }
  }

  private static long bytes(Reply message) {
    long bytes = OVERHEAD;
    for (Reply item : ((Reply.Message) message).items()) {
      bytes += item instanceof Reply.Bulk bulk ? bulk.bytes().size() : 0;
    }
    return bytes;
  }

  @Override
  public boolean hasNext() {
    return isConfirmed() && (hasMessage() || watches.hasNext());
  }

  /** Whether the client has got the replies to all changes of its subscriptions. */
  public boolean isConfirmed() {
    return unconfirmed == 0;
  }

  private boolean hasMessage() {
    return !messages.isEmpty();
  }

  @Override
  public Reply next() {
    return hasMessage() ? nextMessage() : watches.next();
  }

  private Reply nextMessage() {
    Reply message = messages.remove();
    memory.release(bytes(message));
    return message;
  }

  /** Changes of watched keys wait for memory. */
  public boolean isBehind() {
    return watches.isBehind();
  }

  // ---------------------------------------------------------------- subscriptions

  public int count() {
    return topics.size() + watches.count();
  }

  @Override
  public int count(Topic.Kind kind) {
    return counts[kind.code()];
  }

  @Override
  public boolean hasRoomFor(List<Bytes> names) {
    return pubSub.hasRoomFor(names, memory.budget().max());
  }

  @Override
  public void subscribe(Topic topic) {
    if (topics.add(topic)) {
      counts[topic.kind().code()]++;
      pubSub.subscribe(topic, this);
    }
  }

  @Override
  public void unsubscribe(Topic topic) {
    if (topics.remove(topic)) {
      counts[topic.kind().code()]--;
      pubSub.unsubscribe(topic, this);
    }
  }

  @Override
  public List<Bytes> all(Topic.Kind kind) {
    return topics.stream().filter(topic -> topic.kind() == kind).map(Topic::name).toList();
  }

  @Override
  public void confirm(Call call, List<Reply> confirmations) {
    List<Reply> replies = new ArrayList<>();
    call.setSilent(false); // as in Redis, CLIENT REPLY OFF does not concern messages
    while (hasMessage()) {
      replies.add(nextMessage());
    }
    long bytes = replies.stream().mapToLong(Subscriptions::bytes).sum();
    call.client().memory().charge(bytes);
    replies.addAll(confirmations);
    unconfirmed++;
    call.afterAnswer(
        () -> {
          call.client().memory().release(bytes);
          unconfirmed--;
        });
    Runnable answer = () -> call.answer(new Reply.Several(replies));
    if (call.afterName().equals(List.of(Topic.NEW_LEADER.name()))) {
      answer.run();
    } else {
      pubSub.counter().whenCounted(answer);
    }
  }

  @Override
  public boolean watch(DatabaseKey key, boolean isPrefix, long from) {
    return pubSub.watch(watches, key, isPrefix, from);
  }

  @Override
  public void unwatch(Bytes key, boolean isPrefix) {
    pubSub.unwatch(watches, key, isPrefix);
  }

  @Override
  public void close() {
    List.copyOf(topics).forEach(this::unsubscribe);
    pubSub.counter().report();
    watches.all(false).forEach(key -> unwatch(key, false));
    watches.all(true).forEach(prefix -> unwatch(prefix, true));
    watches.close();
    while (hasMessage()) {
      nextMessage();
    }
  }
}
