package synod.gateway;

/**
 * Bounds the riding reads of all connections of a replica: their memory, and the writes that carry
 * them. Writes wait while half of the memory is taken. The rest is for reads that ride already.
 */
public final class RidingBudget {
  /** Each of these writes may need a frozen state. */
  private static final int MAX_CARRIERS = 2048;

  /** A reply that needs so few further bytes has room, whatever other connections hold. */
  private static final int SMALL_REPLY = 1024;

  private final long maxBytes;
  private long bytes;
  private int carriers;

  /** {@code maxBytes}: of the replies and frozen states that wait for their clients. */
  public RidingBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Whether a connection that holds so many bytes may let a read ride that needs more. */
  boolean admits(long held, long more) {
    return carriers < MAX_CARRIERS && held + more <= maxBytes / 8 && bytes + more <= maxBytes / 2;
  }

  boolean hasRoomForReply(long more) {
    return more <= SMALL_REPLY || bytes + more <= maxBytes / 2;
  }

  boolean hasRoomForFrozenState() {
    return bytes < maxBytes;
  }

  /** {@code more} is negative for bytes that are released. */
  void hold(long more) {
    bytes += more;
  }

  void countCarriers(int more) {
    carriers += more;
  }
}
