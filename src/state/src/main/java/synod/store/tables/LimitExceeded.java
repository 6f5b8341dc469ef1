package synod.store.tables;

import synod.commands.Refusal;
import synod.commands.RefusalCode;

/**
 * A command needs more memory or steps than it may have, and changes nothing. No script can catch
 * this.
 */
public final class LimitExceeded extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Refusal refusal;

  public LimitExceeded(Refusal refusal) {
    super(refusal.sentence(), null, false, false);
    this.refusal = refusal;
  }

  /** The command is too large, even alone in its slot. */
  static LimitExceeded ofMemory(long maxBytes) {
    return new LimitExceeded(RefusalCode.MANY_CHANGES.with(maxBytes));
  }

  /** The command needs more than the heaps of the replicas have left beside the state. */
  public static LimitExceeded ofHeap(long roomBytes) {
    return new LimitExceeded(RefusalCode.SMALL_HEAP.with(roomBytes >> 20));
  }

  /** The command would take the state too far beyond its limit. */
  public static LimitExceeded ofState() {
    return new LimitExceeded(RefusalCode.MUCH_GROWTH.with());
  }

  /** The command came together with too many others. */
  public static LimitExceeded ofSlot() {
    return new LimitExceeded(RefusalCode.FULL_SLOT.with());
  }

  public boolean isOfSlot() {
    return refusal.code() == RefusalCode.FULL_SLOT;
  }

  public Refusal refusal() {
    return refusal;
  }
}
