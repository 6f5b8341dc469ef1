package synod.gateway;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.paxos.ReplicaId;
import synod.store.log.Command;
import synod.store.log.Command.Capacity;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.members.StoredCapacities;

/** The size limits of this replica, and those that the members have announced through the log. */
public final class Capacities {
  private final Supplier<Capacity> present;
  private final Supplier<StoredCapacities> stored;

  /**
   * Together with {@code foundIn}, caches the last pair of own capacity and stored capacities that
   * needed no announcement. Both values are immutable.
   */
  private @Nullable Capacity found;

  private @Nullable StoredCapacities foundIn;

  public Capacities(Supplier<Capacity> present, Supplier<StoredCapacities> stored) {
    this.present = present;
    this.stored = stored;
  }

  /** Returns the members' capacities as the local state records them. */
  public Supplier<StoredCapacities> stored() {
    return stored;
  }

  public Capacity own() {
    return present.get();
  }

  /** Returns a refusal if a command of this size exceeds the limit of any member. */
  Optional<NotDone> refusal(int bytes) {
    long most = Math.min(own().maxCommand(), stored.get().agreed().maxCommand());
    return bytes <= most
        ? Optional.empty()
        : Optional.of(NotDone.of(Cause.LARGE_COMMAND, bytes, most));
  }

  /**
   * Returns the command that announces this replica's capacity. It is empty if the state already
   * records that capacity, or if this replica is not a member.
   */
  Optional<Command> announcement(ReplicaId self, MemberView view) {
    Capacity own = own();
    StoredCapacities state = stored.get();
    if ((state == foundIn && own.equals(found))
        || state.of(self).orElse(Capacity.UNLIMITED).equals(own)) {
      found = own;
      foundIn = state;
      return Optional.empty();
    }
    return view.epoch().member(self).isEmpty()
        ? Optional.empty()
        : Optional.of(new Command.Announce(self, own));
  }
}
