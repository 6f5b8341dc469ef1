package synod.store.sessions;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.legacy.OldAnswer;
import synod.store.legacy.OldCommand;
import synod.store.legacy.OldEncoding;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Caller;
import synod.store.log.Caller.Scope;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Fingerprint;
import synod.store.tables.Footprint;

/**
 * The answer that a session has saved for one of its numbers. Only repeats of the command get it,
 * and no other command under the same number.
 *
 * @param fingerprint a hash of the command; 0 if the answer is for any command
 * @param answer the encoded answer, or a refusal in its place
 */
public record SavedAnswer(Kind kind, long fingerprint, Bytes answer) {
  private static final long ANY_COMMAND = 0;

  /** Larger answers are not saved. */
  static final int MAX_ANSWER_BYTES = 16 * 1024;

  /** The memory that a number takes beside its answer, in bytes. */
  static final int OVERHEAD = 128;

  private static final List<Reason> OUTCOMES = List.of(Reason.SEALED, Reason.ANSWER_NOT_SAVED);

  private static final Answer GIVEN_UP = new SessionAnswer.Refusal(Reason.GIVEN_UP);

  /** How the answer came about. */
  enum Kind {
    /** At the first level of the log. The fingerprint includes the limits of the command. */
    OF_FIRST_LEVEL(0),
    /** The command was applied. The answer may belong to any user. */
    APPLIED(200),
    /** A replica refused the command: {@link SessionRequest.Refuse}. */
    REFUSED(201),
    /** The command was applied for the owner of the session. */
    OWNED(202);

    /** The byte before the answer. No answer begins with 200 or more; 0 stands for no byte. */
    private final int code;

    Kind(int code) {
      this.code = code;
    }
  }

  /**
   * A copy of a numbered command, as a slot contains it. Its fingerprint leaves out the {@link
   * Command.CallLimits}: they are those of the replica that was asked and of the user's rights at
   * that time, so a repeat may have others.
   *
   * @param fingerprint 0 if the replica that refused the command could not read it
   * @param limited the command, if an earlier copy may have been hashed with its limits
   */
  record Copy(Kind kind, long fingerprint, Optional<Command> limited, Caller caller) {
    /** {@code owner}: of the session, which is nobody if this command may adopt it. */
    static Copy of(SessionRequest.Execute request, long owner, Rules rules) {
      Command command = request.numbered().command();
      Caller caller = request.caller();
      if (!rules.repeatsIgnoreLimits()) {
        return new Copy(
            Kind.OF_FIRST_LEVEL, Fingerprint.of(command, rules), Optional.empty(), caller);
      }
      boolean isOwned = caller.isKnown() && (owner == Caller.NOBODY || owner == caller.user());
      boolean isHashed = request.fingerprint() != 0;
      return new Copy(
          isOwned ? Kind.OWNED : Kind.APPLIED,
          isHashed ? request.fingerprint() : Fingerprint.of(command, rules),
          isHashed || Fingerprint.hasLimits(command) ? Optional.of(command) : Optional.empty(),
          caller);
    }

    static Copy of(SessionRequest.Refuse refusal) {
      return new Copy(Kind.REFUSED, refusal.fingerprint(), Optional.empty(), refusal.caller());
    }

    /** For a search outside a slot, which may try the older forms of a transaction at any level. */
    static Copy toFind(SessionRequest.Execute request) {
      Copy copy = of(request, Caller.NOBODY, Rules.NEWEST);
      return new Copy(
          copy.kind, copy.fingerprint, Optional.of(request.numbered().command()), copy.caller);
    }

    private boolean repeats(SavedAnswer first) {
      if (first.fingerprint == fingerprint || first.kind == Kind.OWNED || limited.isEmpty()) {
        return first.fingerprint == fingerprint;
      }
      LongStream older =
          limited.get() instanceof Command.Transaction transaction
              ? Fingerprint.ofOlderCopies(transaction)
              : olderForms(limited.get(), first.kind).mapToLong(Fingerprint::ofAll);
      return older.anyMatch(hash -> hash == first.fingerprint);
    }

    /** The command as it may have been hashed when the answer was saved. */
    private static Stream<Command> olderForms(Command command, Kind kind) {
      Stream<OldCommand> old =
          command instanceof Command.Call call ? oldEncoding(call).stream() : Stream.empty();
      return kind == Kind.OF_FIRST_LEVEL
          ? Stream.concat(Stream.of(command), old.map(Command.OldCall::new))
          : Stream.concat(
              old.map(OldCommand::withoutLimits).map(Command.OldCall::new),
              Fingerprint.withoutLimits(command).stream());
    }

    private static Optional<OldCommand> oldEncoding(Command.Call call) {
      return OldEncoding.of(call.arguments(), call.limits().maxValueBytes());
    }

    /** Whether this may be a repeat although the fingerprints differ. */
    private boolean mayRepeat(SavedAnswer first) {
      boolean mayHaveLimits = limited.filter(Copy::hadLimits).isPresent() || kind == Kind.REFUSED;
      boolean mayBeTransaction =
          limited.filter(Command.Transaction.class::isInstance).isPresent()
              || (kind == Kind.REFUSED && caller.isKnown());
      return fingerprint == ANY_COMMAND
          || (first.kind == Kind.OF_FIRST_LEVEL && mayHaveLimits)
          || (first.kind == Kind.APPLIED && mayBeTransaction);
    }

    private static boolean hadLimits(Command command) {
      return !(command instanceof Command.Call call)
          || oldEncoding(call).map(OldCommand::hasLimits).orElse(true);
    }

