package synod.gateway;

import synod.commands.Reply;
import synod.store.log.Answer;
import synod.store.log.Outcome;

/**
 * Encodes the outcome that allows a read to be served from the local state. The outcome carries the
 * log time against which the read checks expiries: see {@link synod.store.StoreReader#read}.
 */
public final class Confirmation {
  /**
   * Confirms a read by a slot that the leader timestamped after the read arrived. It carries no
   * time, because the state's own time is recent enough.
   */
  public static final Outcome BY_SLOT = at(0);

  private Confirmation() {}

  /** Confirms a read with the leader's log time in ms, taken after the read arrived. */
  public static Outcome at(long time) {
    return new Outcome.Done(new Answer.Replied(new Reply.Int(time)));
  }

  /** Returns the log time that a confirmation carries, or 0 if the read was refused. */
  public static long timeOf(Outcome ofRead) {
    return ofRead instanceof Outcome.Done done
            && done.answer() instanceof Answer.Replied replied
            && replied.reply() instanceof Reply.Int time
        ? time.value()
        : 0;
  }
}
