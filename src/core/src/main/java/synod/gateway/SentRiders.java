package synod.gateway;

import java.util.TreeMap;
import synod.store.InterimState;
import synod.store.log.CommandId;

/**
 * The {@link Riders} of the commands that a gateway has sent. The gateway and the state machine of
 * its replica share it.
 *
 * <p>Invariant: riders are here from before their command is first sent until the log has settled
 * it. A timeout does not remove them, since the command may still take effect.
 */
final class SentRiders implements InterimState.Observer {
  private final TreeMap<Long, Riders> byNumber = new TreeMap<>();

  /** That of the commands in {@link #byNumber}. */
  private long session;

  void add(long ofSession, long number, Riders riders) {
    byNumber.put(number, riders);
    session = ofSession;
  }

  /** The command has run, or never will. */
  void settled(long number) {
    if (!byNumber.isEmpty()) {
      byNumber.remove(number);
    }
  }

  @Override
  public void before(CommandId command, InterimState state) {
    Riders riders =
        !byNumber.isEmpty() && command.session() == session
            ? byNumber.remove(command.number())
            : null;
    if (riders != null) {
      riders.answer(state);
    }
  }

  @Override
  public void beforeSnapshot() {
    byNumber.values().forEach(Riders::skip);
    byNumber.clear();
  }
}
