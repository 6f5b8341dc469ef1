package synod.store.keys;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.acl.Denial;
import synod.acl.User;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.legacy.ByLevel;
import synod.commands.usage.Category;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Room;

/** What the present command of a slot may do: its limits, and the rights of its user. */
final class CallRights {
  private static final CallLimits NO_CALLS = new CallLimits(0, 0, false);

  private final Keyspace keys;
  private CallLimits limits = NO_CALLS;
  private Room room = NO_CALLS.room();
  private boolean usesReserve;
  private boolean adds;

  /** The user that {@link #limits} name, once it was asked for. */
  private @Nullable User user;

  /** The command, or its latest call. */
  private @Nullable Usage running;

  CallRights(Keyspace keys) {
    this.keys = keys;
  }

  /** The next command begins. It has the room of its replica or of the state, whichever is less. */
  void use(CallLimits ofCommand, Room ofState) {
    limits = ofCommand;
    room = ofCommand.room().tighter(ofState);
    adds = false;
    user = null;
    usesReserve = false;
  }

  /**
   * The command has made this call. The script of a worker takes a job and then locks it. If the
   * lock were refused, the job would stay taken, and a full queue would never shrink.
   */
  void called(Usage usage, Rules rules) {
    usesReserve |=
        room == Room.RESERVE
            && rules.removalsUseReserve()
            && usage.kind() == Usage.Kind.REMOVE
            && !usage.isIn(Category.SCRIPTING);
  }

  boolean mayGrow() {
    return room == Room.FREE || usesReserve;
  }

  Room room() {
    return room;
  }

  /** The command, or a call within it, begins to run. */
  void runs(Usage usage) {
    running = usage;
    adds |= usage.kind() == Usage.Kind.ADD;
  }

  /** Whether the command has run anything that adds data. */
  boolean adds() {
    return adds;
  }

  CallLimits limits() {
    return limits;
  }

  /** Refuses a call that the user may not make. */
  void check(Usage usage, Arguments arguments) {
    if (limits.user().size() > 0) {
      denial(usage, arguments)
          .ifPresent(
              denial -> {
                throw CommandError.of("ACL failure in script: " + denial.text());
              });
    }
  }

  /** The error for a command of a transaction whose user has lost the right meanwhile. */
  Optional<Reply> refusalOfQueued(List<Bytes> call, Rules rules) {
    if (limits.user().size() == 0 || !rules.sharesEdgeCases()) {
      return Optional.empty();
    }
    Arguments arguments = new Arguments(call);
    return usage(arguments, rules)
        .filter(usage -> usage.accepts(call.size()))
        .flatMap(usage -> denial(usage, arguments))
        .map(denial -> new Reply.Failure("NOPERM " + denial.textInTransaction()));
  }

  /** Empty if there is no such command at this level of the log. */
  Optional<Boolean> mayCall(List<Bytes> arguments, Rules rules) {
    Arguments parsed = new Arguments(arguments);
    return usage(parsed, rules)
        .map(
            usage ->
                limits.user().size() == 0
                    || !usage.accepts(arguments.size()) // it fails for that reason
                    || denial(usage, parsed).isEmpty());
  }

  private static Optional<Usage> usage(Arguments arguments, Rules rules) {
    return ByLevel.command(arguments, rules).map(RedisCommand::usage);
  }

  boolean mayRead(Bytes key) {
    return limits.user().size() == 0 || user().rights().allowRead(database(), key);
  }

  boolean mayReadAll() {
    return limits.user().size() == 0
        || (running != null && user().rights().allowReadOfAll(database(), running));
  }

  private Optional<Denial> denial(Usage usage, Arguments arguments) {
    String name = usage.name().replace(' ', '|');
    return user().check(new User.Request(name, usage, arguments, database()));
  }

  private int database() {
    return keys.databases().selected();
  }

  private User user() {
    if (user == null) {
      user = StoredUsers.find(limits.user(), keys.side().users());
    }
    return user;
  }
}
