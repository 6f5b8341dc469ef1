package synod.store.sessions;

import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Rules;
import synod.paxos.CommandResult;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Caller;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.Changes;
import synod.store.tables.Tables;

/**
 * Applies every command once, however often the log contains it (rule 17). The log alone decides
 * whether a command is new, a repeat, or too late.
 *
 * <p>There are two kinds of sessions. A gateway's session numbers every command between the gateway
 * and the log. A client's session is optional and lasts across connections, replicas and restarts;
 * its commands arrive inside a {@link SessionRequest.Execute}.
 *
 * <pre>
 *   batch -> GatewaySessions -> Put, Delete, ...  ------------------------------> keys
 *                            -> Execute(Put, ...) -> ClientSessions -> Put, ... -> keys
 * </pre>
 */
public final class ExactlyOnce {
  private final GatewaySessions gateways;
  private final ClientSessions clients;
  private Command.Capacity agreed = Command.Capacity.UNLIMITED;
  private boolean ownsAnswers;

  private ExactlyOnce(GatewaySessions gateways, ClientSessions clients) {
    this.gateways = gateways;
    this.clients = clients;
  }

  public static ExactlyOnce load(Tables tables) {
    return new ExactlyOnce(GatewaySessions.load(tables), ClientSessions.load(tables));
  }

  /** Begins a slot with the given time in the log and the given rules. */
  public void beginSlot(long time, Rules rules) {
    ownsAnswers = rules.ownsAnswers();
    clients.beginSlot(time, rules);
  }

  /**
   * The answers that are saved from now on have to fit into this capacity. {@code stateBytes} is
   * the {@link Tables#footprint} before the slot.
   */
  public void limitTo(Command.Capacity capacity, long stateBytes) {
    agreed = capacity;
    clients.limitTo(capacity, stateBytes);
  }

  /** The number of sessions of clients, and of those with the saved outcomes of a gateway. */
  public int clientSessions() {
    return clients.count();
  }

  /** Whether the last slot has used up its quota for the removal of expired sessions. */
  public boolean hasBacklog() {
    return clients.hasBacklog();
  }

  /** The id of the last session that a client has opened. */
  public long lastSession() {
    return clients.lastId();
  }

  /** Whether the log has seen a later session of the replica of this gateway's session. */
  public boolean isSuperseded(long session) {
    return gateways.laterSession(session).isPresent();
  }

  /** Skips session ids for a restored store. */
  public void skipSessionsTo(long id) {
    clients.skipTo(id);
  }

  /**
   * Applies a command of the log, unless it is a repeat or too late.
   *
   * @param keys applies a command to the keys and returns the encoded answer
   * @return the reply, or null if the gateway no longer expects one
   */
  public @Nullable CommandResult apply(Command.Numbered command, Function<Command, Bytes> keys) {
    CommandId id = command.id();
    Optional<SessionId> later = gateways.laterSession(id.session());
    if (later.isPresent()) {
      return result(id, superseded(later.get()));
    }
    GatewaySession session = gateways.admit(id);
    return session == null ? null : result(id, answer(session, command, keys));
  }

  private static CommandResult result(CommandId id, Bytes answer) {
    return new CommandResult(id.session(), id.number(), answer);
  }

  private static Bytes superseded(SessionId later) {
    return AnswerCodec.encode(new SessionAnswer.Superseded(later.incarnation()));
  }

  private Bytes answer(
      GatewaySession session, Command.Numbered numbered, Function<Command, Bytes> keys) {
    long number = numbered.id().number();
    Command command = numbered.command();
    OwnedAnswer first = session.answer(number).orElse(null);
    if (first == null) {
      long user = ownsAnswers ? Caller.userOf(command) : Caller.NOBODY;
      Bytes answer =
          session.isRuledOut(number, command)
              ? SavedAnswer.refusal(Reason.GIVEN_UP)
              : effect(command, keys);
      first = new OwnedAnswer(user, answer);
      session.remember(number, first, agreed);
    }
    if (command instanceof SessionRequest.GiveUp giveUp) {
      clients.saveOutcome(numbered.id(), first.encode(), giveUp.limits());
      return AnswerCodec.encode(new SessionAnswer.OutcomeSaved());
    }
    return first.answer();
  }

  private Bytes effect(Command command, Function<Command, Bytes> keys) {
    if (!(command instanceof SessionRequest request)) {
      return keys.apply(command);
    }
    if (request instanceof SessionRequest.GiveUp) {
      return SavedAnswer.refusal(Reason.GIVEN_UP);
    }
    return request instanceof SessionRequest.GetOutcome question
        ? outcome(question)
        : clients.apply(request, keys);
  }

  private Bytes outcome(SessionRequest.GetOutcome question) {
    if (!SessionId.isGateways(question.session())) {
      return clients.outcome(question);
    }
    return clients.savedOutcome(question).orElseGet(() -> gateways.outcome(question));
  }

  /** Adds the changed records of all sessions to the changes of the slot. */
  public void stage(long slot, Changes changes) {
    gateways.stage(slot, changes);
    clients.stage(changes);
  }
}
