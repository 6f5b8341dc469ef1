package synod.store.keys;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.acl.Denial;
import synod.acl.User;
import synod.acl.UserId;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.legacy.ByLevel;
import synod.commands.table.WaitingCommands;
import synod.commands.usage.Category;
import synod.commands.usage.Conditional;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SpacePressure;
import synod.store.tables.Table;

/**
 * The limits of the current command, and the rights of its user. The rights are those at the
 * command's position in the log. The replica that admitted the command may have checked older ones.
 */
final class CallRights {
  private static final CallLimits NO_CALLS = new CallLimits(0, 0, false);

  private final Keyspace keys;
  private CallLimits limits = NO_CALLS;
  private SpacePressure pressure = NO_CALLS.pressure();
  private boolean usesReserve;
  private boolean adds;
  private boolean writes;
  private boolean changesData;

  /** Whether the rights of a user limit the command. */
  private boolean hasUser;

  /** The user that {@link #limits} name. It is looked up on first use. */
  private @Nullable User user;

  /** The command, or its latest call. */
  private @Nullable Usage running;

  /** Null unless the command {@linkplain #standFor stands for} another one. */
  private @Nullable Usage sentByClient;

  CallRights(Keyspace keys) {
    this.keys = keys;
  }

  /**
   * Begins the next command. The higher of two space pressures applies: that at the client's
   * replica, and that of the state.
   */
  void use(CallLimits ofCommand, SpacePressure ofState) {
    limits = ofCommand;
    pressure = ofCommand.pressure().tighter(ofState);
    adds = false;
    writes = false;
    changesData = false;
    user = null;
    sentByClient = null;
    hasUser = limits.user().size() > 0 ? !limits.user().equals(UserId.RESCUE) : isAnonymousWrite();
    usesReserve = false;
  }

  /**
   * Whether this write of a client without a login must be checked against the default user. A
   * store without users skips the check.
   */
  private boolean isAnonymousWrite() {
    return limits.areOfClient()
        && !keys.isReadOnly()
        && keys.tables().size(Table.USERS) > 0
        && keys.rules().checksAnonymousWrites();
  }

  /**
   * Records a finished call. After a call that removes data, the command may use the reserve of a
   * full store. The script of a worker takes a job and then locks it. If the lock were refused, the
   * job would stay taken, and a full queue would never shrink.
   */
  void called(Usage usage, Rules rules) {
    usesReserve |=
        pressure == SpacePressure.RESERVE
            && rules.removalsUseReserve()
            && usage.kind() == Usage.Kind.REMOVE
            && !usage.isIn(Category.SCRIPTING);
  }

  boolean mayGrow() {
    return pressure == SpacePressure.FREE || usesReserve;
  }

  SpacePressure pressure() {
    return pressure;
  }

  /** Records that the command, or a call within it, begins to run. */
  void runs(Usage usage, boolean addsData) {
    running = usage;
    adds |= addsData;
    if (!changesData && usage.kind().isWrite() && !usage.has(Trait.RUNS_SCRIPT)) {
      writes = true;
      changesData = ClientOrders.isPaused(usage);
    }
  }

  /** Whether the command is that of a client, and has run a write that a pause forbids. */
  boolean isSubjectToPause() {
    return changesData && limits.areOfClient();
  }

  /** Whether the command has run a write. A script counts only if it has called one. */
  boolean writes() {
    return writes;
  }

  /** Whether the command has run anything that adds data. */
  boolean adds() {
    return adds;
  }

  CallLimits limits() {
    return limits;
  }

  /** Refuses a whole request if its user is deleted or disabled. */
  void checkUser() {
    if (hasUser && keys.rules().checksUsers()) {
      user = user();
    }
  }

  /**
   * Checks a single command as the server does. For an internal command that wraps a blocking pop,
   * it checks the command that the client sent.
   */
  void checkRequest(Arguments request) {
    if (!keys.rules().checksUsers() || isUnlimited()) {
      return;
    }
    Arguments sent = WaitingCommands.sentByClient(request);
    Optional<Denial> denial = denialIfValid(sent, keys.rules());
    if (denial.isPresent()) {
      throw new CommandError(denial.get().error());
    }
  }

