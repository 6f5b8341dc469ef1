package synod.gateway;

import synod.commands.Reply;
import synod.store.log.Answer;
import synod.store.log.Outcome;

/**
 * The outcome of a read that the state of this replica may serve. It has the time at which the read
 * looks at that state: see {@link synod.store.StoreReader#read}.
 */
public final class Confirmation {
  /** A slot was stamped after the read had arrived, so the time of the state is recent enough. */
  public static final Outcome BY_SLOT = at(0);

  private Confirmation() {}

  /** {@code time}: the leader's time of the log after the read has arrived, in ms. */
  public static Outcome at(long time) {
    return new Outcome.Done(new Answer.Replied(new Reply.Int(time)));
  }

  /** Returns 0 if the read was refused. */
  public static long timeOf(Outcome ofRead) {
    return ofRead instanceof Outcome.Done done
            && done.answer() instanceof Answer.Replied replied
            && replied.reply() instanceof Reply.Int time
        ? time.value()
        : 0;
  }
}
