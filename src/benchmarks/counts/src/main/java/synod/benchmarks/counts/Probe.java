package synod.benchmarks.counts;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Records a call tree for each replica. Instrumented methods call it, also those of the JDK, so its
 * state is static and the bootstrap class loader loads it.
 */
@SuppressWarnings("NullAway") // the bootstrap class loader does not know the annotations
public final class Probe {
  /** The thread that is recorded. Null while the probe itself runs. */
  private static Thread recorded;

  private static LongSupplier allocated;
  private static long allocatedBefore;
  private static IdentityHashMap<Object, Node> roots;
  private static Node current;

  /** A method, as reached by one chain of callers. */
  public static final class Node {
    public final int method;
    public long calls;

    /** Allocated by the method itself. */
    public long bytes;

    public Node firstCallee;
    public Node nextSibling;
    private Node caller;

    private Node(int method) {
      this.method = method;
    }

    private Node callee(int wanted) {
      Node node = firstCallee;
      while (node != null && node.method != wanted) {
        node = node.nextSibling;
      }
      if (node == null) {
        node = new Node(wanted);
        node.nextSibling = firstCallee;
        firstCallee = node;
        allocatedBefore = allocated.getAsLong();
      }
      return node;
    }
  }

  private Probe() {}

  /**
   * Runs the work on this thread, and returns the tree of each replica.
   *
   * @param allocatedBytes the bytes that this thread has allocated so far
   */
  public static Map<Object, Node> record(Runnable work, LongSupplier allocatedBytes) {
    allocated = allocatedBytes;
    roots = new IdentityHashMap<>();
    current = null;
    recorded = Thread.currentThread();
    try {
      work.run();
    } finally {
      recorded = null;
    }
    return roots;
  }

  /** A step of a replica begins with this method. */
  public static void enterStep(Object replica, int method) {
    if (suspend()) {
      if (current == null) {
        current = roots.computeIfAbsent(replica, first -> new Node(method));
      } else {
        descend(method);
      }
      allocatedBefore = allocated.getAsLong();
      recorded = Thread.currentThread();
    }
  }

  public static void enter(int method) {
    if (current != null && suspend()) {
      descend(method);
      recorded = Thread.currentThread();
    }
  }

  /** Also leaves the callees that have ended with an exception. */
  public static void exit(int method) {
    if (current != null && suspend()) {
      chargeAllocations();
      while (current.method != method) {
        current = current.caller;
      }
      current = current.caller;
      recorded = Thread.currentThread();
    }
  }

  private static boolean suspend() {
    boolean isRecorded = recorded == Thread.currentThread();
    if (isRecorded) {
      recorded = null;
    }
    return isRecorded;
  }

  private static void descend(int method) {
    chargeAllocations();
    Node callee = current.callee(method);
    callee.caller = current;
    callee.calls++;
    current = callee;
  }

  private static void chargeAllocations() {
    long now = allocated.getAsLong();
    current.bytes += now - allocatedBefore;
    allocatedBefore = now;
  }
}
