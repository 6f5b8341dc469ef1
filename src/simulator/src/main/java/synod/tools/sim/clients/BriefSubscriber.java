package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;

/**
 * A connection that subscribes to a channel of its own and leaves it again, all in one pipeline of
 * reads, writes and messages to that channel. I39: it gets the messages that it publishes between
 * {@code SUBSCRIBE} and {@code UNSUBSCRIBE}, between the replies to these, and no others.
 */
final class BriefSubscriber {
  private final RedisConnection connection;
  private final String channel;
  private final SplittableRandom random;
  private final List<String> received = new ArrayList<>();

  /** The messages that it has published as a subscriber. */
  private final List<String> owed = new ArrayList<>();

  private boolean isConfirmed;
  private int messages;

  BriefSubscriber(RedisConnection connection, String channel, SplittableRandom random) {
    this.connection = connection;
    this.channel = channel;
    this.random = random;
  }

  void sendPipeline() {
    connection.onMessage(this::takes);
    connection.send(List.of("HELLO", "3"), this::closeAfterError);
    for (int rounds = 1 + random.nextInt(3); rounds > 0; rounds--) {
      sendOthers(false);
      connection.send(List.of("SUBSCRIBE", channel), reply -> changed(reply, true));
      sendOthers(true);
      connection.send(List.of("UNSUBSCRIBE", channel), reply -> changed(reply, false));
    }
    sendOthers(false);
    connection.send(List.of("GET", "brief"), reply -> connection.close());
  }

  private void sendOthers(boolean isSubscriber) {
    for (int left = random.nextInt(4); left > 0; left--) {
      switch (random.nextInt(3)) {
        case 0 -> connection.send("INCR", "brief");
        case 1 -> connection.send("GET", "brief");
        default -> {
          String message = "m" + messages++;
          connection.send(
              List.of("PUBLISH", channel, message),
              reply -> published(reply, message, isSubscriber));
        }
      }
    }
  }

  /** A message with an unknown outcome may come at any time, so an error ends the connection. */
  private void published(Reply reply, String message, boolean isOwed) {
    if (isOwed) {
      owed.add(message);
    }
    closeAfterError(reply);
  }

  private void changed(Reply reply, boolean hasSubscribed) {
    closeAfterError(reply);
    isConfirmed = hasSubscribed;
    Invariant.check(
        hasSubscribed || !connection.isOpen() || received.equals(owed),
        "I39: %s has got %s, and not %s",
        this,
        received,
        owed);
  }

  private void closeAfterError(Reply reply) {
    if (Replies.isError(reply)) {
      connection.close();
    }
  }

  private boolean takes(Reply reply) {
    if (!(reply instanceof Reply.Message) || !Replies.text(reply, 0).equals("message")) {
      return false;
    }
    String message = Replies.text(reply, 2);
    Invariant.check(isConfirmed, "I39: %s gets %s without a subscription", this, message);
    received.add(message);
    return true;
  }

  @Override
  public String toString() {
    return "the subscriber of " + channel + " at " + connection.replica().self();
  }
}
