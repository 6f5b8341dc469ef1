package synod.server.auth;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import synod.acl.User;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.FailedLogins.Origin;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.StoreEvents;
import synod.server.call.Worker;

/**
 * Checks the passwords of clients that log in.
 *
 * <p>Invariants: 1. the event loop computes no hash of a password; 2. no password leaves this class
 * and {@link Passwords}.
 */
public final class Logins implements AutoCloseable {
  /** A request with a name and a password has at most this many bytes. */
  private static final int MAX_BYTES = 2048;

  /** Log-ins that wait for their check. */
  private static final int MAX_WAITING = 1000;

  private final ReplicatedStore replica;
  private final StoreEvents events;
  private final AccessControl access;
  private final Users users;
  private final Passwords passwords;
  private final FailedLogins failures = new FailedLogins();

  /** Passwords are checked one after the other. Each connection has one at most that waits. */
  private final Worker worker = new Worker("passwords");

  private int waiting;

  public Logins(
      ReplicatedStore replica, StoreEvents events, AccessControl access, Passwords passwords) {
    this.replica = replica;
    this.events = events;
    this.access = access;
    this.users = access.users();
    this.passwords = passwords;
  }

  Passwords passwords() {
    return passwords;
  }

  /** Runs work that hashes passwords: see {@link Call#compute}. */
  <T> void hash(Call call, Supplier<T> work, Consumer<T> then) {
    call.compute(worker, work, then);
  }

  @Override
  public void close() {
    worker.close();
  }

  /** A client that tries to log in. */
  private record Attempt(Call call, String user, String digest, Consumer<Boolean> then) {
    /** The digest is as good as the password. */
    @Override
    public String toString() {
      return user;
    }
  }

  /**
   * Logs a client in.
   *
   * @param then is called once, with whether the password is right
   */
  public void logIn(Call call, String user, Bytes password, Consumer<Boolean> then) {
    if (call.request().bytes() > MAX_BYTES) {
      throw CommandError.of("a log-in has at most " + MAX_BYTES + " bytes");
    }
    if (waiting > MAX_WAITING) {
      throw new CommandError("BUSY too many clients log in at once: try again");
    }
    Origin origin = new Origin(call.client().host(), user);
    Consumer<Boolean> settle =
        succeeded -> {
          failures.end(origin, succeeded);
          then.accept(succeeded);
        };
    Attempt attempt = new Attempt(call, user, Passwords.digest(password), settle);
    if (failures.isTrusted(origin) && enterAtOnce(attempt)) {
      then.accept(true);
    } else {
      failures.begin(origin);
      verifyInTime(attempt, origin);
    }
  }

  /** After failures, an origin may try one password after the other, with pauses. */
  private void verifyInTime(Attempt attempt, Origin origin) {
    Call call = attempt.call();
    long delay = failures.reserve(origin);
    if (delay > FailedLogins.MAX_WAIT_MS) {
      failures.end(origin, false);
      call.answer(new Reply.Failure("BUSY too many of your log-ins fail: try later"));
    } else if (delay > 0) {
      call.after(Duration.ofMillis(delay), () -> verify(attempt));
    } else {
      verify(attempt);
    }
  }

  /** A user that seems to be wrong may be newer than the state of this replica. */
  private void verify(Attempt attempt) {
    Call call = attempt.call();
    Map<String, User> known = users.all();
    enterSlowly(
        attempt,
        entered -> {
          if (entered || !call.connection().isOpen()) {
            attempt.then().accept(entered);
          } else {
            replica.read(
                events.after(read -> call.run(() -> tryAgain(attempt, known != users.all()))));
          }
        });
  }

  private void tryAgain(Attempt attempt, boolean haveUsersChanged) {
    if (haveUsersChanged) {
      enterSlowly(attempt, entered -> end(attempt, entered));
    } else {
      end(attempt, false);
    }
  }

  private void end(Attempt attempt, boolean entered) {
    if (!entered) {
      access
          .log()
          .add(
              new AccessLog.Refusal("auth", "toplevel", "AUTH", attempt.user()),
              attempt.call().connection().describe());
    }
    attempt.then().accept(entered);
  }

  /** Logs the client in if its user needs no password, or if this one has matched before. */
  private boolean enterAtOnce(Attempt attempt) {
    Optional<User> user = userOf(attempt);
    return (needsNoPassword(user)
            || passwords.findKnown(hashesOf(user), attempt.digest()).isPresent())
        && enter(attempt, user);
  }

  /** Logs the client in if its password is right. {@code then} hears whether it was. */
  private void enterSlowly(Attempt attempt, Consumer<Boolean> then) {
    Optional<User> user = userOf(attempt);
    Connection connection = attempt.call().connection();
    waiting++;
    hash(
        attempt.call(),
        () ->
            connection.isOpen()
                && (needsNoPassword(user)
                    || passwords.find(hashesOf(user), attempt.digest()).isPresent()),
        isRight -> {
          waiting--;
          then.accept(isRight && enter(attempt, user));
        });
  }

  private boolean enter(Attempt attempt, Optional<User> user) {
    return user.isPresent() && access.enter(attempt.call().client(), user.get());
  }

  private Optional<User> userOf(Attempt attempt) {
    return users
        .find(attempt.user(), attempt.call().client().isLocal())
        .filter(found -> found.login().isOn());
  }

  private static boolean needsNoPassword(Optional<User> user) {
    return user.filter(found -> found.login().needsNoPassword()).isPresent();
  }

  /** The answer for an unknown user must not come sooner. */
  private static List<String> hashesOf(Optional<User> user) {
    return user.map(found -> found.login().passwords()).orElse(Passwords.DECOYS);
  }
}
