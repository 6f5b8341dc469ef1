package synod.store.log;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandLimits;
import synod.commands.Databases;
import synod.commands.HeldPops;
import synod.commands.Topic;
import synod.commands.table.RedisCommands;
import synod.paxos.ReplicaId;
import synod.store.legacy.OldCommand;
import synod.store.log.Answer.SessionAnswer;

/**
 * A command of the log. It takes a place there, and all replicas apply it. The state, the time in
 * the log and the command alone decide the effect. They also decide whether the command is refused
 * ({@link Answer.Refused}). A refused command changes nothing.
 */
public sealed interface Command {
  /** The arguments of each command of a call or a transaction. Other commands have none. */
  default List<List<Bytes>> calls() {
    return List.of();
  }

  /** A command with its id, as the log holds it. */
  record Numbered(CommandId id, Command command) {}

  /**
   * The arguments that a client has sent: a command of {@link RedisCommands}. Answer: {@link
   * Answer.Replied}.
   */
  record Call(List<Bytes> arguments, CallLimits limits) implements Command {
    /** A call without limits. */
    public static Call of(String... arguments) {
      return new Call(Stream.of(arguments).map(Bytes::utf8).toList(), CallLimits.NONE);
    }

    @Override
    public List<List<Bytes>> calls() {
      return List.of(arguments);
    }
  }

  /**
   * The limits under which commands run that come as arguments. They are part of the command,
   * because replicas may be configured differently and must still decide alike.
   *
   * @param maxKeyBytes longer keys are refused
   * @param maxValueBytes longer values are refused
   * @param pressure how short of space the client's replica was when it submitted the command
   * @param user the id of the user whose rights apply to the command and all that it calls; empty
   *     if nothing is checked, or for a client that has not logged in
   * @param database in which the command begins
   * @param databases the command may name the databases below this number
   */
  record CallLimits(
      int maxKeyBytes,
      int maxValueBytes,
      SpacePressure pressure,
      Bytes user,
      int database,
      int databases,
      Optional<ScriptGrant> grant) {
    /** Takes whatever fits into memory. */
    public static final CallLimits NONE =
        new CallLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, true);

    /** Limits without a grant. */
    public CallLimits(
        int maxKeyBytes,
        int maxValueBytes,
        SpacePressure pressure,
        Bytes user,
        int database,
        int databases) {
      this(maxKeyBytes, maxValueBytes, pressure, user, database, databases, Optional.empty());
    }

    /** Limits for database 0. */
    public CallLimits(int maxKeyBytes, int maxValueBytes, SpacePressure pressure, Bytes user) {
      this(maxKeyBytes, maxValueBytes, pressure, user, 0, Databases.DEFAULT_COUNT);
    }

    /** Limits without a reserve. */
    public CallLimits(int maxKeyBytes, int maxValueBytes, boolean mayGrow, Bytes user) {
      this(maxKeyBytes, maxValueBytes, mayGrow ? SpacePressure.FREE : SpacePressure.FULL, user);
    }

    /** Limits for a user that may do everything. */
    public CallLimits(int maxKeyBytes, int maxValueBytes, boolean mayGrow) {
      this(maxKeyBytes, maxValueBytes, mayGrow, Bytes.EMPTY);
    }

    /** A server limits the keys of its clients, and not those of its own commands. */
    public boolean areOfClient() {
      return maxKeyBytes != NONE.maxKeyBytes;
    }

    /** The same for another database. */
    public CallLimits in(int other) {
      return new CallLimits(maxKeyBytes, maxValueBytes, pressure, user, other, databases, grant);
    }

    /** The same for another number of databases. */
    public CallLimits withDatabases(int count) {
      return new CallLimits(maxKeyBytes, maxValueBytes, pressure, user, database, count, grant);
    }

