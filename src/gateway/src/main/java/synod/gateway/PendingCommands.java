package synod.gateway;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.InterimState;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.log.SessionId;
import synod.store.sessions.SequenceMap;

/**
 * The commands of one gateway that have no outcome yet, in the order of their arrival.
 *
 * <ol>
 *   <li>The first command of a session is empty and only opens it. The others wait for its answer.
 *       If the log already contains a later session of this replica, none of them was sent yet, and
 *       all continue in a still later session ({@link #changeSession}). This happens when a replica
 *       starts with an empty directory.
 *   <li>A command gets its number when it is first sent. Numbers have no gap, and a command without
 *       a number was never sent.
 *   <li>Commands are sent in order. After {@link #sendAllAgain} all are sent again from the first.
 *   <li>A client gets one outcome. If it is unknown, a {@link SessionRequest.GiveUp} takes the
 *       place of the command, until the log has settled and saved the outcome. It keeps the {@link
 *       PiggybackedReads}, since the command may still take effect.
 * </ol>
 */
final class PendingCommands implements InterimState.Observer {
  /** A command without an effect. */
  static final Command EMPTY = Command.Call.of("ping");

  /** The size of a {@link SessionRequest.GiveUp}, with the objects that belong to it. */
  private static final int GIVE_UP_BYTES = 256;

  /** Above this many bytes of saved answers, the gateway uses an extra slot to free them. */
  private static final int LARGE_ANSWERS = 256 << 10;

  /**
   * With one more command, five gateways stay within the default of {@code proposer.max-waiting}.
   */
  private static final int MAX_IN_FLIGHT = 4 << 20;

  private static final long NEVER = Long.MAX_VALUE;

  /** The number of the command that opens the session. */
  private static final long OPENING = 1;

  private static final String NO_ANSWER = "no answer in time; the command may still take effect";
  private static final String SUPERSEDED =
      "an earlier process of this replica ended the session; the command may have taken effect";
  private static final String STOPPING =
      "this replica is stopping; the command may still take effect";

  private final Deque<Pending> unsent = new ArrayDeque<>();
  private final SequenceMap<Pending> sent = new SequenceMap<>();
  private final Command giveUp;
  private final Pending opening;
  private long session;
  private long nextNumber = OPENING;
  private long sendAgainFrom = OPENING;
  private long givenUpBelow = OPENING;
  private long bytes;
  private long largeBytes;
  private long unsentBytes;

  /** The number of the large command that was sent last. */
  private long lastLarge;

  /** The total size of the answers that no later command has acknowledged yet. */
  private long unacknowledged;

  PendingCommands(long session, SessionRequest.Limits limits) {
    this.session = session;
    this.giveUp = new SessionRequest.GiveUp(limits);
    this.opening = new Pending(EMPTY, CommandCodec.size(EMPTY), NEVER - 1, outcome -> {});
  }

  private record Pending(
      Command command,
      int size,
      long deadline,
      Consumer<Outcome> then,
      PiggybackedReads piggybacked) {
    Pending(Command command, int size, long deadline, Consumer<Outcome> then) {
      this(command, size, deadline, then, PiggybackedReads.NONE);
    }

    boolean isGiveUp() {
      return deadline == NEVER;
    }
  }

  /** Returns the session in which the commands are numbered. */
  long session() {
    return session;
  }

  boolean isEmpty() {
    return sent.isEmpty() && unsent.isEmpty();
  }

  /** Whether a command has been sent, and has no answer yet. */
  boolean hasSent() {
    return !sent.isEmpty();
  }

  long bytes() {
    return bytes;
  }

  /** The part of {@link #bytes} that {@linkplain Batch#isLarge large} commands take. */
  long largeBytes() {
    return largeBytes;
  }

  void add(Command command, long deadline, Consumer<Outcome> then) {
    add(command, CommandCodec.size(command), deadline, then, PiggybackedReads.NONE);
  }

  /** Queues a command. {@code size} must be its {@link CommandCodec#size(Command)}. */
  void add(
      Command command, int size, long deadline, Consumer<Outcome> then, PiggybackedReads reads) {
    unsent.add(new Pending(command, size, deadline, reads.before(then), reads));
    bytes += size;
    unsentBytes += size;
    largeBytes += Batch.isLarge(size) ? size : 0;
  }

