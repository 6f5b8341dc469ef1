package synod.server.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.acl.User;
import synod.base.Bytes;
import synod.base.UserText;
import synod.commands.CommandError;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Client;
import synod.server.call.ServerSettings;
import synod.server.call.StoreEvents;

/**
 * The users in the state of this replica, and those of its configuration file. They change when the
 * replica applies a change, so all replicas have the same ones.
 */
public final class Users implements StoreEvents.Listener {
  /**
   * The user that can log in from this machine only, with the password {@code clients.rescue}. It
   * may do everything, and is the way back after all other passwords are lost.
   */
  static final String RESCUE = "rescue";

  /** The user default, as long as the state has no record of it. */
  private static final User INITIAL_DEFAULT = User.unlimited(User.DEFAULT, Optional.empty());

  private static final Logger LOG = LoggerFactory.getLogger(Users.class);

  private final ReplicatedStore replica;
  private final Passwords passwords;
  private final Optional<String> configuredPassword;
  private final Optional<String> configured;
  private final Optional<User> rescue;
  private final Runnable changed;
  private Map<String, Bytes> stored = Map.of();
  private Map<String, User> users = Map.of();
  private Optional<String> recorded = Optional.empty();
  private long version;

  /**
   * Call {@link #skipped} once this object follows the store.
   *
   * @param changed is called after each change
   */
  public Users(
      ReplicatedStore replica,
      Passwords passwords,
      ServerSettings.Access access,
      Runnable changed) {
    this.replica = replica;
    this.passwords = passwords;
    this.configuredPassword = access.password();
    this.configured = access.password().map(passwords::hashOfConfigured);
    this.rescue =
        access
            .rescue()
            .map(passwords::hashOfConfigured)
            .map(hash -> User.unlimited(RESCUE, Optional.of(hash)));
    this.changed = changed;
  }

  @Override
  public void usersChanged() {
    load();
    changed.run();
  }

  @Override
  public void skipped() {
    usersChanged();
  }

  /** Does nothing, because {@link StoreEvents} never drops a change of the users. */
  @Override
  public void overflowed() {}

  private void load() {
    Map<String, Bytes> rules = replica.state().users();
    Map<String, User> next = new TreeMap<>();
    rules.forEach((name, text) -> next.put(name, parse(name, text)));
    User ofDefault = next.getOrDefault(User.DEFAULT, INITIAL_DEFAULT);
    if (configured.isEmpty() && recorded.isEmpty() && recordOf(ofDefault).isPresent()) {
      LOG.warn(
          "this replica lacks clients.requirepass and SYNOD_REQUIREPASS, and asks for the password"
              + " that the store has recorded. To remove the password, log in and send: ACL SETUSER"
              + " default nopass");
    }
    recorded = recordOf(ofDefault);
    next.put(User.DEFAULT, withConfiguredPassword(ofDefault));
    stored = rules;
    users = next;
    version++;
    List<String> hashes = new ArrayList<>(configured.stream().toList());
    rescue.ifPresent(user -> hashes.addAll(user.login().passwords()));
    next.values().forEach(user -> hashes.addAll(user.login().passwords()));
    passwords.keepOnly(hashes);
  }

  /** A later version may know more rules. A user that is not understood may do nothing. */
  private static User parse(String name, Bytes rules) {
    try {
      return User.parse(name, rules.utf8());
    } catch (CommandError unknown) {
      LOG.warn("the user {} is off here: {}", UserText.show(name), UserText.inLine(unknown.text()));
      return User.create(name);
    }
  }

  /** The configured password holds until {@code ACL SETUSER} changes the passwords. */
  User withConfiguredPassword(User user) {
    return configured.isPresent() && withoutRecord(user).login().needsNoPassword()
        ? user.with("resetpass", Set.of()).with("#" + configured.get(), Set.of())
        : user;
  }

  /**
   * Replaces the cheap hash of {@link #withConfiguredPassword} by one that is fit for the state.
   * That takes a tenth of a second. Any thread may call it.
   */
  User toStore(User user) {
    return configured
        .filter(user.login().passwords()::contains)
        .map(cheap ->
            user.with("!" + cheap, Set.of())
                .with("#" + passwords.hashToStore(configuredPassword.orElseThrow()), Set.of()))
        .orElse(user);
  }

  private static Optional<String> recordOf(User user) {
    List<String> hashes = user.login().passwords();
    return user.name().equals(User.DEFAULT) && hashes.size() == 1
        ? Optional.of(hashes.get(0)).filter(Passwords::isRecord)
        : Optional.empty();
  }

  private static User withoutRecord(User user) {
    return recordOf(user).isPresent() ? user.with("nopass", Set.of()) : user;
  }

  Optional<String> configuredPassword() {
    return configuredPassword;
  }

  /** The hash of the {@link ConfiguredPassword} in the state. */
  Optional<String> recorded() {
    return recorded;
  }

  /** All users but {@link #RESCUE}, by name. */
  Map<String, User> all() {
    return users;
  }

  /**
   * Finds a user.
   *
   * @param isLocal whether the client is on this machine
   */
  public Optional<User> find(String name, boolean isLocal) {
    return isRescue(name, isLocal) ? rescue : Optional.ofNullable(users.get(name));
  }

  /** Whether the name stands for {@link #RESCUE}, and not for a stored user. */
  private boolean isRescue(String name, boolean isLocal) {
    return rescue.isPresent() && isLocal && name.equals(RESCUE);
  }

  boolean isRescue(Client client) {
    return rescue.isPresent()
        && client.user().filter(user -> isRescue(user.name(), client.isLocal())).isPresent();
  }

  /** Whether the state has the record of any user. */
  boolean areStored() {
    return !stored.isEmpty();
  }

  /** Grows with each change of a user. */
  public long version() {
    return version;
  }

  /** The stored user default without {@link #recorded}. */
  User defaultWithoutRecord() {
    return withoutRecord(asStored(User.DEFAULT));
  }

  /** The user as the state has it, or a new one. */
  User asStored(String name) {
    return stored(name)
        .map(rules -> User.parse(name, rules.utf8()))
        .orElseGet(() -> name.equals(User.DEFAULT) ? INITIAL_DEFAULT : User.create(name));
  }

  /** The rules in the state; empty if it has no such user. */
  Optional<Bytes> stored(String name) {
    return Optional.ofNullable(stored.get(name));
  }
}
