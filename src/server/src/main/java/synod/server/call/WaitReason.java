package synod.server.call;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.server.call.Guards.Guard;

/**
 * Why the next request of a connection has not started (rule 50). Each row says what ends the wait,
 * how far the replica reads ahead meanwhile, and which guard drops the request and all later ones
 * if the client leaves. {@link Guard#OVERLOAD} acts only under lasting overload, and the other
 * guards at once. Without a guard, the request runs.
 *
 * <p>These are all other waits, in the order in which a request meets them. Each class says why its
 * wait exists.
 *
 * <pre>
 * it waits in              while                                    until
 * -----------------------  ---------------------------------------  -----------------------------
 * before it is parsed
 *   net.HandshakeQueue     other TLS handshakes run                 it is its turn, or for 60 s
 * after it has started
 *   auth.LoginQueue        other passwords are checked              it is its turn, or for 60 s
 *   waiting.Waiters        its keys are empty                       one gets data, or it times out
 *   pubsub.ChangesCommand  its keys have not changed                one does, or it times out
 *   waiting.AttemptWindow  many blocking pops are in flight         one of them is answered
 *   scripts.WriteOrder     an earlier script was postponed          that script has its outcome
 *   scripts.FirstAttempts  it may be endless, as one in flight is   that script has returned
 *   scripts.Trials         it has exceeded its budget               its trial has ended
 *   scripts.Retries        a copy with its number has a trial       that copy has its outcome
 *   PausedWrites           CLIENT PAUSE has begun since its start   the pause ends
 *   gateway.Sender         the leader cannot take it: see there     it can, or the command timeout
 *   proposer.CommandQueue  a batch gathers, or the window is full   a slot is opened
 * after its slot
 *   pubsub.BlockingAcquire its owner is in the queue of a lock      its turn, or it times out
 *   pubsub.Publishers      its subscribers are behind               they have caught up
 * </pre>
 */
public enum WaitReason {
  /** It may start. */
  NONE(ReadAhead.NOTHING, null),

  // ---------------------------------------------------------------- the order of requests

  /** It must not overlap earlier requests of its connection. Their replies end the wait. */
  ORDER(ReadAhead.NOTHING, null),

  /** A client has left with an unfinished write to one of its keys. That write ends the wait. */
  DEPARTED_CLIENT(ReadAhead.SOME, Guard.OVERLOAD),

  // ---------------------------------------------------------------- the replica's capacity

  /** The event loop serves others. The connection's next time slice ends the wait. */
  SLICE(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /**
   * It would exceed {@code clients.max-in-flight}, or 1,024 possible keys. Replies end the wait.
   */
  IN_FLIGHT(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /** The connection's requests in flight are expected to take long. Their replies end the wait. */
  LONG_COMMANDS(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /**
   * The account {@code commands} is full, or a large argument does not fit into {@code requests}.
   * Free memory ends the wait.
   */
  COMMAND_MEMORY(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /** A large answer is expected. Free memory in {@code answers} or a timeout ends the wait. */
  ANSWER_MEMORY(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /** The log has enough bytes or work in flight. A grant of the write budget ends the wait. */
  THROUGHPUT(ReadAhead.SOME, Guard.OVERLOAD),

  // ---------------------------------------------------------------- holds

  /**
   * A step that ends soon comes first: a read that confirms the user's rights ({@code RightsHold}),
   * the hand-over of a subscriber's earlier messages ({@code FanOut}), or the repeat of a failed
   * catch-up once a leader is known ({@code StartupHold}).
   */
  SHORT_HOLD(ReadAhead.NOTHING, null),

  /** The replica has just started. Its catch-up with a leader, or the failure of that, ends it. */
  STARTUP(ReadAhead.ALL, Guard.OUTAGE),

  /** The process was paused. The wait ends when the replica knows whether the client has left. */
  WAKEUP(ReadAhead.ALL, null),

  /** The client has left while the process was paused. Its write never starts. */
  LEFT_IN_PAUSE(ReadAhead.ALL, Guard.PAUSE),

  /** {@code CLIENT PAUSE} holds it, until the pause is over or {@code CLIENT UNPAUSE} ends it. */
  CLIENT_PAUSE(ReadAhead.ALL, Guard.BLOCKED),

  /** The replica may be cut off. The wait ends when it knows whether it is. */
  CUT_OFF(ReadAhead.ALL, Guard.CUT_OFF);

  /** Beyond this much input, a queued client gets backpressure, and its end is seen later. */
  private static final int SOME_BYTES = 128 << 10;

  /** The end of a connection comes behind its input, so only reading can find it. */
  private enum ReadAhead {
    NOTHING,
    UNDER_OVERLOAD,
    SOME,
    ALL
  }

  private final ReadAhead readAhead;
  private final @Nullable Guard guard;

  WaitReason(ReadAhead readAhead, @Nullable Guard guard) {
    this.readAhead = readAhead;
    this.guard = guard;
  }

  /** The replica goes on reading while the connection has fewer unparsed bytes than this. */
  public long readAheadBytes(boolean isOverloaded) {
    return switch (readAhead) {
      case NOTHING -> 0;
      case UNDER_OVERLOAD -> isOverloaded ? SOME_BYTES : 0;
      case SOME -> SOME_BYTES;
      case ALL -> Long.MAX_VALUE;
    };
  }

  /** Whether a lasting overload drops the request once its client has left. */
  public boolean isShed() {
    return guard == Guard.OVERLOAD;
  }

  /** The guard that drops the request as soon as its client has left. */
  public Optional<Guard> droppedBy() {
    return isShed() ? Optional.empty() : Optional.ofNullable(guard);
  }

  /** The value of {@code waits-for} in {@code CLIENT LIST}. */
  public Optional<String> label() {
    if (this == NONE || this == SLICE) {
      return Optional.empty();
    }
    boolean isHold = compareTo(SHORT_HOLD) >= 0;
    return Optional.of(isHold ? "hold" : name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }
}
