package synod.client.core;

import java.util.Optional;
import synod.client.core.Replies.Failure;

/** An event of a {@link Subscription}. */
public sealed interface WatchEvent {
  long version();

  /** The store has confirmed a watch "from now on". The changes from this version on follow. */
  record Began(long version) implements WatchEvent {}

  /** {@code value} is empty unless the key holds a string. */
  record Changed(String key, long version, Optional<byte[]> value) implements WatchEvent {}

  /** The key was deleted, or has expired. */
  record Deleted(String key, long version) implements WatchEvent {}

  /** The database was flushed. */
  record AllDeleted(long version) implements WatchEvent {}

  /** Some changes before this version are missing. */
  record Lost(long version) implements WatchEvent {}

  /** The changes below this version have all come, and end at a state that the store had. */
  record Mark(long version) implements WatchEvent {}

  /** The store refuses the watch, which has ended. */
  record Refused(long version, Failure failure) implements WatchEvent {}
}
