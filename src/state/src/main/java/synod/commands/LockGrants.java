package synod.commands;

import java.util.function.Predicate;
import synod.base.Bytes;

/**
 * The keys of the selected database that semaphores and read-write locks have granted. A name does
 * not tell that: {@code a/1} can be a permit of {@code a}, a plain lock, or any other key.
 *
 * <p>A grant ends when its key ends, or gets another value.
 */
public interface LockGrants {
  /** A shared lock has just granted this key, or has confirmed its grant. */
  void add(Bytes key);

  boolean contains(Bytes key);

  /** The lock has no more grants than this. It takes two searches. */
  long maxCount(Bytes lock);

  /**
   * Visits the keys of the lock's grants until the visitor returns false. Readers come last.
   *
   * @param skippedPermits leaves out the permits up to this number
   */
  void scan(Bytes lock, int skippedPermits, Predicate<Bytes> visitor);
}
