package synod.server.pubsub;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.heap.SharedBytes;
import synod.server.pubsub.MessageQueue.Message;
import synod.server.pubsub.Routes.Reach;
import synod.server.pubsub.Routes.Route;

/** The subscribers of each topic at this replica. */
final class Topics implements Topic.Subscribers {
  /** The memory of a subscription besides its name: here, at its client and in the reporter. */
  private static final int OVERHEAD = 512;

  /** The memory of a topic's count in the state, besides its name. */
  private static final int OVERHEAD_IN_STATE = 64;

  /** The beginning of both kinds of channels for keyspace notifications. */
  private static final Bytes KEY_CHANNELS = Bytes.utf8("__key");

  private final Map<Topic.Kind, Map<Bytes, Set<Subscriptions>>> byKind =
      new EnumMap<>(Topic.Kind.class);

  /** The patterns that name keyspace notifications, and all others. */
  private final Patterns ofNotifications = new Patterns();

  private final Patterns otherPatterns = new Patterns();

  /** The channels of keyspace notifications that have subscribers. Most servers have none. */
  private int keyChannels;

  private long bytes;
  private long bytesInState;

  Map<Bytes, Set<Subscriptions>> of(Topic.Kind kind) {
    return byKind.computeIfAbsent(kind, unseen -> new LinkedHashMap<>());
  }

  Collection<Subscriptions> of(Topic topic) {
    return of(topic.kind()).getOrDefault(topic.name(), Set.of());
  }

  /** Adds a client that has not subscribed yet. Returns the number of subscribers. */
  int add(Topic topic, Subscriptions client) {
    of(topic.kind()).computeIfAbsent(topic.name(), unseen -> new LinkedHashSet<>()).add(client);
    bytes += memoryOf(topic.name());
    int subscribers = of(topic).size();
    if (subscribers == 1 && topic.kind() == Topic.Kind.PATTERN) {
      indexOf(topic.name()).add(topic.name());
    }
    bytesInState += subscribers == 1 ? memoryInState(topic.name()) : 0;
    keyChannels += subscribers == 1 && isKeyChannel(topic) ? 1 : 0;
    return subscribers;
  }

  /** Removes a client that has subscribed. Returns the number of subscribers. */
  int remove(Topic topic, Subscriptions client) {
    Collection<Subscriptions> clients = of(topic);
    clients.remove(client);
    bytes -= memoryOf(topic.name());
    if (clients.isEmpty()) {
      of(topic.kind()).remove(topic.name());
      bytesInState -= memoryInState(topic.name());
      keyChannels -= isKeyChannel(topic) ? 1 : 0;
      if (topic.kind() == Topic.Kind.PATTERN) {
        indexOf(topic.name()).remove(topic.name());
      }
    }
    return clients.size();
  }

  private static boolean isKeyChannel(Topic topic) {
    return topic.kind() == Topic.Kind.CHANNEL && topic.name().startsWith(KEY_CHANNELS);
  }

  private Patterns indexOf(Bytes pattern) {
    return Routes.namesNotifications(pattern) ? ofNotifications : otherPatterns;
  }

  /** {@code withAllPatterns}: patterns that do not name the notifications count too. */
  boolean wantNotifications(boolean withAllPatterns) {
    return keyChannels > 0
        || !ofNotifications.isEmpty()
        || (withAllPatterns && !otherPatterns.isEmpty());
  }

  /** Finds the topics with subscribers that these routes of one message reach. */
  Delivery match(List<Route> routes, boolean isNotification, Predicate<Subscriptions> mayKnow) {
    List<Delivery.Part> parts = new ArrayList<>(1);
    long content = 0;
    for (Route route : routes) {
      Bytes channel = route.channel().name();
      var shared = new SharedBytes((long) channel.size() + route.message().size());
      content += shared.size();
      if (!of(route.channel()).isEmpty()) {
        String kind = route.channel().kind() == Topic.Kind.SHARD ? "smessage" : "message";
        parts.add(
            new Delivery.Part(route.channel(), message(shared, kind, channel, route.message())));
      }
      if (route.reach() != Reach.NO_PATTERNS) {
        forEachPattern(
            channel,
            route.reach() == Reach.ALL_PATTERNS,
            (pattern, clients) -> {
              Message message = message(shared, "pmessage", pattern, channel, route.message());
              parts.add(new Delivery.Part(new Topic(Topic.Kind.PATTERN, pattern), message));
            });
      }
    }
    long subscribers = parts.stream().mapToLong(part -> count(part.topic())).sum();
    long memory = content + (1L + parts.size()) * MessageQueue.OVERHEAD;
    return new Delivery(parts, isNotification, subscribers, memory, mayKnow);
  }

  private static Message message(SharedBytes bytes, String kind, Bytes... arguments) {
    List<Reply> items = new ArrayList<>(List.of(Reply.text(kind)));
    Arrays.stream(arguments).map(Reply.Bulk::new).forEach(items::add);
    return new Message(new Reply.Message(items), bytes.within(MessageQueue.OVERHEAD), 0);
  }

  /** Visits the patterns that match: all, or only those that name keyspace notifications. */
  private void forEachPattern(
      Bytes channel, boolean all, BiConsumer<Bytes, Set<Subscriptions>> visitor) {
    Consumer<Bytes> visit =
        pattern -> visitor.accept(pattern, of(Topic.Kind.PATTERN).getOrDefault(pattern, Set.of()));
    ofNotifications.forEachMatch(channel, visit);
    if (all) {
      otherPatterns.forEachMatch(channel, visit);
    }
  }

  /** The memory of all subscriptions. */
  long bytes() {
    return bytes;
  }

  long bytesInState() {
    return bytesInState;
  }

  static long memoryInState(Bytes name) {
    return (long) OVERHEAD_IN_STATE + name.size();
  }

  static long memoryOf(Bytes name) {
    return (long) OVERHEAD + name.size();
  }

  Set<Subscriptions> all() {
    Set<Subscriptions> all = new LinkedHashSet<>();
    byKind.values().forEach(topics -> topics.values().forEach(all::addAll));
    return all;
  }

  @Override
  public long count(Topic topic) {
    return of(topic).size();
  }

  @Override
  public void forEach(Topic.Kind kind, ObjLongConsumer<Bytes> visitor) {
    of(kind).forEach((name, clients) -> visitor.accept(name, clients.size()));
  }

  @Override
  public long ofPatterns(Bytes channel) {
    long[] count = {0};
    forEachPattern(channel, true, (pattern, clients) -> count[0] += clients.size());
    return count[0];
  }
}
