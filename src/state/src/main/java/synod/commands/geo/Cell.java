package synod.commands.geo;

/**
 * A cell of a grid that halves the map {@code depth} times in each direction. Its geohash has the
 * bits of column and row in turn, so the places in a cell are a range of scores.
 */
record Cell(long column, long row, int depth) {
  /** The depth of a score: its 52 bits fit into a double, and tell a position to about 0.6 m. */
  static final int FINEST = 26;

  private static final String DIGITS = "0123456789bcdefghjkmnpqrstuvwxyz";
  private static final int BITS_PER_DIGIT = 5;

  static Cell of(Position position, int depth) {
    return new Cell(
        index(position.longitude(), Position.MAX_LONGITUDE, depth),
        index(position.latitude(), Position.MAX_LATITUDE, depth),
        depth);
  }

  private static long index(double degrees, double max, int depth) {
    return (long) ((degrees + max) / (2 * max) * (1L << depth));
  }

  static double scoreOf(Position position) {
    return (double) of(position, FINEST).hash();
  }

  /** The middle of the cell of a score. Any score has a position, since {@code ZADD} takes any. */
  static Position positionOf(double score) {
    long hash = (long) score;
    Bounds bounds = new Cell(evenBits(hash >>> 1), evenBits(hash), FINEST).bounds();
    return new Position(
        Math.min(Position.MAX_LONGITUDE, (bounds.west() + bounds.east()) / 2),
        Math.min(Position.MAX_LATITUDE, (bounds.south() + bounds.north()) / 2));
  }

  /** The standard geohash, whose map reaches the poles. Redis writes ten digits and a zero. */
  static String textOf(Position position) {
    long hash =
        new Cell(of(position, FINEST).column, index(position.latitude(), 90, FINEST), FINEST)
            .hash();
    StringBuilder text = new StringBuilder();
    for (int shift = 2 * FINEST - BITS_PER_DIGIT; shift >= 0; shift -= BITS_PER_DIGIT) {
      text.append(DIGITS.charAt((int) (hash >> shift) & (DIGITS.length() - 1)));
    }
    return text.append('0').toString();
  }

  private long hash() {
    long hash = 0;
    for (int bit = 0; bit <= depth; bit++) {
      hash |= (column >> bit & 1) << (2 * bit + 1) | (row >> bit & 1) << (2 * bit);
    }
    return hash;
  }

  private static long evenBits(long hash) {
    long bits = 0;
    for (int bit = 0; bit < Integer.SIZE; bit++) {
      bits |= (hash >> (2 * bit) & 1) << bit;
    }
    return bits;
  }

  /** The least score of a place in the cell. */
  long firstScore() {
    return hash() << (2 * (FINEST - depth));
  }

  /** The least score after the cell. */
  long endScore() {
    return (hash() + 1) << (2 * (FINEST - depth));
  }

  /** The cell that holds this one and three others. */
  Cell parent() {
    return new Cell(column >> 1, row >> 1, depth - 1);
  }

  /** The map continues at its opposite edge. */
  Cell neighbor(int east, int north) {
    long mask = (1L << depth) - 1;
    return new Cell((column + east) & mask, (row + north) & mask, depth);
  }

  Bounds bounds() {
    return new Bounds(
        edge(column, Position.MAX_LONGITUDE),
        edge(column + 1, Position.MAX_LONGITUDE),
        edge(row, Position.MAX_LATITUDE),
        edge(row + 1, Position.MAX_LATITUDE));
  }

  private double edge(long index, double max) {
    return -max + (double) index / (1L << depth) * (2 * max);
  }

  /** Two meridians and two parallels, in degrees. They may lie outside of the map. */
  record Bounds(double west, double east, double south, double north) {}
}
