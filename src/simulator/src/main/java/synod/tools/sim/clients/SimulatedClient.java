package synod.tools.sim.clients;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.CommandError;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome;
import synod.tools.check.Operation;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * A client sends a request to a random replica, waits for the outcome, pauses, and sends the next
 * one. If its connection breaks or the outcome is unknown, a client with a session repeats the
 * command under the same number. A client without a session may ask for the outcome.
 */
final class SimulatedClient {
  private static final int MOST_ATTEMPTS = 6;
  private static final long TIMEOUT = 5_000_000;
  private static final ReplicaId NOBODY = new ReplicaId(0);

  /** Memory, an argument of a command, and the whole value. */
  private static final List<String> LIMIT_ERRORS =
      List.of("OOM ", "ERR argument of ", CommandError.tooLong().text());

  private final String name;
  private final World world;
  private final SimulatedClients clients;
  private final SplittableRandom random;

  /** Whether the client asks for each unknown outcome twice. */
  private final boolean asksTwice;

  /** So that the other requests stay as they are. */
  private final SplittableRandom ofQueues;

  private boolean wantsSession;
  private long session;
  private long number;
  private int requests;
  private Optional<Pending> pending = Optional.empty();
  private boolean resting;

  /** A request without an outcome, and the attempts to get one. */
  private static final class Pending {
    private final SimulatedRequest request;
    private final long sent;

    /** {@link SlotOrderCheck#done} when the request was sent. */
    private final long doneBefore;

    private int attempts;
    private int attempt;
    private ReplicaId at = NOBODY;

    /** Whether an attempt may have taken effect, or may still do so. */
    private boolean mayTakeEffect;

    Pending(SimulatedRequest request, long sent, long doneBefore) {
      this.request = request;
      this.sent = sent;
      this.doneBefore = doneBefore;
    }
  }

  SimulatedClient(String name, World world, SimulatedClients clients, SplittableRandom random) {
    this.name = name;
    this.world = world;
    this.clients = clients;
    this.random = random;
    this.asksTwice = new SplittableRandom(world.settings().seed() + 16).nextInt(4) == 0;
    this.ofQueues = new SplittableRandom(world.settings().seed() + 33 + name.hashCode());
    this.wantsSession = random.nextInt(100) < world.settings().get(Knob.SESSIONS);
  }

  /** Sends no new requests from now on. */
  void rest() {
    resting = true;
  }

  boolean isIdle() {
    return pending.isEmpty();
  }

  void pause() {
    long micros = 1_000 * (1 + random.nextLong(2 * world.settings().get(Knob.THINK) + 1));
    world.timeline().in(micros, this::sendNext);
  }

  private void sendNext() {
    if (resting || !isIdle()) {
      return;
    }
    String padding = "x".repeat(world.settings().number(Knob.PADDING));
    String mark = SimulatedClients.MARK + name + "." + ++requests;
    int keys = world.settings().number(Knob.KEYS);
    boolean isComposed =
        world.settings().is(Knob.COMPOSED)
            && random.nextInt(100) < world.settings().get(Knob.COMPOSED);
    SimulatedRequest next =
        isComposed
            ? SimulatedRequest.composed(random, clients.firstKey(), keys, padding + mark)
            : SimulatedRequest.any(random, clients.firstKey(), keys, padding + mark);
    boolean isForQueue = ofQueues.nextInt(100) < world.settings().get(Knob.QUEUES);
    if (isForQueue) {
      next = SimulatedRequest.ofQueue(ofQueues, clients.firstKey(), mark);
    } else if (world.settings().is(Knob.WORKERS)
        && ofQueues.nextInt(100) < world.settings().get(Knob.WORKERS)) {
      next = SimulatedRequest.ofWorker(ofQueues, clients.firstKey(), name, mark);
    }
    send(next);
  }

  void send(SimulatedRequest request) {
    Pending next = new Pending(request, world.timeline().now(), clients.slotOrder().done());
    pending = Optional.of(next);
    attempt(next);
  }

  // ---------------------------------------------------------------- attempts

