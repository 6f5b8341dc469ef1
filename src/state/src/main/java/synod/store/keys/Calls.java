package synod.store.keys;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.base.Bytes;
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
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.Transaction;
import synod.store.log.ReplyCodec;
import synod.store.tables.ChangeInRead;
import synod.store.tables.LimitExceeded;
import synod.store.tables.ReadNeedsSlot;
import synod.store.tables.TooLongForLock;

/**
 * Dispatches the commands of the log, and runs single calls and reads. {@link Transactions} and
 * {@link NestedCalls} build on it.
 */
public final class Calls {

  private Calls() {}

  /**
   * Returns the encoded answer, or throws {@link CommandError} or {@link LimitExceeded}.
   *
   * @param session the session of the gateway that sent the command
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
    if (command instanceof Command.OfClients ofClients) {
      ClientOrders.apply(session, ofClients, keys);
      return AnswerCodec.DONE;
    }
    if (command instanceof Command.OfCaches ofCaches) {
      return AnswerCodec.encode(keys.openCaches().apply(ofCaches));
    }
    return command instanceof Command.ChangeUser change
        ? changeUser(change, keys)
        : Transactions.apply((Transaction) command, keys);
  }

  private static Bytes subscribers(Command.Subscribers report, Keyspace keys) {
    long used = keys.limit().used();
    return keys.undoable(() -> {
      long registration = keys.subscribers().apply(report, keys.nextVersion());
      keys.limit().check(used, false);
      return AnswerCodec.encode(new Reply.Int(registration));
    });
  }

  private static Bytes changeUser(Command.ChangeUser change, Keyspace keys) {
    long used = keys.limit().used();
    return keys.undo()
        .atomically(() -> {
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
   * Throws if the reply is an out-of-space error, so that the whole request is undone. Redis
   * refuses a script for memory only before its first change. Here a later call can be refused too,
   * and a script that moves a job would otherwise lose it.
   */
  static Reply unlessRefused(Reply reply, Keyspace keys) {
    if (reply instanceof Reply.Failure error
        && keys.rules().undoesRefusedScripts()
        && error.text().startsWith(RefusalCode.NO_ROOM.beginning())) {
      throw CommandError.of(error);
    }
    return reply;
  }

  /**
   * Runs a command in an old log format. As in the version that wrote it, there is no undo and no
   * charge for the reply.
   */
  private static Bytes call(Command.OldCall old, Keyspace keys) {
    Arguments arguments = new Arguments(old.call().arguments());
    RedisCommand command = ByLevel.command(arguments, keys.rules()).orElseThrow();
    keys.begin(old.call().limits());
    return old.encoded().form().encode(run(command, arguments, keys));
  }

  /**
   * Runs an effect, and undoes it if it fails. An internal fault becomes an error reply, since an
   * exception would stop every replica, and do so again at each replay of the log.
   *
   * <p>The slot is charged for the answer, because all its answers are in memory at once and every
   * replica keeps them for a while.
   */
  static Bytes attempt(Supplier<Reply> effect, Keyspace keys) {
    long used = keys.limit().used();
    try {
      return keys.undoable(() -> {
        Bytes answer = AnswerCodec.encode(effect.get());
        keys.accounting().endCredit();
        if (keys.rights().isSubjectToPause()) {
          ClientOrders.checkWrite(keys);
        }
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
      keys.accounting().endCredit();
    }
  }

  private static String describe(RuntimeException fault) {
    return Stream.concat(Stream.of(fault), Arrays.stream(fault.getStackTrace()).limit(8))
        .map(Object::toString)
        .collect(Collectors.joining(" at "));
  }

  static long sizeOf(Reply reply) {
    ByteSink.Counter size = new ByteSink.Counter();
    ReplyCodec.encode(reply, size);
    return size.size();
  }

  /**
   * Runs a read-only command. Errors are returned as replies, so that the connection can go on with
   * its other replies.
   *
   * <p>A blocking command also runs here, to detect its errors. It returns nil if it would change
   * elements.
   */
  public static Reply read(Arguments arguments, Keyspace keys) {
    try {
      Reply reply = run(arguments, keys);
      keys.endRead();
      return reply;
    } catch (CommandError thrown) {
      CommandError error = withEffectiveLimit(thrown, keys);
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
    if (keys.accounting().exceedsGrant(refusal)) {
      throw new TooLongForLock();
    }
    keys.accounting().refused(refusal);
  }

  /** Whether a script ran out of heap before it reached the configured memory limit. */
  static boolean lacksHeap(CommandError error, Keyspace keys) {
    return error.is(RefusalCode.SCRIPT_MEMORY) && keys.workingMemory() < keys.limits().maxMemory();
  }

  /**
   * If a script ran out of heap, returns an error that names the heap, since a higher setting would
   * not help. Other errors are returned unchanged.
   */
  static CommandError withEffectiveLimit(CommandError error, Keyspace keys) {
    return lacksHeap(error, keys) && keys.rules().trustsCountedMemory()
        ? RefusalCode.SMALL_HEAP.error(keys.budget().maxBytes() >> 20)
        : error;
  }

  /** The reply to a read that has thrown. */
  public static Reply fault(RuntimeException fault) {
    return Reply.error("a fault of Synod, please report it: " + describe(fault));
  }

  static RedisCommand find(Arguments arguments, Keyspace keys) {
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
        && keys.limit().pressure() != Command.SpacePressure.FREE
        && addsData(command, arguments, keys)) {
      throw RefusalCode.NO_ROOM.error();
    }
    return run(command, arguments, keys);
  }

  static Reply run(RedisCommand command, Arguments arguments, Keyspace keys) {
    if (command.usage().kind().isWrite() && keys.side().hasImports()) {
      ImportCommands.checkWrite(command, arguments, keys);
    }
    keys.rights().runs(command.usage(), addsData(command, arguments, keys));
    keys.beginCall(command);
    if (command.usage().has(Trait.RUNS_SCRIPT)) {
      keys.accounting().called().beginRequest(arguments.all());
    }
    Reply reply = command.function().run(arguments, keys);
    keys.endCall(command);
    keys.ran(command, arguments);
    return reply;
  }

  /**
   * Whether the call counts as adding data. To save time, its arguments are examined only if the
   * store is full.
   */
  static boolean addsData(RedisCommand command, Arguments arguments, Keyspace keys) {
    return command.usage().kind() == Kind.ADD
        && (keys.rights().pressure() == Command.SpacePressure.FREE
            || !command.addsNothing().test(arguments, keys));
  }

  private static CommandError unknown(Arguments arguments) {
    return CommandError.of("unknown command '" + Arguments.quoted(arguments.get(0)) + "'");
  }
}
