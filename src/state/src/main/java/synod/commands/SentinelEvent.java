package synod.commands;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import synod.base.Bytes;

/**
 * The channels on which a sentinel tells its clients of changes. Only a replica publishes to them,
 * and only to its own subscribers. A client could lead the others, with their passwords, to an
 * address of its choice.
 */
public enum SentinelEvent {
  NEW_MASTER("+switch-master"),
  DOWN("+sdown"),
  UP("-sdown"),
  NEW_REPLICA("+slave"),
  NEW_SENTINEL("+sentinel"),
  /** A member has left, or has another address. */
  RESET("+reset-master");

  private static final Set<Topic> CHANNELS =
      Arrays.stream(values()).map(SentinelEvent::channel).collect(Collectors.toUnmodifiableSet());

  private final String channel;

  SentinelEvent(String channel) {
    this.channel = channel;
  }

  public Topic channel() {
    return new Topic(Topic.Kind.CHANNEL, Bytes.utf8(channel));
  }

  public static boolean isChannel(Topic topic) {
    // Each message of a client asks, and hardly any name begins so.
    Bytes name = topic.name();
    return name.size() > 0
        && (name.array()[0] == '+' || name.array()[0] == '-')
        && CHANNELS.contains(topic);
  }
}