    /**
     * The answer for this copy. {@code SET} with options once answered 1 for OK and 0 for nil; the
     * server knew the command.
     */
    private Bytes told(Bytes answer) {
      boolean isOldNumber = answer.size() > 0 && answer.array()[0] == OldAnswer.OF_AMOUNT;
      boolean isSet =
          limited.isPresent()
              && limited.get() instanceof Command.Call call
              && List.of("set", "setex", "psetex").contains(new Arguments(call.arguments()).name());
      if (!isOldNumber || !isSet) {
        return answer;
      }
      boolean wasSet = !AnswerCodec.decode(answer).equals(new Answer.Replied(new Reply.Int(0)));
      return AnswerCodec.encode(new Answer.Replied(wasSet ? Reply.OK : Reply.NIL));
    }
  }

  static SavedAnswer of(Copy first, Bytes answer, long maxBytes) {
    return of(first.kind(), first.fingerprint(), answer, maxBytes);
  }

  private static SavedAnswer of(Kind kind, long fingerprint, Bytes answer, long maxBytes) {
    boolean tooLarge = answer.size() > maxBytes;
    return new SavedAnswer(kind, fingerprint, tooLarge ? refusal(Reason.ANSWER_NOT_SAVED) : answer);
  }

  static SavedAnswer forAnyCommand(Bytes answer) {
    return of(Kind.OF_FIRST_LEVEL, ANY_COMMAND, answer, MAX_ANSWER_BYTES);
  }

  /** Rules out a command that has not been applied. */
  public static SavedAnswer sealed() {
    return forAnyCommand(refusal(Reason.SEALED));
  }

  // ---------------------------------------------------------------- records

  static SavedAnswer decode(Bytes record) {
    ByteReader from = ByteReader.of(record);
    long fingerprint = from.readLong();
    Bytes rest = from.readRest();
    for (Kind kind : List.of(Kind.OWNED, Kind.APPLIED, Kind.REFUSED)) {
      if ((rest.array()[0] & 0xff) == kind.code) {
        ByteReader answer = ByteReader.of(rest);
        answer.readByte();
        return new SavedAnswer(kind, fingerprint, answer.readRest());
      }
    }
    return new SavedAnswer(Kind.OF_FIRST_LEVEL, fingerprint, rest);
  }

  /**
   * The record in {@link synod.store.tables.Table#ANSWERS}: fingerprint (8 bytes), kind (1 byte,
   * except at the first level), answer.
   */
  public Bytes encode() {
    boolean hasKind = kind != Kind.OF_FIRST_LEVEL;
    ByteWriter to = new ByteWriter(Long.BYTES + (hasKind ? 1 : 0) + answer.size());
    to.putLong(fingerprint);
    return (hasKind ? to.putByte(kind.code) : to).raw(answer).done();
  }

  /** The counted memory of its record and of this copy, in bytes. */
  long footprint() {
    long record = Footprint.of(2 * Long.BYTES, Long.BYTES + 1 + answer.size());
    return 2 * record + Footprint.ANSWER_OBJECTS;
  }

  int bytes() {
    return OVERHEAD + answer.size();
  }

  // ---------------------------------------------------------------- answers

  /**
   * The answer to a further copy. If nothing proves it to be a repeat, a copy without a caller gets
   * {@link SessionAnswer.Applied}, which the replica must not pass on to the client.
   */
  Bytes answerTo(Copy copy) {
    if (fingerprint == ANY_COMMAND || copy.repeats(this)) {
      boolean mayLackRights = copy.kind() == Kind.REFUSED && copy.caller().scope() == Scope.OWN;
      return mayLackRights && isUnowned() ? refusal(Reason.WITHHELD) : copy.told(answer);
    }
    if (!copy.mayRepeat(this)) {
      return refusal(Reason.OTHER_COMMAND);
    }
    return copy.caller().isKnown() && kind != Kind.REFUSED ? refusal(Reason.UNPROVEN) : outcome();
  }

  private boolean isUnowned() {
    return fingerprint != ANY_COMMAND && (kind == Kind.APPLIED || kind == Kind.OF_FIRST_LEVEL);
  }

  static Bytes refusal(Reason reason) {
    return AnswerCodec.encode(new SessionAnswer.Refusal(reason));
  }

  /** The answer to {@link SessionRequest.GetOutcome}, for a caller that may use the session. */
  Bytes outcomeFor(Caller caller) {
    return kind == Kind.OWNED ? outcome() : OwnedAnswer.visiblePart(outcome(), caller);
  }

  private Bytes outcome() {
    return kind == Kind.REFUSED ? refusal(Reason.SEALED) : outcome(answer);
  }

  /**
   * Returns the answer to {@link SessionRequest.GetOutcome} for a command that got the given
   * answer. The result is never {@link Reason#GIVEN_UP}: the gateway that sent the question would
   * take that for the end of the question itself.
   */
  static Bytes outcome(Bytes answer) {
    Answer decoded = AnswerCodec.decode(answer);
    if (decoded.equals(GIVEN_UP) || decoded instanceof Answer.Postponed) {
      return refusal(Reason.SEALED);
    }
    return isOutcome(decoded) ? answer : AnswerCodec.applied(answer);
  }

  private static boolean isOutcome(Answer answer) {
    return answer instanceof SessionAnswer.Applied
        || (answer instanceof SessionAnswer.Refusal refusal && OUTCOMES.contains(refusal.reason()));
  }
}
