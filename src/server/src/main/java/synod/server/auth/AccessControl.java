package synod.server.auth;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.acl.Denial;
import synod.acl.User;
import synod.acl.UserId;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.table.ConditionalCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;
import synod.server.call.Connection;
import synod.server.call.Login;
import synod.store.log.Caller;
import synod.transport.Clock;

/**
 * Decides which commands a client may run.
 *
 * <p>Invariant: a client has the rights that its user has at this replica now. The replica may lag,
 * so a request for data is checked twice. A read is checked again once it is confirmed ({@link
 * #refusalOfBegun}), and a write where it is applied ({@link #userOfWrite}). Both checks then see
 * every change that was acknowledged before they began. Log-ins and the commands of the server wait
 * before their check instead: see {@link RightsHold}.
 *
 * <p>These are checked only against what the replica has applied: the right to {@code SYNOD DO} and
 * to the {@code EXEC} of a write, as opposed to the commands in them, and the right to the saved
 * answer of a command that is repeated.
 */
public final class AccessControl {
  /** The error for a client from another machine, as long as nobody needs a password. */
  public static final String CLOSED =
      "DENIED this server takes clients from its own machine only, because the user 'default' needs"
          + " no password. Set one: clients.requirepass in conf/synod.conf, or ACL SETUSER"
          + " default >PASSWORD on the server's machine. To do without, set 'insecure = true' in"
          + " conf/synod.conf";

  /** The arguments that a health check may have at each place: see {@link #isReadinessQuestion}. */
  private static final List<List<String>> READINESS =
      List.of(List.of("synod"), List.of("ready"), List.of("voter", "why"));

  /** A user that may run one of these has control of the cluster. */
  private static final List<List<Bytes>> OF_OPERATORS =
      Stream.of("synod crash learner", "acl setuser name")
          .map(line -> Stream.of(line.split(" ")).map(Bytes::utf8).toList())
          .toList();

  private static final Bytes GET = Bytes.utf8("get");

  private final Users users;
  private final CommandTable commands;
  private final boolean isProtected;
  private final AccessLog log;
  private final Clock clock;

  /** Thousands of connections may have the same user. */
  private Optional<UsedRights> lastChange = Optional.empty();

  /**
   * @param isProtected whether clients from other machines need a password
   */
  public AccessControl(Users users, CommandTable commands, boolean isProtected, Clock clock) {
    this.log = new AccessLog(clock);
    this.users = users;
    this.clock = clock;
    this.commands = commands;
    this.isProtected = isProtected;
  }

  public Users users() {
    return users;
  }

  public AccessLog log() {
    return log;
  }

  // ---------------------------------------------------------------- commands

  /** The error for a request that the client may not make. */
  public Optional<Reply> refusal(Call call) {
    return refusal(call, call.spec().orElseThrow(), call.arguments());
  }

  /** The error for a command that a request carries. */
  public Optional<Reply> refusal(Call call, CommandSpec spec, List<Bytes> arguments) {
    return refusal(call, spec, arguments, Denial::text);
  }

  /** The error for a command of a transaction whose user has lost the right meanwhile. */
  public Optional<Reply> refusalOfQueued(Call call) {
    return refusal(call, call.spec().orElseThrow(), call.arguments(), Denial::textInTransaction);
  }

  private Optional<Reply> refusal(
      Call call, CommandSpec spec, List<Bytes> arguments, Function<Denial, String> text) {
    Client client = call.client();
    if (client.mayDoEverything()) {
      return Optional.empty();
    }
    if (client.isLocal() && isReadinessQuestion(arguments)) {
      return Optional.empty();
    }
    if (client.mayOnlyAskReadiness()) {
      return Optional.of(Reply.error(Client.NO_TLS));
    }
    if (spec.has(Trait.NEEDS_NO_LOGIN, arguments)) {
      return Optional.empty();
    }
    Optional<User> user = client.user();
    if (user.isEmpty()) {
      return Optional.of(
          isClosedTo(client) ? new Reply.Failure(CLOSED) : Client.notLoggedIn().reply());
    }
    Optional<Denial> denial = check(user.get(), spec, arguments, databaseOf(call));
    denial.ifPresent(denied -> log(denied, call));
    return denial.map(denied -> new Reply.Failure("NOPERM " + text.apply(denied)));
  }

  /**
   * The error for a request that was admitted, if its user has lost the right since.
   *
   * @param admitted the user at that time. The client may have logged in as another one by now
   */
  public Optional<Reply> refusalOfBegun(Call call, User admitted) {
    Optional<User> now = findEnabled(admitted, call.client());
    if (now.isEmpty() || call.client().user().isEmpty()) {
      return Optional.of(refusalWithoutUser(call.client()));
    }
    Optional<Denial> denial =
        check(now.get(), call.spec().orElseThrow(), call.arguments(), call.database());
    denial.ifPresent(denied -> log(denied, call));
    return denial.map(denied -> new Reply.Failure(denied.error()));
  }

  /** For a client that has lost its user, perhaps because the user default got a password. */
  public Reply refusalWithoutUser(Client client) {
    return new Reply.Failure(client.login().isAnonymous() ? Denial.NO_LOGIN : Denial.NO_USER);
  }

  /** Empty if the user has been deleted or turned off meanwhile, even if it was enabled again. */
  private Optional<User> findEnabled(User before, Client client) {
    return users
        .find(before.name(), client.isLocal())
        .filter(user -> user.login().isOn() && user.generation() == before.generation());
  }

  /** The {@link UserId} under which the store reads for a client; empty if it checks nothing. */
  public Bytes userOfRead(Client client) {
    return users.isRescue(client) ? UserId.RESCUE : client.userId();
  }

