package synod.store.log;

import java.util.List;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.legacy.OldAnswer;
import synod.store.log.Answer.SessionAnswer;

/**
 * Encodes and decodes answers. The first byte tells the kind of the answer.
 *
 * <pre>
 *     0 to 3          see {@link OldAnswer}
 *     4 refused       reason, in UTF-8
 *     5 replied       see {@link ReplyCodec}
 *     6 refusal       code, fields and place, as in a reply
 *     7 postponed     1 if it has run, else 0; the closed generation (8 bytes)
 *   100 of session    then a second kind:
 *         1 alive           session (8 bytes), timeout in ms (8), next number (varint)
 *         2 applied         answer
 *         3 outcome saved
 *         4 refusal         position of the reason (1 byte)
 *         5 superseded      incarnation (8 bytes)
 * </pre>
 */
public final class AnswerCodec {
  /** The answer to a session request that has nothing to tell. */
  public static final Bytes DONE = Bytes.of(new byte[] {0});

  private static final int REFUSED = 4;
  private static final int REPLIED = 5;
  private static final int REFUSED_WITH_CODE = 6;
  private static final int POSTPONED = 7;
  private static final int OF_SESSION = 100;

  private static final int ALIVE = 1;
  private static final int APPLIED = 2;
  private static final int OUTCOME_SAVED = 3;
  private static final int REFUSAL = 4;
  private static final int SUPERSEDED = 5;
  private static final List<SessionAnswer.Reason> REASONS = List.of(SessionAnswer.Reason.values());

  /** Most answers to writes are these two, which all commands share. */
  private static final Bytes OK = encodeAny(Reply.OK);

  private static final Answer REPLIED_OK = new Answer.Replied(Reply.OK);

  private AnswerCodec() {}

  public static Bytes encode(Answer answer) {
    if (answer instanceof Answer.Refused refused) {
      return tagged(REFUSED, Bytes.utf8(refused.reason()));
    }
    if (answer instanceof Answer.Replied replied) {
      return encode(replied.reply());
    }
    if (answer instanceof Answer.Postponed later) {
      ByteWriter to = new ByteWriter(2 + Long.BYTES).putByte(POSTPONED);
      return to.putByte(later.hasRun() ? 1 : 0).putLong(later.closed()).done();
    }
    return tagged(OF_SESSION, encodeOfSession((SessionAnswer) answer));
  }

  /** Whether the bytes encode {@link Answer.Postponed}. */
  public static boolean isPostponed(Bytes answer) {
    return answer.size() > 0 && answer.array()[0] == POSTPONED;
  }

  /** Encodes {@link Answer.Refused}: by its code, if the error has one. */
  public static Bytes refused(Reply.Failure error) {
    if (error.refusal().isEmpty()) {
      return encode(new Answer.Refused(error.text()));
    }
    ByteSink.Counter counter = new ByteSink.Counter();
    ReplyCodec.encode(error.refusal().get(), counter);
    ByteWriter to = new ByteWriter(1 + counter.size()).putByte(REFUSED_WITH_CODE);
    ReplyCodec.encode(error.refusal().get(), to);
    return to.done();
  }

  /** Encodes {@link Answer.Replied}. */
  @SuppressWarnings("ReferenceEquality") // a shortcut for the most frequent reply
  public static Bytes encode(Reply reply) {
    return reply == Reply.OK ? OK : encodeAny(reply);
  }

  private static Bytes encodeAny(Reply reply) {
    ByteSink.Counter counter = new ByteSink.Counter();
    ReplyCodec.encode(reply, counter);
    ByteWriter to = new ByteWriter(1 + counter.size()).putByte(REPLIED);
    ReplyCodec.encode(reply, to);
    return to.done();
  }

  /** Encodes {@link SessionAnswer.Applied} with an answer that is encoded already. */
  public static Bytes applied(Bytes answer) {
    return tagged(OF_SESSION, tagged(APPLIED, answer));
  }

  private static Bytes tagged(int kind, Bytes rest) {
    return new ByteWriter(1 + rest.size()).putByte(kind).raw(rest).done();
  }

  private static Bytes encodeOfSession(SessionAnswer answer) {
    if (answer instanceof SessionAnswer.Alive alive) {
      int size = 1 + 2 * Long.BYTES + ByteWriter.varintSize(alive.nextNumber());
      ByteWriter to = new ByteWriter(size).putByte(ALIVE).putLong(alive.session());
      return to.putLong(alive.timeoutMs()).varint(alive.nextNumber()).done();
    }
    if (answer instanceof SessionAnswer.Applied applied) {
      return tagged(APPLIED, encode(applied.answer()));
    }
    if (answer instanceof SessionAnswer.Refusal refusal) {
      return new ByteWriter(2).putByte(REFUSAL).putByte(REASONS.indexOf(refusal.reason())).done();
    }
    if (answer instanceof SessionAnswer.Superseded later) {
      ByteWriter to = new ByteWriter(1 + Long.BYTES).putByte(SUPERSEDED);
      return to.putLong(later.incarnation()).done();
    }
    return new ByteWriter(1).putByte(OUTCOME_SAVED).done();
  }

  /**
   * Decodes an answer.
   *
   * @throws MalformedException if the bytes are not the encoding of an answer
   */
  public static Answer decode(Bytes bytes) {
    return bytes.equals(OK) ? REPLIED_OK : decodeAny(bytes);
  }

  private static Answer decodeAny(Bytes bytes) {
    ByteReader from = ByteReader.of(bytes);
    int kind = from.readByte();
    Answer answer =
        switch (kind) {
          case REFUSED -> new Answer.Refused(from.readRest().utf8());
          case REFUSED_WITH_CODE -> new Answer.Refused(ReplyCodec.sentence(from));
          case REPLIED -> new Answer.Replied(ReplyCodec.decode(from));
          case POSTPONED ->
              new Answer.Postponed(from.readOneOf(List.of(false, true)), from.readLong());
          case OF_SESSION -> decodeOfSession(from);
          default -> {
            if (!OldAnswer.isKind(kind)) {
              throw new MalformedException("unknown kind of answer: " + kind);
            }
            yield new Answer.Replied(OldAnswer.decode(kind, from));
          }
        };
    from.expectEnd();
    return answer;
  }

  private static SessionAnswer decodeOfSession(ByteReader from) {
    int kind = from.readByte();
    return switch (kind) {
      case ALIVE -> new SessionAnswer.Alive(from.readLong(), from.readLong(), from.readVarint());
      case APPLIED -> new SessionAnswer.Applied(decode(from.readRest()));
      case OUTCOME_SAVED -> new SessionAnswer.OutcomeSaved();
      case REFUSAL -> new SessionAnswer.Refusal(from.readOneOf(REASONS));
      case SUPERSEDED -> new SessionAnswer.Superseded(from.readLong());
      default -> throw new MalformedException("unknown kind of session answer: " + kind);
    };
  }
}