    /** The same with another grant. */
    public CallLimits with(Optional<ScriptGrant> other) {
      return new CallLimits(maxKeyBytes, maxValueBytes, pressure, user, database, databases, other);
    }
  }

  /** How short of memory or disk space a replica is. Each step refuses more than the one before. */
  enum SpacePressure {
    /** All commands may add data. */
    FREE,
    /** Only a script or transaction that has begun with a removal may add data. */
    RESERVE,
    /** Only the commands that take jobs may add data, such as pending entries. */
    FULL,
    /** A group gets no new consumer, and a consumer only a limited number of pending entries. */
    OVERFULL;

    /** The pressure of a state that takes so many bytes. Scripts alone cannot make it overfull. */
    public static SpacePressure of(long used, long limit) {
      long beyond = used - limit;
      if (beyond <= limit / 8) {
        return beyond <= 0 ? FREE : RESERVE;
      }
      return beyond <= limit / 6 ? FULL : OVERFULL;
    }

    /** The one that refuses more. */
    public SpacePressure tighter(SpacePressure other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /** The same in the encoding of a log below {@link Level#ARGUMENTS}. */
  record OldCall(OldCommand encoded) implements Command {
    /** The call that means the same. */
    public Call call() {
      return new Call(
          encoded.arguments(), new CallLimits(Integer.MAX_VALUE, encoded.maxValueBytes(), true));
    }
  }

  /**
   * Runs calls one after the other, unless a watched key has changed. As in Redis, the others take
   * effect if one fails. Answer: {@link Answer.Replied}, an array of the replies, or nil after a
   * change.
   */
  record Transaction(List<Watched> watched, List<List<Bytes>> calls, CallLimits limits)
      implements Command {
    /** A key and its version when the client began to watch it, 0 if it did not exist. */
    public record Watched(int database, Bytes key, long version) {
      /** A key of database 0. */
      public Watched(Bytes key, long version) {
        this(0, key, version);
      }
    }
  }

  /**
   * Replaces the rules of a user, unless somebody else has changed them. Empty rules mean that
   * there is no such user. Answer: {@link Answer.Replied}, 1 if the rules were replaced, else 0.
   */
  record ChangeUser(Bytes name, Optional<Bytes> before, Optional<Bytes> after) implements Command {}

  /** Stores a setting of the whole store. Only servers read it, so it changes no result. */
  record ChangeSetting(Bytes name, Bytes value) implements Command {}

  /**
   * An order for the clients of all replicas, since {@link Level#CLIENT_ORDERS}. Answer: {@link
   * AnswerCodec#DONE}.
   */
  sealed interface OfClients extends Command {
    /**
     * Begins or prolongs a pause.
     *
     * @param isEnforced whether the log runs no writes. Otherwise only the replicas hold them
     */
    record Pause(long ms, boolean isOfWrites, boolean isEnforced) implements OfClients {}

    /** Ends the pause. */
    record Unpause() implements OfClients {}

    /**
     * The log takes the writes of this gateway again, after a pause has postponed one. Since {@link
     * Level#PAUSED_WRITES}.
     */
    record Resume() implements OfClients {}

    /**
     * A {@code CLIENT KILL} that this replica has run.
     *
     * @param waitedMs how long the request had waited at the replica; 0 below {@link
     *     Level#DATED_KILLS}
     */
    record Kill(ReplicaId replica, List<Bytes> request, long waitedMs) implements OfClients {}
  }

  /**
   * What a replica can hold, in bytes.
   *
   * @param maxMemory the memory that the state may take
   * @param heap the memory of the whole process
   * @param maxCommand the size of one command in the log
   * @param commands the limits of a command that runs
   */
  record Capacity(long maxMemory, long heap, long maxCommand, CommandLimits commands) {
    public static final Capacity UNLIMITED =
        new Capacity(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /** With the limits of commands that a log begins with. */
    public Capacity(long maxMemory, long heap, long maxCommand) {
      this(maxMemory, heap, maxCommand, CommandLimits.INITIAL);
    }

    /** What both replicas can hold. */
    public Capacity min(Capacity other) {
      return new Capacity(
          Math.min(maxMemory, other.maxMemory),
          Math.min(heap, other.heap),
          Math.min(maxCommand, other.maxCommand),
          commands.min(other.commands));
    }
  }

  /**
   * Tells all replicas what this one can hold, since {@link Level#APPLIED_LIMITS}. Answer: {@link
   * AnswerCodec#DONE}.
   */
  record Announce(ReplicaId replica, Capacity capacity) implements Command {}

  /**
   * Tells all replicas how many subscribers one of them has, since {@link Level#SUBSCRIBERS}.
   * Answer: {@link Answer.Replied}, the registration that holds the counts; 0 if there is none.
   *
   * @param registration the command has no effect unless the replica still has this one. {@link
   *     #ANEW} replaces whatever it has
   * @param counts those that have changed; if there are none, the registration ends
   */
  record Subscribers(ReplicaId replica, long registration, List<Count> counts) implements Command {
    public static final long ANEW = 0;

    /** The subscribers of a topic at the replica. */
    public record Count(Topic topic, long subscribers) {}
  }

  /**
   * A command for the caches, since {@link Level#CACHES}. Answer: {@link Answer.Replied}, 1 if a
   * cache has come or gone or the policy has changed, else 0.
   */
  sealed interface OfCaches extends Command {
    /**
     * Makes the keys of a database that have this prefix a cache, or changes that cache.
     *
     * @param maxBytes 0 if it has no size of its own
     * @param policy since {@link Level#COUNTED_MEMORY}. Without one, a cache keeps its own
     */
    record Add(int database, Bytes prefix, long maxBytes, Optional<EvictionPolicy> policy)
        implements OfCaches {
      public Add(int database, Bytes prefix, long maxBytes) {
        this(database, prefix, maxBytes, Optional.empty());
      }
    }

    /** Ends a cache. Its keys stay. */
    record Remove(int database, Bytes prefix) implements OfCaches {}

    /** Sets the policy for all keys outside the named caches. */
    record SetPolicy(EvictionPolicy policy) implements OfCaches {}

    /** Sums up what the clients of one replica have read. */
    record Reads(List<Read> keys) implements OfCaches {}

    /** The key at this place in the index was read. Its counter rises by so many steps. */
    record Read(long place, int steps) {}
  }

  /** A command of a gateway for the elements of blocking pops, since {@link Level#HELD_POPS}. */
  sealed interface OfPops extends Command {
    /**
     * Runs a {@code SYNOD TAKE}, and holds what it removes. Answer: that of the call.
     *
     * @param number names the pop within the session of the gateway
     */
    record Take(long number, HeldPops.Orphans orphans, Call call) implements OfPops {}

    /**
     * Ends pops of this session, and shows that its replica lives. It ignores a number that is not
     * held, so a repeat does no harm. Answer: {@link AnswerCodec#DONE}.
     *
     * @param delivered the reply has reached the client
     * @param undelivered the elements go back to their keys
     */
    record Report(List<Long> delivered, List<Long> undelivered) implements OfPops {}
  }

  // ---------------------------------------------------------------- sessions

  /**
   * A request to a session. It takes a place in the log like every command. A gateway sends the
   * request under an id of its own session; the session in the request is usually another one,
   * which a client has opened.
   */
  sealed interface SessionRequest extends Command {
    /**
     * The greatest number of a client's command: the greatest integer that a double can count to.
     */
    long MAX_NUMBER = 1L << 53;

    /** The session of another user refuses it: {@link SessionAnswer.Reason#OTHER_USER}. */
    Caller caller();

    /** Opens a session under a new id. Answer: {@link SessionAnswer.Alive}. */
    record Open(Limits limits, Caller caller) implements SessionRequest {
      public Open(Limits limits) {
        this(limits, Caller.UNCHECKED);
      }
    }

    /** Restarts the timeout of a session. Answer: {@link SessionAnswer.Alive}. */
    record Resume(long session, Caller caller) implements SessionRequest {
      public Resume(long session) {
        this(session, Caller.UNCHECKED);
      }
    }

    /** Ends a session. Answer: {@link AnswerCodec#DONE}, even if the session does not exist. */
    record Close(long session, Caller caller) implements SessionRequest {
      public Close(long session) {
        this(session, Caller.UNCHECKED);
      }
    }

    /**
     * Applies a command once. Answer: the answer to the command. A repeat gets the first answer.
     *
     * @param fingerprint of a transaction with a known caller: {@link Fingerprint#ofTransaction}.
     *     With 0, the log hashes the command
     */
    record Execute(Command.Numbered numbered, Caller caller, long fingerprint)
        implements SessionRequest {
      public Execute(Command.Numbered numbered) {
        this(numbered, Caller.UNCHECKED, 0);
      }

      public Execute {
        checkNumber(numbered.id().number());
        if (numbered.command() instanceof SessionRequest) {
          throw new IllegalArgumentException("a session request cannot contain another one");
        }
      }

      /** For the refusal of a command that its user may run: see {@link Caller#trusted}. */
      public Execute trusted() {
        return new Execute(numbered, caller.trusted(), fingerprint);
      }
    }

    /**
     * Takes the place of a numbered command that a replica refuses, because memory, disk space or
     * rights are short. An earlier copy may have been applied, or may be on its way through another
     * replica. Therefore the log decides. If the number has an answer, that is the answer.
     * Otherwise the refusal is saved as the answer of the number, so no copy takes effect later.
     * Answer: as to {@link Execute}, or {@link SessionAnswer.Applied} if the command that was
     * applied may be another one.
     *
     * @param fingerprint a hash of the command, which tells a repeat from another command; 0 if the
     *     replica could not read all of the command
     * @param reason begins with a code in capitals, like the errors of Redis
     */
    record Refuse(CommandId id, long fingerprint, String reason, Caller caller)
        implements SessionRequest {
      public Refuse(CommandId id, long fingerprint, String reason) {
        this(id, fingerprint, reason, Caller.UNCHECKED);
      }

      public Refuse {
        checkNumber(id.number());
      }

      public static Refuse of(Command.Numbered refused, String reason) {
        return of(new Execute(refused), reason);
      }

      public static Refuse of(Execute refused, String reason) {
        Command.Numbered numbered = refused.numbered();
        long given = refused.fingerprint();
        long fingerprint = given != 0 ? given : Fingerprint.ofRefused(numbered.command());
        return new Refuse(numbered.id(), fingerprint, reason, refused.caller());
      }

      public static Refuse ofUnread(CommandId id, String reason) {
        return new Refuse(id, 0, reason);
      }

      /**
       * Returns what a replica sends in place of a command that it refuses. Empty if it sends
       * nothing: the command has no number, or the client has to try again under the same one.
       */
      public static Optional<Command> inPlaceOf(Command refused, Outcome.NotDone refusal) {
        return refused instanceof Execute execute && !refusal.isTemporary()
            ? Optional.of(of(execute.trusted(), refusal.error()))
            : Optional.empty();
      }
    }

    /**
     * Asks for the outcome of a command, of a client's session or of a gateway's. If the command
     * has not been applied by now, it never will be. Answer: {@link SessionAnswer.Applied} or a
     * refusal.
     */
    record GetOutcome(long session, long number, Caller caller) implements SessionRequest {
      public GetOutcome(long session, long number) {
        this(session, number, Caller.UNCHECKED);
      }

      public GetOutcome {
        checkNumber(number);
      }
    }

    /**
     * Takes the place of a command whose client was told that the outcome is unknown. A gateway
     * sends it under the id of that command. If the command has not been applied by now, it never
     * will be. The outcome is saved for {@link GetOutcome}. Answer: {@link
     * SessionAnswer.OutcomeSaved}.
     */
    record GiveUp(Limits limits) implements SessionRequest {
      @Override
      public Caller caller() {
        return Caller.UNCHECKED;
      }
    }

    /**
     * The limits of the sessions that clients open. The request carries them, because replicas may
     * be configured differently and must still decide alike.
     *
     * @param timeoutMs a session ends this long after its last command, by the time in the log
     * @param maxSessions the greatest number of open sessions
     */
    record Limits(long timeoutMs, int maxSessions) {
      public Limits {
        if (timeoutMs < 1 || maxSessions < 1) {
          throw new IllegalArgumentException(
              "session limits must be positive: "
                  + timeoutMs
                  + " ms, "
                  + maxSessions
                  + " sessions");
        }
      }
    }

    private static void checkNumber(long number) {
      if (number < 1 || number > MAX_NUMBER) {
        throw new IllegalArgumentException("command number not in 1..2^53: " + number);
      }
    }
  }
}
