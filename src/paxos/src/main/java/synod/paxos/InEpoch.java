package synod.paxos;

import java.util.function.IntSupplier;

/**
 * A role in one epoch. It never hears a message at a ballot of another epoch: mailboxes survive a
 * change of the members, and the roles of a replica enter the next epoch one after the other.
 *
 * <p>Nor does it judge disks once the replica is in a later epoch: it still knows those of the
 * earlier one, and would object to a new one that the change has listed.
 *
 * <p>A role of the first epoch hears nothing once its replica has become a newcomer: it could still
 * choose the first slot of a second history.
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
