package synod.server.auth;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import synod.acl.User;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.FailedLogins.Origin;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.StoreEvents;
import synod.transport.EventLoop;

/**
 * Checks the passwords of clients that log in.
 *
 * <p>Invariants: 1. the event loop computes no hash of a password; 2. no password leaves this class
 * and {@link Passwords}; 3. clients that wait with the same guess share one pause and one check, so
 * thousands may log in at once, and thousands with an old password hold up nobody.
 */
public final class Logins implements AutoCloseable {
  /** A request with a name and a password has at most this many bytes. */
  private static final int MAX_BYTES = 2048;

  private final ReplicatedStore replica;
  private final StoreEvents events;
  private final AccessControl access;
  private final Users users;
  private final Passwords passwords;
  private final Connections connections;
  private final FailedLogins failures;

  /** Passwords are checked one after the other. Each connection has one at most that waits. */
  private final EventLoop.Worker worker;

  /** The attempts whose check has not ended. */
  private final Map<Guess, List<Attempt>> waiting = new HashMap<>();

  private int attempts;

  public Logins(
      ReplicatedStore replica,
      StoreEvents events,
      AccessControl access,
      Passwords passwords,
      Connections connections) {
    this.connections = connections;
    this.replica = replica;
    this.events = events;
    this.failures = new FailedLogins(events.loop());
    this.worker = events.loop().worker("passwords");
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

  private record Guess(Origin origin, boolean isLocal, String digest) {
    /** The digest is as good as the password. */
    @Override
    public String toString() {
      return origin.toString();
    }
  }

  /** A client that tries to log in. */
  private record Attempt(Call call, Consumer<Boolean> then) {}

  /**
   * Logs a client in.
   *
   * @param then is called once, with whether the password is right
   */
  public void logIn(Call call, String user, Bytes password, Consumer<Boolean> then) {
    if (call.request().bytes() > MAX_BYTES) {
      throw CommandError.of("a log-in has at most " + MAX_BYTES + " bytes");
    }
    Guess guess =
        new Guess(
            new Origin(call.client().host(), user),
            call.client().isLocal(),
            Passwords.digest(password));
    if (failures.isTrusted(guess.origin()) && isKnown(guess) && enter(call, userOf(guess))) {
      then.accept(true);
      return;
    }
    // A connection has one attempt at most, so half of these are of clients that have left.
    if (attempts > 2L * connections.max()) {
      throw new CommandError("BUSY too many clients log in at once: try again");
    }
    attempts++;
    failures.begin(guess.origin());
    List<Attempt> same = waiting.computeIfAbsent(guess, first -> new ArrayList<>());
    same.add(new Attempt(call, then));
    if (same.size() == 1) {
      verifyInTime(guess, same);
    }
  }

  /** After failures, an origin may try one password after the other, with pauses. */
  private void verifyInTime(Guess guess, List<Attempt> same) {
    Call call = same.get(0).call();
    long delay = failures.reserve(guess.origin());
    if (delay > FailedLogins.MAX_WAIT_MS) {
      waiting.remove(guess);
      forget(guess, false);
      throw new CommandError("BUSY too many of your log-ins fail: try later");
    }
    call.after(Duration.ofMillis(delay), () -> verify(guess, same, true));
  }

  /** The check is skipped if the newest client has left by then. It is repeated for the others. */
  private void verify(Guess guess, List<Attempt> same, boolean isFirst) {
    Map<String, User> known = users.all();
    Optional<User> user = userOf(guess);
    Call newest = same.get(same.size() - 1).call();
    hash(
        newest,
        () ->
            newest.connection().isOpen()
                && (needsNoPassword(user)
                    || passwords.find(hashesOf(user), guess.digest()).isPresent()),
        isRight -> {
          waiting.remove(guess, same);
          boolean wasChecked = isRight || newest.connection().isOpen();
          List<Attempt> rest = new ArrayList<>();
          for (Attempt each : same) {
            boolean entered = isRight && enter(each.call(), user);
            if (entered || !each.call().connection().isOpen() || (wasChecked && !isFirst)) {
              end(guess, each, entered);
            } else {
              rest.add(each);
            }
          }
          if (!rest.isEmpty() && wasChecked) {
            replica.read(events.after(read -> tryAgain(guess, rest, known != users.all())));
          } else if (!rest.isEmpty()) {
            verify(guess, rest, isFirst);
          }
        });
  }

  /** A user that seems to be wrong may be newer than the state of this replica. */
  private void tryAgain(Guess guess, List<Attempt> same, boolean haveUsersChanged) {
    if (haveUsersChanged) {
      verify(guess, same, false);
    } else {
      same.forEach(attempt -> end(guess, attempt, false));
    }
  }

  private void end(Guess guess, Attempt attempt, boolean entered) {
    Connection connection = attempt.call().connection();
    if (!entered && connection.isOpen()) {
      var refusal = new AccessLog.Refusal("auth", "toplevel", "AUTH", guess.origin().user());
      access.log().add(refusal, connection.describe());
    }
    forget(guess, entered);
    attempt.call().run(() -> attempt.then().accept(entered));
  }

  private void forget(Guess guess, boolean entered) {
    attempts--;
    failures.end(guess.origin(), entered);
  }

  /** Whether the user needs no password, or this one has matched before. */
  private boolean isKnown(Guess guess) {
    Optional<User> user = userOf(guess);
    return needsNoPassword(user) || passwords.findKnown(hashesOf(user), guess.digest()).isPresent();
  }

  private boolean enter(Call call, Optional<User> user) {
    return user.isPresent() && access.enter(call, user.get());
  }

  private Optional<User> userOf(Guess guess) {
    return users.find(guess.origin().user(), guess.isLocal()).filter(found -> found.login().isOn());
  }

  private static boolean needsNoPassword(Optional<User> user) {
    return user.filter(found -> found.login().needsNoPassword()).isPresent();
  }

  /** The answer for an unknown user must not come sooner. */
  private static List<String> hashesOf(Optional<User> user) {
    return user.map(found -> found.login().passwords()).orElse(Passwords.DECOYS);
  }
}
