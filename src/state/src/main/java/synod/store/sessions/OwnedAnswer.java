package synod.store.sessions;

import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Caller;

/**
 * An answer in the session of a gateway, which carries the commands of many users. It is saved as a
 * mark (1 byte), the owner (8 bytes) and the encoded answer. One without an owner has neither.
 */
record OwnedAnswer(long owner, Bytes answer) {
  /** No answer begins with it, and no {@link SavedAnswer.Kind} has it. */
  private static final int MARK = 203;

  static OwnedAnswer decode(Bytes saved) {
    if (saved.size() == 0 || (saved.array()[0] & 0xff) != MARK) {
      return new OwnedAnswer(Caller.NOBODY, saved);
    }
    ByteReader from = ByteReader.of(saved);
    from.readByte();
    return new OwnedAnswer(from.readLong(), from.readRest());
  }

  Bytes encode() {
    if (owner == Caller.NOBODY) {
      return answer;
    }
    ByteWriter to = new ByteWriter(1 + Long.BYTES + answer.size());
    return to.putByte(MARK).putLong(owner).raw(answer).done();
  }

  /** The answer to a question about the outcome. */
  Bytes outcomeFor(Caller caller) {
    if (!caller.mayUse(owner)) {
      return SavedAnswer.refusal(Reason.OTHER_USER);
    }
    Bytes outcome = SavedAnswer.outcome(answer);
    return owner == Caller.NOBODY ? visiblePart(outcome, caller) : outcome;
  }

  /** See {@link Caller#visiblePart}. */
  static Bytes visiblePart(Bytes outcome, Caller caller) {
    return caller.scope() == Caller.Scope.OWN
        ? AnswerCodec.encode(caller.visiblePart(AnswerCodec.decode(outcome)))
        : outcome;
  }
}
