package synod.server.data;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.replica.api.ReplicatedStore;
import synod.server.audit.AuditLog;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;
import synod.server.call.Numbering;
import synod.server.call.Outcomes;
import synod.server.call.Request;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/**
 * {@code SYNOD DO [session] number [ACKED below] [AFTER earlier] command...}. Refusals need care,
 * because the client may have sent the same number before, through any replica:
 *
 * <ul>
 *   <li>A mistake in the request is an error at once. Every replica refuses it at all times.
 *   <li>Rights, limits, memory and disk space change, and differ between replicas. The log decides
 *       about such a refusal: see {@link SessionRequest.Refuse}.
 *   <li>A refusal that asks the client to try again becomes {@code UNKNOWN}.
 * </ul>
 */
public final class DoCommand {
  private static final int FIRST_ARGUMENT = 2;

  private final ReplicatedStore replica;
  private final AccessControl access;
  private final CommandTable commands;
  private final AuditLog audit;
  private final NumberedTransactions transactions;

  public DoCommand(
      ReplicatedStore replica,
      AccessControl access,
      CommandTable commands,
      AuditLog audit,
      NumberedTransactions transactions) {
    this.transactions = transactions;
    this.audit = audit;
    this.replica = replica;
    this.access = access;
    this.commands = commands;
  }

  void execute(Call call) {
    List<Bytes> carried = carried(call);
    try {
      if (isExec(carried)) {
        transactions.exec(call);
      } else if (isCall(carried)) {
        transactions.call(call);
      } else {
        executeSingle(call, id(call), carried);
      }
    } catch (CommandError mistake) {
      call.client().setUnusedNumber(id(call));
      throw mistake;
    }
  }

  /** Runs the handler of the carried command, in a call that has the id. */
  private void executeSingle(Call call, CommandId id, List<Bytes> arguments) {
    CommandSpec spec = spec(arguments);
    Request request = new Request(arguments, call.request().bytes(), Optional.empty());
    Call carried = call.part(request, Optional.of(spec), call::answer);
    if (!carried.kind().isWrite()) {
      throw CommandError.of("SYNOD DO is for commands that change the store");
    }
    carried.use(new Numbering(id, access.caller(call.client()), replica.level(), 0));
    audit.watch(carried);
    Optional<Outcome.NotDone> unread = call.request().refusal();
    Optional<Reply> denial = access.refusal(call, spec, arguments);
    if (unread.isPresent()) {
      numbered(carried).refuseUnread(unread.get().error());
    } else if (denial.isPresent()) {
      refuse(carried, (Reply.Failure) denial.get(), false);
    } else {
      try {
        spec.handler().accept(carried);
      } catch (CommandError error) {
        refuse(carried, new Reply.Failure(error.text()), true);
      }
    }
  }

  private CommandSpec spec(List<Bytes> arguments) {
    if (arguments.isEmpty()) {
      throw CommandError.of("SYNOD DO [session] number [ACKED below] [AFTER earlier] command...");
    }
    CommandSpec spec =
        commands
            .find(arguments.get(0))
            .orElseThrow(() -> CommandError.of(CommandTable.unknown(arguments)));
    if (!spec.usage().accepts(arguments.size())) {
      throw spec.usage().wrongArity();
    }

    return spec;
  }

  // ---------------------------------------------------------------- refusals

  private void refuse(Call call, Reply.Failure refusal, boolean isPermitted) {
    if (RedisCommands.find(new Arguments(call.arguments())).isEmpty()) {
      call.answer(refusal);
      return;
    }
    Command command = new Command.Call(call.arguments(), CallLimits.NONE.in(call.database()));
    numbered(call).refuse(command, refusal.text(), isPermitted);
  }

  private NumberedCommand numbered(Call call) {
    return new NumberedCommand(replica, access, call, reply -> reply);
  }

  /**
   * Whether the request was truncated for its size, and {@link #execute} must refuse it by the log.
   */
  public static boolean refuses(Call call) {
    return isNumbered(call)
        && !call.client().transaction().isOpen()
        && call.request().refusal().filter(Outcome.NotDone::isTemporary).isEmpty();
  }

  /**
   * The reply to a request that is refused before its execution begins. A temporary refusal of a
   * numbered command becomes UNKNOWN, since an earlier attempt may have been applied.
   */
  public static Reply refusal(Call call, Outcome refusal) {
    Outcome told =
        isNumbered(call) && refusal instanceof Outcome.NotDone not && not.isTemporary()
            ? unknown(call, not)
            : refusal;
    return Outcomes.ofOutcome(told, none -> Reply.NIL);
  }

