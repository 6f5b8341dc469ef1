package synod.paxos;

import java.util.function.IntSupplier;

/**
 * Confines a role to one epoch, by dropping messages with a ballot of another epoch. Such messages
 * occur because mailboxes survive a membership change, and the roles enter the next epoch one by
 * one.
 *
 * <p>Once the replica is in a later epoch, admission messages are dropped too. The role knows only
 * the disks of its own epoch, and would object to a disk that the change has added.
 *
 * <p>A role of the first epoch receives nothing once its replica has begun to join an existing
 * cluster. Otherwise it could still choose the first slot of a second history.
 */
public final class InEpoch<M extends Message> implements Role<M> {
  private final Role<M> role;
  private final int epoch;
  private final IntSupplier epochOfReplica;

  public InEpoch(Role<M> role, int epoch, IntSupplier epochOfReplica) {
    this.role = role;
    this.epoch = epoch;
    this.epochOfReplica = epochOfReplica;
  }

  @Override
  public void start(long now, Outbox out) {
    role.start(now, out);
  }

  @Override
  public void receive(Envelope<M> envelope, Outbox out) {
    boolean hasBecomeNewcomer = epoch == 0 && epochOfReplica.getAsInt() == Epoch.UNKNOWN;
    if (!hasBecomeNewcomer && isHere(envelope.message())) {
      role.receive(envelope, out);
    }
  }

  @Override
  public void tick(long now, Outbox out) {
    role.tick(now, out);
  }

  private boolean isHere(Message message) {
    if (message instanceof Message.AtBallot at) {
      return isHere(at.ballot());
    }
    if (message instanceof Message.Hello || message instanceof Message.Met) {
      return epochOfReplica.getAsInt() == epoch;
    }
    return !(message instanceof Message.Heard heard) || isHere(heard.leader());
  }

  private boolean isHere(Ballot ballot) {
    return ballot.epoch() == epoch || ballot.equals(Ballot.NONE);
  }
}
