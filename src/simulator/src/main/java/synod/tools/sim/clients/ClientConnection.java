package synod.tools.sim.clients;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import synod.base.Invariant;
import synod.commands.Reply;
import synod.gateway.Pipeline;
import synod.store.keys.Query;
import synod.store.log.Answer;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.SimulatedReplica;

/**
 * The replica's end of a connection. It uses a {@link Pipeline} as the server does: requests start
 * in their order without waiting for each other, and replies are written in that order. Its steps
 * are tasks of their own, so slots may be applied between an outcome and its reply.
 */
final class ClientConnection {
  /** The errors of a read that has missed its place in the log. */
  private static final List<Cause> MISSED =
      List.of(Cause.READ_SKIPPED, Cause.READ_OUTGROWN, Cause.LOADING);

  private final SimulatedReplica replica;
  private final SimulatedProcess process;
  private final Pipeline pipeline;
  private final Deque<Call> waiting = new ArrayDeque<>();
  private final Deque<Call> started = new ArrayDeque<>();

  private static final class Call {
    private final SimulatedRequest request;
    private final Consumer<Outcome> client;
    private Optional<Pipeline.Read> read = Optional.empty();
    private Optional<Outcome> outcome = Optional.empty();

    Call(SimulatedRequest request, Consumer<Outcome> client) {
      this.request = request;
      this.client = client;
    }
  }

  /** The replica must be up. The connection ends with its process. */
  ClientConnection(SimulatedReplica replica) {
    this.replica = replica;
    this.process = replica.process().orElseThrow();
    this.pipeline = new Pipeline(process.accounts().share());
  }

  SimulatedReplica replica() {
    return replica;
  }

  /** The outcome of a read that is done has its reply. */
  void send(SimulatedRequest request, Consumer<Outcome> client) {
    waiting.add(new Call(request, client));
    process.post(this::step);
  }

  private void step() {
    while (!started.isEmpty() && started.element().outcome.isPresent()) {
      finish(started.element());
    }
    process.withGateway(
        gateway -> {
          while (!waiting.isEmpty() && mayStart(waiting.element())) {
            Call call = waiting.remove();
            started.add(call);
            Consumer<Outcome> then = outcome -> concluded(call, outcome);
            call.request
                .command()
                .ifPresentOrElse(
                    command -> gateway.write(command, pipeline.riders(), then),
                    () -> gateway.read(begin(call, then)));
          }
        });
  }

  private boolean mayStart(Call call) {
    return call.request.command().isEmpty() || pipeline.admitsWrite(replica.state().reader());
  }

  private Pipeline.Read begin(Call call, Consumer<Outcome> then) {
    Pipeline.Read read =
        pipeline.read(Query.of(call.request.encoded()), SimulatedRequest.LIMITS, then);
    call.read = Optional.of(read);
    return read;
  }

  private void concluded(Call call, Outcome outcome) {
    Invariant.check(call.outcome.isEmpty(), "I9: a second outcome for %s", call.request);
    call.outcome = Optional.of(outcome);
    process.post(this::step);
  }

  /** A read that needs a slot stays at the head, without an outcome. */
  private void finish(Call call) {
    Outcome outcome = call.outcome.orElseThrow();
    if (call.read.isPresent() && outcome instanceof Outcome.Done) {
      Reply reply = call.read.get().reply(replica.state().reader());
      if (reply instanceof Reply.NeedsSlot) {
        call.outcome = Optional.empty();
        process.withGateway(gateway -> gateway.readAfterSlot(call.read.get().again()));
        return;
      }
      outcome = outcomeOf(reply);
    }
    started.remove();
    call.read.ifPresent(Pipeline.Read::end);
    call.client.accept(outcome);
  }

  private static Outcome outcomeOf(Reply reply) {
    for (Cause cause : MISSED) {
      Outcome.NotDone refusal = Outcome.NotDone.of(cause);
      if (reply.equals(new Reply.Failure(refusal.error()))) {
        return refusal;
      }
    }
    return new Outcome.Done(new Answer.Replied(reply));
  }
}
