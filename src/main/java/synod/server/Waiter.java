package synod.server;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import synod.commands.Reply;
import synod.commands.Wait;
import synod.paxos.Bytes;
import synod.store.StoreReader;
import synod.store.log.Command.CallLimits;

/** A client that waits until one of its keys has something. {@link Waiters} guards its fields. */
final class Waiter {
  /**
   * A timeout of 1 ms is over before any command has passed the log. So the elements that are there
   * when a request arrives may take this long.
   */
  private static final long LEAST_FIRST_MS = 1000;

  /** 30,000 years. */
  private static final long FOR_EVER_MS = 1_000_000_000_000_000L;

  private final Call call;
  private final Wait wait;
  private final Supplier<CallLimits> limits;
  private final List<Wait.Source> sources;
  private final List<Bytes> command;

  /** By the time of the log, in ms. */
  private final long began;

  /** Its number among the clients of this server, in the order of their arrival. */
  long turn;

  /** The replica has seen all that the store had when the request arrived. */
  volatile boolean isConfirmed;

  /** The client's command is on its way through the log. */
  volatile boolean isTrying;

  /** The wait is over, with this reply unless the last attempt brings something. */
  Optional<Reply> end = Optional.empty();

  Optional<Future<?>> timeout = Optional.empty();

  /** Throws a {@link synod.commands.CommandError} as {@link Wait#sources} does. */
  Waiter(Call call, Wait wait, Supplier<CallLimits> limits, StoreReader state) {
    List<Wait.Source> all = state.inspect(wait::sources);
    this.call = call;
    this.wait = wait;
    this.limits = limits;
    this.sources = all.stream().distinct().toList();
    this.command = wait.command(all);
    this.began = state.time();
  }

  Call call() {
    return call;
  }

  Wait wish() {
    return wait;
  }

  List<Wait.Source> sources() {
    return sources;
  }

  List<Bytes> command() {
    return command;
  }

  /** They change with the user's rights, and with the room that there is. */
  CallLimits limits() {
    return limits.get();
  }

  /** A client that has closed its side reads no answer. */
  boolean isThere() {
    return !call.connection().hasEnded();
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
