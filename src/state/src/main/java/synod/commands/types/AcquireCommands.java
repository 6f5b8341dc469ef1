package synod.commands.types;

import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Expiry;
import synod.commands.Lifetime;
import synod.commands.LockMode;
import synod.commands.LockQueues.Waiter;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.LockClaim;
import synod.commands.usage.RedisCommand;

/**
 * Takes and releases a lock in any {@link LockMode}. Owners are served in the order of their first
 * requests, so a reader that comes after a waiting writer waits too. Each grant is a lock of {@link
 * LockCommands}, which renew it.
 */
public final class AcquireCommands {
  public static final String ACQUIRE = "synod acquire";

  private static final String OF_ACQUIRE =
      "name owner PX ms [PERMITS n|WRITE|READ [WITH writer]] [WAIT|BLOCK ms]";
  private static final String OF_RELEASE = "name owner [PERMITS n|WRITE|READ]";

  public static final List<RedisCommand> ALL =
      Category.STRING.of(
          adds(
                  ACQUIRE,
                  -6,
                  Keys.OF_ACQUIRE,
                  O_M,
                  OF_ACQUIRE
                      + ": takes a lock or a permit. Answers its key and fencing token, or else"
                      + " nil, the position in the queue and a version",
                  AcquireCommands::checkedAcquire)
              .addsNothingIf(AcquireCommands::isRepeat)
              .claims(AcquireCommands::claim)
              .since(Level.COORDINATION),
          removes(
                  "synod release",
                  -4,
                  Keys.OF_RELEASE,
                  O_M,
                  OF_RELEASE
                      + ": releases a lock or a permit, or leaves its queue. Answers 0 if the"
                      + " owner had none",
                  AcquireCommands::checkedRelease)
              .since(Level.COORDINATION));

  private AcquireCommands() {}

  /** The arguments that both commands have. */
  private record Claim(Bytes lock, Bytes owner, LockMode mode) {
    static Claim at(int modeIndex, Arguments arguments) {
      LockMode mode =
          LockMode.at(modeIndex, arguments)
              .orElseThrow(() ->
                  CommandError.of("PERMITS must be a number from 1 to " + LockMode.MAX_PERMITS));
      return new Claim(arguments.get(2), arguments.get(3), mode);
    }

    DatabaseKey queue(Database database) {
      return new DatabaseKey(database.databases().selected(), mode.queueOf(lock));
    }

    Optional<Bytes> heldKey(Database database) {
      return mode.heldKey(lock, owner, database);
    }

    /** A waiter has no grant, so its requests need no search among the permits. */
    boolean isWaiting(Database database) {
      return database.hasLockWaiters() && database.lockQueues().isWaiting(queue(database), owner);
    }

    /** Whether no other owner waits ahead of this one. */
    boolean isNext(Database database) {
      return !database.hasLockWaiters()
          || database
              .lockQueues()
              .first(queue(database))
              .map(first -> first.owner().equals(owner))
              .orElse(true);
    }

    boolean leaveQueue(Database database) {
      return database.hasLockWaiters() && database.lockQueues().leave(queue(database), owner);
    }
  }

  /**
   * The arguments of {@code SYNOD ACQUIRE}.
   *
   * @param writer a reader gets its lock at once while this owner has the write lock
   */
  private record Request(Claim claim, Lifetime lifetime, Bytes writer, boolean waits) {
    static Request of(Arguments arguments) {
      Lifetime lifetime = LockCommands.lifetime(arguments, ACQUIRE);
      Claim claim = Claim.at(Keys.MODE_OF_ACQUIRE, arguments);
      int next = Keys.MODE_OF_ACQUIRE + claim.mode().words();
      int end = arguments.size();
      Bytes writer = claim.owner();
      if (claim.mode().equals(LockMode.READ) && next < end && arguments.isOption(next, "WITH")) {
        writer = arguments.get(next + 1);
        next += 2;
      }
      if (next + 2 == end && arguments.is(next, "BLOCK")) {
        checkTimeout(arguments, next + 1);
      } else if (next < end && !(next + 1 == end && arguments.is(next, "WAIT"))) {
        throw CommandError.of("syntax error, use SYNOD ACQUIRE " + OF_ACQUIRE);
      }
      return new Request(claim, lifetime, writer, next < end);
    }

