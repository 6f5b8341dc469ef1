package synod.store.caches;

/** How many keys a slot may still handle. A large key counts for several. */
final class Quota {
  /** With its own work, a slot handles so many small keys in some ten ms. */
  static final int KEYS_OF_SLOT = 2048;

  /** A smaller key counts as so large. */
  private static final long KEY_BYTES = 2048;

  private long bytes;

  Quota(int keys) {
    this.bytes = keys * KEY_BYTES;
  }

  boolean isLeft() {
    return bytes > 0;
  }

  /** Returns whether something is left. */
  boolean spend(long bytesOfKey) {
    bytes -= Math.max(KEY_BYTES, bytesOfKey);
    return isLeft();
  }

  /** Allows so many small keys more, and so many bytes of large ones. */
  void add(int keys, long moreBytes) {
    bytes += keys * KEY_BYTES + moreBytes;
  }
}
