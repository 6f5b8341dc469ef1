package synod.server.monitoring;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** The Java heap of this process, with its garbage. */
final class ProcessHeap {
  /** A full collection stops the replica for an eighth of a second with such a state. */
  private static final long LARGEST_COLLECTED = 512L << 20;

  /** The young generation, the libraries, and the history of changes. */
  private static final long BESIDE_THE_STATE = 144L << 20;

  private static final String LEAST_FREE = "MinHeapFreeRatio";
  private static final String MOST_FREE = "MaxHeapFreeRatio";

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
    long needed = BESIDE_THE_STATE + 2 * state;
    if (state <= LARGEST_COLLECTED && Runtime.getRuntime().totalMemory() > needed) {
      collectTightly();
    }
  }

  /** By default a collection leaves up to 70 % of the heap free. */
  private static synchronized void collectTightly() {
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    String least = jvm.getVMOption(LEAST_FREE).getValue();
    String most = jvm.getVMOption(MOST_FREE).getValue();
    jvm.setVMOption(LEAST_FREE, "0");
    jvm.setVMOption(MOST_FREE, "10");
    System.gc();
    jvm.setVMOption(MOST_FREE, most);
    jvm.setVMOption(LEAST_FREE, least);
  }
}
