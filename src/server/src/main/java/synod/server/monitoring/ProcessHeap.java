package synod.server.monitoring;

/** The Java heap of this process, with its garbage. */
final class ProcessHeap {
  /** A full collection stops the replica for an eighth of a second with such a state. */
  private static final long LARGEST_COLLECTED = 512L << 20;

  /** The young generation, the libraries, and the free space that a collector keeps for them. */
  private static final long BESIDE_THE_STATE = 160L << 20;

  /** A collector keeps up to 70 % of the heap free. */
  private static final int KEPT_PER_BYTE = 4;

  private ProcessHeap() {}

  static long used() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }

  /**
   * Has the collector return what a state of so many bytes does not need. Any client may ask for
   * that, so it happens only if the pause is short and the heap shrinks by it.
   */
  static void shrinkTo(long state) {
    long needed = BESIDE_THE_STATE + KEPT_PER_BYTE * state;
    if (state <= LARGEST_COLLECTED && Runtime.getRuntime().totalMemory() > needed) {
      System.gc();
    }
  }
}
