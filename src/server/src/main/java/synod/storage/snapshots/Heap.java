package synod.storage.snapshots;

import java.lang.ref.WeakReference;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import synod.base.StoreException;
import synod.storage.files.Job;

/**
 * The heap of this process. The launcher has the JVM exit at the first {@link OutOfMemoryError}, so
 * a replica that wants to explain its end has to see it coming.
 */
public final class Heap {
  public static final long BYTES = Runtime.getRuntime().maxMemory();

  private static final long MARGIN = margin(BYTES);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int POLLS_PER_COLLECTION = 50;
  private static final int MAX_POLLS = 1200;

  private Heap() {}

  /** For what is allocated between two questions, and for the work of the collector. */
  private static long margin(long heap) {
    return Math.max(16L << 20, heap / 12);
  }

  /** True as well if the JVM ignores the request to collect garbage: then nothing is known. */
  public static boolean hasRoomFor(long bytes) {
    if (isFree(bytes)) {
      return true;
    }
    WeakReference<Object> garbage = new WeakReference<>(new Object());
    System.gc();
    return garbage.get() != null || isFree(bytes);
  }

  /**
   * Waits for about two minutes at most until the heap has room. An audit or a slow read may still
   * hold a state that the replica has dropped.
   */
  public static void awaitRoomFor(long bytes, Job job) {
    for (int polls = 0; polls < MAX_POLLS && !job.isCancelled(); polls++) {
      if (bytes + MARGIN > BYTES || (polls % POLLS_PER_COLLECTION == 0 && hasRoomFor(bytes))) {
        return;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** A state takes more than its snapshot, and must leave room for the other parts of the heap. */
  public static void requireRoomForSnapshot(long bytes) {
    if (!hasRoomFor(bytes)) {
      throw tooSmall(bytes, BYTES);
    }
  }

  /** The same for the empty heap of another process. */
  public static void requireRoomForSnapshot(long bytes, long heap) {
    if (bytes + margin(heap) > heap) {
      throw tooSmall(bytes, heap);
    }
  }

  private static StoreException tooSmall(long snapshot, long heap) {
    return new StoreException(
        String.format(
            Locale.ROOT,
            "a snapshot of %d MiB does not fit into the heap of %d MiB, and nothing is lost: start"
                + " this replica with SYNOD_JAVA_OPTS=-Xmx%dm",
            snapshot >> 20,
            heap >> 20,
            Math.min(3 * (snapshot >> 20) + 256, 2 * (snapshot >> 20) + 768)));
  }

  private static boolean isFree(long bytes) {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory() + bytes + MARGIN <= BYTES;
  }
}
