package synod.server.data;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import synod.base.Level;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Caller;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Outcome;

/**
 * {@code SYNOD SESSION}, {@code SYNOD DO} and {@code SYNOD OUTCOME}. In a session the client
 * numbers its commands. The store executes each number once, even if the client sends it again to
 * another replica, and tells the client its outcome.
 */
public final class SessionCommands {
  private static final int FIRST_ARGUMENT = 2;

  private final ReplicatedStore replica;
  private final AccessControl access;
  private final DoCommand numbered;

  public SessionCommands(ReplicatedStore replica, AccessControl access, DoCommand numbered) {
    this.access = access;
    this.replica = replica;
    this.numbered = numbered;
  }

  public List<CommandSpec> specs() {
    return List.of(
        spec("session", -3, Kind.EXCLUSIVE, "OPEN | RESUME id | CLOSE id", this::session)
            .with(Trait.OF_CONNECTION, Trait.USES_SESSION),
        spec(
                "do",
                -4,
                Kind.REMOVE,
                "[session] number [ACKED below] [AFTER earlier] command...: does it once",
                numbered::execute)
            .with(Trait.CARRIES_COMMANDS),
        spec(
                "call",
                -4,
                Kind.REMOVE,
                CommandList.SYNOPSIS + ": a transaction in one request, after SYNOD DO",
                call ->
                    call.answer(Reply.error("SYNOD CALL needs SYNOD DO and a number before it")))
            .with(Trait.CARRIES_COMMANDS),
        spec("outcome", 4, Kind.REMOVE, "session number: done, not-done or expired", this::outcome)
            .with(Trait.USES_SESSION));
  }

  private static CommandSpec spec(
      String name, int arity, Kind kind, String summary, Consumer<Call> handler) {
    return new CommandSpec(
        new Usage(name, arity, kind, Keys.NONE, summary).in(Category.TRANSACTION),
        call -> {
          if (call.commandId().isPresent()) {
            throw CommandError.of("SYNOD DO does a command of the store");
          }
          handler.accept(call);
        });
  }

  private void session(Call call) {
    String action = call.text(FIRST_ARGUMENT).toUpperCase(Locale.ROOT);
    Caller caller = inLog(access.caller(call.client()));
    if (action.equals("OPEN") && call.size() == 3) {
      send(
          call,
          new SessionRequest.Open(replica.sessionLimits(), caller),
          enter(call, caller, false));
    } else if (action.equals("RESUME") && call.size() == 4) {
      send(call, new SessionRequest.Resume(sessionAt(call, 3), caller), enter(call, caller, true));
    } else if (action.equals("CLOSE") && call.size() == 4) {
      send(call, new SessionRequest.Close(sessionAt(call, 3), caller), closed -> Reply.OK);
    } else {
      throw CommandError.of("SYNOD SESSION OPEN | RESUME id | CLOSE id");
    }
  }

  /** Older replicas cannot decode a request with a caller. */
  private Caller inLog(Caller caller) {
    return replica.level() >= Level.OWNED_SESSIONS ? caller : Caller.UNCHECKED;
  }

  private static long sessionAt(Call call, int index) {
    return DoCommand.nonNegative(call.argument(index));
  }

  private void send(Call call, SessionRequest request, Function<Answer, Reply> done) {
    replica.write(
        request,
        Outcomes.toAny(
            call,
            answer ->
                answer instanceof SessionAnswer.Refusal
                    ? Outcomes.ofAnswer(answer, reply -> reply)
                    : done.apply(answer)));
  }

  /** Puts the connection into the session. The next request starts after this one has ended. */
  private static Function<Answer, Reply> enter(Call call, Caller caller, boolean resumed) {
    return answer -> {
      SessionAnswer.Alive alive = (SessionAnswer.Alive) answer;
      call.client().setSession(alive.session());
      if (!resumed && !caller.isKnown()) {
        call.client().setUnownedSession(alive.session());
      }
      return new Reply.Int(resumed ? alive.nextNumber() : alive.session());
    };
  }

  private void outcome(Call call) {
    long session = sessionAt(call, 2);
    long number = DoCommand.number(call.argument(3));
    Caller user = access.caller(call.client());
    Caller caller = call.client().isSenderOf(session, number) ? user.trusted() : user;
    var question = new SessionRequest.GetOutcome(session, number, inLog(caller));
    Consumer<Outcome> answer =
        Outcomes.toAny(
            call,
            told ->
                Outcomes.outcomeOfCommand(
                    question.caller().isKnown() ? told : caller.visiblePart(told)));
    replica.write(question, outcome -> answer.accept(withIdOf(question, outcome)));
  }

  /** If the question itself times out, the client must ask about the same command again. */
  private static Outcome withIdOf(SessionRequest.GetOutcome question, Outcome outcome) {
    return outcome instanceof Outcome.Unknown unknown
        ? new Outcome.Unknown(question.session(), question.number(), unknown.reason())
        : outcome;
  }
}
