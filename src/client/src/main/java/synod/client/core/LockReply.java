package synod.client.core;

import java.util.List;

/** The answer to {@link Owner#acquire}. */
sealed interface LockReply {
  record Granted(String key, long token) implements LockReply {}

  /**
   * Others have the lock.
   *
   * @param version of the request, if the owner has joined the queue
   * @param isForever whether the key is known to have no expiry
   */
  record Taken(long version, boolean isForever) implements LockReply {}

  /**
   * {@code SYNOD ACQUIRE} answers key and token, or else nil, position and version. {@code SYNOD
   * LOCK} answers the token, or else owner and remaining ms, and to a waiter position and version.
   */
  static LockReply of(LockTerms lock, Object reply) {
    if (reply instanceof Long token) {
      return new Granted(lock.name(), token);
    }
    List<?> fields = (List<?>) reply;
    long last = (Long) fields.getLast();
    if (!lock.isShared()) {
      return new Taken(last, (Long) fields.get(1) < 0);
    }
    return fields.getFirst() instanceof byte[] key
        ? new Granted(Replies.text(key), last)
        : new Taken(last, false);
  }
}
