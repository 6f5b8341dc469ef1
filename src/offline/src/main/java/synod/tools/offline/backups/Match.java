package synod.tools.offline.backups;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.backup.RestorePoint;
import synod.base.Bytes;
import synod.base.DatabaseKey;

/**
 * A command of the log, an expiry or an eviction that a search has found.
 *
 * @param cause empty if no command has removed the keys
 * @param isEviction then: whether they were evicted, and have not expired
 * @param writesBefore other commands that have changed the store earlier in the same slot
 * @param writesAfter the same for later ones
 */
record Match(
    RestorePoint point,
    Optional<Cause> cause,
    boolean isEviction,
    Effect effect,
    int writesBefore,
    int writesAfter) {
  /**
   * The call that has matched.
   *
   * @param call its name and first arguments, for display
   * @param within the command of the log that has made the call; empty if it is the call itself
   * @param user empty for a user with all rights, whose name the log does not have
   */
  record Cause(String call, int database, List<String> within, Optional<Bytes> user) {}

  /** What has happened to the selected keys. A swap of databases changes the keys that it adds. */
  record Effect(long deleted, long changed, Optional<DatabaseKey> example) {
    static final Effect NONE = new Effect(0, 0, Optional.empty());

    static Effect of(DatabaseKey key, boolean isDeleted) {
      return new Effect(isDeleted ? 1 : 0, isDeleted ? 0 : 1, Optional.of(key));
    }

    /** The example is the first deleted key by name, or else the first changed one. */
    Effect plus(Effect other) {
      Optional<DatabaseKey> first =
          Stream.of(this, other)
              .filter(part -> part.deleted > 0 || deleted + other.deleted == 0)
              .flatMap(part -> part.example.stream())
              .min(Comparator.naturalOrder());
      return new Effect(deleted + other.deleted, changed + other.changed, first);
    }

    long keys() {
      return deleted + changed;
    }
  }
}
