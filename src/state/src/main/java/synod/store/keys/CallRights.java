package synod.store.keys;

import java.util.List;
import java.util.Optional;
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
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SpacePressure;
import synod.store.tables.Table;

/**
 * What the present command of a slot may do: its limits, and the rights of its user. The user has
 * the rights that it has at this place in the log. The replica that has admitted the command may
 * have known older ones.
 */
final class CallRights {
  private static final CallLimits NO_CALLS = new CallLimits(0, 0, false);

  private final Keyspace keys;
  private CallLimits limits = NO_CALLS;
  private SpacePressure pressure = NO_CALLS.room();
  private boolean usesReserve;
  private boolean adds;
  private boolean writes;

  /** Whether the rights of a user limit the command. */
  private boolean hasUser;

  /** The user that {@link #limits} name, once it was asked for. */
  private @Nullable User user;

  /** The command, or its latest call. */
  private @Nullable Usage running;

  CallRights(Keyspace keys) {
    this.keys = keys;
  }

  /** The next command begins. It has the room of its replica or of the state, whichever is less. */
  void use(CallLimits ofCommand, SpacePressure ofState) {
    limits = ofCommand;
    pressure = ofCommand.room().tighter(ofState);
    adds = false;
    writes = false;
    user = null;
    hasUser = limits.user().size() > 0 ? !limits.user().equals(UserId.RESCUE) : isAnonymousWrite();
    usesReserve = false;
  }

  /** A store without users skips the check. */
  private boolean isAnonymousWrite() {
    return limits.areOfClient()
        && !keys.isReadOnly()
        && keys.tables().size(Table.USERS) > 0
        && keys.rules().checksAnonymousWrites();
  }

  /**
   * The command has made this call. The script of a worker takes a job and then locks it. If the
   * lock were refused, the job would stay taken, and a full queue would never shrink.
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

  /** The command, or a call within it, begins to run. */
  void runs(Usage usage, boolean addsData) {
    running = usage;
    adds |= addsData;
    writes = writes || (usage.kind().isWrite() && !usage.has(Trait.RUNS_SCRIPT));
  }

  /** Whether the command has run any write but a script. */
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

  /** Refuses a whole request if its user is gone or off. */
  void checkUser() {
    if (hasUser && keys.rules().checksUsers()) {
      user = user();
    }
  }

  /** Refuses a single command as the server does. A take needs the right to the command in it. */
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
          .ifPresent(
              denial -> {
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

  /** An unknown command, or one with a wrong number of arguments, fails for that reason. */
  private Optional<Denial> denialIfValid(Arguments arguments, Rules rules) {
    return usage(arguments, rules)
        .filter(usage -> usage.accepts(arguments.size()))
        .flatMap(usage -> denial(usage, arguments));
  }

  /** Empty if there is no such command at this level of the log. */
  Optional<Boolean> mayCall(List<Bytes> arguments, Rules rules) {
    Arguments parsed = new Arguments(arguments);
    return usage(parsed, rules)
        .map(
            usage ->
                !hasUser
                    || !usage.accepts(arguments.size()) // it fails for that reason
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

  boolean mayReadAll() {
    return !hasUser || (running != null && user().rights().allowReadOfAll(database(), running));
  }

  private Optional<Denial> denial(Usage usage, Arguments arguments) {
    if (isUnlimited()) {
      return Optional.empty();
    }
    String name = usage.name().replace(' ', '|');
    return user().check(new User.Request(name, usage, arguments, database()));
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

  /** A read is not in the log, so it follows the newest rule at every level. */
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
