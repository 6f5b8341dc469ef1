package synod.store.locks;

import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Expiry;
import synod.commands.LockMode;
import synod.commands.LockQueues.Waiter;
import synod.commands.Sha1;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * The three records that each waiter has in {@link StoredLockQueues}.
 *
 * <pre>
 *   key                                              value
 *   database, 'e', expiry, length, key, number       nothing
 *   database, 'o', length, key, SHA-1 of the owner   number
 *   database, 'q', length, key, number               [mode], expiry, its time of day, owner
 * </pre>
 *
 * <p>Database, length and mode have 4 bytes, and the other numbers 8. The mode is missing if it is
 * exclusive. Otherwise it is negative, which no expiry is: -1 to read, -2 to write, and -2 - n for
 * one of n permits.
 */
final class QueueKeys {
  private static final int BY_EXPIRY = 'e';
  private static final int BY_OWNER = 'o';
  private static final int IN_ORDER = 'q';
  private static final int READ = -1;
  private static final int WRITE = -2;

  /** The bytes of the database and the letter. */
  private static final int HEAD = Integer.BYTES + 1;

  /** The owner that was hashed last. A renewal finds, removes and adds the same waiter. */
  private @Nullable Bytes hashedOwner;

  private Bytes hash = Bytes.EMPTY;

  static Bytes byExpiry(DatabaseKey lock, long number, long expiry) {
    ByteWriter to = start(lock, BY_EXPIRY, 2 * Long.BYTES);
    return withName(to.putLong(expiry), lock).putLong(number).done();
  }

  /** An owner may be as long as a value, which is too long for the key of a record. */
  Bytes byOwner(DatabaseKey lock, Bytes owner) {
    if (hashedOwner == null || !hashedOwner.equals(owner)) {
      hash = Sha1.hex(owner);
      hashedOwner = owner;
    }
    return withName(start(lock, BY_OWNER, hash.size()), lock).raw(hash).done();
  }

  static Bytes startOfOwners(DatabaseKey lock) {
    return withName(start(lock, BY_OWNER, 0), lock).done();
  }

  static Bytes keyInOrder(DatabaseKey lock, long number) {
    return withName(start(lock, IN_ORDER, Long.BYTES), lock).putLong(number).done();
  }

  /** {@code more}: the bytes of the key beside its head and the name of the lock. */
  private static ByteWriter start(DatabaseKey lock, int letter, int more) {
    ByteWriter to = new ByteWriter(HEAD + Integer.BYTES + lock.name().size() + more);
    return to.putInt(lock.database()).putByte(letter);
  }

  private static ByteWriter withName(ByteWriter to, DatabaseKey lock) {
    return to.putInt(lock.name().size()).raw(lock.name());
  }

  /** The value of the record 'q'. */
  static Bytes encode(Waiter waiter) {
    LockMode mode = waiter.mode();
    int size = (mode.isShared() ? Integer.BYTES : 0) + 2 * Long.BYTES + waiter.owner().size();
    ByteWriter to = new ByteWriter(size);
    switch (mode.kind()) {
      case EXCLUSIVE -> {}
      case READ -> to.putInt(READ);
      case WRITE -> to.putInt(WRITE);
      case PERMITS -> to.putInt(WRITE - mode.permits());
    }
    Expiry expiry = waiter.expiry();
    return to.putLong(expiry.at()).putLong(expiry.timeOfDay()).raw(waiter.owner()).done();
  }

  static Waiter decode(Bytes record) {
    ByteReader from = ByteReader.of(record);
    LockMode mode = record.array()[0] < 0 ? modeOf(from.readInt()) : LockMode.EXCLUSIVE;
    Expiry expiry = new Expiry(from.readLong(), from.readLong());
    return new Waiter(from.readRest(), expiry, mode);
  }

  private static LockMode modeOf(int code) {
    return switch (code) {
      case READ -> LockMode.READ;
      case WRITE -> LockMode.WRITE;
      default -> new LockMode(LockMode.Kind.PERMITS, WRITE - code);
    };
  }

  static DatabaseKey lockIn(Bytes keyByExpiry) {
    int start = HEAD + Long.BYTES + Integer.BYTES;
    int end = keyByExpiry.size() - Long.BYTES;
    Bytes name = ByteReader.of(keyByExpiry.array(), start, end).readRest();
    return new DatabaseKey(ByteReader.of(keyByExpiry).readInt(), name);
  }

  static long expiryIn(Bytes keyByExpiry) {
    return ByteReader.longAt(keyByExpiry, HEAD);
  }

  static long numberIn(Bytes key) {
    return ByteReader.longAt(key, key.size() - Long.BYTES);
  }
}