    /** The log never blocks. The replica of the client does, after this command. */
    private static void checkTimeout(Arguments arguments, int index) {
      if (arguments.integer(index, "timeout is not an integer or out of range") < 0) {
        throw CommandError.of("timeout is negative");
      }
    }
  }

  private static Optional<LockClaim> claim(Arguments arguments, Reply reply) {
    return reply instanceof Reply.Array fields
            && fields.items().getFirst() instanceof Reply.Bulk key
        ? Optional.of(new LockClaim(key.bytes(), List.of(arguments.get(3))))
        : Optional.empty();
  }

  /** The owner has its grant or waits for it. A standby must outlast a full store. */
  private static boolean isRepeat(Arguments arguments, Database database) {
    Claim claim = Request.of(arguments).claim();
    return claim.isWaiting(database) || claim.heldKey(database).isPresent();
  }

  private static Reply checkedAcquire(Arguments arguments, Database database) {
    Claim claim = Request.of(arguments).claim();
    LockKinds.requireKind(claim.mode(), arguments, database, AcquireCommands::isRepeat);
    if (claim.mode().kind() == LockMode.Kind.PERMITS && !claim.isWaiting(database)) {
      LockKinds.of(arguments, database).requireNoGrantOf(claim.owner(), claim.mode().permits());
    }
    return acquire(arguments, database);
  }

  /** An owner that asks again gets the same token, so it can repeat a request without an answer. */
  public static Reply acquire(Arguments arguments, Database database) {
    Request request = Request.of(arguments);
    Claim claim = request.claim();
    Optional<Bytes> held = claim.isWaiting(database) ? Optional.empty() : claim.heldKey(database);
    Optional<Bytes> granted = held.or(() -> keyFor(request, database));
    if (granted.isEmpty()) {
      long place = request.waits() ? join(request, database) : 0;
      return new Reply.Array(
          List.of(Reply.NIL, new Reply.Int(place), new Reply.Int(database.nextVersion())));
    }
    Database.Key key = database.key(granted.get());
    if (held.isPresent()) {
      ExpiryCommands.change(key, request.lifetime());
    } else {
      PutCommands.put(key, claim.owner(), request.lifetime());
    }
    claim.leaveQueue(database);
    Reply token = LockCommands.held(key);
    if (claim.mode().isShared()) {
      database.lockGrants().add(granted.get());
    }
    return new Reply.Array(List.of(new Reply.Bulk(granted.get()), token));
  }

  /** The key that an owner without a grant gets now. */
  private static Optional<Bytes> keyFor(Request request, Database database) {
    Claim claim = request.claim();
    if (claim.mode().equals(LockMode.READ)
        && LockMode.WRITE.heldKey(claim.lock(), request.writer(), database).isPresent()) {
      return Optional.of(claim.mode().keys(claim.lock(), claim.owner()).getFirst());
    }
    if (claim.mode().equals(LockMode.WRITE)
        && LockMode.READ.heldKey(claim.lock(), claim.owner(), database).isPresent()) {
      throw CommandError.of("the owner has the read lock, and would wait for itself");
    }
    return claim.isNext(database)
        ? claim.mode().freeKey(claim.lock(), claim.owner(), 0, database)
        : Optional.empty();
  }

  private static long join(Request request, Database database) {
    Claim claim = request.claim();
    Expiry expiry = request.lifetime().expiry(Expiry.NONE, database);
    return database
        .lockQueues()
        .join(claim.queue(database), new Waiter(claim.owner(), expiry, claim.mode()));
  }

  private static Reply checkedRelease(Arguments arguments, Database database) {
    boolean isWaiter = Claim.at(Keys.MODE_OF_RELEASE, arguments).isWaiting(database);
    Reply reply = release(arguments, database);
    return isWaiter
        ? reply
        : LockKinds.of(arguments, database).checkReleased(arguments.get(3), reply);
  }

  public static Reply release(Arguments arguments, Database database) {
    Claim claim = Claim.at(Keys.MODE_OF_RELEASE, arguments);
    if (arguments.size() > Keys.MODE_OF_RELEASE + claim.mode().words()) {
      throw CommandError.of("syntax error, use SYNOD RELEASE " + OF_RELEASE);
    }
    // A waiter has no grant, and can leave even if a key of the lock has another type.
    return Reply.of(
        !claim.leaveQueue(database)
            && claim.heldKey(database).filter(key -> database.key(key).delete()).isPresent());
  }
}
