package synod.replica.actors;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import synod.paxos.Message;
import synod.paxos.RoleInput;
import synod.replica.hosting.HostedGateway;
import synod.replica.hosting.Mailbox;

/**
 * The actor that hosts the gateway. Supervision does not restart it, so an exception ends the
 * process. However the actor stops, each pending request gets an outcome.
 */
final class GatewayActor {
  private GatewayActor() {}

  static Behavior<RoleInput<Message.ToGateway>> hosting(HostedGateway gateway) {
    return Behaviors.setup(context -> {
      Mailbox<Message.ToGateway> self = context.getSelf()::tell;
      return Behaviors.receive(
          (same, input) -> {
            gateway.handle(input, self);
            return Behaviors.same();
          },
          (same, signal) -> {
            if (signal instanceof PostStop) {
              gateway.stop();
            }
            return Behaviors.same();
          });
    });
  }
}