  private void attempt(Pending one) {
    List<SimulatedReplica> alive = world.alive();
    if (alive.isEmpty()) {
      world.timeline().in(50_000, () -> attempt(one));
      return;
    }
    SimulatedReplica at = alive.get(random.nextInt(alive.size()));
    int attempt = ++one.attempt;
    one.attempts++;
    one.at = at.self();
    world.timeline().in(TIMEOUT, () -> lost(one, attempt, at.self()));
    clients.log(
        () -> name + " asks " + at.self() + ": " + one.request.arguments() + " #" + attempt);
    if (one.request.command().isEmpty()) {
      at.read(outcome -> read(one, attempt, at, outcome));
    } else if (wantsSession && session == 0) {
      var open = new SessionRequest.Open(world.settings().sessions());
      at.write(open, outcome -> opened(one, attempt, outcome));
    } else {
      Command command = one.request.command().get();
      Command sent = wantsSession ? numbered(one, command) : command;
      at.write(sent, outcome -> written(one, attempt, outcome));
    }
  }

  private Command numbered(Pending one, Command command) {
    if (one.attempts == 1 || number == 0) {
      number++;
    }
    CommandId id = new CommandId(session, number, random.nextBoolean() ? number : 0);
    Command copy = one.attempts > 1 && mayBeRefused() ? withOtherLimits(command) : command;
    return new SessionRequest.Execute(new Command.Numbered(id, copy));
  }

  private boolean mayBeRefused() {
    return world.settings().is(Knob.REFUSED);
  }

  /**
   * The user has lost some rights, or the replica has another configuration. A script is left as it
   * is, because its effect would depend on the rights.
   */
  private Command withOtherLimits(Command command) {
    return command instanceof Command.Call call
            && !call.arguments().get(0).equals(Bytes.utf8("eval"))
        ? new Command.Call(call.arguments(), new CallLimits(1_000, 1_000, false, Bytes.utf8(name)))
        : command;
  }

  private boolean isOver(Pending one, int attempt) {
    return !pending.equals(Optional.of(one)) || one.attempt != attempt;
  }

  /** The replica has died, or does not answer in time: the outcome is unknown. */
  private void lost(Pending one, int attempt, ReplicaId at) {
    if (!isOver(one, attempt)) {
      clients.log(() -> name + " hears nothing of " + at);
      one.mayTakeEffect = true;
      again(one);
    }
  }

  void processEnded(SimulatedReplica replica) {
    pending
        .filter(one -> one.at.equals(replica.self()))
        .ifPresent(
            one -> {
              int attempt = one.attempt;
              world.timeline().in(1_000, () -> lost(one, attempt, replica.self()));
            });
  }

  private void again(Pending one) {
    one.attempt++;
    one.at = NOBODY;
    boolean canRepeat = one.request.command().isEmpty() || wantsSession || !one.mayTakeEffect;
    if (canRepeat && one.attempts < MOST_ATTEMPTS) {
      world.timeline().in(1_000 + random.nextLong(200_000), () -> attempt(one));
    } else {
      giveUp(one);
    }
  }

  /** A request that may still take effect ends the session. The client goes on as a new one. */
  private void giveUp(Pending one) {
    if (one.mayTakeEffect) {
      if (one.request.command().isPresent() && one.request.isRecorded()) {
        clients.record(operation(one, Optional.empty()));
      }
      session = 0;
      number = 0;
    } else {
      one.request.mark().ifPresent(clients.slotOrder()::notDone);
    }
    next();
  }

  private void next() {
    pending = Optional.empty();
    pause();
  }

  // ---------------------------------------------------------------- outcomes

  private void opened(Pending one, int attempt, Outcome outcome) {
    if (isOver(one, attempt)) {
      return;
    }
    if (outcome instanceof Outcome.Done done
        && done.answer() instanceof SessionAnswer.Alive alive) {
      session = alive.session();
      number = 0;
      one.attempts = 0;
      attempt(one);
    } else {
      wantsSession &= !isFull(outcome);
      again(one);
    }
  }

  /** The store has as many sessions as it may have: the client goes on without one. */
  private static boolean isFull(Outcome outcome) {
    return outcome instanceof Outcome.Done done
        && done.answer().equals(new SessionAnswer.Refusal(Reason.TOO_MANY_SESSIONS));
  }

  private void read(Pending one, int attempt, SimulatedReplica at, Outcome outcome) {
    if (isOver(one, attempt)) {
      return;
    }
    if (outcome instanceof Outcome.Done && !at.state().isLoading()) {
      clients.slotOrder().read(at.state().applied(), one.doneBefore);
      succeeded(one, one.request.answer(at.state().reader()));
    } else {
      again(one);
    }
  }

