package synod.diagnostics;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;

/** The Java heap of this process, with its garbage. */
public final class ProcessHeap {
  /** A full collection stops the replica for an eighth of a second with such a state. */
  private static final long MAX_COLLECTED_BYTES = 512L << 20;

  /** The young generation, the libraries, and the history of changes. */
  private static final long BESIDE_THE_STATE = 144L << 20;

  private static final String MIN_FREE = "MinHeapFreeRatio";
  private static final String MAX_FREE = "MaxHeapFreeRatio";

  private ProcessHeap() {}

  public static long used() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }

  /**
   * Has the serial collector enlarge the old generation of a new process. Under load it would get
   * there by several full collections. {@code -Xms} would avoid those too, but {@link #shrinkTo}
   * could not go below it.
   */
  public static void growOldGenerationTo(long bytes) {
    System.gc();
    // The collector takes the size as the part that is in use, in whole percents.
    long percent = bytes / 100;
    long inUse = used();
    byte[] padding = new byte[Math.toIntExact(percent - inUse % percent)];
    try {
      collectLeavingFree(Math.max(0, 99 - inUse / percent), 100);
    } finally {
      Reference.reachabilityFence(padding);
    }
  }

  /**
   * Has the collector return what a state of so many bytes does not need. Any client may ask for
   * that, so it happens only if the pause is short and the heap shrinks by it.
   */
  public static void shrinkTo(long state) {
    long needed = BESIDE_THE_STATE + 2 * state;
    if (state <= MAX_COLLECTED_BYTES && Runtime.getRuntime().totalMemory() > needed) {
      collectLeavingFree(0, 10);
    }
  }

  /** By default a collection leaves 40 to 70 % of the heap free. */
  private static synchronized void collectLeavingFree(long minPercent, long maxPercent) {
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    String least = jvm.getVMOption(MIN_FREE).getValue();
    String most = jvm.getVMOption(MAX_FREE).getValue();
    setFree(jvm, Long.toString(minPercent), Long.toString(maxPercent));
    System.gc();
    setFree(jvm, least, most);
  }

  /** The JVM refuses a lower bound above the upper one at each step. */
  private static void setFree(HotSpotDiagnosticMXBean jvm, String least, String most) {
    jvm.setVMOption(MIN_FREE, "0");
    jvm.setVMOption(MAX_FREE, most);
    jvm.setVMOption(MIN_FREE, least);
  }
}
