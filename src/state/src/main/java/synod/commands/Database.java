package synod.commands;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Prices;
import synod.base.Rules;

/** The keys that a command reads and changes: those of one database. Expired keys do not exist. */
public interface Database {
  /** The types of values. */
  enum DataType {
    STRING("string"),
    HASH("hash"),
    SET("set"),
    SORTED_SET("zset"),
    LIST("list"),
    STREAM("stream");

    private final String text;

    DataType(String text) {
      this.text = text;
    }

    /** The name in replies of {@code TYPE}. */
    public String text() {
      return text;
    }
  }

  /** Returns the key, whether it exists or not. */
  Key key(Bytes name);

  /** Unlike {@link #key}, this keeps no copy of the record. */
  boolean exists(Bytes name);

  /** {@link Key#isLock}, without such a copy. */
  boolean isLock(Bytes name);

  /** Opens a string without copying it. Throws a {@link CommandError} for another type. */
  StringParts string(Bytes name);

  /** Visits the existing keys from this name on, in order, until the visitor returns false. */
  void scan(Bytes from, Predicate<Key> visitor);

  /** The names of the keys. Ranks count the keys that have expired and are still to be removed. */
  Names names();

  /** Whether the user of the command may read a key with some command. */
  boolean mayRead(Bytes key);

  /** The keys that the present command may list: the user may read them with this command. */
  Predicate<Bytes> listableKeys();

  /** Whether the user may read every key with the present command. */
  boolean mayReadAll();

  /** The number of keys, with those that have expired and are still to be removed. */
  long count();

  /** Deletes all keys. */
  void clear();

  /** The other databases, and which one this is. */
  Databases databases();

  Imports imports();

  HeldPops heldPops();

  LockQueues lockQueues();

  LockGrants lockGrants();

  /** Whether any of the {@link #lockQueues} has a waiter. */
  boolean hasLockWaiters();

  /** Makes the versions and fencing tokens of all later commands of the log greater. */
  void raiseVersionsAbove(long token);

  /** The {@code maxmemory-policy} of this database. */
  String evictionPolicy();

  /** How a key was used; empty unless it may be evicted and its policy counts uses. */
  Optional<Use> useOf(Bytes name);

  /** {@code frequency} is empty unless the policy goes by it. */
  record Use(long idleMs, OptionalInt frequency) {}

  /** Whether an import holds this database. A key or field then exists even if it is overdue. */
  boolean isImporting();

  /**
   * Much work for one command, in steps of a script: it takes a replica about a tenth of a second.
   * It is the limit of {@link CommandLimits#INITIAL}.
   */
  long MAX_WORK = 5_000_000;

  /** The limits on which the members have agreed. */
  CommandLimits limits();

  /** The limit of steps for a command that begins now. It is higher within a script. */
  long maxSteps();

  ScriptCredit credit();

  /** Whether a script has called the present command. */
  boolean isInScript();

  /**
   * Does the work of one command on {@code count} items, in parts of at least {@code step}, and
   * returns the sum of their amounts. Memory does not grow with the number of parts, and the
   * command stays atomic. A {@link Key} and its elements are invalid after the part that asked for
   * them.
   */
  long inParts(int count, int step, Part part);

  /** The same for a command that deletes these keys, one for each item. They must be sorted. */
  long deleteInParts(List<Bytes> keys, Part part);

  /** The work on the items from one index to before another. */
  interface Part {
    long run(int from, int to);
  }

  /** Whether this is a read of a state that never changes, so a {@link Listing} may come back. */
  boolean isFrozen();

  /** No key may be longer, in bytes. */
  int maxKeyBytes();

  /** The work of all scans and calls so far, in steps of a script. */
  long work();

  /** Adds work that the database does not see. */
  void addWork(long steps);

  /**
   * Announces work that is added only when it is done. It decides nothing: a replica tells the
   * others that it is busy before it falls silent.
   */
  void expectWork(long steps);

  /** The rules of the log at this slot, for the interpreter. A command asks for none of them. */
  Rules rules();

  Dialect dialect();

