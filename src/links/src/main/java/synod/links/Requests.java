package synod.links;

/**
 * The work of a {@link Load}. Each client has one request in flight.
 *
 * @param size of a value, or 0 for reads
 * @param count of all clients together
 * @param keys the number of keys over which the requests rotate
 * @param perSecond the most that all clients together begin
 */
public record Requests(int size, int clients, int count, int keys, double perSecond) {
  private static final int ENDLESS = Integer.MAX_VALUE;
  private static final double UNPACED = Double.POSITIVE_INFINITY;
  private static final int FEW_KEYS = 100;

  /** One client with ten writes of 100 bytes a second. */
  public static final Requests SMALL_WRITES = new Requests(100, 1, ENDLESS, FEW_KEYS, 10);

  /** One client with ten reads a second. */
  public static final Requests READS = new Requests(0, 1, ENDLESS, FEW_KEYS, 10);

  /** Writes so many values, each to a key of its own, as fast as the store takes them. */
  public static Requests burst(int count, int size, int clients) {
    return new Requests(size, clients, count, count, UNPACED);
  }

  /** Overwrites a few keys until the load is closed, as fast as the store allows. */
  public static Requests flood(int size, int clients) {
    return new Requests(size, clients, ENDLESS, FEW_KEYS, UNPACED);
  }

  /** The same at a given rate at most. */
  public Requests pacedTo(long bytesPerSecond) {
    return new Requests(size, clients, count, keys, (double) bytesPerSecond / size);
  }

  public long totalBytes() {
    return (long) count * size;
  }
}
