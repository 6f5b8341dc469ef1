package synod.server.net;

import java.util.Optional;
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

  /** What the last commands of a kind have cost, and the bytes of their answers. */
  record Cost(int kind, long steps, long answer) {}

  public PipelineLimits(ReplicatedStore replica) {
    this.replica = replica;
  }

  StoreReader state() {
    return replica.state();
  }

  boolean areSlotsBounded() {
    return replica.level() > 0 && Rules.of(replica.level()).boundsSlots();
  }

  /** See {@link LongCommands}. */
  Optional<Cost> costOf(int kind) {
    return Optional.ofNullable(costs[Math.floorMod(kind, KINDS)]).filter(c -> c.kind() == kind);
  }

  /** A cost rises at once, and falls by half with each cheaper command. */
  void remember(int kind, long steps, long answer) {
    Cost last = costOf(kind).orElse(new Cost(kind, 0, 0));
    costs[Math.floorMod(kind, KINDS)] =
        new Cost(kind, Math.max(steps, last.steps() / 2), Math.max(answer, last.answer() / 2));
  }
}
