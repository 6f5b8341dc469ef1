package synod.replica.resources;

import synod.commands.CommandLimits;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.heap.HeapPlan;
import synod.store.log.Command.Capacity;

/**
 * The limits of this process for memory and commands. A change reaches the state only through the
 * log: the gateway announces each capacity that differs from the stored one. Thread-safe.
 */
public final class OwnCapacity {
  /** A command may have this size however small the heap is, within {@code links.max-message}. */
  private static final long MIN_COMMAND_LIMIT = 8 << 20;

  private final long heap;
  private final long maxCommand;
  private final Settings.Commands kept;
  private volatile Capacity capacity;

  public OwnCapacity(Settings settings, long heap) {
    this.heap = heap;
    long message = settings.links().maxMessage();
    long least = Math.max(MIN_COMMAND_LIMIT, settings.server().maxInFlight());
    this.maxCommand = Math.min(message, Math.max(least, HeapPlan.largestRequest(heap)));
    this.kept = settings.commands();
    this.capacity = with(settings.live());
  }

  private Capacity with(LiveSettings live) {
    LiveSettings.Commands most = live.commands();
    var commands =
        new CommandLimits(
            most.maxSteps(), most.maxReply(), most.maxMemory(), kept.maxCode(), kept.maxAnswer());
    return new Capacity(bytes(live.maxMemory()), heap, maxCommand, commands.within(heap));
  }

  private long bytes(LiveSettings.Memory limit) {
    return Math.min(limit.bytes(heap), LiveSettings.Memory.MAX.bytes(heap));
  }

  public Capacity get() {
    return capacity;
  }

  /** Applies reloaded settings, and returns whether the capacity has changed. */
  public synchronized boolean apply(LiveSettings live) {
    Capacity before = capacity;
    capacity = with(live);
    return !capacity.equals(before);
  }
}
