package synod.server.pubsub;

import java.util.List;
import java.util.function.Predicate;
import synod.commands.Topic;
import synod.server.pubsub.MessageQueue.Message;

/**
 * A publication or a keyspace notification, matched against the topics of this replica.
 *
 * @param subscribers how many had subscribed to these topics then
 * @param bytes the memory that it takes while it waits
 * @param mayKnow whether a subscriber's rights let it see the message
 */
record Delivery(
    List<Part> parts,
    boolean isNotification,
    long subscribers,
    long bytes,
    Predicate<Subscriptions> mayKnow) {

  /** The message for the subscribers of one channel or pattern. */
  record Part(Topic topic, Message message) {}
}
