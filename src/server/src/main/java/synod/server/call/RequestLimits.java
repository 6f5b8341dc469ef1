package synod.server.call;

import java.util.Optional;
import java.util.function.LongSupplier;
import synod.base.Level;
import synod.heap.HeapPlan;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * The limits of one request, or of the commands of one transaction.
 *
 * @param maxValue the bytes of an argument
 * @param maxBytes the bytes of all arguments
 * @param maxMemory the same with {@link #ARGUMENT_OVERHEAD} for each. A large heap raises it
 * @param awaitsUpgrade whether replicas of version 0.1 may still run, which have lower limits
 */
public record RequestLimits(
    int maxValue,
    int maxArguments,
    int maxBytes,
    long maxMemory,
    LongSupplier heap,
    boolean awaitsUpgrade) {
  /** The memory of an argument besides its bytes: an object, and a place in the list. */
  public static final int ARGUMENT_OVERHEAD = 32;

  private static final int OLD_MAX_VALUE = 1 << 20;
  private static final int OLD_MAX_ARGUMENTS = 16 << 10;
  private static final int OLD_MAX_QUEUED = 128 << 10;

  /** {@code heap}: the {@link HeapPlan#scale} of the smallest heap of all members, in bytes. */
  public static RequestLimits of(ServerSettings.Limits limits, LongSupplier heap) {
    long least = 2L * Math.min(limits.maxPipelinedBytes(), limits.maxRequestBytes());
    return new RequestLimits(
        limits.maxValueBytes(), limits.maxElements(), limits.maxRequestBytes(), least, heap, false);
  }

  /** The limits below {@link Level#APPLIED_LIMITS}. */
  public static RequestLimits beforeUpgrade(ServerSettings.Limits limits) {
    int inFlight = Math.min(limits.maxPipelinedBytes(), limits.maxRequestBytes());
    // Version 0.1 takes a larger value only if its settings allow it in flight.
    boolean fits = (long) limits.maxKeyBytes() + limits.maxValueBytes() <= inFlight;
    int value = fits ? limits.maxValueBytes() : Math.min(limits.maxValueBytes(), OLD_MAX_VALUE);
    int arguments = Math.min(limits.maxElements(), OLD_MAX_ARGUMENTS);
    return new RequestLimits(value, arguments, inFlight, inFlight, () -> 0, true);
  }

  public Optional<NotDone> refusalOfValue(int bytes) {
    Cause cause = awaitsUpgrade ? Cause.LONG_ARGUMENT_BEFORE_UPGRADE : Cause.LONG_ARGUMENT;
    return bytes <= maxValue ? Optional.empty() : Optional.of(NotDone.of(cause, bytes, maxValue));
  }

  public Optional<NotDone> refusalOfCount(long arguments) {
    Cause cause = awaitsUpgrade ? Cause.MANY_ARGUMENTS_BEFORE_UPGRADE : Cause.MANY_ARGUMENTS;
    return arguments <= maxArguments
        ? Optional.empty()
        : Optional.of(NotDone.of(cause, arguments, maxArguments));
  }

  public Optional<NotDone> refusalOfSize(long arguments, long memory) {
    if (memory > maxMemory && awaitsUpgrade) {
      return Optional.of(NotDone.of(Cause.LONG_REQUEST_BEFORE_UPGRADE, maxMemory));
    }
    if (memory - arguments * ARGUMENT_OVERHEAD > maxBytes) {
      return Optional.of(NotDone.of(Cause.LONG_REQUEST, maxBytes));
    }
    long allowed =
        memory <= maxMemory
            ? maxMemory
            : Math.max(maxMemory, HeapPlan.largestRequest(heap.getAsLong()));
    return memory <= allowed
        ? Optional.empty()
        : Optional.of(NotDone.of(Cause.LONG_REQUEST_FOR_HEAP, allowed));
  }

  /**
   * Checks the totals of a transaction. An argument count that version 0.1 accepts always passes.
   */
  public Optional<NotDone> refusalOfTransaction(long arguments, long memory) {
    Optional<NotDone> tooMany =
        awaitsUpgrade || arguments <= OLD_MAX_QUEUED ? Optional.empty() : refusalOfCount(arguments);
    return tooMany.or(() -> refusalOfSize(arguments, memory));
  }
}
