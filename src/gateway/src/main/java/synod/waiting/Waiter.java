package synod.waiting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.waiting.WaitingClient.Presence;

/** The state of one blocked command. */
final class Waiter {
  /** A timeout above this, about 30,000 years, counts as infinite. */
  private static final long FOR_EVER_MS = 1_000_000_000_000_000L;

  private final WaitingClient client;
  private final Wait wait;
  private final List<Bytes> command;

  /** The log time at which the wait began, in ms. */
  private final long began;

  /** One for each distinct source. */
  final List<WaitingLine.Place> places;

  /** The client's position in the order of arrival at this replica. */
  long arrival;

  /** The keys had nothing for the client at some moment since its request arrived. */
  boolean hasFoundNothing;

  /** The client is the consumer of a group, and the log has yet to hear of this poll. */
  boolean isUnseen;

  /** An attempt has begun for the client, and has no outcome yet. */
  boolean isTrying;

  /** Whether the attempt is still queued in the {@link AttemptWindow}, and has not been sent. */
  boolean isQueued;

  /**
   * Present once the wait is over. The client gets this reply unless its last attempt returns data.
   */
  Optional<Reply> end = Optional.empty();

  /**
   * The error for a user who has lost the right to run the command. If the attempt in flight pops
   * elements, they are put back.
   */
  Optional<Reply> denial = Optional.empty();

  Optional<Timers.Timer> timeout = Optional.empty();

  Waiter(WaitingClient client, Wait wait, List<Wait.Source> sources, long logTime) {
    this.client = client;
    this.wait = wait;
    this.places = new ArrayList<>(sources.size());
    this.command = wait.command(sources);
    this.began = logTime;
  }

  WaitingClient client() {
    return client;
  }

  /**
   * Returns whether an element may be popped for the client: its machine is responsive, and it has
   * not {@linkplain #hasLeft left}.
   */
  boolean isPresent() {
    return !client.isSilent() && !hasLeft();
  }

  /** Whether the client's connection is open in both directions, and its machine is responsive. */
  boolean isConnected() {
    return client.presence() == Presence.PRESENT && !client.isSilent();
  }

  /**
   * Returns whether the client counts as gone. As in Redis, a client with a half-closed connection
   * gets available data, but does not block. It may really be gone, so it gets no data that would
   * then be lost.
   */
  boolean hasLeft() {
    Presence presence = client.presence();
    return presence == Presence.GONE
        || (presence == Presence.LEAVING && (hasFoundNothing || wait.isUnacknowledged()));
  }

  Wait request() {
    return wait;
  }

  List<Bytes> command() {
    return command;
  }

  /**
   * Returns the log time after which nothing is popped for the client, or {@code MAX_VALUE} for no
   * deadline. A timeout replies nil, so it applies only after the keys have been seen empty.
   */
  long until() {
    long ms = wait.timeoutMs();
    if (ms == 0 || ms > FOR_EVER_MS || !hasFoundNothing) {
      return Long.MAX_VALUE;
    }
    return began + ms;
  }
}
