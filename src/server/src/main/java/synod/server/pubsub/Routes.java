package synod.server.pubsub;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import synod.base.Bytes;
import synod.base.Emitted;
import synod.commands.SentinelEvent;
import synod.commands.Topic;
import synod.store.events.SlotEvents.Notification;
import synod.store.events.SlotEvents.Publication;

/** Decides on which channels a message or a keyspace notification is sent. */
final class Routes {
  private static final String KEY_SPACE = "__keyspace@";
  private static final String KEY_EVENT = "__keyevent@";

  /** As in {@code __key*__:*}, {@code *keyspace*} and {@code *__:expired}. */
  private static final Pattern NAMES_NOTIFICATIONS = Pattern.compile("^__|__:|keyspace|keyevent");

  private Routes() {}

  /** The patterns whose subscribers get a message, if they match its channel. */
  enum Reach {
    NO_PATTERNS,
    PATTERNS_OF_NOTIFICATIONS,
    ALL_PATTERNS;

    boolean includes(Bytes pattern) {
      return this == ALL_PATTERNS || (this != NO_PATTERNS && namesNotifications(pattern));
    }
  }

  /** A message on one channel. */
  record Route(Topic channel, Bytes message, Reach reach) {}

  static boolean namesNotifications(Bytes pattern) {
    return NAMES_NOTIFICATIONS.matcher(pattern.utf8()).find();
  }

  static List<Route> of(Emitted emitted, Optional<EventClasses> setting) {
    return emitted instanceof Notification event ? of(event, setting) : of((Publication) emitted);
  }

  /** A client cannot publish the events of a sentinel. */
  static List<Route> of(Publication publication) {
    Topic channel = publication.channel();
    if (channel.kind() == Topic.Kind.SHARD) {
      return List.of(new Route(channel, publication.message(), Reach.NO_PATTERNS));
    }
    return SentinelEvent.isChannel(channel)
        ? List.of()
        : List.of(new Route(channel, publication.message(), Reach.ALL_PATTERNS));
  }

  /**
   * {@code setting} is empty until a client has set it. Until then all notifications go to the
   * patterns that name them, and none to others such as {@code *}.
   */
  static List<Route> of(Notification notification, Optional<EventClasses> setting) {
    EventClasses classes = setting.orElse(EventClasses.DEFAULT);
    Reach reach = setting.isPresent() ? Reach.ALL_PATTERNS : Reach.PATTERNS_OF_NOTIFICATIONS;
    Bytes key = notification.key();
    String database = notification.database() + "__:";
    Bytes event = Bytes.utf8(notification.event());
    List<Route> all = new ArrayList<>(2);
    if (classes.include(notification)) {
      if (classes.hasKeyspaceChannels()) {
        all.add(new Route(join(KEY_SPACE + database, key), event, reach));
      }
      if (classes.hasKeyeventChannels()) {
        all.add(new Route(join(KEY_EVENT + database, event), key, reach));
      }
    } else if (notification.event().equals(Notification.CREATED) && classes.hasKeyeventChannels()) {
      all.add(new Route(join(KEY_EVENT + database, event), key, Reach.NO_PATTERNS));
    }
    return all;
  }

  private static Topic join(String prefix, Bytes name) {
    byte[] start = Bytes.utf8(prefix).array();
    byte[] all = Arrays.copyOf(start, start.length + name.size());
    System.arraycopy(name.array(), 0, all, start.length, name.size());
    return new Topic(Topic.Kind.CHANNEL, Bytes.of(all));
  }
}