  /** The limit of steps for a command that stores a collection. See {@link WorkLimit#ofStoring}. */
  default long maxStepsToStore() {
    return maxSteps();
  }

  default Prices prices() {
    return rules().prices();
  }

  /** The bytes that a command may gather while it runs: fewer where the heaps are small. */
  long workingMemory();

  /** No value may be longer, in bytes. */
  int maxValueBytes();

  /**
   * Whether the state is far beyond its limit of memory. The commands that take jobs work in a full
   * store, since they empty it. Now they must not add consumers, or many pending entries.
   */
  boolean isOverfull();

  /** The time in the log, in ms. It is not the time of day. */
  long now();

  /** The {@link Key#version} of all keys that the present command changes. */
  long nextVersion();

  /** The time of day in ms since 1970; empty while the clocks of the replicas disagree. */
  OptionalLong timeOfDay();

  /**
   * The time for {@code TIME}, in µs since 1970. It is greater each time; empty as {@link
   * #timeOfDay}.
   */
  OptionalLong nextTime();

  /** A name from which a scan finds a random key first: each stored key is equally likely. */
  Bytes randomPlace();

  /** Returns a random number from 0 to {@code bound - 1}, the same on all replicas. */
  int random(int bound);

  /** Remembers where scans continue. */
  Cursors cursors();

  // ---------------------------------------------------------------- messages

  /** Sends a message to all subscribers of a channel, at every replica. */
  void publish(Topic channel, Bytes message);

  Topic.Subscribers subscribers();

  /** A client of this replica waits for the key, and has found nothing there. */
  void missed(long replica, Bytes key);

  /** Writes a line to the log file of every replica. */
  void log(String line);

  // ---------------------------------------------------------------- scripts

  Scripts scripts();

  /**
   * Runs another command. An error is a reply too.
   *
   * @param readOnly whether a command that writes is an error
   */
  Reply call(List<Bytes> arguments, boolean readOnly);

  /**
   * Runs commands within the limits of one transaction, and returns the array of their replies.
   * Throws the first error among them, which undoes the present command.
   */
  Reply callAll(List<List<Bytes>> commands);

  /**
   * Checks a command without running it. Throws a {@link CommandError} if it is unknown, or if the
   * number or the length of its arguments is wrong.
   */
  void checkCall(List<Bytes> arguments);

  /**
   * Whether the user of the present command may run this one; empty if there is no such command.
   */
  Optional<Boolean> mayCall(List<Bytes> arguments);

  /** Runs an effect. If it throws, all its changes are undone. */
  Reply atomically(Supplier<Reply> effect);

  /** The scripts that clients can call by their hash, in hexadecimal. */
  interface Scripts {
    Optional<Bytes> find(Bytes hash);

    /**
     * Keeps a script.
     *
     * @param isPermanent until {@link #clear}; else until many others have come
     */
    void add(Bytes hash, Bytes text, boolean isPermanent);

    void clear();

    /** Compiles a script, unless that has happened lately. Adds to {@link #work}. */
    CompiledScripts.Script compile(Bytes text);

    Libraries libraries();

    /** The name of the store's command that takes these arguments, at this level or a later one. */
    Optional<String> nameOf(Arguments arguments);

    /** The commands that the scripts of the present request have called. */
    CalledCommands called();

    /** Whether the store has free space for a script that adds data. */
    boolean mayGrow();

    /** Ends a script that lacks the memory, or else the steps, for its global variables. */
    RuntimeException cannotBegin(boolean lacksMemory);

    /** The bytes that the state takes, as all replicas count them. */
    long usedMemory();

    /** Whether a command has the right number of arguments; empty if the store lacks it. */
    Optional<Boolean> hasArity(Arguments arguments);

    /** Throws a {@link CommandError} unless the user may run this command about the server. */
    void checkRights(Arguments arguments);
  }

  // ---------------------------------------------------------------- keys

  /**
   * The names behind the cursors of {@code SCAN}. They save the search for a name, and change no
   * result but that of a scan whose next name is gone.
   */
  interface Cursors {
    /** Remembers nothing, as a replica must not for commands of the log. */
    Cursors NONE =
        new Cursors() {
          @Override
          public Optional<Bytes> find(long cursor) {
            return Optional.empty();
          }

          @Override
          public void remember(long cursor, Bytes name) {}
        };

