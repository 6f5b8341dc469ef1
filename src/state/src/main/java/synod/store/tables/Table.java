package synod.store.tables;

import synod.base.Bytes;
import synod.store.encoding.MalformedException;

/** The {@link Tables}, with the class that defines the records of each. */
public enum Table {
  /** One record: {@link StateSummary}. */
  STATE(1),
  /** By key: {@link StoredValue}. */
  DATA(2),
  /** By session and slot: {@code GatewaySession}. */
  SESSIONS(3),
  /** By expiry and key: {@link ExpiryIndex}. */
  EXPIRY(4),
  /** By session: {@code ClientSession}. */
  CLIENTS(5),
  /** By session and number: {@code SavedAnswer}. */
  ANSWERS(6),
  /** By id and name: {@code ElementTables}, as the next three. */
  ELEMENTS(7),
  ORDER(8),
  /** The first byte of each value is its number of items, and the tree sums these up. */
  RUNS(41),
  GARBAGE(9),
  /** By hash: {@code StoredScripts}. */
  SCRIPTS(10),
  /** By the expiry of a hash's first field, and its key: {@link ExpiryIndex}. */
  FIELD_EXPIRY(14),
  /** By replica: {@code ScriptBarriers}. */
  SCRIPT_BARRIERS(40),
  /** By name: {@code StoredLibraries}. */
  LIBRARIES(13),
  /** By hash and by age: {@code MissingKeys}. */
  WATCHED(30),
  /** By cursor and by age: {@link StoredCursors}. */
  CURSORS(32),
  /** By name: {@code StoredUsers}. */
  USERS(11),
  /** By kind, replica and name: {@code StoredSubscribers}. */
  SUBSCRIBERS(20),
  /** By database and by name: {@code StoredImports}. */
  IMPORTS(31),
  /** One record for all, and by cache and hash: {@code Caches}, {@code CacheIndex}. */
  CACHES(33),
  /** By session, by key and by pop: {@code StoredPops}. */
  HELD(34),
  /** The values of {@code Command.ChangeSetting}, by name. */
  SETTINGS(35),
  /** At most one record: {@link VersionOffset}. */
  VERSION_OFFSET(36),
  /** By database, then by expiry, by owner and in order: {@code StoredLockQueues}. */
  LOCK_QUEUES(37),
  /** By database and name: {@code DeferredLocks}. */
  DEFERRED_LOCKS(38),
  /** By database, lock and key: {@code StoredGrants}. */
  LOCK_GRANTS(42),

  /** One record each: {@code StoredEpoch}, {@code StoredCapacities}. */
  MEMBERS(12),
  /** {@link #DATA} and {@link #EXPIRY} for each {@link Space} but the first. */
  OTHER_DATA(24),
  OTHER_EXPIRY(25),
  /** By database and by space: {@code SpaceDirectory}. */
  SPACES(26);

  private final int code;
  private final long seed;

  @SuppressWarnings("EnumOrdinal") // the order is not stored
  private final int bit = 1 << ordinal();

  Table(int code) {
    this.code = code;
    this.seed = Hash64.mix(0, Bytes.utf8(name()));
  }

  /** Identifies the table in snapshots. A code is never used for another table. */
  public int code() {
    return code;
  }

  public static Table of(int code) {
    for (Table table : values()) {
      if (table.code == code) {
        return table;
      }
    }
    throw new MalformedException("unknown table code " + code);
  }

  /** Makes the hashes of equal records in different tables differ. */
  long seed() {
    return seed;
  }

  /** Identifies the table in a bit set. */
  int bit() {
    return bit;
  }

  /** Whether its records are {@link StoredValue}s. */
  boolean hasKeyRecords() {
    return this == DATA || this == OTHER_DATA;
  }

  /** Whether the table is emptied when all keys are deleted. */
  public boolean isOfKeys() {
    if (this == OTHER_DATA || this == OTHER_EXPIRY || this == SPACES || this == FIELD_EXPIRY) {
      return true;
    }
    return this == DATA || this == EXPIRY || isOfElements();
  }

  /** Whether its keys begin with the id of a collection. */
  public boolean isOfElements() {
    return this == ELEMENTS || this == ORDER || this == RUNS || this == GARBAGE;
  }

  /** Whether a digest of the state sums up the records of the table. Indexes follow from others. */
  boolean isInDigest() {
    return this != ORDER && this != GARBAGE;
  }

  /** Whether {@link StateSummary#sessions} covers the table. */
  public boolean isBesideKeys() {
    return !isOfKeys() && this != STATE;
  }
}
