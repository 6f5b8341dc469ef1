package synod.tools.sim;

import java.util.List;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Invariant;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.log.Command.Capacity;
import synod.store.members.StoredCapacities;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * The limits of a world with {@link Knob#MEMORY}. Its replicas differ in their capacities, its
 * links lose what is too large, and a {@link GreedyClient} sends what exceeds both.
 *
 * <ol>
 *   <li>I24: no slot makes the keys grow more than a sixth beyond the agreed limit. All replicas
 *       count the same memory at the same slot. In the end the limit is that of the smallest
 *       member.
 *   <li>I25: an acceptor holds only batches that a link carries.
 * </ol>
 */
final class LimitCheck implements Observer {
  /** The bytes of the largest command. */
  static final int COMMAND = 2_000;

  /** With the id of the command. */
  private static final int CARRIED = COMMAND + 64;

  private final TreeMap<Long, Counted> slots = new TreeMap<>();

  private record Counted(long footprint, long keyBytes, long limit) {}

  /** The model of the checker knows no request that is refused in part, or for its size. */
  static WorldSettings limited(WorldSettings settings) {
    return settings
        .with(Knob.MEMORY, 200_000)
        .with(Knob.PADDING, 0)
        .with(Knob.COMPOSED, 0)
        .with(Knob.QUEUES, 0)
        .with(Knob.WORKERS, 0)
        .with(Knob.UPGRADE, 0)
        .with(Knob.ORDEAL, 0);
  }

  static Capacity capacity(WorldSettings settings, ReplicaId replica) {
    if (!settings.is(Knob.MEMORY)) {
      return Capacity.UNLIMITED;
    }
    long memory =
        settings.get(Knob.MEMORY) * (1 + Math.floorMod(settings.seed() + replica.number(), 3));
    return new Capacity(memory, memory * 5 / 2, COMMAND);
  }

  /** Whether a link of this world carries the message. */
  static boolean carries(WorldSettings settings, Envelope<?> envelope) {
    return !settings.is(Knob.MEMORY)
        || commands(envelope.message()).stream().allMatch(some -> some.size() <= CARRIED);
  }

  private static List<Bytes> commands(Message message) {
    if (message instanceof Message.Submit submit) {
      return List.of(submit.commands());
    } else if (message instanceof Message.Accept accept) {
      return List.of(accept.batch().commands());
    } else if (message instanceof Message.Promise promise) {
      return promise.accepted().stream().map(one -> one.batch().commands()).toList();
    }
    return message instanceof Message.Learned learned
        ? learned.batches().stream().map(Batch::commands).toList()
        : List.of();
  }

  @Override
  public void durable(SimulatedReplica at, Acceptance acceptance) {
    int size = acceptance.batch().commands().size();
    Invariant.check(
        size <= CARRIED, "I25: %s has accepted %s bytes, which no link carries", at.self(), size);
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
    for (Table table : List.of(Table.DATA, Table.ELEMENTS)) {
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
  static void checkAgreement(World world) {
    List<SimulatedReplica> members =
        world.alive().stream().filter(one -> world.epoch().ids().contains(one.self())).toList();
    for (SimulatedReplica at : members) {
      StoredCapacities stored = at.state().capacities();
      Capacity own = capacity(world.settings(), at.self());
      boolean isKnown =
          at.state().level() < Level.APPLIED_LIMITS
              || stored.agreed().min(own).equals(stored.agreed());
      Invariant.check(isKnown, "I24: %s holds %s, not %s", at.self(), own, stored.agreed());
      for (ReplicaId other : world.settings().all()) {
        boolean counts = stored.of(other).isPresent() && at.epoch().member(other).isEmpty();
        Invariant.check(!counts, "I24: %s has left, and still sets a limit", other);
      }
    }
  }
}
