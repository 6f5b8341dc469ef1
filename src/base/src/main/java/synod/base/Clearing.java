package synod.base;

/**
 * A command has removed or replaced all keys of a database. It is no part of the state.
 *
 * @param database 0 for {@code FLUSHALL}
 */
public record Clearing(Kind kind, int database) {
  /** The names are those of the commands. */
  public enum Kind {
    FLUSHALL,
    FLUSHDB,
    SWAPDB
  }
}