    Optional<Bytes> find(long cursor);

    void remember(long cursor, Bytes name);
  }

  /** One key. Methods for one type throw a {@link CommandError} if the value has another type. */
  interface Key {
    long NO_EXPIRY = -1;
    long NO_KEY = -2;

    Bytes name();

    /** Empty if the key does not exist. */
    Optional<DataType> type();

    Optional<Bytes> string();

    /** Replaces whatever the key holds. It does not expire. */
    void set(Bytes value);

    void set(Bytes value, Lifetime lifetime);

    /**
     * Replaces a part of a string, and keeps its lifetime. A missing or shorter string grows by
     * zeros. Only the first two changes in a slot copy a long string.
     */
    void overwrite(int offset, byte[] part);

    /** Changes the lifetime of an existing key. */
    void expire(Lifetime lifetime);

    /** The remaining ms, or {@link #NO_EXPIRY}, or {@link #NO_KEY}. */
    long timeToLive();

    /** {@link Expiry#NONE} if the key does not expire or does not exist. */
    Expiry expiry();

    /**
     * The version of the key, 0 if it does not exist. Each change gives a key a greater one, also a
     * change of its lifetime.
     */
    long version();

    /**
     * The version for {@code WATCH}. A missing key gets one too, and keeps it while it is missing.
     */
    long watch();

    /**
     * The fencing token of an existing key. Whenever a key is created or gets a new value, its
     * token is greater than all that it had before, even if the store was restored from a backup. A
     * change of the lifetime keeps the token.
     */
    long token();

    /** An existing string is a lock from now on, until it gets another value or name. */
    void markAsLock();

    /** Whether the key exists and was {@linkplain #markAsLock marked}. */
    boolean isLock();

    /** The memory that an existing key takes, in bytes. */
    long memory();

    /** Deletes the key and returns whether it existed. */
    boolean delete();

    /**
     * Sends a keyspace notification, after the change that it reports. {@code del} follows by
     * itself if the key has just lost its last element.
     *
     * <p>Most functions never call this. Each key that they change gets the event of their line in
     * the table ({@link synod.commands.usage.RedisCommand#notifies}), and a key that they delete
     * gets only {@code del}. A function that emits one event must emit all of its events.
     */
    void emit(String event);

    /** Moves the value and its expiry to another key, and replaces what that key holds. */
    void renameTo(Key target);

    /** Copies the value and its expiry to another key, and replaces what that key holds. */
    void copyTo(Key target);

    /** How the value of an existing key is stored. */
    Encoding encoding();

    /**
     * Returns the members of a set, none if the key does not exist. The key is created with its
     * first element, and deleted with its last one. After a change through the result, all earlier
     * results for this key are invalid.
     */
    Elements members();

    /** Like {@link #members}, for a stream. */
    StreamRecords stream();

    /** Like {@link #members}, for a hash. */
    HashFields fields();

    /** Like {@link #members}, for a sorted set. */
    SortedSet sortedSet();

    /** Like {@link #members}, for a list. */
    Items items();
  }

  /** How a value is stored. Only {@code OBJECT ENCODING} asks. */
  enum Encoding {
    /** A string, or a collection with records of its own. */
    PLAIN,
    /** The record of the key has all elements. */
    PACKED,
    /** The same for a set of integers. */
    INTEGERS
  }

  /** Names in an order. A rank is the number of names before one. */
  interface Names {
    long size();

    /**
     * Whether the order is that of their bytes. Otherwise the names are few and short, have the
     * order that they have in Redis, and must be visited all at once.
     */
    default boolean isSorted() {
      return true;
    }

    /** The name need not exist. */
    long rank(Bytes name);

    /** There must be a name with this rank. */
    Bytes nameAt(long rank);

    /** Visits the names from this one on, in order, until the visitor returns false. */
    void scanNames(Bytes from, Predicate<Bytes> visitor);
  }

  /** Names with values. The members of a set have empty ones. */
  interface Elements extends Names {
    Optional<Bytes> get(Bytes name);

