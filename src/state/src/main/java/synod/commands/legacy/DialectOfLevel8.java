package synod.commands.legacy;

import synod.commands.Expiry;
import synod.commands.Refusal;
import synod.commands.Reply;

/** An expiry has no time of day, and a refusal is stored as its sentence. */
class DialectOfLevel8 extends DialectOfLevel13 {
  @Override
  protected Expiry expiry(long at, long timeOfDay) {
    return Expiry.inLog(at);
  }

  @Override
  public Reply.Failure reply(Refusal refusal) {
    return new Reply.Failure(refusal.problem() + refusal.setting() + refusal.place());
  }

  @Override
  public boolean isReply(Reply.Failure error, Refusal refusal) {
    return error.equals(reply(refusal));
  }
}
