package synod.store.keys;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Prices;
import synod.base.StoreException;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Refusal;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.legacy.ByLevel;
import synod.commands.table.ImportCommands;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.store.encoding.ByteSink;
import synod.store.encoding.MalformedException;
import synod.store.legacy.OldAnswer;
import synod.store.legacy.OldCommands;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Transaction;
import synod.store.log.ReplyCodec;
import synod.store.tables.ChangeInRead;
import synod.store.tables.LimitExceeded;
import synod.store.tables.ReadNeedsSlot;
import synod.store.tables.TooLongForLock;

/** Runs commands that come as arguments: single ones, transactions, and those that scripts call. */
public final class Calls {

  private Calls() {}

  /**
   * Returns the encoded answer, or throws {@link CommandError} or {@link LimitExceeded}.
   *
   * @param session that of the gateway that has sent the command
   */
  static Bytes apply(long session, Command command, Keyspace keys) {
    if (command instanceof Command.Call call) {
      return call(call, keys);
    }
    if (command instanceof Command.OfPops ofPops) {
      return new Takes(keys).apply(session, ofPops);
    }
    if (command instanceof Command.OldCall old) {
      return call(old, keys);
    }
    if (command instanceof Command.Announce announce) {
      keys.limit().announce(announce);
      return AnswerCodec.DONE;
    }
    if (command instanceof Command.Subscribers report) {
      return subscribers(report, keys);
    }
    if (command instanceof Command.ChangeSetting setting) {
      keys.settings().put(setting.name(), setting.value());
      return AnswerCodec.DONE;
    }
    if (command instanceof Command.OfCaches ofCaches) {
      return AnswerCodec.encode(keys.openCaches().apply(ofCaches));
    }
    return command instanceof Command.ChangeUser change
        ? changeUser(change, keys)
        : transaction((Transaction) command, keys);
  }

  private static Bytes subscribers(Command.Subscribers report, Keyspace keys) {
    long used = keys.limit().used();
    return keys.undoable(
        () -> {
          long registration = keys.subscribers().apply(report, keys.nextVersion());
          keys.limit().check(used, false);
          return AnswerCodec.encode(new Reply.Int(registration));
        });
  }

  private static Bytes changeUser(Command.ChangeUser change, Keyspace keys) {
    long used = keys.limit().used();
    return keys.undo()
        .atomically(
            () -> {
              Reply reply = StoredUsers.change(change, keys);
              keys.limit().check(used, false);
              return OldAnswer.AMOUNT.encode(reply);
            });
  }

  private static Bytes call(Command.Call call, Keyspace keys) {
    keys.begin(call.limits());
    return attempt(() -> unlessRefused(runRequest(call, keys), keys), keys);
  }

  private static Reply runRequest(Command.Call call, Keyspace keys) {
    Arguments arguments = new Arguments(call.arguments());
    keys.rights().checkRequest(arguments);
    return run(arguments, keys);
  }

  /**
   * Redis refuses a script for memory only before its first change. Here a later call can be
   * refused, too, and a script that moves a job would lose it.
   */
  private static Reply unlessRefused(Reply reply, Keyspace keys) {
    if (reply instanceof Reply.Failure error
        && keys.rules().undoesRefusedScripts()
        && error.text().startsWith(RefusalCode.NO_ROOM.beginning())) {
      throw CommandError.of(error);
    }
    return reply;
  }

  /** Such a command cannot fail half way, and pays for no reply: so it was when it was applied. */
  private static Bytes call(Command.OldCall old, Keyspace keys) {
    Arguments arguments = new Arguments(old.call().arguments());
    RedisCommand command = ByLevel.command(arguments, keys.rules()).orElseThrow();
    keys.begin(old.call().limits());
    return old.encoded().form().encode(run(command, arguments, keys));
  }

  /**
   * Runs an effect, which changes nothing if it fails. A fault of our own is an error, too: as an
   * exception it would end every replica, and again whenever that reads the log.
   *
   * <p>All answers of a slot are in memory at once, and for a while every replica keeps them.
   */
  static Bytes attempt(Supplier<Reply> effect, Keyspace keys) {
    long used = keys.limit().used();
    try {
      return keys.undoable(
          () -> {
            Bytes answer = AnswerCodec.encode(effect.get());
            keys.side().endCredit();
            keys.limit().check(used, keys.rights().adds());
            keys.memory().takeAnswer(answer);
            return answer;
          });
    } catch (CommandError | LimitExceeded | MalformedException | StoreException known) {
      throw known;
    } catch (RuntimeException fault) {
      keys.log("a fault of Synod, please report it: " + describe(fault));
      throw CommandError.of("a fault of Synod, see its log file; nothing has changed");
    } finally {
      keys.side().endCredit();
    }
  }

  private static String describe(RuntimeException fault) {
    return Stream.concat(Stream.of(fault), Arrays.stream(fault.getStackTrace()).limit(8))
        .map(Object::toString)
        .collect(Collectors.joining(" at "));
  }

