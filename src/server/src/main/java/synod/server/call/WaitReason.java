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
 * <p>Before it is parsed, a request can wait for the TLS handshake, and for the memory of a large
 * argument. A request that has started waits only for the log or a quorum, for a key to get data,
 * for the check of a password, or because a script has exceeded its budget. {@code
 * server.net.Admission} lists the limits of a write.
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

  /** The connection has reached {@code clients.max-in-flight}. Its replies end the wait. */
  IN_FLIGHT(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /** The connection's requests in flight are expected to take long. Their replies end the wait. */
  LONG_COMMANDS(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /** The account {@code commands} or {@code requests} is full. Free memory ends the wait. */
  COMMAND_MEMORY(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /** A large answer is expected. Free memory in {@code answers} or a timeout ends the wait. */
  ANSWER_MEMORY(ReadAhead.UNDER_OVERLOAD, Guard.OVERLOAD),

  /** The log has enough bytes or work in flight. A grant of the write budget ends the wait. */
  THROUGHPUT(ReadAhead.SOME, Guard.OVERLOAD),

  // ---------------------------------------------------------------- holds

  /**
   * A step that ends soon comes first: a read that confirms the user's rights, the hand-over of a
   * subscriber's earlier messages, or the repeat of a failed catch-up once a leader is known.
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
