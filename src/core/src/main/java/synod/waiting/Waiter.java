package synod.waiting;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.store.StoreReader;

/** The state of one wait. */
final class Waiter {
  /**
   * A timeout of 1 ms is over before any command has passed the log. So the elements that are there
   * when a request arrives may take this long.
   */
  private static final long LEAST_FIRST_MS = 1000;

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

  /** The replica has seen all that the store had when the request arrived. */
  boolean isConfirmed;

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
    return client.presence() == WaitingClient.Presence.PRESENT;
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

  /** After this time of the log nothing is removed for the client; {@code MAX_VALUE} for never. */
  long until() {
    long ms = wait.timeoutMs();
    if (ms == 0 || ms > FOR_EVER_MS) {
      return Long.MAX_VALUE;
    }
    return began + (isConfirmed ? ms : Math.max(ms, LEAST_FIRST_MS));
  }
}
