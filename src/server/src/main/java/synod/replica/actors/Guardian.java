package synod.replica.actors;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.paxos.Message;
import synod.paxos.RoleInput;
import synod.replica.hosting.HostedRole;
import synod.replica.hosting.HostedRoles;
import synod.replica.hosting.Mailbox;
import synod.replica.hosting.Roles;

/**
 * The root of a replica's actors. It spawns the roles and the gateway, and ends the replica when
 * one of them has stopped for good.
 *
 * <pre>
 *   guardian
 *    |- proposer, acceptor, learner, elector   restarted after an exception, within a limit
 *    `- gateway                                not restarted
 * </pre>
 */
public final class Guardian {
  /** The acceptor waits for its disk, so it has a thread of its own: {@link AcceptorThreads}. */
  private static final Props OF_ACCEPTOR =
      MailboxSelector.fromConfig("synod.acceptor-mailbox")
          .withDispatcherFromConfig("synod.acceptor-dispatcher");

  private static final Props ON_EVENT_LOOP =
      MailboxSelector.fromConfig("synod.mailbox").withDispatcherFromConfig("synod.role-dispatcher");

  private final Settings.Supervision limit;
  private final Consumer<String> fatal;
  private final CompletableFuture<Roles> spawned = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** {@code fatal} is called with the reason when an actor has stopped for good. */
  public Guardian(Settings.Supervision limit, Consumer<String> fatal) {
    this.limit = limit;
    this.fatal = fatal;
  }

  /** Completes with the mailboxes of the actors, once all of them exist. */
  public CompletableFuture<Roles> spawned() {
    return spawned;
  }

  /** Completes when all actors have stopped. */
  public CompletableFuture<Void> ended() {
    return ended;
  }

  public Behavior<Void> supervising(HostedRoles roles) {
    return Behaviors.setup(context -> {
      spawned.complete(spawn(context, roles));
      return Behaviors.receive(Void.class)
          .onSignal(ChildFailed.class, failed -> end(failed, why(failed)))
          .onSignal(Terminated.class, stopped -> end(stopped, "it stopped"))
          .onSignal(
              PostStop.class,
              signal -> {
                ended.complete(null);
                return Behaviors.same();
              })
          .build();
    });
  }

  private Roles spawn(ActorContext<Void> context, HostedRoles roles) {
    return new Roles(
        role(context, roles.proposer(), ON_EVENT_LOOP),
        role(context, roles.acceptor(), OF_ACCEPTOR),
        role(context, roles.learner(), ON_EVENT_LOOP),
        role(context, roles.elector(), ON_EVENT_LOOP),
        watched(
            context,
            context.spawn(GatewayActor.hosting(roles.gateway()), "gateway", ON_EVENT_LOOP)));
  }

  private <M extends Message> Mailbox<M> role(
      ActorContext<Void> context, HostedRole<M> role, Props thread) {
    return watched(
        context, context.spawn(RoleActor.supervised(role, limit), role.name().toString(), thread));
  }

  private static <M extends Message> Mailbox<M> watched(
      ActorContext<Void> context, ActorRef<RoleInput<M>> child) {
    context.watch(child);
    return child::tell;
  }

  private String why(ChildFailed failed) {
    return RoleName.of(failed.getRef().path().name()).isPresent()
        ? RoleActor.whyStopped(failed.cause(), limit)
        : String.valueOf(failed.cause());
  }

  private Behavior<Void> end(Terminated stopped, String why) {
    fatal.accept(stopped.getRef().path().name() + " cannot go on: " + why);
    return Behaviors.stopped();
  }
}