  /**
   * Queues a command ahead of all unsent commands. It takes the deadline of the first of them, if
   * there is one, so that the queue stays sorted by deadline.
   */
  void addFirst(Command command, long deadline, Consumer<Outcome> then) {
    int size = CommandCodec.size(command);
    long first = unsent.isEmpty() ? deadline : unsent.getFirst().deadline();
    unsent.addFirst(new Pending(command, size, first, then));
    bytes += size;
    unsentBytes += size;
  }

  /** Whether the state may hold large answers that no command has acknowledged yet. */
  boolean hasLargeAnswers() {
    return unacknowledged > LARGE_ANSWERS;
  }

  // ---------------------------------------------------------------- sending

  /** Whether a command has to be sent, for the first time or again. */
  boolean hasUnsent() {
    return !unsent.isEmpty() || hasRepeats();
  }

  /** Whether there is such a command, and it need not wait for the answers to earlier ones. */
  boolean maySend() {
    boolean isOpening = sent.contains(OPENING);
    return ((!unsent.isEmpty() && !isOpening) || hasRepeats()) && !isHeld();
  }

  /**
   * Returns whether sending is paused because a large command is in flight, or {@link
   * #MAX_IN_FLIGHT} bytes of others. Otherwise one gateway could fill the leader's queue, and the
   * leader would refuse the commands of other gateways.
   */
  private boolean isHeld() {
    return (sendAgainFrom > lastLarge
            && sent.contains(lastLarge)
            && Batch.isLarge(sent.get(lastLarge).size()))
        || (bytes - unsentBytes > MAX_IN_FLIGHT && !hasRepeats());
  }

  private boolean hasRepeats() {
    return sendAgainFrom < nextNumber && sent.next(sendAgainFrom) < sent.end();
  }

  /** Marks all unanswered commands for retransmission. Returns false if there are none. */
  boolean sendAllAgain() {
    if (sent.isEmpty()) {
      return false;
    }
    sendAgainFrom = sent.first();
    return true;
  }

  /** The number of the command that was sent last, for the first time or again. */
  long lastSent() {
    return sendAgainFrom - 1;
  }

  /** Returns the lowest command number that has no answer yet. */
  long answeredBelow() {
    return sent.isEmpty() ? nextNumber : sent.first();
  }

  /**
   * Encodes the next commands to send: at least one, and as many as fit in the limit. Call it only
   * if {@link #maySend} is true.
   */
  Bytes takeUnsent(int maxBytes) {
    List<CommandCodec.Measured> taken = new ArrayList<>();
    int total = 0;
    do {
      Pending next = next();
      if (total > 0 && total + next.size() > maxBytes) {
        break;
      }
      CommandCodec.Measured command = take(next);
      taken.add(command);
      total += command.size();
    } while (maySend());
    return CommandCodec.encode(taken, total);
  }

  /**
   * Returns whether the next command to send times out after {@code time}. It is false for the
   * command that opens the session and for a {@link SessionRequest.GiveUp}, which replaces a
   * command that was given up. Neither has a timeout.
   */
  boolean nextEndsAfter(long time) {
    return next().deadline() > time && next().deadline() < opening.deadline();
  }

  private Pending next() {
    if (hasRepeats()) {
      return sent.get(sent.next(sendAgainFrom));
    }
    return nextNumber == OPENING ? opening : unsent.getFirst();
  }

  private Pending removeUnsent() {
    Pending first = unsent.removeFirst();
    unsentBytes -= first.size();
    return first;
  }

  private CommandCodec.Measured take(Pending command) {
    boolean isRepeat = hasRepeats();
    long number = isRepeat ? sent.next(sendAgainFrom) : nextNumber++;
    if (!isRepeat) {
      unacknowledged = sent.isEmpty() ? 0 : unacknowledged;
      sent.put(number, command);
      if (number == OPENING) {
        bytes += command.size();
      } else {
        removeUnsent();
      }
    }
    sendAgainFrom = number + 1;
    lastLarge = Batch.isLarge(command.size()) ? number : lastLarge;
    CommandId id = new CommandId(session, number, sent.first());
    int fields = command.isGiveUp() ? CommandCodec.size(command.command()) : command.size();
    return new CommandCodec.Measured(id, command.command(), fields);
  }

  // ---------------------------------------------------------------- answers

  @Override
  public void before(CommandId command, InterimState state) {
    if (command.session() == session && sent.contains(command.number())) {
      sent.get(command.number()).piggybacked().answer(state);
    }
  }

  @Override
  public void beforeSnapshot() {
    for (long number = sent.next(OPENING); number < sent.end(); number = sent.next(number + 1)) {
      sent.get(number).piggybacked().skip();
    }
  }

