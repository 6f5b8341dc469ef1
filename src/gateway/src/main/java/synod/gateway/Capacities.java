package synod.gateway;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.base.Level;
import synod.paxos.ReplicaId;
import synod.store.log.Command;
import synod.store.log.Command.Capacity;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.members.StoredCapacities;

/** What this replica can hold, and what the log says that the members can. */
public final class Capacities {
  private final Supplier<Capacity> present;
  private final Supplier<StoredCapacities> stored;
  private final long oldMaxCommand;

  /** The gateway last found this capacity in this state. Both are immutable. */
  private @Nullable Capacity found;

  private @Nullable StoredCapacities foundIn;

  /** {@code oldMaxCommand}: the size of a command that replicas of version 0.1 receive. */
  public Capacities(
      Supplier<Capacity> present, Supplier<StoredCapacities> stored, long oldMaxCommand) {
    this.present = present;
    this.stored = stored;
    this.oldMaxCommand = oldMaxCommand;
  }

  /** Those in the state of this replica. */
  public Supplier<StoredCapacities> stored() {
    return stored;
  }

  public Capacity own() {
    return present.get();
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
    StoredCapacities state = stored.get();
    if ((state == foundIn && own.equals(found))
        || state.of(self).orElse(Capacity.UNLIMITED).equals(own)) {
      found = own;
      foundIn = state;
      return Optional.empty();
    }
    return view.level() < Level.APPLIED_LIMITS || view.epoch().member(self).isEmpty()
        ? Optional.empty()
        : Optional.of(new Command.Announce(self, own));
  }
}
