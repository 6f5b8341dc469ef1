package synod.storage.files;

/** The number of syncs that a log has made since it was opened, and their total time. */
public record Syncs(long count, long nanos) {
  public static final Syncs NONE = new Syncs(0, 0);

  public Syncs plus(long took) {
    return new Syncs(count + 1, nanos + took);
  }
}
