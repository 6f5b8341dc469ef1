package synod.server.net;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import synod.base.Rules;
import synod.replica.api.ReplicatedStore;
import synod.store.StoreReader;

/** What the pipelines of all connections share. */
public final class PipelineLimits {
  private static final int KINDS = 4096;

  private final ReplicatedStore replica;

  /** A cache by the hash of a kind. A collision forgets the older one. */
  private final @Nullable Cost[] costs = new Cost[KINDS];

  private record Cost(int kind, long steps) {}

  public PipelineLimits(ReplicatedStore replica) {
    this.replica = replica;
  }

  StoreReader state() {
    return replica.state();
  }

  boolean areSlotsBounded() {
    return replica.level() > 0 && Rules.of(replica.level()).boundsSlots();
  }

  /** What the last commands of a kind have cost: see {@link LongCommands}. */
  OptionalLong costOf(int kind) {
    Cost known = costs[Math.floorMod(kind, KINDS)];
    return known != null && known.kind() == kind
        ? OptionalLong.of(known.steps())
        : OptionalLong.empty();
  }

  /** A cost rises at once, and falls by half with each cheaper command. */
  void remember(int kind, long steps) {
    costs[Math.floorMod(kind, KINDS)] = new Cost(kind, Math.max(steps, costOf(kind).orElse(0) / 2));
  }
}