  private static Reply paidFor(Reply reply, Keyspace keys) {
    keys.memory().take(sizeOf(reply));
    return reply;
  }

  private static long sizeOf(Reply reply) {
    ByteSink.Counter size = new ByteSink.Counter();
    ReplyCodec.encode(reply, size);
    return size.size();
  }

  /**
   * Runs a command that only reads. An error is a reply, too: nobody else waits for an exception,
   * and the connection has other replies to send.
   *
   * <p>A blocking command is tried here for its errors. It ends with nil where it would change
   * elements.
   */
  public static Reply read(Arguments arguments, Keyspace keys) {
    try {
      Reply reply = run(arguments, keys);
      keys.endRead();
      return reply;
    } catch (CommandError thrown) {
      CommandError error = withTrueLimit(thrown, keys);
      error.refusal().ifPresent(refusal -> refuseRead(refusal, keys));
      keys.endRead();
      return new Reply.Failure(error.reply(keys.dialect()).text());
    } catch (LimitExceeded limit) {
      refuseRead(limit.refusal(), keys);
      keys.endRead();
      return new Reply.Failure(keys.dialect().reply(limit.refusal()).text());
    } catch (ReadNeedsSlot due) {
      return Reply.NEEDS_SLOT;
    } catch (ChangeInRead change) {
      return find(arguments, keys).usage().kind().isWrite() ? Reply.NIL : fault(change);
    } catch (TooLongForLock again) {
      throw again;
    } catch (RuntimeException fault) {
      return fault(fault);
    }
  }

  private static void refuseRead(Refusal refusal, Keyspace keys) {
    if (keys.side().exceedsGrant(refusal)) {
      throw new TooLongForLock();
    }
    keys.side().refused(refusal);
  }

  /** Whether the heap has ended a script before its limit of memory could. */
  static boolean lacksHeap(CommandError error, Keyspace keys) {
    return error.is(RefusalCode.SCRIPT_MEMORY) && keys.workingMemory() < keys.limits().maxMemory();
  }

  /** A higher setting would not help such a script. */
  static CommandError withTrueLimit(CommandError error, Keyspace keys) {
    return lacksHeap(error, keys) && keys.rules().trustsCountedMemory()
        ? RefusalCode.SMALL_HEAP.error(keys.budget().room() >> 20)
        : error;
  }

  /** The reply to a read that has thrown. */
  public static Reply fault(RuntimeException fault) {
    return Reply.error("a fault of Synod, please report it: " + describe(fault));
  }

  private static RedisCommand find(Arguments arguments, Keyspace keys) {
    Optional<RedisCommand> command = ByLevel.command(arguments, keys.rules());
    if (command.isEmpty()) {
      throw unknown(arguments);
    }
    return command.get();
  }

  static Reply run(Arguments arguments, Keyspace keys) {
    RedisCommand command = find(arguments, keys);
    Usage usage = command.usage();
    if (!usage.accepts(arguments.size())) {
      throw usage.wrongArity();
    }
    if (usage.kind() == Kind.ADD
        && keys.limit().room() != Command.SpacePressure.FREE
        && addsData(command, arguments, keys)) {
      throw RefusalCode.NO_ROOM.error();
    }
    return run(command, arguments, keys);
  }

  private static Reply run(RedisCommand command, Arguments arguments, Keyspace keys) {
    if (command.usage().kind().isWrite() && keys.side().hasImports()) {
      ImportCommands.checkWrite(command, arguments, keys);
    }
    keys.rights().runs(command.usage(), addsData(command, arguments, keys));
    keys.beginCall(command);
    Reply reply = command.function().run(arguments, keys);
    keys.endCall(command);
    keys.ran(command, arguments);
    return reply;
  }

  /** Only a full store takes the time to look at the request. */
  private static boolean addsData(RedisCommand command, Arguments arguments, Keyspace keys) {
    return command.usage().kind() == Kind.ADD
        && (keys.rights().room() == Command.SpacePressure.FREE
            || !command.addsNothing().test(arguments, keys));
  }

  private static CommandError unknown(Arguments arguments) {
    return CommandError.of("unknown command '" + Arguments.quoted(arguments.get(0)) + "'");
  }

  private static Bytes transaction(Transaction transaction, Keyspace keys) {
    boolean isUnchanged = transaction.watched().stream().allMatch(each -> isUnchanged(each, keys));
    if (!isUnchanged) {
      return AnswerCodec.encode(Reply.NIL);
    }
    keys.begin(transaction.limits());
    return attempt(() -> runAll(transaction.calls(), keys), keys);
  }

  /** The version 0 stands for a missing key of which only the absence counts. */
  private static boolean isUnchanged(Transaction.Watched watched, Keyspace keys) {
    long version = keys.versionOf(watched.database(), watched.key());
    if (version == 0 && watched.version() != 0 && keys.side().watchesMissingKeys()) {
      version = keys.side().missingKeys().version(watched.database(), watched.key());
    }
    return version == watched.version();
  }

