package synod.waiting;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.store.StoreReader;
import synod.waiting.WaitingClient.Presence;

/** The state of one wait. */
final class Waiter {
  /** 30,000 years. */
  private static final long FOR_EVER_MS = 1_000_000_000_000_000L;

  private final WaitingClient client;
  private final Wait wait;
  private final List<Wait.Source> sources;
  private final List<Bytes> command;

  /** By the time of the log, in ms. */
  private final long began;

  /** Its number among the clients of this replica, in the order of their arrival. */
  long turn;

  /** The keys had nothing for the client at some moment since its request arrived. */
  boolean hasFoundNothing;

  /** An attempt has begun for the client, and has no outcome yet. */
  boolean isTrying;

  /** That attempt waits in the {@link AttemptWindow}. Nothing has been sent. */
  boolean isQueued;

  /** The wait is over, with this reply unless the last attempt brings something. */
  Optional<Reply> end = Optional.empty();

  /** The user has lost a right. The last attempt brings the client nothing that can be undone. */
  Optional<Reply> denial = Optional.empty();

  Optional<Timers.Timer> timeout = Optional.empty();

  /** Throws a {@link synod.commands.CommandError} as {@link Wait#sources} does. */
  Waiter(WaitingClient client, Wait wait, StoreReader state) {
    List<Wait.Source> all = state.inspect(wait.database(), wait::sources);
    this.client = client;
    this.wait = wait;
    this.sources = all.stream().distinct().toList();
    this.command = wait.command(all);
    this.began = state.time();
  }

  WaitingClient client() {
    return client;
  }

  /** Whether an element may be taken for the client. */
  boolean isPresent() {
    return client.presence() != Presence.SILENT && !hasLeft();
  }

  /**
   * As in Redis, a client that has closed its side gets what is there, and waits for nothing. It
   * may as well have gone, so nothing is taken for it that would be lost then.
   */
  boolean hasLeft() {
    Presence presence = client.presence();
    return presence == Presence.GONE
        || (presence == Presence.LEAVING && (hasFoundNothing || wait.isUnacknowledged()));
  }

  Wait request() {
    return wait;
  }

  List<Wait.Source> sources() {
    return sources;
  }

  /** The key of one of its sources. */
  DatabaseKey keyOf(Wait.Source source) {
    return new DatabaseKey(wait.database(), source.key());
  }

  List<Bytes> command() {
    return command;
  }

  /**
   * After this time of the log nothing is removed for the client; {@code MAX_VALUE} for never. A
   * timeout ends with nil, so it counts only once the keys were empty.
   */
  long until() {
    long ms = wait.timeoutMs();
    if (ms == 0 || ms > FOR_EVER_MS || !hasFoundNothing) {
      return Long.MAX_VALUE;
    }
    return began + ms;
  }
}
