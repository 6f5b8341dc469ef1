package synod.server.call;

import java.util.Optional;
import java.util.function.LongSupplier;
import synod.heap.HeapPlan;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * The limits of one request, or of the commands of one transaction.
 *
 * @param maxValue the bytes of an argument
 * @param maxBytes the bytes of all arguments
 * @param maxMemory the same with {@link #ARGUMENT_OVERHEAD} for each. A large heap raises it
 */
public record RequestLimits(
    int maxValue, int maxArguments, int maxBytes, long maxMemory, LongSupplier heap) {
  /** The memory of an argument besides its bytes: an object, and a place in the list. */
  public static final int ARGUMENT_OVERHEAD = 32;

  /** A transaction may have so many arguments, even if {@link #maxArguments} is lower. */
  private static final int MIN_TRANSACTION_ARGUMENTS = 128 << 10;

  /** {@code heap}: the {@link HeapPlan#scale} of the smallest heap of all members, in bytes. */
  public static RequestLimits of(ServerSettings.Limits limits, LongSupplier heap) {
    long least = 2L * Math.min(limits.maxPipelinedBytes(), limits.maxRequestBytes());
    return new RequestLimits(
        limits.maxValueBytes(), limits.maxElements(), limits.maxRequestBytes(), least, heap);
  }

  public Optional<NotDone> refusalOfValue(int bytes) {
    return bytes <= maxValue
        ? Optional.empty()
        : Optional.of(NotDone.of(Cause.LONG_ARGUMENT, bytes, maxValue));
  }

  public Optional<NotDone> refusalOfCount(long arguments) {
    return arguments <= maxArguments
        ? Optional.empty()
        : Optional.of(NotDone.of(Cause.MANY_ARGUMENTS, arguments, maxArguments));
  }

  public Optional<NotDone> refusalOfSize(long arguments, long memory) {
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

  /** Checks the totals of a transaction. */
  public Optional<NotDone> refusalOfTransaction(long arguments, long memory) {
    Optional<NotDone> tooMany =
        arguments <= MIN_TRANSACTION_ARGUMENTS ? Optional.empty() : refusalOfCount(arguments);
    return tooMany.or(() -> refusalOfSize(arguments, memory));
  }
}
