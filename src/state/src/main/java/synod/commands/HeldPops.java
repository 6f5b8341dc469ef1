package synod.commands;

import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.base.Bytes;

/**
 * The elements that blocking pops have removed, and whose delivery the log has not heard of. They
 * are in no key, so only the commands that delete, move or expire whole keys concern them.
 */
public interface HeldPops {
  /** What becomes of elements whose replica ends or falls silent before it reports on them. */
  enum Orphans {
    /** They go back to their key, although a client may have them. */
    RETURN,
    /** They are deleted, although no client may have them. */
    DROP
  }

  /**
   * Names a pop.
   *
   * @param session that of the gateway that has sent it
   * @param number rises within the session
   */
  record Id(long session, long number) {
    /** Follows all others. */
    public static final Id END = new Id(Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /**
   * One pop.
   *
   * @param expiry the last one that its key had
   * @param takenAt by the time of the log
   */
  record Pop(Id id, int database, Popped elements, Expiry expiry, long takenAt, Orphans orphans) {
    /** The same pop of another key. */
    public Pop at(int otherDatabase, Bytes otherKey) {
      return new Pop(id, otherDatabase, elements.of(otherKey), expiry, takenAt, orphans);
    }
  }

  /** False if no pop is held. It costs nothing. */
  boolean mayHaveAny();

  /** Visits the pops before this one, the last one first, until the visitor returns false. */
  void scanBefore(Id id, Predicate<Pop> visitor);

  /** Visits the pops from one key. */
  void forEachOf(int database, Bytes key, Consumer<Pop> visitor);

  /** The key is deleted, so its elements must not come back. */
  void dropOf(int database, Bytes key);
}
