package synod.replica.actors;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import synod.base.StoreException;
import synod.config.Settings;
import synod.paxos.Message;
import synod.paxos.RoleInput;
import synod.replica.hosting.HostedRole;
import synod.replica.hosting.Mailbox;

/**
 * The actor that hosts a role. After a crash, supervision builds the role again from durable state;
 * the actor reference and the mailbox survive.
 */
public final class RoleActor {
  private RoleActor() {}

  /**
   * Returns the actor's behavior. Supervision restarts the role after an exception, within a limit,
   * but stops the actor after a storage failure.
   */
  public static <M extends Message> Behavior<RoleInput<M>> supervised(
      HostedRole<M> role, Settings.Supervision limit) {
    Behavior<RoleInput<M>> stopsOnStoreFailure =
        Behaviors.supervise(hosting(role))
            .onFailure(StoreException.class, SupervisorStrategy.stop());
    return Behaviors.supervise(stopsOnStoreFailure)
        .onFailure(
            Exception.class,
            SupervisorStrategy.restart().withLimit(limit.restarts(), limit.within()));
  }

  /** Why supervision has given up on the role. */
  static String whyStopped(Throwable cause, Settings.Supervision limit) {
    boolean restarted = cause instanceof Exception && !(cause instanceof StoreException);
    return restarted
        ? "it crashed more than " + limit.describe() + ", at last by " + cause
        : String.valueOf(cause);
  }

  /**
   * Returns the behavior that passes each input to the role. Akka repeats its set-up at each
   * restart, which rebuilds the role.
   */
  private static <M extends Message> Behavior<RoleInput<M>> hosting(HostedRole<M> role) {
    return Behaviors.setup(context -> {
      Mailbox<M> self = context.getSelf()::tell;
      role.restart(self);
      return Behaviors.receiveMessage(input -> {
        role.handle(input, self);
        return Behaviors.same();
      });
    });
  }
}