  /** Refuses a call that the user may not make. */
  void check(Usage usage, Arguments arguments) {
    if (hasUser) {
      denial(usage, arguments)
          .ifPresent(denial -> {
            throw CommandError.of("ACL failure in script: " + denial.text());
          });
    }
  }

  /** The error for a command of a transaction whose user has lost the right meanwhile. */
  Optional<Reply> refusalOfQueued(List<Bytes> call, Rules rules) {
    if (!rules.sharesEdgeCases() || !hasUser) {
      return Optional.empty();
    }
    return denialIfValid(new Arguments(call), rules)
        .map(denial -> new Reply.Failure("NOPERM " + denial.textInTransaction()));
  }

  /**
   * Checks the rights for a valid call. An unknown command or a wrong number of arguments gets its
   * own error later.
   */
  private Optional<Denial> denialIfValid(Arguments arguments, Rules rules) {
    return usage(arguments, rules)
        .filter(usage -> usage.accepts(arguments.size()))
        .flatMap(usage -> denial(usage, arguments));
  }

  /**
   * Returns whether the user may make this call, or empty if the command does not exist at this
   * level.
   */
  Optional<Boolean> mayCall(List<Bytes> arguments, Rules rules) {
    Arguments parsed = new Arguments(arguments);
    return usage(parsed, rules)
        .map(usage ->
            !hasUser
                || !usage.accepts(arguments.size()) // the call gets an arity error instead
                || denial(usage, parsed).isEmpty());
  }

  private static Optional<Usage> usage(Arguments arguments, Rules rules) {
    return ByLevel.command(arguments, rules).map(RedisCommand::usage);
  }

  boolean mayRead(Bytes key) {
    return isUnlimited() || user().rights().allowRead(database(), key);
  }

  /** Whether this command may show the value of the key. */
  boolean mayRead(Bytes key, Usage command) {
    return isUnlimited() || user().rights().allowRead(database(), key, command);
  }

  /** The result may be used after later commands have run. A read is never replayed. */
  Predicate<Bytes> listableKeys() {
    Usage command = sentByClient == null ? running : sentByClient;
    return command != null && (keys.isReadOnly() || keys.rules().listsByCommand())
        ? key -> mayRead(key, command)
        : this::mayRead;
  }

  /** The replica runs the present read in place of this command. */
  void standFor(Usage command) {
    sentByClient = command;
  }

  boolean mayReadAll() {
    return !hasUser || (running != null && user().rights().allowReadOfAll(database(), running));
  }

  private Optional<Denial> denial(Usage usage, Arguments arguments) {
    if (isUnlimited()) {
      return Optional.empty();
    }
    String name = usage.name().replace(' ', '|');
    Optional<Denial> own = user().check(new User.Request(name, usage, arguments, database()));
    return own.isEmpty() && usage.has(Trait.CARRIES_COMMANDS) ? denialInBranches(arguments) : own;
  }

  /** The user needs the rights for both branches, so the refusal does not depend on the data. */
  private Optional<Denial> denialInBranches(Arguments conditional) {
    return Conditional.commandsIn(conditional).stream()
        .flatMap(command -> denialIfValid(new Arguments(command), keys.rules()).stream())
        .findFirst();
  }

  private int database() {
    return keys.databases().selected();
  }

  private boolean isUnlimited() {
    return !hasUser || user().rights().areUnlimited();
  }

  private User user() {
    if (user == null) {
      user = findUser();
    }
    return user;
  }

  /**
   * Returns the command's user, or the default user if it names none. Throws if the user is deleted
   * or disabled, or if the default user would need a password.
   *
   * <p>At log levels without {@code Rules.checksUsers}, a slot accepts a named user that is
   * disabled, so that old logs replay unchanged. A read is never replayed, so it always refuses
   * that user.
   */
  private User findUser() {
    if (limits.user().size() == 0) {
      return keys.users()
          .findDefault(keys.tables())
          .filter(found -> found.login().needsNoPassword())
          .orElseThrow(() -> new CommandError(Denial.NO_LOGIN));
    }
    if (!keys.rules().checksUsers() && !keys.isReadOnly()) {
      return StoredUsers.find(limits.user(), keys.side().users());
    }
    return keys.users()
        .findEnabled(limits.user(), keys.tables())
        .orElseThrow(() -> new CommandError(Denial.NO_USER));
  }
}
