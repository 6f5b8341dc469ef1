package synod.storage;

import java.lang.ref.WeakReference;

/**
 * The heap of this process. The launcher has the JVM exit at the first {@link OutOfMemoryError}, so
 * a replica that wants to explain its end has to see it coming.
 */
final class Heap {
  static final long BYTES = Runtime.getRuntime().maxMemory();

  /** For what is allocated between two questions, and for the work of the collector. */
  private static final long MARGIN = Math.max(16L << 20, BYTES / 12);

  private Heap() {}

  /** True as well if the JVM ignores the request to collect garbage: then nothing is known. */
  static boolean hasRoomFor(long bytes) {
    if (isFree(bytes)) {
      return true;
    }
    WeakReference<Object> garbage = new WeakReference<>(new Object());
    System.gc();
    return garbage.get() != null || isFree(bytes);
  }

  private static boolean isFree(long bytes) {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory() + bytes + MARGIN <= BYTES;
  }
}
