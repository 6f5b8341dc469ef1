package synod.server.pubsub;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.commands.Reply;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.pubsub.ChangeReader.Batch;
import synod.store.events.SlotEvents.KeyChange;

/**
 * One request that is answered from the history of changes, and may wait for them.
 *
 * <pre>
 *   read the history --(changes, or no time is left)--> reply
 *     ^        '-------(none)--> parked in {@link ChangeWaits}
 *     '-----(a change, the timeout, or events were missed)--'
 * </pre>
 *
 * <ol>
 *   <li>The client wants no change between its own version and {@link #from}. While it is parked,
 *       the same holds up to the changes that {@link ChangeWaits} has seen. So it never needs the
 *       older part of the history again.
 *   <li>The history is read in the time slice that writes the reply. One change may wake thousands
 *       of clients, and their copies must not wait in memory.
 * </ol>
 */
final class ChangeWait {
  /** In place of a timeout. */
  static final long FOR_EVER = Long.MAX_VALUE;

  private final Call call;
  private final ChangeWaits waits;
  private final ChangeReader reader;
  private final Command command;

  private long beganAt;
  private long timeoutMs;
  private long from;
  private long clientVersion;
  private Runnable release = () -> {};

  /** The part that differs between the commands. */
  interface Command {
    /** The error if the user may not make the request now. */
    Optional<Reply> refusal();

    /** {@code found} is empty if changes were lost. */
    Reply reply(Optional<Batch> found);
  }

  ChangeWait(Call call, ChangeWaits waits, ChangeReader reader, Command command) {
    this.call = call;
    this.waits = waits;
    this.reader = reader;
    this.command = command;
  }

  /**
   * Answers the call with the changes from a version on. The local state must be up to date.
   *
   * @param since the timeout counts from then, by the clock of the loop
   * @param ms 0 if the call does not wait
   */
  void begin(long version, long since, long ms) {
    beganAt = since;
    clientVersion = version;
    from = version;
    timeoutMs = ms;
    readLater();
  }

  ChangeReader reader() {
    return reader;
  }

  /** The version from which the client would resume if its connection broke. */
  long clientVersion() {
    return clientVersion;
  }

  boolean wants(KeyChange change) {
    return change.version() >= from && reader.wants(change);
  }

  /** Has a parked request read the history. It has wanted no change before this version. */
  void wake(long version) {
    from = Math.max(from, version);
    release.run();
  }

  /** The request is answered after its next read, even if that finds nothing. */
  void expire() {
    timeoutMs = 0;
  }

  private void readLater() {
    call.answer(new Reply.Deferred(this::read));
  }

  /** The connection repeats this if it has no memory for the reply. */
  private Reply read() {
    Optional<Reply> refusal = command.refusal();
    if (refusal.isPresent()) {
      return recorded(refusal.get());
    }
    Optional<Batch> found = reader.read(waits.history(), from);
    long leftMs =
        timeoutMs - TimeUnit.NANOSECONDS.toMillis(call.connection().loop().now() - beganAt);
    if (found.isEmpty() || !found.get().changes().isEmpty() || leftMs <= 0) {
      return recorded(command.reply(found));
    }
    from = found.get().next();
    call.withdrawAnswer();
    call.continueWith(this::unparked);
    release = waits.park(this, call, leftMs);
    return Reply.NEEDS_SLOT;
  }

  /** The statistics and the list of lock holders look at the reply of a call. */
  private Reply recorded(Reply reply) {
    if (Reply.memoryOf(reply) <= ClientMemory.SMALL) {
      call.withdrawAnswer();
      call.answer(reply);
    }
    return reply;
  }

  private void unparked(Reply cause) {
    waits.wake(this);
    if (cause.equals(Reply.NO_ARRAY)) {
      expire();
      readLater();
    } else if (cause.equals(Reply.OK)) {
      readLater();
    } else {
      call.answer(cause);
    }
  }
}