    /** Returns the old value. */
    Optional<Bytes> put(Bytes name, Bytes value);

    /** Announces that so many names will be put. It can save time, as in Redis. */
    default void expect(long names) {}

    /** Gives an empty set these different members. A small one keeps their order. */
    default void fill(Collection<Bytes> members) {
      members.forEach(member -> put(member, Bytes.EMPTY));
    }

    /** Returns the old value. */
    Optional<Bytes> remove(Bytes name);

    /** Removes elements. Each must exist, and be named once. */
    void removeAll(List<Bytes> names);

    /**
     * Visits the elements from this name on, in order, until the visitor returns false. The visitor
     * must not change them.
     */
    void scanInPlace(Bytes from, InPlace visitor);

    /** Visits the name with this rank, which must exist, and then those after or before it. */
    void scanFrom(long rank, boolean descending, Predicate<Bytes> visitor);

    @Override
    default void scanNames(Bytes from, Predicate<Bytes> visitor) {
      scanInPlace(from, (name, value) -> visitor.test(name.bytes()));
    }
  }

  /** Visits one element where it is stored. */
  interface InPlace {
    /** Returns whether to continue. */
    boolean visit(Slice name, Slice value);
  }

  /** Members with scores, ordered by score and then by member. */
  interface SortedSet {
    long size();

    /** Empty if there is no such member. */
    OptionalDouble score(Bytes member);

    /** Adds a member, or changes its score. */
    void put(Bytes member, double score);

    /** See {@link Elements#expect}. */
    default void expect(long members) {}

    /**
     * Gives an empty set these different members, each with the score at its index.
     *
     * @param check may throw to end the work
     */
    default void fill(List<Bytes> members, double[] scores, Runnable check) {
      expect(members.size());
      for (int i = 0; i < scores.length; i++) {
        check.run();
        put(members.get(i), scores[i]);
      }
    }

    /** Returns whether there was such a member. */
    boolean remove(Bytes member);

    /** Removes {@code count} members from a rank on. They must exist, and be at least one. */
    void removeRange(long rank, long count);

    /** The members, in an order of their own. */
    Names members();

    /** The number of members that would precede this one, if it had this score. */
    long rank(double score, Bytes member);

    /** Visits the member with this rank, which must exist, and then those above or below it. */
    void scanFrom(long rank, boolean descending, MemberVisitor visitor);

    /** Visits the members with this score and greater ones, in order. */
    void scanUp(double from, MemberVisitor visitor);

    /** Visits the members with this score and smaller ones, in reverse order. */
    void scanDown(double from, MemberVisitor visitor);

    /** Visits one member. It must not change the set. */
    interface MemberVisitor {
      /** Returns whether to continue. */
      boolean visit(Bytes member, double score);
    }
  }

  /** The items of a list. */
  interface Items {
    /** An end of a list. */
    enum End {
      FIRST,
      LAST;

      public End other() {
        return this == FIRST ? LAST : FIRST;
      }
    }

    long size();

    /** Adds an item at an end. */
    void add(End end, Bytes item);

    /** Adds one item after the other. */
    default void addAll(End end, List<Bytes> items) {
      items.forEach(item -> add(end, item));
    }

    /** Removes the item at an end. The list must have one. */
    Bytes remove(End end);

    /** Removes so many items at an end. The list must have them. */
    void remove(End end, long count);

    /**
     * Visits the items from one end to the other, without the first {@code skipped} ones, until the
     * visitor returns false. The visitor must not change the list.
     */
    void scan(End from, long skipped, ItemVisitor visitor);

    /** Replaces the item at a place. */
    void set(long place, Bytes item);

    /** Removes the items at these places. */
    void removeAll(List<Long> places);

    /** Adds an item beside the one at a place, on the side of this end. */
    void insert(long place, End side, Bytes item);

    /** Removes all but {@code count} items from the one with this index on. There must be some. */
    void keep(long from, long count);

    /** Visits one item. */
    interface ItemVisitor {
      /**
       * Returns whether to continue.
       *
       * @param place names the item until the list changes
       */
      boolean visit(long place, Slice item);
    }
  }
}
