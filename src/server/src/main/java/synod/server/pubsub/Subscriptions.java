package synod.server.pubsub;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.SentinelEvent;
import synod.commands.Topic;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.ClientSubscriptions;
import synod.server.call.Connection;
import synod.server.call.Feed;
import synod.server.call.Guards.Guard;
import synod.server.call.Watch;
import synod.server.pubsub.MessageQueue.Message;

/**
 * The subscriptions of one client, and the messages that wait until the client can receive them. A
 * client that reads messages of channels too slowly is disconnected: it must know that it has
 * missed something. Changes of watched keys wait in the history instead.
 */
public final class Subscriptions implements ClientSubscriptions, Feed {
  private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

  private final PubSub pubSub;
  private final ClientMemory memory;
  private final Connection connection;
  private final Set<Topic> topics = new LinkedHashSet<>();
  private final WatchStream watches;
  private final MessageQueue messages;
  private boolean isClosed;

  /** Whether {@link PubSub#clients} includes this one. */
  private boolean isCounted;

  /** Whether the {@link FanOut} counts this one among the subscribers that it waits for. */
  private boolean isWriting;

  private long firstMessage;

  /** The subscriptions to each kind of topic. */
  private final int[] counts = new int[Topic.Kind.values().length];

  /** The calls whose confirmations are not written yet. Messages wait for them. */
  private int unconfirmed;

  public Subscriptions(PubSub pubSub, Connection connection) {
    this.pubSub = pubSub;
    this.memory = connection.client().memory();
    this.messages = new MessageQueue(memory);
    this.connection = connection;
    this.watches = new WatchStream(pubSub.history(), connection);
  }

  /** Whether the client may know of this key. */
  boolean mayRead(int database, Bytes key) {
    return connection.client().has(rights -> rights.allowRead(database, key));
  }

  // ---------------------------------------------------------------- messages

  @Override
  public void skipMessagesBelow(long number) {
    firstMessage = number;
  }

  boolean skips(long number) {
    return number < firstMessage;
  }

  void deliver(Message message) {
    if (messages.isFull()) {
      disconnect("it reads too slowly, and its messages take more than clients.max-memory");
    } else if (!isClosed) {
      messages.add(message);
      setWriting(true);
      connection.wake();
    }
  }

  /** A time slice has ended. {@code goesOn}: another one follows, and can write messages. */
  public void sliceEnded(boolean goesOn) {
    setWriting(goesOn && !messages.isEmpty() && hasNext());
  }

  private void setWriting(boolean writes) {
    if (isWriting != writes) {
      isWriting = writes;
      pubSub.fanOut().countWriters(writes ? 1 : -1);
    }
  }

  /** A message for the client was dropped. No further one is looked up for it. */
  void drop(String why) {
    disconnect(why);
    close();
  }

  /** Messages for the client may have been dropped. */
  void hasMissedMessages(String why) {
    boolean needsNoLog = topics.stream().allMatch(SentinelEvent::isChannel);
    if (!needsNoLog) {
      disconnect(why);
    }
  }

  /** The client gets no further message, although its connection may still owe replies. */
  public void mute() {
    isClosed = true;
  }

  private void disconnect(String why) {
    if (!isClosed) {
      isClosed = true;
      LOG.warn("closed the connection of the subscriber {}: {}", connection.client().label(), why);
      connection.guarded(Guard.SUBSCRIBER);
      connection.close();
    }
  }

  @Override
  public boolean hasNext() {
    return !isClosed && isConfirmed() && (!messages.isEmpty() || watches.hasNext());
  }

  /** Whether messages or changes wait for the client. Unlike {@link #hasNext}, it does no work. */
  public boolean hasUnsent() {
    return !messages.isEmpty() || watches.hasUnsent();
  }

  /** Whether the client has got the replies to all changes of its subscriptions. */
  public boolean isConfirmed() {
    return unconfirmed == 0;
  }

  @Override
  public Reply next() {
    return messages.isEmpty() ? watches.next() : messages.take();
  }

  @Override
  public void written() {
    messages.written();
    watches.written();
  }

  // ---------------------------------------------------------------- subscriptions

  public int count() {
    return topics.size() + watches.count();
  }

  @Override
  public int count(Topic.Kind kind) {
    return counts[kind.code()];
  }

