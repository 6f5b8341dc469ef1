package synod.commands;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import synod.base.Bytes;

/**
 * What an owner asks of a lock. In each mode a grant is one key whose value is the owner, so all
 * grants are renewed, released and fenced alike.
 *
 * <pre>
 *   kind        keys of the lock "a"          a key is granted while
 *   EXCLUSIVE   a                             it is missing
 *   PERMITS     a/1 to a/n                    it is missing, and fewer than n permits are held
 *   WRITE       a/write                       it is missing, and there is no reader
 *   READ        a/read-(SHA-1 of the owner)   there is no writer
 * </pre>
 *
 * <p>The last three are <em>shared</em>: their keys have one queue together.
 *
 * @param permits the number of keys from which the owner gets one
 */
public record LockMode(Kind kind, int permits) {
  public static final LockMode EXCLUSIVE = new LockMode(Kind.EXCLUSIVE, 1);
  public static final LockMode READ = new LockMode(Kind.READ, 1);
  public static final LockMode WRITE = new LockMode(Kind.WRITE, 1);

  /** Each request and each hand-over may look at all permits. */
  public static final int MAX_PERMITS = 100_000;

  private static final int SHA1_DIGITS = 40;
  private static final byte SEPARATOR = '/';
  private static final Bytes WRITER = Bytes.utf8("/write");
  private static final Bytes READER = Bytes.utf8("/read-");

  /** Keeps the shared queue of {@code a} apart from that of a lock with the name {@code a/}. */
  private static final Bytes SHARED_QUEUE = Bytes.utf8("/\0");

  public enum Kind {
    EXCLUSIVE,
    PERMITS,
    READ,
    WRITE
  }

  /**
   * The mode whose words begin at this index; exclusive if there are none. Empty if the number of
   * permits is wrong.
   */
  public static Optional<LockMode> at(int index, Arguments arguments) {
    if (index >= arguments.size()) {
      return Optional.of(EXCLUSIVE);
    }
    if (arguments.isOption(index, "PERMITS")) {
      long permits = Decimal.parse(arguments.get(index + 1)).orElse(0);
      return permits < 1 || permits > MAX_PERMITS
          ? Optional.empty()
          : Optional.of(new LockMode(Kind.PERMITS, (int) permits));
    }
    return Optional.of(
        arguments.is(index, "READ") ? READ : arguments.is(index, "WRITE") ? WRITE : EXCLUSIVE);
  }

  /** How many arguments name this mode. */
  public int words() {
    return switch (kind) {
      case EXCLUSIVE -> 0;
      case READ, WRITE -> 1;
      case PERMITS -> 2;
    };
  }

  public boolean isShared() {
    return kind != Kind.EXCLUSIVE;
  }

  // ---------------------------------------------------------------- keys

  /** All keys of a shared lock begin with this. */
  public static Bytes prefixOf(Bytes lock) {
    return join(lock, Bytes.of(new byte[] {SEPARATOR}));
  }

  /** The key of the permit with this number, from 1. */
  public static Bytes permit(Bytes lock, int number) {
    return join(lock, Bytes.utf8("/" + number));
  }

  /** The inverse of {@link #permit}; 0 if the key ends with no number. */
  public static long numberIn(Bytes lock, Bytes key) {
    return Decimal.parse(part(key, lock.size() + 1, key.size())).orElse(0);
  }

  /** The kind of a key that the shared lock has granted. */
  public static Kind kindOf(Bytes lock, Bytes grant) {
    if (numberIn(lock, grant) > 0) {
      return Kind.PERMITS;
    }
    return grant.equals(join(lock, WRITER)) ? Kind.WRITE : Kind.READ;
  }

  /** The keys from which an owner gets one. */
  public List<Bytes> keys(Bytes lock, Bytes owner) {
    return switch (kind) {
      case EXCLUSIVE -> List.of(lock);
      case WRITE -> List.of(join(lock, WRITER));
      case READ -> List.of(join(join(lock, READER), Sha1.hex(owner)));
      case PERMITS ->
          new AbstractList<>() {
            @Override
            public Bytes get(int index) {
              return permit(lock, index + 1);
            }

            @Override
            public int size() {
              return permits;
            }
          };
    };
  }

