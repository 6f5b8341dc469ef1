package synod.server.net;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import synod.gateway.WriteBudget;
import synod.replica.api.ReplicatedStore;
import synod.store.StoreReader;

/** The limits and cost estimates that all connections share. */
public final class PipelineLimits {
  private static final int KINDS = 4096;
  private static final Cost FREE = new Cost(0, 0, 0);

  private final ReplicatedStore replica;
  private final long maxBytes;

  /** A direct-mapped cache, indexed by kind. A collision evicts the older entry. */
  private final @Nullable Cost[] costs = new Cost[KINDS];

  /** What the last commands of a kind have cost, and the bytes of their answers. */
  record Cost(int kind, long steps, long answer) {}

  public PipelineLimits(ReplicatedStore replica, long maxBytes) {
    this.replica = replica;
    this.maxBytes = maxBytes;
  }

  /** The bytes that one connection may have in flight. */
  long maxBytes() {
    return maxBytes;
  }

  WriteBudget writeBudget() {
    return replica.writeBudget();
  }

  StoreReader state() {
    return replica.state();
  }

  @Nullable Cost costOf(int kind) {
    Cost cost = costs[Math.floorMod(kind, KINDS)];
    return cost != null && cost.kind() == kind ? cost : null;
  }

  /** A cost rises at once, and falls by half with each cheaper command. */
  void remember(int kind, long steps, long answer) {
    Cost last = Objects.requireNonNullElse(costOf(kind), FREE);
    costs[Math.floorMod(kind, KINDS)] =
        new Cost(kind, Math.max(steps, last.steps() / 2), Math.max(answer, last.answer() / 2));
  }
}