  /**
   * Handles the result of an applied command. Returns whether a command was waiting for this
   * answer.
   */
  boolean answer(CommandResult result) {
    long number = result.number();
    Answer answer = AnswerCodec.decode(result.answer());
    if (answer instanceof SessionAnswer.Superseded later) {
      changeSession(later.incarnation());
      return true;
    }
    boolean expected =
        sent.contains(number) && sent.get(number).isGiveUp() == isOutcomeSaved(answer);
    if (expected) {
      unacknowledged += result.answer().size();
      conclude(sent.remove(number), outcome(answer, result));
    }
    return expected;
  }

  /**
   * Continues in a session above the given incarnation, because the log has ended this one or never
   * opened it. If it was open, a late command of an earlier process ended it, and the outcome of
   * all commands in flight is unknown.
   */
  private void changeSession(long incarnation) {
    while (!sent.isEmpty()) {
      long number = sent.first();
      conclude(sent.remove(number), new Outcome.Unknown(session, number, SUPERSEDED));
    }
    session = SessionId.of(session).above(incarnation).value();
    nextNumber = OPENING;
    sendAgainFrom = OPENING;
    givenUpBelow = OPENING;
  }

  private static boolean isOutcomeSaved(Answer answer) {
    return answer instanceof SessionAnswer.OutcomeSaved;
  }

  private static Outcome outcome(Answer answer, CommandResult result) {
    return answer instanceof SessionAnswer.Refusal refusal
            && refusal.reason() == SessionAnswer.Reason.GIVEN_UP
        ? NotDone.of(Cause.RULED_OUT)
        : new Outcome.Done(answer, result.cost(), result.clearings(), result.emitted());
  }

  private void conclude(Pending command, Outcome outcome) {
    bytes -= command.size();
    largeBytes -= Batch.isLarge(command.size()) ? command.size() : 0;
    command.then().accept(outcome);
  }

  // ---------------------------------------------------------------- timeouts

  /** Ends all commands past their deadline. The outcome of a command that was sent is unknown. */
  void giveUp(long now, boolean isLeaderKnown) {
    giveUpSent(now, NO_ANSWER);
    while (!unsent.isEmpty() && unsent.getFirst().deadline() <= now) {
      conclude(removeUnsent(), NotDone.of(isLeaderKnown ? Cause.BEHIND : Cause.NO_LEADER));
    }
  }

  boolean hasAnyOfAConnection() {
    for (long number = sent.next(OPENING); number < sent.end(); number = sent.next(number + 1)) {
      if (sent.get(number).piggybacked().hasConnection()) {
        return true;
      }
    }
    return unsent.stream().anyMatch(command -> command.piggybacked().hasConnection());
  }

  /**
   * Ends the commands of clients that have left, as their timeouts would. Returns whether any of
   * them had been sent.
   */
  boolean giveUpIf(Predicate<PiggybackedReads> hasLeft) {
    Predicate<Pending> ends = command -> !command.isGiveUp() && hasLeft.test(command.piggybacked());
    boolean wasAnySent = false;
    for (long number = sent.next(OPENING); number < sent.end(); number = sent.next(number + 1)) {
      if (ends.test(sent.get(number))) {
        wasAnySent = true;
        giveUp(number, sent.get(number), NO_ANSWER);
      }
    }
    List<Pending> abandoned = unsent.stream().filter(ends).toList();
    unsent.removeIf(ends);
    for (Pending command : abandoned) {
      unsentBytes -= command.size();
      conclude(command, NotDone.of(Cause.BEHIND));
    }
    return wasAnySent;
  }

  /** Ends all commands, because no further answer will arrive. */
  void stop() {
    giveUpSent(NEVER, STOPPING);
    while (!unsent.isEmpty()) {
      conclude(removeUnsent(), Gateway.STOPPED);
    }
  }

  private void giveUpSent(long now, String reason) {
    long number = sent.next(givenUpBelow);
    while (number < sent.end()
        && (sent.get(number).deadline() <= now || sent.get(number).isGiveUp())) {
      givenUpBelow = number + 1;
      giveUp(number, sent.get(number), reason);
      number = sent.next(givenUpBelow);
    }
  }

  private void giveUp(long number, Pending command, String reason) {
    if (command.isGiveUp()) {
      return;
    }
    sent.put(
        number, new Pending(giveUp, GIVE_UP_BYTES, NEVER, outcome -> {}, command.piggybacked()));
    bytes += GIVE_UP_BYTES;
    conclude(command, new Outcome.Unknown(session, number, reason));
  }
}