  /** The key that the owner holds in this mode. Throws if one of its keys is no string. */
  public Optional<Bytes> heldKey(Bytes lock, Bytes owner, Database database) {
    for (Bytes key : keys(lock, owner)) {
      if (isHeldBy(owner, key, database)) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /** Throws if the key is no string. */
  public static boolean isHeldBy(Bytes owner, Bytes key, Database database) {
    database.addWork(database.prices().steps().search());
    StringParts value = database.string(key);
    return value.exists()
        && value.length() == owner.size()
        && Arrays.equals(value.read(0, owner.size()), owner.array());
  }

  /**
   * The key that the owner can get now, if no waiter comes first.
   *
   * @param start the search among the {@link #keys} begins at this index, and wraps around
   */
  public Optional<Bytes> freeKey(Bytes lock, Bytes owner, int start, Database database) {
    if ((kind == Kind.READ && database.exists(join(lock, WRITER)))
        || (kind == Kind.WRITE && hasReader(lock, database))) {
      return Optional.empty();
    }
    List<Bytes> keys = keys(lock, owner);
    for (int i = 0; i < permits; i++) {
      database.addWork(database.prices().steps().search());
      Bytes key = keys.get((start + i) % permits);
      if (!database.exists(key)) {
        return kind == Kind.PERMITS && isFull(lock, database) ? Optional.empty() : Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /** Owners that have named more permits may hold keys beyond those of this mode. */
  private boolean isFull(Bytes lock, Database database) {
    int[] held = {0};
    if (database.lockGrants().maxCount(lock) >= permits) {
      database.lockGrants().scan(lock, 0, key -> ++held[0] < permits);
    }
    return held[0] == permits;
  }

  private static boolean hasReader(Bytes lock, Database database) {
    Bytes prefix = join(lock, READER);
    boolean[] isFound = {false};
    database.scan(
        prefix,
        key -> {
          isFound[0] = isReader(prefix, key.name());
          return !isFound[0] && key.name().startsWith(prefix);
        });
    return isFound[0];
  }

  /** A key such as {@code a/read-count} has the prefix too, and must not keep writers out. */
  private static boolean isReader(Bytes prefix, Bytes key) {
    return key.size() == prefix.size() + SHA1_DIGITS
        && key.startsWith(prefix)
        && IntStream.range(prefix.size(), key.size())
            .allMatch(at -> HexFormat.isHexDigit(key.array()[at]));
  }

  /**
   * Where {@link #freeKey} finds a key of the shared lock at once, or the one that it has blocked.
   * Empty if the key does not matter to this mode.
   */
  public OptionalInt indexOf(Bytes lock, Bytes key) {
    if (kind != Kind.PERMITS) {
      boolean isGrant = key.equals(join(lock, WRITER)) || isReader(join(lock, READER), key);
      return isGrant ? OptionalInt.of(0) : OptionalInt.empty();
    }
    long number = numberIn(lock, key);
    return number < 1 || number > permits ? OptionalInt.empty() : OptionalInt.of((int) number - 1);
  }

  /** The same mode with all permits that any owner can hold. */
  public LockMode widest() {
    return kind == Kind.PERMITS ? new LockMode(kind, MAX_PERMITS) : this;
  }

  // ---------------------------------------------------------------- queues

  /** The name under which {@link LockQueues} has the waiters of a lock in this mode. */
  public Bytes queueOf(Bytes lock) {
    return isShared() ? join(lock, SHARED_QUEUE) : lock;
  }

  /** The inverse of {@link #queueOf}. */
  public Bytes lockOf(Bytes queue) {
    return isShared() ? part(queue, 0, queue.size() - SHARED_QUEUE.size()) : queue;
  }

  /** The queue of the shared lock to which a key may belong. */
  public static Optional<Bytes> sharedQueueOf(Bytes key) {
    return sharedLockOf(key).map(lock -> join(lock, SHARED_QUEUE));
  }

  /** The name of that lock. */
  public static Optional<Bytes> sharedLockOf(Bytes key) {
    for (int end = key.size() - 1; end >= 0; end--) {
      if (key.array()[end] == SEPARATOR) {
        return Optional.of(part(key, 0, end));
      }
    }
    return Optional.empty();
  }

  private static Bytes join(Bytes first, Bytes second) {
    byte[] both = Arrays.copyOf(first.array(), first.size() + second.size());
    System.arraycopy(second.array(), 0, both, first.size(), second.size());
    return Bytes.of(both);
  }

  private static Bytes part(Bytes whole, int from, int to) {
    return Bytes.of(Arrays.copyOfRange(whole.array(), from, to));
  }
}