  /**
   * The same for a write. A write without an id runs only while the user default needs no password.
   * So a new connection need not wait for a quorum, and the log of a store without passwords names
   * no users.
   */
  public Bytes userOfWrite(Client client) {
    Login login = client.login();
    boolean isUnnamed = login.isAnonymous() && !(login.isConfirmed() && users.areStored());
    return isUnnamed ? Bytes.EMPTY : userOfRead(client);
  }

  /** The client as the owner of sessions and saved answers. */
  public Caller caller(Client client) {
    long user = Caller.hash(userOfRead(client));
    if (client.mayDoEverything() || OF_OPERATORS.stream().anyMatch(act -> mayRun(client, act))) {
      return new Caller(user, Caller.Scope.ALL);
    }
    Usage get = commands.find(GET).orElseThrow().usage();
    boolean readsAll = client.has(rights -> rights.allowReadOfAll(get));
    return new Caller(user, readsAll ? Caller.Scope.UNOWNED : Caller.Scope.OWN);
  }

  /** A queued command follows the {@code SELECT} before it. The store checks it once more. */
  private static int databaseOf(Call call) {
    return call.client().transaction().selected().orElse(call.database());
  }

  /** Every client on this machine may ask it, also without TLS. */
  private static boolean isReadinessQuestion(List<Bytes> arguments) {
    return arguments.size() <= READINESS.size()
        && arguments.size() > 1
        && IntStream.range(0, arguments.size())
            .allMatch(
                i -> READINESS.get(i).stream().anyMatch(arguments.get(i).utf8()::equalsIgnoreCase));
  }

  /** Checks a request of a user. A command without its subcommand answers an error, or its help. */
  Optional<Denial> check(User user, CommandSpec spec, List<Bytes> arguments, int database) {
    CommandSpec resolved = spec.resolve(arguments);
    if (resolved.subcommands().isPresent() || spec.has(Trait.NEEDS_NO_LOGIN, arguments)) {
      return Optional.empty();
    }
    Arguments request = new Arguments(arguments);
    Optional<Denial> denial =
        user.check(new User.Request(resolved.name(), resolved.usage(), request, database));
    for (List<Bytes> inBranch : ConditionalCommands.inBranches(request)) {
      if (denial.isEmpty()) {
        denial = check(user, commands.find(inBranch.get(0)).orElseThrow(), inBranch, database);
      }
    }
    return denial;
  }

  /** Whether a client may run a command that it has not asked for. */
  public boolean mayRun(Client client, List<Bytes> arguments) {
    return mayRun(client, commands.find(arguments.get(0)).orElseThrow(), arguments);
  }

  /** The same with the rights that this line of a table needs. */
  public boolean mayRun(Client client, CommandSpec spec, List<Bytes> arguments) {
    return client.mayDoEverything()
        || client
            .user()
            .filter(user -> check(user, spec, arguments, client.database()).isEmpty())
            .isPresent();
  }

  private void log(Denial denial, Call call) {
    String context = call.client().transaction().isOpen() ? "multi" : "toplevel";
    String reason = denial.reason().text();
    log.add(
        new AccessLog.Refusal(reason, context, denial.object(), denial.user()),
        call.connection().describe());
  }

  // ---------------------------------------------------------------- connections

  /** Whether clients from other machines are refused, because they would need no password. */
  public boolean isClosedTo(Client client) {
    return isProtected && !client.isLocal() && isOpenToAll();
  }

  private static boolean isOpenToAll(User user) {
    return user.login().isOn() && user.login().needsNoPassword();
  }

  /** Whether clients need no password. */
  public boolean isOpenToAll() {
    return users.find(User.DEFAULT, false).filter(AccessControl::isOpenToAll).isPresent();
  }

  /** A new client is the user default, if that needs no password. */
  public void begin(Client client) {
    Optional<User> user = users.find(User.DEFAULT, false).filter(AccessControl::isOpenToAll);
    client.setUser(isClosedTo(client) ? Optional.empty() : user);
    client.login().begin(clock.now(), true);
  }

  /**
   * Gives a client the present rights of its user. A password that was changed ends no connection.
   * But a provisional log-in may have come after that change.
   */
  public void update(Connection connection) {
    Client client = connection.client();
    Optional<User> before = client.user();
    if (before.isPresent()) {
      Optional<User> now = findEnabled(before.get(), client);
      boolean isOutdated =
          !client.login().isConfirmed() && !now.map(User::login).equals(before.map(User::login));
      client.setUser(isOutdated ? Optional.empty() : now);
      if (client.user().isEmpty()) {
        connection.rightsChanged(true);
      } else if (!now.orElseThrow().rights().equals(before.get().rights())) {
        endLostRights(connection, before.get(), now.get());
      }
    }
  }

  private void endLostRights(Connection connection, User before, User after) {
    UsedRights used =
        lastChange
            .filter(last -> last.isOf(before, after))
            .orElseGet(() -> new UsedRights(before, after, commands));
    lastChange = Optional.of(used);
    boolean mustClose = !used.keepsMessages(connection);
    if (mustClose || (connection.client().tracker().isPresent() && !used.keepsCaches())) {
      connection.rightsChanged(mustClose);
    }
  }

  /** Returns false if the user has changed while the password was checked. */
  boolean enter(Call call, User user) {
    Client client = call.client();
    Optional<User> now = users.find(user.name(), client.isLocal());
    boolean isSame = now.equals(Optional.of(user));
    if (isSame) {
      client.login().begin(call.arrivedAt(), false);
      client.setUser(now);
    }
    return isSame;
  }
}
