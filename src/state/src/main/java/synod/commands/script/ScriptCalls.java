package synod.commands.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Prices;
import synod.commands.Arguments;
import synod.commands.CalledCommands;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reals;
import synod.commands.Reply;
import synod.commands.usage.RedisCommand;
import synod.lua.LuaRun;

/** The commands that one run of a script calls. The run pays for their work. */
public class ScriptCalls {
  protected static final Reply NOT_ALLOWED =
      Reply.error("This Redis command is not allowed from script");

  private static final Reply UNKNOWN = Reply.error("Unknown Redis command called from script");
  private static final Reply WRONG_ARITY =
      Reply.error("Wrong number of args calling Redis command from script");

  protected final Database database;
  private final LuaRun run;
  private final boolean isReadOnly;
  private long steps;

  protected ScriptCalls(Database database, LuaRun run, boolean isReadOnly) {
    this.database = database;
    this.run = run;
    this.isReadOnly = isReadOnly;
  }

  /** The steps of the run that the database has counted already. */
  long steps() {
    return steps;
  }

  /** {@code redis.pcall} */
  Reply call(Object[] passed) {
    Optional<Reply> problem = problem(passed);
    return problem.isPresent() ? problem.get() : dispatch(arguments(passed));
  }

  protected Reply dispatch(Arguments arguments) {
    Optional<String> ofStore = database.scripts().nameOf(arguments);
    // The table has most names as strings whose hash is known.
    boolean isOneWord = ofStore.isPresent() && ofStore.get().length() == arguments.get(0).size();
    String name = isOneWord ? ofStore.get() : ServerInScripts.nameOf(arguments);
    if (ServerInScripts.isRefused(name) || isConditional(ofStore, arguments)) {
      return NOT_ALLOWED;
    }
    Optional<RedisCommand> ofServer = ServerInScripts.find(name);
    int selected = database.databases().selected();
    Reply reply =
        ofServer.isPresent() ? callServer(ofServer.get(), arguments) : callStore(arguments);
    boolean hasFailed = reply instanceof Reply.Failure;
    if (ofStore.isPresent()
        || (ofServer.isPresent() && ofServer.get().usage().accepts(arguments.size()))) {
      CalledCommands.Call call = new CalledCommands.Call(selected, arguments.all());
      database.scripts().called().add(ofStore.orElse(name), call, hasFailed);
    }
    if (hasFailed) {
      return ofServer.isEmpty() ? asRedis(reply, arguments) : reply;
    }
    return ofStore.orElse(name).startsWith("synod ") ? withExactVersions(reply) : reply;
  }

  private Reply withExactVersions(Reply reply) {
    Reply exact = database.dialect().withExactVersions(reply);
    keepDigitsIn(exact);
    return exact;
  }

  private void keepDigitsIn(Reply reply) {
    if (reply instanceof Reply.Int integer) {
      run.keepDigitsOf(integer.value());
    } else if (reply instanceof Reply.Array array) {
      array.items().forEach(this::keepDigitsIn);
    }
  }

  /** Its limits would replace the budget of the script. An older level does not know it. */
  private boolean isConditional(Optional<String> name, Arguments arguments) {
    return name.filter("synod if"::equals).isPresent()
        && database.mayCall(arguments.all()).isPresent();
  }

  protected final Reply callStore(Arguments arguments) {
    long before = database.work();
    Reply reply = database.call(arguments.all(), isReadOnly);
    long work = database.work() - before;
    steps += work;
    run.grant(database.credit().earn(work));
    run.step(work);
    return reply;
  }

  /** Redis has errors of its own for a script that names no command, or misses arguments. */
  private Reply asRedis(Reply failure, Arguments arguments) {
    return database
        .scripts()
        .hasArity(arguments)
        .map(fits -> fits ? failure : WRONG_ARITY)
        .orElse(UNKNOWN);
  }

  private Reply callServer(RedisCommand command, Arguments arguments) {
    Prices.Scripts prices = run.prices().scripts();
    run.step(prices.serverCall());
    for (Bytes argument : arguments.all()) {
      run.step(prices.serverArgument() + argument.size() / prices.serverBytesPerStep());
    }
    if (!command.usage().accepts(arguments.size())) {
      return WRONG_ARITY;
    }
    try {
      database.scripts().checkRights(arguments);
      return command.function().run(arguments, database);
    } catch (CommandError error) {
      return error.reply(database.dialect());
    }
  }

  /** {@code redis.acl_check_cmd}: a {@link Reply.Bool}, or an error. */
  Reply mayCall(Object[] passed) {
    Optional<Reply> problem = problem(passed);
    if (problem.isPresent()) {
      return problem.get();
    }
    return isAllowed(arguments(passed))
        .<Reply>map(Reply.Bool::new)
        .orElseGet(() -> Reply.error("Invalid command passed to redis.acl_check_cmd()"));
  }

  /** Empty if there is no such command. */
  protected Optional<Boolean> isAllowed(Arguments arguments) {
    return ServerInScripts.find(arguments)
        .map(command -> hasRights(arguments))
        .or(() -> database.mayCall(arguments.all()));
  }

  private boolean hasRights(Arguments arguments) {
    try {
      database.scripts().checkRights(arguments);
      return true;
    } catch (CommandError denied) {
      return false;
    }
  }

  private static Optional<Reply> problem(Object[] passed) {
    if (passed.length == 0) {
      return Optional.of(
          Reply.error("Please specify at least one argument for this redis lib call"));
    }
    for (Object each : passed) {
      if (!(each instanceof Bytes || each instanceof Double)) {
        return Optional.of(
            Reply.error("Lua redis lib command arguments must be strings or integers"));
      }
    }
    return Optional.empty();
  }

  private Arguments arguments(Object[] passed) {
    for (Object value : passed) {
      run.charge(value instanceof Double number ? Reals.costOf(number) : 0);
    }
    List<Bytes> arguments = new ArrayList<>(passed.length);
    for (Object value : passed) {
      arguments.add(argument(value));
    }
    return new Arguments(arguments);
  }

  protected Bytes argument(Object value) {
    if (value instanceof Bytes text) {
      return text;
    }
    boolean isZero = value instanceof Double number && number == 0;
    return ScriptValues.text(isZero ? 0.0 : value, database.dialect()); // never "-0"
  }
}
