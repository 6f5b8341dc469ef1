package synod.store.sessions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.Changes;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * The sessions of the gateways: one for each replica, that of the highest incarnation in the log.
 * The log alone decides whether a command is new, a repeat, or too late (rule 17).
 *
 * <p>A higher incarnation ends the session of the lower one, whose commands then have no effect.
 * Their answer is {@link SessionAnswer.Superseded}, so a gateway that is still running can continue
 * in a later session.
 *
 * <p>Commands are applied in the order of their numbers. A command that arrives before an earlier
 * one has no effect and gets no answer, and the gateway sends it again after the missing one. The
 * commands of one client therefore take effect in the order in which it sent them.
 */
final class GatewaySessions {
  /** A question may rule out a number that has not arrived, but not one further ahead. */
  static final int MAX_AHEAD = 1_000;

  /** In the order of their ids. They are few, so a linear search is the fastest. */
  private GatewaySession[] sessions = {};

  private final List<GatewaySession> ended = new ArrayList<>();

  static GatewaySessions load(Tables tables) {
    GatewaySessions sessions = new GatewaySessions();
    tables.scan(Table.SESSIONS, Bytes.EMPTY, sessions::load);
    return sessions;
  }

  private boolean load(Bytes key, Bytes value) {
    ByteReader from = ByteReader.of(key);
    GatewaySession session = newest(from.readLong());
    session.load(from.readLong(), value);
    return true;
  }

  /** Returns the session that has superseded this one, if there is one. */
  Optional<SessionId> laterSession(long session) {
    GatewaySession newest = ofSameReplica(session);
    return newest != null && newest.id() > session
        ? Optional.of(SessionId.of(newest.id()))
        : Optional.empty();
  }

  private @Nullable GatewaySession ofSameReplica(long id) {
    for (GatewaySession session : sessions) {
      if (SessionId.areOfOneReplica(session.id(), id)) {
        return session;
      }
    }
    return null;
  }

  /**
   * Returns the session if the command may take effect or get its first answer again. Returns null
   * if the command is out of order or no longer needed.
   */
  @Nullable GatewaySession admit(CommandId command) {
    GatewaySession session = newest(command.session());
    if (session.hasForgotten(command.number())) {
      return null;
    }
    session.forgetBelow(command.answeredBelow());
    return session.isInOrder(command.number()) ? session : null;
  }

  /** Returns the newest session of the replica. Opens this one if it is newer than all others. */
  private GatewaySession newest(long id) {
    GatewaySession known = ofSameReplica(id);
    if (known != null) {
      if (known.id() >= id) {
        return known;
      }
      ended.add(known);
    }
    GatewaySession opened = new GatewaySession(SessionId.of(id));
    sessions =
        Stream.concat(Arrays.stream(sessions).filter(other -> other != known), Stream.of(opened))
            .sorted(Comparator.comparingLong(GatewaySession::id))
            .toArray(GatewaySession[]::new);
    return opened;
  }

  /**
   * Answers a question about the outcome of a gateway's command, as long as the gateway itself may
   * ask for it. A command that has not arrived is ruled out. The question does not open a session:
   * its id may be invented, and would end the real one.
   */
  Bytes outcome(SessionRequest.GetOutcome question) {
    long id = question.session();
    long number = question.number();
    GatewaySession session = ofSameReplica(id);
    if (session == null || session.id() < id) {
      return SavedAnswer.refusal(Reason.TOO_EARLY);
    }
    if (session.id() != id || session.hasForgotten(number)) {
      return SavedAnswer.refusal(Reason.EXPIRED);
    }
    Optional<OwnedAnswer> answer = session.answer(number);
    if (answer.isPresent()) {
      return answer.get().outcomeFor(question.caller());
    }
    return session.distance(number) > MAX_AHEAD
        ? SavedAnswer.refusal(Reason.TOO_EARLY)
        : SavedAnswer.outcome(session.ruleOut(number, question.caller()));
  }

  /** Adds the changed records of all sessions to the changes of the slot. */
  void stage(long slot, Changes changes) {
    if (!ended.isEmpty()) {
      ended.forEach(session -> session.stageEnd(changes));
      ended.clear();
    }
    for (GatewaySession session : sessions) {
      session.stage(slot, changes);
    }
  }
}
