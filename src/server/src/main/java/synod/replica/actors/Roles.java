package synod.replica.actors;

import akka.actor.typed.ActorRef;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.RoleInput;

/** The actors of one replica. */
public record Roles(
    ActorRef<RoleInput<Message.ToProposer>> proposer,
    ActorRef<RoleInput<Message.ToAcceptor>> acceptor,
    ActorRef<RoleInput<Message.ToLearner>> learner,
    ActorRef<RoleInput<Message.ToElector>> elector,
    ActorRef<RoleInput<Message.ToGateway>> gateway) {

  /** Delivers an envelope, traced or not, to the role that its message is for. */
  public void deliver(RoleInput<?> input) {
    Message message = message(input);
    if (message instanceof Message.ToAcceptor) {
      acceptor.tell(typed(input));
    } else if (message instanceof Message.ToLearner) {
      learner.tell(typed(input));
    } else if (message instanceof Message.ToProposer) {
      proposer.tell(typed(input));
    } else if (message instanceof Message.ToGateway) {
      gateway.tell(typed(input));
    } else if (message instanceof Message.ToElector) {
      elector.tell(typed(input));
    }
  }

  private static Message message(RoleInput<?> input) {
    return input instanceof ControlMessage.Traced<?> traced
        ? traced.envelope().message()
        : ((Envelope<?>) input).message();
  }

  /** Safe because the caller has checked the type of the message. */
  @SuppressWarnings("unchecked")
  private static <M extends Message> RoleInput<M> typed(RoleInput<?> input) {
    return (RoleInput<M>) input;
  }

  /** Safe because the caller has checked the type of the message. */
  @SuppressWarnings("unchecked")
  public static <M extends Message> Envelope<M> as(Envelope<?> envelope) {
    return (Envelope<M>) envelope;
  }

  public void start() {
    elector.tell(new ControlMessage.Start<>());
    gateway.tell(new ControlMessage.Start<>());
    acceptor.tell(new ControlMessage.Start<>());
    learner.tell(new ControlMessage.Start<>());
    proposer.tell(new ControlMessage.Start<>());
  }

  /**
   * Builds all roles again, as after a crash. The elector comes last, since it may ask the proposer
   * to lead.
   */
  public void rebuild() {
    proposer.tell(new ControlMessage.Rebuild<>());
    acceptor.tell(new ControlMessage.Rebuild<>());
    learner.tell(new ControlMessage.Rebuild<>());
    elector.tell(new ControlMessage.Rebuild<>());
  }

  public void tick() {
    elector.tell(new ControlMessage.Tick<>());
    gateway.tell(new ControlMessage.Tick<>());
    acceptor.tell(new ControlMessage.Tick<>());
    learner.tell(new ControlMessage.Tick<>());
    proposer.tell(new ControlMessage.Tick<>());
  }

  public void crash(RoleName role, String why) {
    switch (role) {
      case PROPOSER -> proposer.tell(new ControlMessage.Crash<>(why));
      case ACCEPTOR -> acceptor.tell(new ControlMessage.Crash<>(why));
      case LEARNER -> learner.tell(new ControlMessage.Crash<>(why));
      case ELECTOR -> elector.tell(new ControlMessage.Crash<>(why));
    }
  }

  public ActorRef<? extends RoleInput<?>> of(RoleName role) {
    return switch (role) {
      case PROPOSER -> proposer;
      case ACCEPTOR -> acceptor;
      case LEARNER -> learner;
      case ELECTOR -> elector;
    };
  }
}
