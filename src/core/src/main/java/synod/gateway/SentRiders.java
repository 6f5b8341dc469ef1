package synod.gateway;

import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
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
  /** No gateway has this session. */
  private static final long NO_SESSION = -1;

  private final TreeMap<Long, Riders> byNumber = new TreeMap<>();

  /** That of the commands in {@link #byNumber}. Most commands of a slot need no other look. */
  private long session = NO_SESSION;

  void add(long ofSession, long number, Riders riders) {
    byNumber.put(number, riders);
    session = ofSession;
  }

  /** The command has run, or never will. */
  void settled(long number) {
    if (session != NO_SESSION) {
      take(session, number);
    }
  }

  private @Nullable Riders take(long ofSession, long number) {
    Riders riders = ofSession == session ? byNumber.remove(number) : null;
    session = byNumber.isEmpty() ? NO_SESSION : session;
    return riders;
  }

  @Override
  public void before(CommandId command, InterimState state) {
    Riders riders = command.session() == session ? take(command.session(), command.number()) : null;
    if (riders != null) {
      riders.answer(state);
    }
  }

  @Override
  public void beforeSnapshot() {
    takeAll().forEach(Riders::skip);
  }

  private List<Riders> takeAll() {
    List<Riders> all = List.copyOf(byNumber.values());
    byNumber.clear();
    session = NO_SESSION;
    return all;
  }
}
