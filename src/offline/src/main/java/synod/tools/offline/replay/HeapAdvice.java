package synod.tools.offline.replay;

import java.util.Locale;
import synod.store.HeapTooSmall;

/**
 * The error of a program whose heap cannot hold the state. Such a program has one thread, so it can
 * catch an {@link OutOfMemoryError} in its main method, where the state is garbage.
 */
public final class HeapAdvice {
  private HeapAdvice() {}

  /** {@code cause} is an {@link OutOfMemoryError} or a {@link HeapTooSmall}. */
  public static String of(Throwable cause) {
    long heap = Runtime.getRuntime().maxMemory();
    long needed = cause instanceof HeapTooSmall known ? known.needed() : 2 * heap;
    return String.format(
        Locale.ROOT,
        "the keys do not fit into the heap of %d MiB, and nothing was changed: give this command"
            + " the heap of a replica, or try SYNOD_JAVA_OPTS=-Xmx%dm",
        heap >> 20,
        Math.max(256, needed >> 20));
  }
}
