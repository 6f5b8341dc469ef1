package synod.replica;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import synod.config.Settings;
import synod.diagnostics.Events;
import synod.diagnostics.RoleName;
import synod.diagnostics.StatusBoard;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.RoleInput;
import synod.replica.actors.AcceptorThreads;
import synod.replica.actors.GatewayActor;
import synod.replica.actors.RoleActor;
import synod.replica.actors.RoleContext;
import synod.replica.actors.Roles;
import synod.replica.remote.AkkaCluster;
import synod.roles.RoleFactory;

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
final class Guardian {
  private static final Props OF_ACCEPTOR =
      MailboxSelector.fromConfig("synod.acceptor-mailbox")
          .withDispatcherFromConfig("synod.acceptor-dispatcher");
  private static final Props ON_EVENT_LOOP =
      MailboxSelector.fromConfig("synod.mailbox").withDispatcherFromConfig("synod.role-dispatcher");

  private final ActorContext<Void> context;
  private final ReplicaParts parts;
  private final RoleEnvironment environment;
  private final RoleFactory factory;
  private final MessageRouter router;
  private final RoleContext shared;
  private volatile Optional<Roles> roles = Optional.empty();

  private Guardian(
      ActorContext<Void> context, ReplicaParts parts, MessageRouter router, Events events) {
    this.context = context;
    this.parts = parts;
    this.environment = new RoleEnvironment(parts, router.busyReplicas());
    this.factory = environment.factory();
    this.router = router;
    router.connectElectors(otherElectors());
    Network network = parts.hooks().network(router);
    this.shared =
        new RoleContext(
            new Outbox.Owner(
                parts.self(),
                parts.storage().journal(),
                network,
                events
                    .andThen(router.trace()::happened)
                    .andThen(this::noteApplied)
                    .andThen(event -> enterEpoch(event, events.board())),
                parts.storage().disk()::run),
            new RoleContext.Filters(
                router::admits,
                router::ignores,
                envelope -> AkkaCluster.carries(envelope.message())),
            parts.storage().clock().source()::elapsed,
            new RoleContext.Observers(events.disk(), router.trace()));
  }

  private void noteApplied(Event event) {
    if (event instanceof Event.Applied applied) {
      parts.checks().applied(applied.slot());
    }
  }

  /** Builds the roles again when the members have changed. */
  private void enterEpoch(Event event, StatusBoard board) {
    if (event instanceof Event.EpochBegan began) {
      parts.membership().enter(began, board.ballot(), this::rebuild, router::deliver);
    }
  }

  private void rebuild() {
    router.connectElectors(otherElectors());
    roles.ifPresent(Roles::rebuild);
  }

  /**
   * Both futures are completed by the guardian: with the actors once they run, and at their end.
   */
  record Lifecycle(CompletableFuture<Roles> started, CompletableFuture<Void> ended) {
    Lifecycle() {
      this(new CompletableFuture<>(), new CompletableFuture<>());
    }
  }

  static Behavior<Void> of(
      ReplicaParts parts, MessageRouter router, Events events, Lifecycle lifecycle) {
    return Behaviors.setup(
        context -> {
          Roles roles = new Guardian(context, parts, router, events).spawn();
          roles.start();
          lifecycle.started().complete(roles);
          return Behaviors.receive(Void.class)
              .onSignal(ChildFailed.class, failed -> end(parts, failed, why(parts, failed)))
              .onSignal(Terminated.class, stopped -> end(parts, stopped, "it stopped"))
              .onSignal(
                  PostStop.class,
                  signal -> {
                    lifecycle.ended().complete(null);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private static String why(ReplicaParts parts, ChildFailed failed) {
    Throwable cause = failed.cause();
    return RoleName.of(failed.getRef().path().name()).isPresent()
        ? RoleActor.whyStopped(cause, parts.settings().supervision())
        : String.valueOf(cause);
  }

  private static Behavior<Void> end(ReplicaParts parts, Terminated stopped, String why) {
    parts.fatal().accept(stopped.getRef().path().name() + " cannot go on: " + why);
    return Behaviors.stopped();
  }

  private Roles spawn() {
    Roles spawned =
        new Roles(
            role(RoleName.PROPOSER, Message.ToProposer.class, factory::proposer),
            role(RoleName.ACCEPTOR, Message.ToAcceptor.class, factory::acceptor),
            role(RoleName.LEARNER, Message.ToLearner.class, factory::learner),
            role(RoleName.ELECTOR, Message.ToElector.class, factory::elector),
            watched(
                context.spawn(
                    GatewayActor.hosting(environment.gateway(), environment.backlog(), shared),
                    "gateway",
                    ON_EVENT_LOOP)));
    roles = Optional.of(spawned);
    router.connectRoles(spawned);
    return spawned;
  }

  private <M extends Message> ActorRef<RoleInput<M>> role(
      RoleName name, Class<M> messages, Supplier<Role<M>> role) {
    RoleActor.Host<M> host =
        new RoleActor.Host<>(name, messages, () -> parts.hooks().role(name, role.get()), shared);
    Behavior<RoleInput<M>> behavior = RoleActor.supervised(host, parts.settings().supervision());
    return watched(context.spawn(behavior, name.toString(), dispatcher(name)));
  }

  /** The acceptor waits for its disk, so it has a thread of its own: {@link AcceptorThreads}. */
  private static Props dispatcher(RoleName name) {
    return name == RoleName.ACCEPTOR ? OF_ACCEPTOR : ON_EVENT_LOOP;
  }

  private <T> ActorRef<T> watched(ActorRef<T> child) {
    context.watch(child);
    return child;
  }

  /** Resolved by path alone, so that the references survive a restart of the other replica. */
  private Map<ReplicaId, ActorRef<RoleInput<Message.ToElector>>> otherElectors() {
    ActorRefResolver resolver = ActorRefResolver.get(context.getSystem());
    Map<ReplicaId, ActorRef<RoleInput<Message.ToElector>>> electors = new TreeMap<>();
    for (Settings.Member member : parts.settings().replicas()) {
      if (!member.id().equals(parts.self())) {
        String system = AkkaCluster.address(parts.settings(), member);
        electors.put(member.id(), resolver.resolveActorRef(system + "/user/" + RoleName.ELECTOR));
      }
    }
    return electors;
  }
}
