package synod.tools.sim.checks;

import java.util.List;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.members.StoredCapacities;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.tools.sim.script.WorldLimits;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * Checks a world with {@link WorldLimits}, which a {@link synod.tools.sim.clients.GreedyClient}
 * tries to exceed.
 *
 * <ol>
 *   <li>I24: no slot makes the keys grow more than a sixth beyond the agreed limit. All replicas
 *       count the same memory at the same slot. In the end the limit is that of the smallest
 *       member.
 *   <li>I25: an acceptor holds only batches that a link carries.
 * </ol>
 */
public final class LimitCheck implements Observer {

  private final TreeMap<Long, Counted> slots = new TreeMap<>();

  private record Counted(long footprint, long keyBytes, long limit) {}

  @Override
  public void durable(SimulatedReplica at, Acceptance acceptance) {
    int size = acceptance.batch().commands().size();
    Invariant.check(
        size <= WorldLimits.CARRIED,
        "I25: %s has accepted %s bytes, which no link carries",
        at.self(),
        size);
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    Tables copy = at.state().tables();
    Counted now =
        new Counted(
            at.state().footprint(), keyBytes(copy), at.state().capacities().agreed().maxMemory());
    Counted first = slots.computeIfAbsent(slot, any -> now);
    Invariant.check(
        first.equals(now) && copy.footprint() == now.footprint(),
        "I24: %s counts %s, and others %s",
        at.self(),
        now,
        first);
    Counted before = slots.get(slot - 1);
    if (before != null && now.keyBytes() > before.keyBytes()) {
      long limit = Math.max(before.limit(), now.limit());
      Invariant.check(
          now.keyBytes() - limit <= limit / 6,
          "I24: slot %s makes the keys take %s bytes, and %s are allowed",
          slot,
          now.keyBytes(),
          limit);
    }
  }

  /** The plain bytes, so that the check does not depend on the count that it checks. */
  private static long keyBytes(Tables tables) {
    long[] bytes = {0};
    for (Table table : List.of(Table.DATA, Table.ELEMENTS, Table.RUNS)) {
      tables.scan(
          table,
          Bytes.EMPTY,
          (key, value) -> {
            bytes[0] += key.size() + value.size();
            return true;
          });
    }
    return bytes[0];
  }

  /** After all faults: each running member has announced, and no other replica counts. */
  public static void checkAgreement(World world) {
    List<SimulatedReplica> members =
        world.alive().stream().filter(one -> world.epoch().ids().contains(one.self())).toList();
    for (SimulatedReplica at : members) {
      StoredCapacities stored = at.state().capacities();
      long own = WorldLimits.memoryOf(world.settings(), at.self());
      boolean isKnown = stored.agreed().maxMemory() <= own;
      Invariant.check(isKnown, "I24: %s holds %s, not %s", at.self(), own, stored.agreed());
      for (ReplicaId other : world.settings().all()) {
        boolean counts = stored.of(other).isPresent() && at.epoch().member(other).isEmpty();
        Invariant.check(!counts, "I24: %s has left, and still sets a limit", other);
      }
    }
  }
}
