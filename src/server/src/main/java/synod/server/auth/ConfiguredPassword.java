package synod.server.auth;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import synod.acl.User;
import synod.base.Bytes;
import synod.base.Level;
import synod.replica.api.ReplicatedStore;
import synod.server.call.StoreEvents;
import synod.store.log.Command;
import synod.transport.EventLoop;

/**
 * Records the hash of the configured password in the state. A replica that lacks the setting then
 * asks for that password too, also on an empty directory or a restored backup.
 *
 * <p>Each process records it once. So a new password replaces the old one, and {@code ACL SETUSER
 * default nopass} holds until a replica starts with a password again.
 */
public final class ConfiguredPassword implements AutoCloseable {
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final ReplicatedStore replica;
  private final StoreEvents events;
  private final Users users;
  private final Passwords passwords;
  private final EventLoop.Worker worker;

  /** Empty if there is nothing to record any more. */
  private Optional<String> password;

  public ConfiguredPassword(
      ReplicatedStore replica, StoreEvents events, Users users, Passwords passwords) {
    this.replica = replica;
    this.events = events;
    this.users = users;
    this.passwords = passwords;
    this.password = users.configuredPassword();
    this.worker = events.loop().worker("configured-password");
  }

  /**
   * Begins to record the password. The replica must have caught up.
   *
   * @param serve runs after the first attempt if the state has no password, so that no data precede
   *     it, and otherwise at once
   */
  public void record(Runnable serve) {
    if (users.defaultWithoutRecord().login().needsNoPassword() && users.recorded().isEmpty()) {
      attempt(serve);
    } else {
      serve.run();
      attempt(() -> {});
    }
  }

  private void attempt(Runnable then) {
    User user = users.defaultWithoutRecord();
    if (password.isEmpty() || !user.login().needsNoPassword()) {
      then.run();
    } else if (replica.level() < Level.RECORDED_PASSWORD) {
      retry(then);
    } else {
      String digest = Passwords.digest(Bytes.utf8(password.get()));
      Optional<Bytes> before = users.stored(User.DEFAULT);
      List<String> recorded = users.recorded().stream().toList();
      byte[] salt = salt();
      worker.execute(() -> {
        String hash =
            passwords.find(recorded, digest).orElseGet(() -> passwords.record(digest, salt));
        Bytes after = Bytes.utf8(user.with("#" + hash, Set.of()).stored());
        events.loop().post(() -> replace(before, after, then));
      });
    }
  }

  /**
   * A salt must be unique, and need not be secret. With the clocks, a simulation repeats itself.
   */
  private byte[] salt() {
    EventLoop loop = events.loop();
    return ByteBuffer.allocate(2 * Long.BYTES)
        .putLong(loop.timeOfDay().toEpochMilli())
        .putLong(loop.now())
        .array();
  }

  private void replace(Optional<Bytes> before, Bytes after, Runnable then) {
    if (password.isEmpty() || before.equals(Optional.of(after))) {
      then.run();
      return;
    }
    replica.write(
        new Command.ChangeUser(Bytes.utf8(User.DEFAULT), before, Optional.of(after)),
        events.after(outcome -> {
          // Another replica may have been faster. It has the same password, or a newer one.
          boolean isSettled =
              !users.stored(User.DEFAULT).equals(before) && users.recorded().isPresent();
          if (isSettled) {
            then.run();
          } else {
            retry(then);
          }
        }));
  }

  private void retry(Runnable then) {
    var _ = events.loop().after(RETRY, () -> attempt(() -> {}));
    then.run();
  }

  @Override
  public void close() {
    password = Optional.empty();
    worker.close();
  }
}
