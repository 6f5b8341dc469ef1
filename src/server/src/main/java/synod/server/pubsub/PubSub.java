package synod.server.pubsub;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Emitted;
import synod.commands.SentinelEvent;
import synod.commands.Topic;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.StoreEvents;
import synod.server.call.Watch;
import synod.server.pubsub.MessageQueue.Message;
import synod.server.pubsub.Routes.Reach;
import synod.server.pubsub.Routes.Route;
import synod.store.events.ChangeHistory;
import synod.store.events.InterimDeletions;
import synod.store.events.SlotEvents;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.events.SlotEvents.Notification;
import synod.store.events.SlotEvents.Publication;

/**
 * Passes messages and changes of keys to the subscribers at this replica. They come from the slots
 * that the replica applies, so the subscribers at all replicas receive them in the same order.
 *
 * <p>A message that was published while a client was away is lost for it, as in Redis. Changes of
 * keys are not: {@link WatchStream}.
 */
public final class PubSub implements StoreEvents.Listener {
  /**
   * Beyond this many deliveries for one slot, watchers read its changes in their own time slices.
   */
  private static final int MAX_DELIVERIES = 20_000;

  private final FanOut fanOut;
  private final ChangeHistory history;
  private final Counter counter;
  private final Supplier<Optional<EventClasses>> setting;
  private final Topics topics;
  private final WatchIndex<Set<WatchStream>> watchers = new WatchIndex<>();

  /** The changes before this version have been passed to the clients that watch. */
  private long passed;

  private int clients;

  /** Counts the subscribers of this replica for all others. By default it counts nothing. */
  public interface Counter {
    default void set(Topic topic, int subscribers) {}

    /** Passes on all that was set. */
    default void report() {}

    /** The same, so that the next write of this replica follows it. Returns false if it cannot. */
    default boolean reportBeforeNextWrite() {
      return true;
    }

    /** Passes it on, and runs the action once the other replicas count it. */
    default void whenCounted(Runnable then) {
      then.run();
    }
  }

  /** {@code setting}: the classes of keyspace notifications, once a client has set them. */
  public PubSub(
      ChangeHistory history,
      Counter counter,
      Supplier<Optional<EventClasses>> setting,
      FanOut fanOut) {
    this.fanOut = fanOut;
    this.topics = fanOut.topics();
    this.setting = setting;
    this.counter = counter;
    this.history = history;
    this.passed = history.next();
  }

  Counter counter() {
    return counter;
  }

  FanOut fanOut() {
    return fanOut;
  }

  ChangeHistory history() {
    return history;
  }

  // ---------------------------------------------------------------- subscriptions

  /** The memory of all subscriptions. */
  long bytes() {
    return topics.bytes();
  }

  /** The memory that their counts take in the state, at most. */
  long bytesInState() {
    return topics.bytesInState();
  }

  void subscribe(Topic topic, Subscriptions client) {
    changed(topic, topics.add(topic, client));
  }

  void unsubscribe(Topic topic, Subscriptions client) {
    changed(topic, topics.remove(topic, client));
  }

  /** A client that looks for the leader must not wait for the log. */
  private void changed(Topic topic, int subscribers) {
    if (!SentinelEvent.isChannel(topic)) {
      counter.set(topic, subscribers);
    }
  }

  private boolean hasWatchers() {
    return !watchers.all().isEmpty();
  }

  /** Returns false, and begins nothing, if some of the changes are no longer known. */
  boolean watch(WatchStream client, Call call, Watch watch, Watch.Options options) {
    boolean begins = client.begin(call, watch, options, passed);
    if (begins) {
      watchers.all().computeIfAbsent(watch, unseen -> new LinkedHashSet<>(2)).add(client);
    }
    return begins;
  }

  void unwatch(WatchStream client, Watch watch) {
    client.end(watch);
    Set<WatchStream> clients = watchers.all().get(watch);
    if (clients != null && clients.remove(client) && clients.isEmpty()) {
      watchers.all().remove(watch);
    }
  }

  // ---------------------------------------------------------------- publishers

  /** Answers a write with these messages, after the backpressure of their subscribers. */
  public void answerPublisher(Connection client, List<Emitted> messages, Runnable answer) {
    Publishers publishers = fanOut.publishers();
    if (publishers.areSlowed() && publishers.mustWait(client, messages, setting.get())) {
      publishers.afterHandOver(answer);
    } else {
      answer.run();
    }
  }

  // ---------------------------------------------------------------- statistics

  /** The number of clients with a subscription or a watch. */
  public int clients() {
    return clients;
  }

  void countClients(int more) {
    clients += more;
  }