  private static Outcome unknown(Call call, Outcome.NotDone refusal) {
    try {
      CommandId id = id(call);
      return new Outcome.Unknown(id.session(), id.number(), refusal.reason());
    } catch (CommandError mistake) {
      return refusal;
    }
  }

  private static boolean isNumbered(Call call) {
    return call.command().name().equals("synod|do") && call.size() > FIRST_ARGUMENT + 1;
  }

  // ---------------------------------------------------------------- arguments

  /** Whether the request is {@code SYNOD DO ... EXEC}, also with wrong numbers. */
  public static boolean carriesExec(Call call) {
    return isExec(carried(call));
  }

  private static boolean isExec(List<Bytes> carried) {
    return carried.size() == 1 && new Arguments(carried).is(0, "EXEC");
  }

  static boolean carriesCall(Call call) {
    return isCall(carried(call));
  }

  private static boolean isCall(List<Bytes> carried) {
    return carried.size() > 1
        && new Arguments(carried).is(0, "SYNOD")
        && new Arguments(carried).is(1, "CALL");
  }

  /** The carried command with its arguments; empty if the request is not {@code SYNOD DO}. */
  static List<Bytes> carried(Call call) {
    return isNumbered(call) ? carried(call.arguments()) : List.of();
  }

  private static List<Bytes> carried(List<Bytes> request) {
    int at = placeOfAfter(request);
    return request.subList(isOption(request, at, "AFTER") ? at + 2 : at, request.size());
  }

  /** The commands that a request carries, or else the request itself. None if it is malformed. */
  public static List<List<Bytes>> commandsIn(List<Bytes> request) {
    Arguments words = new Arguments(request);
    if (request.size() <= FIRST_ARGUMENT + 1 || !words.is(0, "SYNOD") || !words.is(1, "DO")) {
      return List.of(request);
    }
    List<Bytes> carried = carried(request);
    try {
      return isCall(carried)
          ? CommandList.split(carried)
          : carried.isEmpty() ? List.of() : List.of(carried);
    } catch (CommandError malformed) {
      return List.of();
    }
  }

  static CommandId id(Call call) {
    int at = placeOfNumber(call.arguments());
    long session =
        at > FIRST_ARGUMENT ? nonNegative(call.argument(FIRST_ARGUMENT)) : call.client().session();
    if (session == 0) {
      throw CommandError.of("no session on this connection: SYNOD SESSION OPEN, or name one");
    }
    long number = number(call.argument(at));
    long below =
        isOption(call.arguments(), at + 1, "ACKED") ? nonNegative(call.argument(at + 2)) : 0;
    if (below > number) {
      throw CommandError.of("a number that is not answered yet cannot be acknowledged");
    }
    CommandId id = new CommandId(session, number, below);
    return id.withAfter(after(call, id));
  }

  /** The log never hears of a read or a mistake, so its successor waits for its predecessor. */
  private static long after(Call call, CommandId id) {
    int at = placeOfAfter(call.arguments());
    long after = isOption(call.arguments(), at, "AFTER") ? number(call.argument(at + 1)) : 0;
    if (after >= id.number()) {
      throw CommandError.of("AFTER needs a number below that of the command");
    }
    CommandId unused = call.client().unusedNumber();
    return unused != null && unused.session() == id.session() && unused.number() == after
        ? unused.after()
        : after;
  }

  private static int placeOfNumber(List<Bytes> request) {
    return FIRST_ARGUMENT + (Decimal.parse(request.get(FIRST_ARGUMENT + 1)).isPresent() ? 1 : 0);
  }

  private static int placeOfAfter(List<Bytes> request) {
    int at = placeOfNumber(request) + 1;
    return isOption(request, at, "ACKED") ? at + 2 : at;
  }

  /** An option has a value, and a command follows it. */
  private static boolean isOption(List<Bytes> request, int at, String name) {
    return request.size() > at + 2 && new Arguments(request).is(at, name);
  }

  static long nonNegative(Bytes argument) {
    long value = Arguments.integer(argument);
    if (value < 0) {
      throw CommandError.notAnInteger();
    }
    return value;
  }

  static long number(Bytes argument) {
    long number = Arguments.integer(argument);
    if (number < 1 || number > SessionRequest.MAX_NUMBER) {
      throw CommandError.of("a command's number is 1 to 2^53");
    }
    return number;
  }
}