  private static Reply runAll(List<List<Bytes>> calls, Keyspace keys) {
    keys.rights().checkUser();
    List<Reply> replies = new ArrayList<>(calls.size());
    long bytes = 0;
    long maxWork = keys.work() + keys.limits().maxSteps();
    long maxBytes = keys.limits().maxReply();
    int allowed = keys.prices().steps().freePerArgument();
    boolean isOfImport =
        keys.rules().hasImports()
            && !calls.isEmpty()
            && ImportCommands.isStep(new Arguments(calls.get(0)));
    for (List<Bytes> call : calls) {
      keys.side().forgetScript();
      maxWork += workOf(call, keys.prices()) + (long) allowed * call.size();
      Reply reply =
          keys.rights().refusalOfQueued(call, keys.rules()).orElseGet(() -> keys.call(call, false));
      // As in Redis. Otherwise a move of a job could remove it without having added it.
      if (keys.rules().abortsWithoutRoom() && isNoRoom(reply, keys)) {
        throw RefusalCode.NO_ROOM.error();
      }
      if (isOfImport && reply instanceof Reply.Failure failure) {
        throw CommandError.of(failure);
      }
      if (isOfImport && replies.isEmpty() && reply.equals(Reply.NIL)) {
        return Reply.NIL;
      }
      bytes += sizeOf(reply);
      Credit credit = keys.side().usedCredit();
      if (bytes > maxBytes + (credit == null ? 0 : credit.lentForReplies())) {
        throw RefusalCode.TRANSACTION_REPLIES.error(maxBytes);
      }
      if (keys.work() > maxWork + (credit == null ? 0 : credit.extraSteps())) {
        throw RefusalCode.TRANSACTION_STEPS.error();
      }
      replies.add(unlessRefused(reply, keys));
    }
    return new Reply.Array(replies);
  }

  private static boolean isNoRoom(Reply reply, Keyspace keys) {
    return reply instanceof Reply.Failure error
        && keys.dialect().isReply(error, RefusalCode.NO_ROOM.with());
  }

  /** Runs any command of the store within another one. An error is a reply too. */
  static Reply nested(List<Bytes> arguments, boolean readOnly, Keyspace keys) {
    keys.addWork(workOf(arguments, keys.prices()));
    try {
      return keys.atomically(() -> runNested(arguments, readOnly, keys));
    } catch (CommandError error) {
      Optional<Refusal> beyondGrant =
          withTrueLimit(error, keys).refusal().filter(keys.side()::exceedsGrant);
      if (beyondGrant.isPresent()) {
        throw new LimitExceeded(beyondGrant.get());
      }
      error.refusal().ifPresent(keys.side()::refused);
      return error.reply(keys.dialect());
    } finally {
      Credit credit = keys.side().usedCredit();
      if (credit != null) {
        credit.endCall();
      }
    }
  }

  /** In steps of a script, besides the records that the command visits. */
  private static long workOf(List<Bytes> arguments, Prices prices) {
    Prices.Steps steps = prices.steps();
    int count = arguments.size();
    int bytesPerStep = steps.argumentBytesPerStep();
    long work = steps.call() + (long) steps.argument() * count;
    for (int i = 0; i < count; i++) {
      work += arguments.get(i).size() / bytesPerStep;
    }
    return work;
  }

  private static Reply runNested(List<Bytes> arguments, boolean readOnly, Keyspace keys) {
    Arguments parsed = new Arguments(arguments);
    RedisCommand command = find(parsed, keys);
    Usage usage = command.usage();
    check(command, parsed, readOnly, keys);
    keys.rights().check(usage, parsed);
    Reply reply =
        usage.has(Trait.RUNS_SCRIPT)
            ? runScript(command, parsed, keys)
            : run(command, parsed, keys);
    keys.rights().called(usage, keys.rules());
    Credit credit = keys.side().usedCredit();
    boolean isFree =
        usage.kind() == Kind.READ
            || (credit != null && credit.isInScript()) // it pays for the reply as a value
            || (!keys.rules().logsArguments() && OldCommands.NAMES.contains(usage.name()));
    return isFree ? reply : paidFor(reply, keys);
  }

  /** The {@code SELECT} of a script does not reach the rest of its transaction. */
  private static Reply runScript(RedisCommand command, Arguments arguments, Keyspace keys) {
    int selected = keys.databases().selected();
    try {
      return run(command, arguments, keys);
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
    if (!rights.mayGrow() && addsData(command, arguments, keys)) {
      throw RefusalCode.NO_ROOM.error();
    }
    if (usage.has(Trait.TAKES_PAYLOAD) && keys.rules().takesLargeCommands()) {
      return;
    }
    for (Bytes argument : arguments.all()) {
      if (argument.size() > limits.maxValueBytes()) {
        throw RefusalCode.LONG_ARGUMENT.error(argument.size(), limits.maxValueBytes());
      }
    }
  }
}
