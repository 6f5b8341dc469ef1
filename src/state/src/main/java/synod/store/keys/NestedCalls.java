package synod.store.keys;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Prices;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Refusal;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.store.legacy.OldCommands;
import synod.store.log.Command.CallLimits;
import synod.store.scripts.Credit;
import synod.store.tables.LimitExceeded;

/** Checks, runs and charges the calls within a script or a transaction. */
final class NestedCalls {
  private NestedCalls() {}

  /** Runs a call of a script or a transaction. An error of the call is returned as a reply. */
  static Reply run(List<Bytes> arguments, boolean readOnly, Keyspace keys) {
    keys.addWork(workOf(arguments, keys.prices()));
    try {
      return keys.atomically(() -> checkAndRun(arguments, readOnly, keys));
    } catch (CommandError error) {
      Optional<Refusal> beyondGrant =
          Calls.withEffectiveLimit(error, keys).refusal().filter(keys.accounting()::exceedsGrant);
      if (beyondGrant.isPresent()) {
        throw new LimitExceeded(beyondGrant.get());
      }
      error.refusal().ifPresent(keys.accounting()::refused);
      return error.reply(keys.dialect());
    } finally {
      Credit credit = keys.accounting().usedCredit();
      if (credit != null) {
        credit.endCall();
      }
    }
  }

  /** Returns the base cost of a call in script steps. Visited records are charged separately. */
  static long workOf(List<Bytes> arguments, Prices prices) {
    Prices.Steps steps = prices.steps();
    int count = arguments.size();
    int bytesPerStep = steps.argumentBytesPerStep();
    long work = steps.call() + (long) steps.argument() * count;
    for (int i = 0; i < count; i++) {
      work += arguments.get(i).size() / bytesPerStep;
    }
    return work;
  }

  private static Reply checkAndRun(List<Bytes> arguments, boolean readOnly, Keyspace keys) {
    Arguments parsed = new Arguments(arguments);
    RedisCommand command = Calls.find(parsed, keys);
    Usage usage = command.usage();
    check(command, parsed, readOnly, keys);
    keys.rights().check(usage, parsed);
    Reply reply =
        usage.has(Trait.RUNS_SCRIPT)
            ? runScript(command, parsed, keys)
            : Calls.run(command, parsed, keys);
    keys.rights().called(usage, keys.rules());
    Credit credit = keys.accounting().usedCredit();
    boolean isFree =
        usage.kind() == Kind.READ
            || (credit != null && credit.isInScript()) // the script is charged for the value
            || (!keys.rules().logsArguments() && OldCommands.NAMES.contains(usage.name()));
    return isFree ? reply : chargeFor(reply, keys);
  }

  /** Runs a script so that its {@code SELECT} does not affect the rest of the transaction. */
  private static Reply runScript(RedisCommand command, Arguments arguments, Keyspace keys) {
    int selected = keys.databases().selected();
    try {
      return Calls.run(command, arguments, keys);
    } finally {
      keys.databases().select(selected);
    }
  }

  private static void check(
      RedisCommand command, Arguments arguments, boolean readOnly, Keyspace keys) {
    Usage usage = command.usage();
    CallRights rights = keys.rights();
    CallLimits limits = rights.limits();
    usage.check(arguments, limits.maxKeyBytes());
    if (readOnly && usage.kind() != Kind.READ) {
      throw CommandError.of("Write commands are not allowed from read-only scripts.");
    }
    if (!rights.mayGrow() && Calls.addsData(command, arguments, keys)) {
      throw RefusalCode.NO_ROOM.error();
    }
    checkLengths(usage, arguments, keys);
  }

  /** The checks of a call that do not depend on the state. */
  static void checkForm(Arguments arguments, Keyspace keys) {
    Usage usage = Calls.find(arguments, keys).usage();
    usage.check(arguments, keys.maxKeyBytes());
    checkLengths(usage, arguments, keys);
  }

  private static void checkLengths(Usage usage, Arguments arguments, Keyspace keys) {
    CallLimits limits = keys.rights().limits();
    if (usage.has(Trait.TAKES_PAYLOAD) && keys.rules().takesLargeCommands()) {
      return;
    }
    for (Bytes argument : arguments.all()) {
      if (argument.size() > limits.maxValueBytes()) {
        throw RefusalCode.LONG_ARGUMENT.error(argument.size(), limits.maxValueBytes());
      }
    }
  }

  private static Reply chargeFor(Reply reply, Keyspace keys) {
    keys.memory().take(Calls.sizeOf(reply));
    return reply;
  }
}