  /** The number of topics of a kind that have subscribers at this replica. */
  public int count(Topic.Kind kind) {
    return topics.of(kind).size();
  }

  // ---------------------------------------------------------------- events

  @Override
  public boolean wantsChanges() {
    return bytes() > 0 || hasWatchers();
  }

  @Override
  public boolean wantsNotifications() {
    if (fanOut.publishers().needNotifications()) {
      return true;
    }
    if (!topics.wantNotifications(true)) {
      return false;
    }
    return setting.get().map(EventClasses::areOn).orElseGet(() -> topics.wantNotifications(false));
  }

  @Override
  public void applied(SlotEvents events) {
    publishAll(events);
    if (hasWatchers() && !events.changes().isEmpty()) {
      passToWatchers(events.changes());
    }
    advancePassed(events);
  }

  @Override
  public void appliedWithoutValues(SlotEvents events) {
    publishAll(events);
    allWatchers().forEach(watcher -> watcher.fallBehind(passed));
    advancePassed(events);
  }

  private void publishAll(SlotEvents events) {
    if (bytes() == 0) {
      return;
    }
    Optional<EventClasses> classes =
        events.notifications().isEmpty() ? Optional.empty() : setting.get();
    int published = 0;
    for (Notification notification : events.notifications()) {
      publish(events.messages().subList(published, notification.messagesBefore()));
      published = notification.messagesBefore();
      publish(notification, classes);
    }
    publish(events.messages().subList(published, events.messages().size()));
  }

  private void publish(List<Publication> messages) {
    for (Publication each : messages) {
      long bytes = (long) each.channel().name().size() + each.message().size();
      fanOut.deliver(bytes, () -> topics.match(Routes.of(each), false, client -> true));
    }
  }

  private void publish(Notification notification, Optional<EventClasses> classes) {
    Predicate<Subscriptions> mayKnow =
        client -> client.mayRead(notification.database(), notification.key());
    fanOut.deliver(
        notification.key().size(),
        () -> topics.match(Routes.of(notification, classes), true, mayKnow));
  }

  private void advancePassed(SlotEvents events) {
    if (!events.changes().isEmpty()) {
      passed = events.changes().getLast().version() + 1;
    }
  }

  /** Publishes to the subscribers at this replica alone. */
  public void publish(SentinelEvent event, String message) {
    var route = new Route(event.channel(), Bytes.utf8(message), Reach.ALL_PATTERNS);
    fanOut.deliverNow(topics.match(List.of(route), false, client -> true));
  }

  private void passToWatchers(List<KeyChange> ofSlot) {
    InterimDeletions interim = InterimDeletions.of(ofSlot);
    List<KeyChange> changes = ChangeHistory.lastOfEachCommand(ofSlot);
    if (leavesToHistory(changes, interim)) {
      return;
    }
    Set<WatchStream> concerned = new LinkedHashSet<>();
    for (KeyChange change : changes) {
      Set<WatchStream> clients = new LinkedHashSet<>();
      watchers.forEachCovering(change, interim, clients::addAll);
      if (!clients.isEmpty()) {
        Message message = WatchMessages.of(change);
        clients.forEach(client -> client.changed(change, interim, message));
        concerned.addAll(clients);
      }
    }
    long next = ofSlot.getLast().version() + 1;
    concerned.forEach(client -> client.slotEnded(next));
  }

  /**
   * If too many clients watch these changes, makes them read from the history, and returns true.
   */
  private boolean leavesToHistory(List<KeyChange> changes, InterimDeletions interim) {
    List<Set<WatchStream>> crowds = new ArrayList<>();
    changes.forEach(change -> watchers.forEachCovering(change, interim, crowds::add));
    long deliveries = crowds.stream().mapToLong(crowd -> crowd.size() - 1).sum();
    if (deliveries <= MAX_DELIVERIES || !history.isKnown(passed)) {
      return false;
    }
    Set<Set<WatchStream>> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    crowds.stream().filter(seen::add).flatMap(Set::stream).forEach(one -> one.fallBehind(passed));
    return true;
  }

  private Set<WatchStream> allWatchers() {
    Set<WatchStream> all = new LinkedHashSet<>();
    watchers.all().values().forEach(all::addAll);
    return all;
  }

  @Override
  public void skipped() {
    passed = history.next();
    allWatchers().forEach(WatchStream::skipped);
    topics.all().forEach(one -> one.hasMissedMessages("the replica has skipped to a snapshot"));
  }

  @Override
  public void overflowed() {
    allWatchers().forEach(watcher -> watcher.fallBehind(passed));
    topics
        .all()
        .forEach(one ->
            one.hasMissedMessages(
                "the replica has applied more messages at once than its memory holds"));
  }
}
