package synod.server.net;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.commands.Topic;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.Feed;
import synod.server.pubsub.Subscriptions;

/**
 * The messages that one connection receives without a request: those of its subscriptions, the
 * events of its {@link Feed}, and the invalidations of client-side caching. This class owns the
 * subscriptions and the feed, and orders the messages relative to the replies.
 */
final class PushMessages {
  private final Client client;
  private final RequestQueue requests;
  private final ConnectionWriter writer;
  private final Supplier<Subscriptions> newSubscriptions;
  private @Nullable Subscriptions subscriptions;
  private @Nullable Feed feed;

  /** The user has lost a right, so the feed is muted until the connection closes. */
  private boolean isMuted;

  PushMessages(
      Client client,
      RequestQueue requests,
      ConnectionWriter writer,
      Supplier<Subscriptions> newSubscriptions) {
    this.client = client;
    this.requests = requests;
    this.writer = writer;
    this.newSubscriptions = newSubscriptions;
  }

  /** Returns the subscriptions, which are created on first use. */
  Subscriptions subscriptions() {
    if (subscriptions == null) {
      subscriptions = newSubscriptions.get();
    }
    return subscriptions;
  }

  int subscriptionCount() {
    return subscriptions == null ? 0 : subscriptions.count();
  }

  int subscriptionCount(Topic.Kind kind) {
    return subscriptions == null ? 0 : subscriptions.count(kind);
  }

  boolean isSubscriber() {
    return subscriptions != null && subscriptions.count() > 0;
  }

  boolean isListening() {
    return feed != null || isSubscriber();
  }

  /** False for a subscriber whose channels and keys are quiet. */
  boolean mayHaveEvents() {
    return feed != null || (subscriptions != null && subscriptions.hasUnsent());
  }

  /** Replaces the feed. */
  void follow(Feed events) {
    endFeed();
    feed = events;
  }

  void endFeed() {
    if (feed != null) {
      client.setMonitoring(false);
      client.feedRequests().remove();
      feed.close();
      feed = null;
    }
  }

  /** Mutes the feed and the subscriptions until the connection closes. */
  void mute() {
    isMuted = true;
    subscriptions().mute();
  }

  void stopListening() {
    endFeed();
    if (subscriptions != null) {
      subscriptions.close();
    }
  }

  /** Writes the pending events of the feed and the messages of the subscriptions. */
  void writeEvents() {
    if (feed != null && !isMuted) {
      writer.writeEvents(feed, client.protocol());
    }
    if (subscriptions != null
        && requests.ready() == null) { // a subscription's first message follows its reply
      writer.writeEvents(subscriptions, client.protocol());
    }
  }

  /** {@code goesOn}: another slice follows, and this one has written no reply. */
  void sliceEnded(boolean goesOn) {
    if (subscriptions != null) {
      subscriptions.sliceEnded(goesOn && requests.ready() == null);
    }
  }

  /** Whether the request is a subscriber's PING or QUIT, whose reply follows earlier messages. */
  static boolean precede(Call call) {
    return call.kind() == Kind.LOCAL
        && call.has(Trait.FOR_SUBSCRIBERS)
        && call.connection().isSubscriber()
        && (call.is(0, "ping") || call.is(0, "quit"));
  }

  /** A subscriber's PING or QUIT is answered after the messages that it has got so far. */
  void writeEarlierMessages() {
    Call next = subscriptions == null ? null : requests.ready();
    if (subscriptions != null
        && next != null
        && next.has(Trait.FOR_SUBSCRIBERS)
        && !next.has(Trait.SUBSCRIBES)) {
      writer.writeUrgentEvents(subscriptions, next.protocol());
    }
  }

  /**
   * Invalidations precede replies, so that a long pipeline cannot delay them. In RESP2 they wait
   * for the reply to SUBSCRIBE.
   */
  void writeInvalidations() {
    if (client.invalidations().isPresent() && (client.protocol() == 3 || isConfirmed())) {
      writer.writeUrgentEvents(client.invalidations().get(), client.protocol());
    }
  }

  private boolean isConfirmed() {
    return requests.ready() == null && (subscriptions == null || subscriptions.isConfirmed());
  }
}
