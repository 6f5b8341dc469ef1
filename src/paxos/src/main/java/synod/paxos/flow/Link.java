package synod.paxos.flow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import synod.paxos.Message;

/**
 * The sending end of one connection to a peer. The connection delivers bytes in order, or breaks.
 *
 * <pre>{@code
 * sender                                     receiver
 *    |-- greeting ------------------------------>|
 *    |<------------------------------- echo 0 ---|   it admits the sender
 *    |-- piece, piece, mark 32768 -------------->|
 *    |-- a small message, between two pieces --->|
 *    |<--------------------------- echo 32768 ---|   the budget admits further pieces
 * }</pre>
 *
 * <ol>
 *   <li>Payloads, and the messages that speak of earlier payloads, stay in their order. They wait
 *       here until the {@link Budget} admits them. A large one leaves in pieces.
 *   <li>All other messages leave at once. They wait for one budget of bytes at most.
 *   <li>A page of a promise or a piece of a snapshot is dropped while its copy is in flight. Their
 *       receivers repeat their requests by a timer.
 * </ol>
 */
public final class Link {
  /** About the initial window of TCP (RFC 6928). */
  static final int MIN_BUDGET = 16 << 10;

  static final int MAX_BUDGET = 8 << 20;

  /** A piece, and the distance between two marks, is this part of the budget. */
  private static final int PIECES_PER_BUDGET = 4;

  private static final int MAX_PIECE = 256 << 10;

  /** The link is full if so many budgets wait, besides {@link #MIN_BACKLOG}. */
  private static final int BUDGETS_OF_BACKLOG = 4;

  private static final int MIN_BACKLOG = 256 << 10;

  /** Without an echo for this long, the bytes do not count as moving. */
  static final long STALL_MS = 1_000;

  /** The earliest retransmission of Linux. */
  private static final long LATE_ECHO_MS = 200;

  private final LongConsumer marks;
  private final long maxQueue;
  private final Budget budget = new Budget(MIN_BUDGET, MAX_BUDGET);
  private final Deque<Frame> queue = new ArrayDeque<>();

  /** The names of the answers that have not arrived yet, with the positions of their ends. */
  private final Map<Object, Long> answers = new LinkedHashMap<>();

  /** Whether the receiver has answered the greeting. Until then, ordered messages wait. */
  private boolean isOpen;

  // Positions in the bytes of the ordered messages: marked <= written <= queued.
  private long queued;
  private long written;
  private long marked;

  /** The bytes of the first frame in the queue that have been written. */
  private int offset;

  private long movedAt;

  /** An encoded message. The link writes all of its bytes, in order, or drops it. */
  public interface Frame {
    Message message();

    int size();

    /** Writes a part of the frame to the connection: as a piece, unless it is the whole frame. */
    void write(int offset, int length);

    void drop();
  }

  /**
   * Creates the link of a connection that has just sent its greeting.
   *
   * @param marks writes a mark with this position to the connection. The receiver echoes it
   * @param maxQueue while so many bytes wait, further ordered messages are dropped
   */
  public Link(LongConsumer marks, long maxQueue) {
    this.marks = marks;
    this.maxQueue = maxQueue;
  }

  public void send(Frame frame, long now) {
    Message message = frame.message();
    if (!keepsOrder(message)) {
      frame.write(0, frame.size());
    } else if (queued - written >= maxQueue || !isFirstCopy(message, queued + frame.size())) {
      frame.drop();
    } else {
      queue.add(frame);
      queued += frame.size();
      writeQueued(now);
    }
  }

  /** A follower would take a {@code Chosen} that has overtaken its batch for the sign of a gap. */
  private static boolean keepsOrder(Message message) {
    return message instanceof Message.Accept
        || message instanceof Message.Submit
        || message instanceof Message.Chosen
        || message instanceof Message.Learned
        || message instanceof Message.Promise
        || message instanceof Message.SnapshotPiece
        || message instanceof Message.Question;
  }

  private boolean isFirstCopy(Message message, long end) {
    if (message instanceof Message.Promise page && !page.accepted().isEmpty()) {
      return answers.putIfAbsent(List.of(page.ballot(), page.from()), end) == null;
    }
    return !(message instanceof Message.SnapshotPiece piece)
        || answers.putIfAbsent(List.of(piece.snapshot(), piece.offset()), end) == null;
  }

  private void writeQueued(long now) {
    while (isOpen && !queue.isEmpty()) {
      if (!budget.admits(now)) {
        mark();
        return;
      }
      writePiece(now);
    }
  }

  private void writePiece(long now) {
    Frame frame = queue.element();
    int piece = (int) Math.min(MAX_PIECE, budget.bytes() / PIECES_PER_BUDGET);
    int length = Math.min(piece, frame.size() - offset);
    int from = offset;
    offset += length;
    if (offset == frame.size()) {
      queue.remove();
      offset = 0;
    }
    movedAt = budget.inFlight() == 0 ? now : movedAt;
    written += length;
    budget.sent(written, length, now);
    frame.write(from, length);
    if (written - marked >= piece) {
      mark();
    }
  }

  /** Asks the receiver to echo the position of all bytes so far. The host calls it at each tick. */
  public void mark() {
    if (marked < written) {
      marked = written;
      marks.accept(marked);
    }
  }

  /** Handles an echo: all bytes up to this position have arrived. */
  public void echoed(long position, long now) {
    isOpen = true;
    if (budget.delivered(position, now) > 0) {
      movedAt = now;
      answers.values().removeIf(end -> end <= position);
    }
    writeQueued(now);
  }

  /** The bytes of the ordered messages that the receiver has confirmed. */
  public long deliveredBytes() {
    return written - budget.inFlight();
  }

  /** The bytes that wait here until the budget admits them. */
  public long queuedBytes() {
    return queued - written;
  }

  /**
   * Returns whether the link falls behind: besides {@code allowance} bytes, more waits for it than
   * it delivers in a few round trips.
   */
  public boolean isFull(long allowance) {
    long backlog = Math.min(MAX_BUDGET, MIN_BACKLOG + BUDGETS_OF_BACKLOG * budget.bytes());
    return queued - written > allowance + backlog;
  }

  /** Returns whether a payload of some size is on its way, and its bytes are moving. */
  public boolean isSending(long now) {
    return isOpen && queued - written + budget.inFlight() >= MIN_BUDGET && now - movedAt < STALL_MS;
  }

  /** Returns whether ordered messages wait for an echo, and none has come for a while. */
  public boolean isStalled(long now) {
    return queued > deliveredBytes() && (!isOpen || now - movedAt >= LATE_ECHO_MS);
  }

  /** Drops the messages that wait, because the connection has ended. */
  public void close() {
    while (!queue.isEmpty()) {
      queue.remove().drop();
    }
  }
}