  private void written(Pending one, int attempt, Outcome outcome) {
    if (isOver(one, attempt)) {
      return;
    }
    clients.log(() -> name + " is told: " + outcome);
    if (outcome instanceof Outcome.Done done) {
      answered(one, done.answer());
    } else if (outcome instanceof Outcome.Unknown unknown) {
      one.mayTakeEffect = true;
      unknown(one, attempt, unknown);
    } else if (((Outcome.NotDone) outcome).isTemporary()) {
      again(one);
    } else {
      refused(one);
    }
  }

  /** No copy of the command was done, and none will be. */
  private void refused(Pending one) {
    one.mayTakeEffect = false;
    giveUp(one);
  }

  private void answered(Pending one, Answer answer) {
    if (isBeyondLimits(answer)) {
      refused(one);
    } else if (answer instanceof SessionAnswer.Refusal refusal) {
      Reason reason = refusal.reason();
      Invariant.check(reason != Reason.OTHER_COMMAND, "I9: %s's repeat is unknown", name);
      one.mayTakeEffect =
          reason == Reason.ANSWER_NOT_SAVED || (one.mayTakeEffect && reason != Reason.SEALED);
      session = 0;
      giveUp(one);
    } else {
      succeeded(one, answer);
    }
  }

  /** Only {@link #withOtherLimits} are so narrow, and a store that is full. */
  private static boolean isBeyondLimits(Answer answer) {
    return answer instanceof Answer.Refused refusal
        && LIMIT_ERRORS.stream().anyMatch(refusal.reason()::startsWith);
  }

  private void succeeded(Pending one, Answer answer) {
    one.request.mark().ifPresent(mark -> clients.slotOrder().done(mark, one.doneBefore));
    if (one.request.isRecorded()) {
      clients.record(operation(one, Optional.of(one.request.arguments(answer))));
    }
    clients.succeeded(name);
    next();
  }

  /** A client without a session can ask for the outcome by the session of the gateway. */
  private void unknown(Pending one, int attempt, Outcome.Unknown unknown) {
    List<SimulatedReplica> alive = world.alive();
    if (wantsSession || alive.isEmpty() || random.nextInt(3) == 0) {
      again(one);
      return;
    }
    SimulatedReplica at = alive.get(random.nextInt(alive.size()));
    one.at = at.self();
    world.timeline().in(TIMEOUT, () -> lost(one, attempt, at.self()));
    var question = new SessionRequest.GetOutcome(unknown.session(), unknown.number());
    clients.log(() -> name + " asks " + at.self() + " for the outcome");
    at.write(
        question,
        outcome -> {
          if (!isOver(one, attempt)) {
            askAgain(question, outcome);
            outcomeTold(one, outcome);
          }
        });
  }

  /** Another replica has to give the same outcome. */
  private void askAgain(SessionRequest.GetOutcome question, Outcome first) {
    List<SimulatedReplica> alive = world.alive();
    if (asksTwice && first instanceof Outcome.Done && !alive.isEmpty()) {
      alive
          .get((int) (question.number() % alive.size()))
          .write(question, second -> clients.slotOrder().asked(first, second));
    }
  }

  private void outcomeTold(Pending one, Outcome outcome) {
    clients.log(() -> name + " is told: " + outcome);
    clients.slotOrder().asked(outcome);
    if (outcome instanceof Outcome.Done done
        && done.answer() instanceof SessionAnswer.Applied was) {
      clients.foundDone();
      if (isBeyondLimits(was.answer())) {
        refused(one);
      } else {
        succeeded(one, was.answer());
      }
    } else {
      one.mayTakeEffect = !isNever(outcome);
      if (!one.mayTakeEffect) {
        clients.foundNotDone();
      }
      giveUp(one);
    }
  }

  private static boolean isNever(Outcome outcome) {
    return outcome instanceof Outcome.Done done
        && done.answer().equals(new SessionAnswer.Refusal(Reason.SEALED));
  }

  private Operation operation(Pending one, Optional<String> answer) {
    long returned = answer.isPresent() ? world.timeline().now() : Operation.NEVER;
    return new Operation(
        clients.nextNumber(), name, one.request.arguments(), one.sent, answer, returned);
  }
}
