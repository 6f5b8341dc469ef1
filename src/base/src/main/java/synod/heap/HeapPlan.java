package synod.heap;

import synod.base.Prices;
import synod.base.Rules;

/**
 * Divides the heap of a replica. The parts follow the present size of the state, so clients may use
 * what the state does not. Most of a large heap may be state: the other parts then shrink with
 * their {@link #scale}.
 *
 * @param heap the greatest size of the heap, in bytes
 * @param state what all keys take now, in bytes
 * @param history what the change history for watches takes now, in bytes
 */
public record HeapPlan(long heap, long state, long history) {
  /** The size of the regions into which the collector divides a large heap, in bytes. */
  public static final long REGION = 8 << 20;

  private static final long ARRAY_HEADER = 16;
  private static final long PROCESS = 30 << 20;
  private static final long MIN_HISTORY = 1 << 20;

  /** Beside a full state, the other parts need a quarter of the heap plus this many bytes. */
  private static final long BESIDE_A_FULL_STATE = 384 << 20;

  private static final Prices.Heap PRICES = Rules.NEWEST.prices().heap();

  /** A plan with an empty change history. Only {@link #clients} depends on the history. */
  public HeapPlan(long heap, long state) {
    this(heap, state, 0);
  }

  /** The default limit of the state: three quarters of a large heap, two fifths of a small one. */
  public static long fullState(long heap) {
    return Math.max(heap / 100 * 40, heap / 4 * 3 - BESIDE_A_FULL_STATE);
  }

  /**
   * What an array takes beyond its bytes if the heap consists of {@link #REGION}s. An array of more
   * than half a region gets whole regions. Smaller ones share a region, but none spans two.
   */
  public static long wasteInRegions(long bytes) {
    long size = bytes + ARRAY_HEADER;
    return size > REGION / 2 ? Math.floorMod(-size, REGION) : REGION / (REGION / size) - size;
  }

  /** See {@link Prices.Heap#scale}. */
  public long scale() {
    return PRICES.scale(heap, state);
  }

  /** The objects of the libraries, idle connections, compiled scripts and diagnostics. */
  public long process() {
    return PROCESS;
  }

  /** The records that change while a snapshot is written. */
  public long snapshot() {
    return PRICES.ofSnapshot(heap, state);
  }

  /**
   * A snapshot is abandoned when its backlog exceeds this. If the state is small, the backlog may
   * be larger than {@link #snapshot}.
   */
  public long largestBacklog() {
    return Math.max(snapshot(), scale() / 5);
  }

  /** The slot that is being applied. All replicas must agree on it, so the level decides. */
  public long slot() {
    return PRICES.roomOfSlot(heap, state);
  }

  /** The copies of commands in the gateway, at the leader, on the links and in the log. */
  public long replication() {
    return scale() / 20;
  }

  /**
   * The rest, which {@link Accounts} divides. It holds the largest request even if the other parts
   * leave none, since a client must be able to empty the store.
   */
  public long clients() {
    return Math.max(reserveOfClients(), clientsAndHistory() - history);
  }

  /**
   * The limit of the change history, if {@code commands.max-history} is not lower. It leaves
   * clients their reserve. Watches keep a short history even if the other parts exceed the heap.
   */
  public long maxHistory() {
    return Math.max(Math.max(MIN_HISTORY, scale() / 128), clientsAndHistory() - reserveOfClients());
  }

  private long reserveOfClients() {
    return scale() / 8;
  }

  private long clientsAndHistory() {
    return heap - process() - state - snapshot() - slot() - replication();
  }

  /** A request is in the memory of each replica several times. See {@link #scale}. */
  public static long largestRequest(long scale) {
    return scale / 10;
  }

  /** A slot that was accepted under other limits must still reach every replica. */
  public static long largestMessage(long heap) {
    return heap / 3;
  }
}