  /**
   * Subscriptions last, so they leave half of the memory for clients to requests and replies. Their
   * names are also in the state of every replica, whose heap may be smaller.
   */
  @Override
  public boolean hasRoomFor(List<Bytes> names) {
    Accounts accounts = memory.accounts();
    long bytes = names.stream().mapToLong(Topics::memoryOf).sum();
    long inState = names.stream().mapToLong(Topics::memoryInState).sum();
    return pubSub.bytes() + bytes <= Math.max(accounts.ceiling(), accounts.size() / 2)
        && pubSub.bytesInState() + inState <= accounts.ceiling()
        && memory.mayTake(Account.SUBSCRIPTIONS, bytes);
  }

  @Override
  public boolean hasAnyOf(Set<Topic> others) {
    // It visits the second set.
    return !(topics.size() < others.size()
        ? Collections.disjoint(others, topics)
        : Collections.disjoint(topics, others));
  }

  @Override
  public void subscribe(Topic topic) {
    if (topics.add(topic)) {
      counts[topic.kind().code()]++;
      memory.add(Account.SUBSCRIPTIONS, Topics.memoryOf(topic.name()));
      pubSub.subscribe(topic, this);
      recount();
    }
  }

  @Override
  public void unsubscribe(Topic topic) {
    if (topics.remove(topic)) {
      counts[topic.kind().code()]--;
      memory.add(Account.SUBSCRIPTIONS, -Topics.memoryOf(topic.name()));
      pubSub.unsubscribe(topic, this);
      recount();
    }
  }

  private void recount() {
    if (isCounted != (count() > 0)) {
      isCounted = !isCounted;
      pubSub.countClients(isCounted ? 1 : -1);
    }
  }

  @Override
  public List<Bytes> all(Topic.Kind kind) {
    return topics.stream().filter(topic -> topic.kind() == kind).map(Topic::name).toList();
  }

  @Override
  public void confirm(Call call, List<Reply> confirmations) {
    confirm(call, confirmations, !namesOnlySentinelEvents(call));
  }

  @Override
  public void endAll(Call call, Reply confirmation) {
    boolean isInLog = !topics.stream().allMatch(SentinelEvent::isChannel);
    List.copyOf(topics).forEach(this::unsubscribe);
    watches.all().forEach(this::unwatch);
    List<Reply> last = watches.takeRest();
    last.add(confirmation);
    call.afterAnswer(watches::written);
    confirm(call, last, isInLog);
  }

  private void confirm(Call call, List<Reply> confirmations, boolean awaitsLog) {
    List<Reply> replies = new ArrayList<>();
    call.setSilent(false); // as in Redis, CLIENT REPLY OFF does not concern messages
    while (!messages.isEmpty()) {
      replies.add(messages.take());
    }
    int taken = replies.size();
    replies.addAll(confirmations);
    unconfirmed++;
    call.afterAnswer(() -> {
      unconfirmed--;
      messages.written(taken);
    });
    Runnable answer = () -> call.answer(new Reply.Sequence(replies));
    if (awaitsLog) {
      pubSub.counter().whenCounted(answer);
    } else {
      answer.run();
    }
  }

  @Override
  public boolean reportBeforeNextWrite() {
    return pubSub.counter().reportBeforeNextWrite();
  }

  private static boolean namesOnlySentinelEvents(Call call) {
    return call.size() > 1
        && call.from(1).stream()
            .allMatch(name -> SentinelEvent.isChannel(new Topic(Topic.Kind.CHANNEL, name)));
  }

  @Override
  public boolean watch(Call call, Watch watch, Watch.Options options) {
    boolean begins = pubSub.watch(watches, call, watch, options);
    recount();
    return begins;
  }

  @Override
  public void unwatch(Watch watch) {
    pubSub.unwatch(watches, watch);
    recount();
  }

  @Override
  public List<Watch> watches() {
    return watches.all();
  }

  @Override
  public boolean hasUnsentChanges() {
    return watches.hasUnsent();
  }

  @Override
  public int watchedDatabase() {
    return watches.database();
  }

  @Override
  public void close() {
    List.copyOf(topics).forEach(this::unsubscribe);
    pubSub.counter().report();
    watches.all().forEach(this::unwatch);
    watches.close();
    messages.clear();
    setWriting(false);
  }
}
