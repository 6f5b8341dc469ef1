package synod.replica.actors;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.Collections;
import java.util.Iterator;
import synod.gateway.Gateway;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.RoleInput;

/**
 * The actor that hosts the gateway. It gathers client requests until a flush that it sends to
 * itself. Under load, one message to the leader therefore carries many commands, while a single
 * command leaves at once.
 *
 * <p>Supervision does not restart it, since only the gateway knows its pending commands. An
 * exception ends the process. However the actor stops, each pending request gets an outcome.
 */
public final class GatewayActor {
  private final ActorContext<RoleInput<Message.ToGateway>> context;
  private final Gateway gateway;
  private final AnswerBacklog backlog;
  private final Outbox outbox;
  private final RoleContext shared;
  private boolean flushing;

  /** The requests of the current message that the gateway does not have yet. */
  private Iterator<ControlMessage.ClientRequest> arrived = Collections.emptyIterator();

  private GatewayActor(
      ActorContext<RoleInput<Message.ToGateway>> context,
      Gateway gateway,
      AnswerBacklog backlog,
      RoleContext shared) {
    this.backlog = backlog;
    this.context = context;
    this.gateway = gateway;
    this.shared = shared;
    this.outbox = Outbox.speaking(shared.owner());
  }

  public static Behavior<RoleInput<Message.ToGateway>> hosting(
      Gateway gateway, AnswerBacklog backlog, RoleContext shared) {
    return Behaviors.setup(
        context -> {
          GatewayActor actor = new GatewayActor(context, gateway, backlog, shared);
          return Behaviors.receive(
              (same, input) -> {
                actor.handle(input);
                return Behaviors.same();
              },
              (same, signal) -> {
                if (signal instanceof PostStop) {
                  actor.gateway.stop();
                  actor.arrived.forEachRemaining(GatheredRequests::refuse);
                }
                return Behaviors.same();
              });
        });
  }

  private void handle(RoleInput<Message.ToGateway> input) {
    if (input instanceof ControlMessage.Requests requests) {
      arrived = requests.gathered().take().iterator();
      while (arrived.hasNext()) {
        accept(arrived.next());
      }
      arrived = Collections.emptyIterator();
      flushSoon();
    } else if (input instanceof ControlMessage.ChangeMembers change) {
      gateway.change(change.wanted(), change.needed(), change.then(), outbox);
    } else if (input instanceof ControlMessage.GiveUp) {
      gateway.giveUpAll();
    } else if (input instanceof ControlMessage.Flush) {
      flushing = false;
      gateway.flush(outbox);
    } else if (input instanceof ControlMessage.Tick) {
      backlog.reset();
      gateway.tick(shared.clock().getAsLong(), outbox);
    } else if (input instanceof ControlMessage.Start) {
      gateway.start(shared.clock().getAsLong(), outbox);
    } else if (input instanceof Envelope<Message.ToGateway> envelope) {
      receive(envelope);
    } else if (input instanceof ControlMessage.Traced<Message.ToGateway> traced) {
      shared.observers().trace().received(traced);
      receive(traced.envelope());
    }
    outbox.release();
  }

  private void accept(ControlMessage.ClientRequest request) {
    if (request instanceof ControlMessage.Write write) {
      gateway.write(write.command(), write.riders(), write.then());
    } else if (request instanceof ControlMessage.Read read) {
      gateway.read(read.then());
    } else if (request instanceof ControlMessage.ReadAfterSlot read) {
      gateway.readAfterSlot(read.then());
    }
  }

  private void receive(Envelope<Message.ToGateway> envelope) {
    boolean understood = ((Envelope<?>) envelope).message() instanceof Message.ToGateway;
    if (understood && shared.filters().admits().test(envelope)) {
      if (envelope.message() instanceof Message.Applied applied) {
        backlog.taken(applied.results());
      }
      gateway.receive(envelope, outbox);
    } else {
      context.getLog().warn("dropped {}: not for the gateway here", envelope);
    }
  }

  private void flushSoon() {
    if (!flushing) {
      flushing = true;
      context.getSelf().tell(new ControlMessage.Flush<>());
    }
  }
}
