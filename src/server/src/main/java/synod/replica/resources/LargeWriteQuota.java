package synod.replica.resources;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import synod.store.log.Command;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * Flow control for a store that the log has found full. The log refuses each write that adds data,
 * but only after all replicas have synced it. Clients that repeat large ones would keep the links
 * and disks busy, and delay the clients that empty the store. So only about one MiB a second of
 * such writes go to the log, and the others are refused at once.
 */
public final class LargeWriteQuota {
  private static final long BURST = 8 << 20;
  private static final int REFILLS_PER_BURST = 64;
  private static final int SMALL_WRITE = 4096;

  private final AtomicLong credit = new AtomicLong(BURST);
  private final BooleanSupplier isFull;

  public LargeWriteQuota(BooleanSupplier isFull) {
    this.isFull = isFull;
  }

  /** Refills the token bucket. It runs with each check of the resources. */
  public void refill() {
    credit.updateAndGet(left -> Math.min(BURST, left + BURST / REFILLS_PER_BURST));
  }

  public Optional<NotDone> refusal(Command command) {
    return isFull.getAsBoolean() && Growth.mayAddData(command) && !take(CommandCodec.size(command))
        ? Optional.of(NotDone.of(Cause.NO_MEMORY))
        : Optional.empty();
  }

  private boolean take(int bytes) {
    return bytes <= SMALL_WRITE || credit.getAndUpdate(left -> left > 0 ? left - bytes : left) > 0;
  }
}
