package synod.gateway;

import java.util.Optional;
import java.util.function.Supplier;
import synod.base.Level;
import synod.paxos.ReplicaId;
import synod.store.log.Command;
import synod.store.log.Command.Capacity;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.members.StoredCapacities;

/**
 * What this replica can hold, and what the log says that the members can.
 *
 * @param present of this replica; an operator may change it
 * @param stored those in the state of this replica
 * @param oldMaxCommand the size of a command that replicas of version 0.1 receive
 */
public record Capacities(
    Supplier<Capacity> present, Supplier<StoredCapacities> stored, long oldMaxCommand) {
  /** For a replica that takes whatever it is given, and announces nothing. */
  public static final Capacities UNLIMITED =
      new Capacities(Capacity.UNLIMITED, () -> StoredCapacities.NONE);

  public Capacities(Capacity own, Supplier<StoredCapacities> stored) {
    this(() -> own, stored, own.maxCommand());
  }

  public Capacity own() {
    return present.get();
  }

  /** What this replica and all members can hold. */
  public Capacity least() {
    return own().min(stored.get().agreed());
  }

  /** Why no link carries a command of so many bytes; empty if all do. */
  Optional<NotDone> refusal(int bytes, int level) {
    boolean isOld = level > 0 && level < Level.APPLIED_LIMITS;
    long most =
        Math.min(isOld ? oldMaxCommand : own().maxCommand(), stored.get().agreed().maxCommand());
    return bytes <= most
        ? Optional.empty()
        : Optional.of(NotDone.of(Cause.LARGE_COMMAND, bytes, most));
  }

  /** Empty if the state knows the capacity of this replica, or cannot take it. */
  Optional<Command> announcement(ReplicaId self, MemberView view) {
    Capacity own = own();
    boolean isKnown = stored.get().of(self).orElse(Capacity.UNLIMITED).equals(own);
    return isKnown || view.level() < Level.APPLIED_LIMITS || view.epoch().member(self).isEmpty()
        ? Optional.empty()
        : Optional.of(new Command.Announce(self, own));
  }
}
