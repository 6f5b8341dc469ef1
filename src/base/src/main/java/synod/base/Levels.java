package synod.base;

/**
 * The {@link Level}s of the log that a version writes. Levels below the oldest are only read.
 *
 * @param oldest that of the version before
 */
public record Levels(int oldest, int newest) {
  /** Those of this version. */
  public static final Levels SPOKEN = new Levels(Level.OLDEST_SPOKEN, Level.NEWEST);

  /** What an operator must do about a replica whose newest level is below those of this version. */
  public static final String OUTDATED =
      "runs a version before 0.8.0: stop all replicas once and start them with this version, or"
          + " first upgrade all to 0.8.0";

  /** Whether replicas of the two versions can work together. */
  public boolean overlap(Levels others) {
    return oldest <= others.newest && others.oldest <= newest;
  }

  /**
   * The level at which this version continues a log. A new log begins with the newest. An old one
   * rises to the oldest, and stays there until an operator raises it, since replicas of the version
   * before may still run.
   *
   * @param reached the level of the log; 0 if it is empty
   */
  public int after(int reached) {
    return reached == 0 ? newest : Math.max(oldest, reached);
  }

  @Override
  public String toString() {
    return oldest == newest ? "" + newest : oldest + " to " + newest;
  }
}
