package synod.replica.hosting;

import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.RoleInput;

/** The mailboxes of one replica. */
public record Roles(
    Mailbox<Message.ToProposer> proposer,
    Mailbox<Message.ToAcceptor> acceptor,
    Mailbox<Message.ToLearner> learner,
    Mailbox<Message.ToElector> elector,
    Mailbox<Message.ToGateway> gateway) {

  /** The mailboxes of a replica that has not started. They drop all inputs. */
  public static final Roles NONE =
      new Roles(input -> {}, input -> {}, input -> {}, input -> {}, input -> {});

  /** Delivers the envelope of a message, traced or not, to the role that the message is for. */
  public void deliver(Message message, RoleInput<?> input) {
    switch (message) {
      case Message.ToAcceptor _ -> acceptor.tell(typed(input));
      case Message.ToLearner _ -> learner.tell(typed(input));
      case Message.ToProposer _ -> proposer.tell(typed(input));
      case Message.ToGateway _ -> gateway.tell(typed(input));
      case Message.ToElector _ -> elector.tell(typed(input));
      default -> {}
    }
  }

  /** Casts an input to the message type of its role. The caller must have checked that type. */
  @SuppressWarnings("unchecked")
  private static <M extends Message> RoleInput<M> typed(RoleInput<?> input) {
    return (RoleInput<M>) input;
  }

  /** Casts an envelope to the type of its message. The caller must have checked that type. */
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
}
