package synod.server.call;

import java.util.List;
import java.util.Set;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.Topic;

/** The channels, patterns and keys that one client listens to. */
public interface ClientSubscriptions {
  /** Whether the server has enough memory for these further subscriptions. */
  boolean hasRoomFor(List<Bytes> names);

  boolean hasAnyOf(Set<Topic> topics);

  void subscribe(Topic topic);

  void unsubscribe(Topic topic);

  List<Bytes> all(Topic.Kind kind);

  int count(Topic.Kind kind);

  /**
   * Answers a call that has changed subscriptions, once all replicas count them. The messages so
   * far precede the confirmations, and later ones follow them.
   */
  void confirm(Call call, List<Reply> confirmations);

  /**
   * Sends the changes so far to the log, so that a write which starts now follows them. Returns
   * false if the write has to wait for their confirmations instead.
   */
  boolean reportBeforeNextWrite();

  /**
   * Begins a watch, whose messages follow the reply to the call. Returns false if some changes
   * since its first version are no longer known.
   */
  boolean watch(Call call, Watch watch, Watch.Options options);

  /** The messages that the replica has numbered lower are older than the client's topics. */
  void skipMessagesBelow(long number);

  void unwatch(Watch watch);

  List<Watch> watches();

  /** Whether the watches may have changes that the client has not been sent yet. */
  boolean hasUnsentChanges();

  /** The database of all watches. */
  int watchedDatabase();

  /** Ends all subscriptions and watches, and answers the call as {@link #confirm} does. */
  void endAll(Call call, Reply confirmation);
}
