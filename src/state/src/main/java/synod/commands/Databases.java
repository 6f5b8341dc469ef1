package synod.commands;

import synod.base.Bytes;

/**
 * The numbered databases, as a command sees them. The methods of {@link Database} concern the
 * selected one.
 */
public interface Databases {
  /** The number of databases unless another one is configured. The log leaves this value out. */
  int DEFAULT_COUNT = 16;

  /** The greatest number of databases. */
  int MAX_COUNT = 1 << 20;

  /** The present command may name the databases below this number. */
  int count();

  int selected();

  /** The selection lasts until the end of the script, or else of the command in the log. */
  void select(int database);

  /** Returns a key of any database, whether it exists or not. */
  Database.Key key(int database, Bytes name);

  /** Exchanges all keys of two different databases. Each key gets a new version and token. */
  void swap(int one, int other);

  /** Deletes the keys of all databases. */
  void clearAll();

  /** Reads the number of one of so many databases, with the errors of Redis. */
  static int parse(Bytes argument, int count) {
    long number = Arguments.integer(argument);
    if (number != (int) number) {
      throw CommandError.of(
          "value is out of range, value must between "
              + Integer.MIN_VALUE
              + " and "
              + Integer.MAX_VALUE);
    }
    return check((int) number, count);
  }

  /** Returns the number of the database. Throws unless it is from 0 to {@code count - 1}. */
  static int check(int database, int count) {
    if (database < 0 || database >= count) {
      throw CommandError.of("DB index is out of range");
    }
    return database;
  }
}
