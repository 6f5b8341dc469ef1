package synod.client.core;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import synod.client.core.Replies.Failure;

/**
 * Numbers the commands, so that each takes effect once (rule 17). The first command opens the
 * session. An idle one may end in the store; the next command then opens another.
 */
final class Session {
  /** A repeat needs its answer. By default a session keeps 64 KiB of them, the newest. */
  private static final long MAX_ANSWER_BYTES = 56 << 10;

  /** The store counts so much for an answer, beside its content. */
  private static final long ANSWER_OVERHEAD = 136;

  /** A session ends after an hour without a write. Commands should not be the first to notice. */
  private static final long CONFIRMATION_TIME = 300 * Timers.SECOND;

  private final Consumer<Failure> onDenied;
  private final Timers.Timer askAgain;

  /** The numbers without an outcome, each with the value of {@link #answerBytes} before it. */
  private final NavigableMap<Long, Long> unacknowledged = new TreeMap<>();

  private Link link;
  private long answerBytes;
  private State state = State.UNCONFIRMED;
  private long id;

  /** Counts the sessions of this client. A store that has lost its data gives an id again. */
  private long generation = 1;

  private long lastNumber;

  /** Rises with each question, and whenever its answer ceases to matter. */
  private long questions;

  private enum State {
    /** The present replica may lack a quorum. A command sent to it could only end as unknown. */
    UNCONFIRMED,
    /** The request to open or resume the session is in flight, or waits for its retry. */
    ASKING,
    CONFIRMED
  }

  /** {@code onDenied} is called if the user may not have a session. */
  Session(Link link, Timers timers, Consumer<Failure> onDenied) {
    this.link = link;
    this.onDenied = onDenied;
    this.askAgain = timers.timer(this::unconfirm);
  }

  /** Whether commands can be sent now. If not, it asks the replica for the session. */
  boolean confirm() {
    if (state == State.UNCONFIRMED) {
      state = State.ASKING;
      long asked = ++questions;
      link.send(
          id == 0
              ? Request.words("SYNOD", "SESSION", "OPEN")
              : Request.words("SYNOD", "SESSION", "RESUME", id),
          reply -> answered(asked, reply));
    }
    return state == State.CONFIRMED;
  }

  private void answered(long asked, Object reply) {
    if (asked != questions) {
      return;
    }
    if (!(reply instanceof Failure failure)) {
      id = id == 0 ? (Long) reply : id;
      state = State.CONFIRMED;
      askAgain.start(CONFIRMATION_TIME);
    } else if (failure.is("EXPIRED")) {
      forget();
    } else if (failure.deniesAccess() || failure.is("NOPERM")) {
      unconfirm();
      onDenied.accept(failure);
    } else if (failure.asksForRetry()) {
      link.drop(Connection.Fault.SILENT, "no session: " + failure.text());
    } else {
      link.note("no session: " + failure.text());
      askAgain.start(Timers.SECOND / 4);
    }
  }

  /** Each command names its session, so a link can carry those of two sessions. */
  void moveTo(Link next) {
    link = next;
  }

  void unconfirm() {
    questions++;
    askAgain.stop();
    state = State.UNCONFIRMED;
  }

  /** The store no longer has the session. */
  void forget() {
    generation++;
    id = 0;
    lastNumber = 0;
    unacknowledged.clear();
    unconfirm();
  }

  /** Whether the command has its number in the present session. */
  boolean has(Request command) {
    return command.session == generation;
  }

  /** Whether the store will keep the answer to this command beside those of earlier ones. */
  boolean fits(Request command) {
    return has(command)
        || unacknowledged.isEmpty()
        || answerBytes - unacknowledged.firstEntry().getValue() + command.replyBytes
            <= MAX_ANSWER_BYTES;
  }

  /**
   * The words that carry a command. It keeps its number in each copy.
   *
   * @param isOrdered the store must not run it before the commands with lower numbers
   */
  List<byte[]> numbered(Request command, boolean isOrdered) {
    if (!has(command)) {
      command.session = generation;
      command.number = ++lastNumber;
      unacknowledged.put(command.number, answerBytes);
      answerBytes += ANSWER_OVERHEAD + command.replyBytes;
    }
    List<byte[]> words =
        Request.words("SYNOD", "DO", id, command.number, "ACKED", unacknowledged.firstKey());
    Long earlier = unacknowledged.lowerKey(command.number);
    if (isOrdered && earlier != null) {
      words.addAll(Request.words("AFTER", earlier));
    }
    words.addAll(command.words);
    return words;
  }

  /** The request will not be sent again. */
  void acknowledge(Request request) {
    if (has(request)) {
      unacknowledged.remove(request.number);
    }
  }

  /** Frees the session in the store, if a replica is connected. */
  void close(Runnable then) {
    if (id != 0 && link.isReady()) {
      link.send(Request.words("SYNOD", "SESSION", "CLOSE", id), reply -> then.run());
    } else {
      then.run();
    }
  }
}
