package synod.client;

import java.lang.System.Logger.Level;
import java.util.Optional;

/**
 * Receives the changes of the keys that a {@link Watch} covers, in the order in which they took
 * effect. The methods of one listener are called one at a time, also if it has several watches. By
 * default, all listeners of a client share one thread. A method may block, and may wait for futures
 * of the client: after 0.2 s, other listeners run concurrently on another thread. An exception is
 * written to the log.
 */
public interface WatchListener {
  /**
   * A key has a new value.
   *
   * @param value empty unless the key holds a string
   */
  void changed(String key, long version, Optional<Value> value);

  /** A key was deleted, or has expired. */
  void deleted(String key, long version);

  /** All keys were deleted at once. */
  default void allDeleted(long version) {}

  /** Some changes before this version are lost: read the keys again. Later ones follow. */
  default void lost(long version) {}

  /**
   * Called if the store refuses the watch because the user may not watch these keys. The watch has
   * ended. The default implementation logs a warning.
   */
  default void failed(SynodException reason) {
    System.getLogger("synod.client")
        .log(Level.WARNING, "a watch has ended: {0}", reason.getMessage());
  }
}
