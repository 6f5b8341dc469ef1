package synod.server.auth;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.acl.User;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.FailedLogins.Origin;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Guards.Guard;
import synod.server.call.StoreEvents;
import synod.transport.EventLoop;

/**
 * Checks the passwords of clients that log in.
 *
 * <pre>
 *   guess --> pause of its origin --> LoginQueue --> known, or hashed by the worker --> answer
 *     +-- a trusted origin, and a password that has matched before --------------------^
 * </pre>
 *
 * <ol>
 *   <li>The event loop computes no slow hash, and no password leaves this class and {@link
 *       Passwords}.
 *   <li>Clients that wait with the same guess share one pause and one check, so thousands may log
 *       in at once.
 *   <li>The repeat of a guess that is known to be wrong tells a stranger nothing new. So it delays
 *       no other log-in, and clients with an old password hold up nobody.
 *   <li>A repeat is not answered sooner than a new guess. Otherwise a stranger could find an old
 *       password by the time of the answer.
 * </ol>
 */
public final class Logins implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Logins.class);

  /** A request with a name and a password has at most this many bytes. */
  private static final int MAX_BYTES = 2048;

  /** About the time of a hash. It also slows down clients that retry at once. */
  private static final long REPEAT_MS = 100;

  private static final String TOO_MANY = "BUSY too many clients log in at once: try again";

  private final ReplicatedStore replica;
  private final StoreEvents events;
  private final AccessControl access;
  private final Users users;
  private final Passwords passwords;
  private final Connections connections;
  private final FailedLogins failures;
  private final WrongPasswords wrong = new WrongPasswords();
  private final LoginQueue<Check> queue;

  /** It runs one check at a time. The others wait in the queue, which decides their order. */
  private final EventLoop.Worker worker;

  /** The checks that further clients can join. */
  private final Map<Guess, Check> waiting = new HashMap<>();

  private int attempts;
  private boolean isHashing;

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
    this.queue = new LoginQueue<>(events.loop());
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
    /** Omits the digest, which is as secret as the password. */
    @Override
    public String toString() {
      return origin.toString();
    }
  }

  /** A client that tries to log in. */
  private record Attempt(Call call, Consumer<Boolean> then) {}

  /** The check of one guess, and the clients that wait for it. */
  private static final class Check implements LoginQueue.Entry {
    final Guess guess;
    final boolean isRepeat;
    final List<Attempt> attempts = new ArrayList<>();

    /** Whether this replica has caught up since the guess was first found wrong. */
    boolean isFinal;

    Check(Guess guess, boolean isRepeat) {
      this.guess = guess;
      this.isRepeat = isRepeat;
    }

    @Override
    public String host() {
      return guess.origin().host();
    }

    @Override
    public boolean isAbandoned() {
      return attempts.stream().allMatch(each -> each.call().connection().state().hasEnded());
    }
  }

  // ---------------------------------------------------------------- arrival

  /**
   * Logs a client in.
   *
   * @param then is called at most once, with whether the password is right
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
    // A connection has one attempt at most, so half of these belong to departed clients.
    if (attempts > 2L * connections.max()) {
      throw new CommandError(TOO_MANY);
    }
    Check check = waiting.computeIfAbsent(guess, this::begin);
    attempts++;
    check.attempts.add(new Attempt(call, then));
    queue.joined(check);
  }

  /** After failures, an origin may try one password after the other, with pauses. */
  private Check begin(Guess guess) {
    Origin origin = guess.origin();
    Check check = new Check(guess, !isKnown(guess) && wrong.recall(fingerprint(guess)));
    long pause;
    if (check.isRepeat) {
      pause = Math.max(REPEAT_MS, failures.waitMs(origin));
    } else {
      failures.begin(origin);
      pause = failures.reserve(origin);
    }
    if (pause > FailedLogins.MAX_WAIT_MS) {
      count(check, false);
      failures.log(origin);
      throw new CommandError("BUSY too many of your log-ins fail: try later");
    }
    events.loop().after(Duration.ofMillis(pause), () -> enqueue(check));
    return check;
  }

  // ---------------------------------------------------------------- checks

  private void enqueue(Check check) {
    queue.add(check);
    startChecks();
  }

  /** Known passwords wait in the queue too, or an attacker could compare thousands at once. */
  private void startChecks() {
    while (!isHashing) {
      Optional<Check> next = queue.poll();
      if (next.isEmpty()) {
        return;
      }
      start(next.get());
    }
  }

  private void start(Check check) {
    Map<String, User> known = users.all();
    Optional<User> user = userOf(check.guess);
    Bytes fingerprint = fingerprint(check.guess);
    if (check.attempts.stream().allMatch(each -> each.call().connection().state().isClosed())) {
      fail(check);
    } else if (isKnown(check.guess)) {
      decide(check, user, known);
    } else if (wrong.recall(fingerprint)) {
      decide(check, Optional.empty(), known);
    } else {
      compare(
          check.guess.digest(),
          hashesOf(user),
          isRight -> {
            if (!isRight) {
              wrong.add(fingerprint);
            }
            decide(check, isRight ? user : Optional.empty(), known);
          });
    }
  }

  private void compare(String digest, List<String> hashes, Consumer<Boolean> then) {
    isHashing = true;
    EventLoop loop = events.loop();
    worker.execute(() -> {
      boolean isRight = matches(digest, hashes);
      loop.post(() -> {
        isHashing = false;
        then.accept(isRight);
        startChecks();
      });
    });
  }

  /** Runs on the worker. An exception there would stop the queue. */
  private boolean matches(String digest, List<String> hashes) {
    try {
      return passwords.find(hashes, digest).isPresent();
    } catch (RuntimeException fault) {
      LOG.error("an internal error in the check of a password, please report it", fault);
      return false;
    }
  }

  /**
   * Answers the attempts of a check. A log-in that seems wrong may rely on a change of the user
   * that this replica has not applied yet.
   *
   * @param matched the user, if the password is right
   * @param known the users when the check started
   */
  @SuppressWarnings("ReferenceEquality") // each change makes a new object
  private void decide(Check check, Optional<User> matched, Map<String, User> known) {
    waiting.remove(check.guess, check);
    boolean isRight = matched.isPresent() && matched.equals(userOf(check.guess));
    if (isRight || check.isFinal) {
      check.attempts.forEach(
          attempt -> answer(check, attempt, isRight && enter(attempt.call(), matched)));
      end(check, isRight);
      return;
    }
    check.isFinal = true;
    replica.read(events.after(read -> tryAgain(check, known != users.all())));
  }

  private void tryAgain(Check check, boolean haveUsersChanged) {
    if (haveUsersChanged) {
      enqueue(check);
    } else {
      fail(check);
    }
  }

  /** Refuses the log-ins that have waited too long, and drops the requests behind them. */
  public void sweep() {
    for (Check check : queue.takeOverdue()) {
      for (Attempt attempt : check.attempts) {
        Connection connection = attempt.call().connection();
        if (!connection.state().isClosed()) {
          connection.guarded(Guard.LOGIN);
          attempt.call().afterAnswer(connection.endInput());
          attempt.call().answer(new Reply.Failure(TOO_MANY));
        }
      }
      end(check, false);
    }
  }

  // ---------------------------------------------------------------- results

  private void fail(Check check) {
    check.attempts.forEach(attempt -> answer(check, attempt, false));
    end(check, false);
  }

  private void answer(Check check, Attempt attempt, boolean entered) {
    Connection connection = attempt.call().connection();
    Origin origin = check.guess.origin();
    if (!entered) {
      failures.log(origin);
    }
    if (!entered && !connection.state().isClosed()) {
      var refusal = new AccessLog.Refusal("auth", "toplevel", "AUTH", origin.user());
      access.log().add(refusal, connection.describe());
    }
    attempt.call().run(() -> attempt.then().accept(entered));
  }

  private void end(Check check, boolean isRight) {
    waiting.remove(check.guess, check);
    attempts -= check.attempts.size();
    count(check, isRight);
  }

  /** A guess without a check counts as wrong: it may have been compared as a known password. */
  private void count(Check check, boolean isRight) {
    if (!check.isRepeat) {
      failures.end(check.guess.origin(), isRight);
    }
  }

  // ---------------------------------------------------------------- users

  private Bytes fingerprint(Guess guess) {
    return passwords.fingerprint(guess.origin().user(), hashesOf(userOf(guess)), guess.digest());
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

  /** An unknown user gets a decoy, so that the latency of the reply does not reveal it. */
  private static List<String> hashesOf(Optional<User> user) {
    return user.map(found -> found.login().passwords()).orElse(Passwords.DECOYS);
  }
}
