package synod.tools.sim.script;

import java.util.List;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/**
 * The limits of a world with {@link Knob#MEMORY}. Its replicas differ in their capacities, and its
 * links lose what is too large.
 */
public final class WorldLimits {
  /** The bytes of the largest command. */
  public static final int COMMAND = 2_000;

  /** With the id of the command. */
  public static final int CARRIED = COMMAND + 64;

  private WorldLimits() {}

  /** The model of the checker knows no request that is refused in part, or for its size. */
  public static WorldSettings limited(WorldSettings settings) {
    return settings
        .with(Knob.MEMORY, 200_000)
        .with(Knob.PADDING, 0)
        .with(Knob.LISTENERS, 0)
        .with(Knob.COMPOSED, 0)
        .with(Knob.QUEUES, 0)
        .with(Knob.WORKERS, 0)
        .with(Knob.UPGRADE, 0)
        .with(Knob.ORDEAL, 0);
  }

  /** These limits, in a log that has caches from its first slot on. */
  public static WorldSettings withCaches(WorldSettings settings) {
    return limited(settings)
        .with(Knob.CACHES, 1)
        .with(Knob.REFUSED, 0)
        .with(Knob.WAITERS, 0)
        .with(Knob.MIXED, 0)
        .with(Knob.SLOT, 0);
  }

  /** The bytes that the state may take at a replica. */
  public static long memoryOf(WorldSettings settings, ReplicaId replica) {
    return settings.get(Knob.MEMORY) * (1 + Math.floorMod(settings.seed() + replica.number(), 3));
  }

  /** Whether a link of this world carries the message. */
  public static boolean carries(WorldSettings settings, Envelope<?> envelope) {
    return !settings.is(Knob.MEMORY)
        || commands(envelope.message()).stream().allMatch(some -> some.size() <= CARRIED);
  }

  private static List<Bytes> commands(Message message) {
    return switch (message) {
      case Message.Submit submit -> List.of(submit.commands());
      case Message.Accept accept -> List.of(accept.batch().commands());
      case Message.Promise promise ->
          promise.accepted().stream().map(one -> one.batch().commands()).toList();
      case Message.Learned learned -> learned.batches().stream().map(Batch::commands).toList();
      default -> List.of();
    };
  }
}
