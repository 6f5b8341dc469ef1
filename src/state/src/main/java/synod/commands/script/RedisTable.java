package synod.commands.script;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import synod.base.Bytes;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.Sha1;
import synod.commands.usage.RedisCommand;
import synod.lua.Budget;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaScript;
import synod.lua.LuaTable;
import synod.lua.TableTemplate;

/** The table {@code redis} of one run, which is also named {@code server}. */
public class RedisTable {
  /** The version of Valkey whose API scripts have. It changes only with a level of the log. */
  private static final String VALKEY_VERSION = "9.0.0";

  private static final int VALKEY_VERSION_NUMBER = versionNumber(VALKEY_VERSION);

  private static final int REPL_ALL = 3;
  private static final List<String> LOG_LEVELS =
      List.of("LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING");

  private static final TableTemplate TEMPLATE = new TableTemplate((budget, rules) -> make(budget));

  protected final Database database;
  private final LuaRun run;
  protected final ScriptValues values;
  private final ScriptCalls calls;

  protected RedisTable(Database database, LuaRun run, ScriptValues values, ScriptCalls calls) {
    this.database = database;
    this.run = run;
    this.values = values;
    this.calls = calls;
  }

  LuaTable create() {
    run.setHost(this);
    return template().copyFor(run);
  }

  protected TableTemplate template() {
    return TEMPLATE;
  }

  /** The order of the entries is that of a traversal, so a new one goes to the end. */
  private static LuaTable make(Budget budget) {
    LuaTable redis = basics(budget);
    addCheckOfRights(redis);
    addVersions(redis);
    share(redis, "breakpoint", (of, passed) -> false);
    share(redis, "debug", (of, passed) -> Lua.NIL);
    return redis;
  }

  protected static LuaTable basics(Budget budget) {
    LuaTable redis = new LuaTable(budget, 0, 32);
    share(redis, "call", (of, passed) -> of.values.raised(of.calls.call(passed)));
    share(redis, "pcall", (of, passed) -> of.values.toLua(of.calls.call(passed)));
    share(redis, "error_reply", (of, passed) -> of.ofText(passed, of.values::errorReply));
    share(
        redis, "status_reply", (of, passed) -> of.ofText(passed, ok -> of.values.field("ok", ok)));
    share(redis, "sha1hex", RedisTable::sha1);
    share(redis, "log", RedisTable::log);
    share(redis, "setresp", RedisTable::useProtocol);
    share(redis, "replicate_commands", (of, passed) -> true);
    share(redis, "set_repl", RedisTable::setReplication);
    redis.put("REPL_ALL", (double) REPL_ALL);
    redis.put("REPL_AOF", 1.0);
    redis.put("REPL_REPLICA", 2.0);
    redis.put("REPL_SLAVE", 2.0);
    redis.put("REPL_NONE", 0.0);
    addLogLevels(redis);
    return redis;
  }

  protected static void addCheckOfRights(LuaTable redis) {
    share(redis, "acl_check_cmd", RedisTable::mayCall);
  }

  /** Adds a function that works on the table of whichever run calls it. */
  private static void share(
      LuaTable redis, String name, BiFunction<RedisTable, Object[], Object> function) {
    add(redis, name, (run, passed) -> function.apply(run.host(RedisTable.class), passed));
  }

  /** The table for a function of a library. */
  LuaTable createForFunction() {
    LuaTable redis = create();
    List.of("replicate_commands", "breakpoint", "debug").forEach(name -> redis.put(name, Lua.NIL));
    return redis;
  }

  /**
   * Runs the top level of a library. As in Redis it sees no data and no other global, so it does
   * the same each time.
   *
   * @param isLoaded the library has run before, and has written its lines to the log then
   */
  void runLibrary(LuaScript library, LuaFunction register, boolean isLoaded) {
    boolean[] isOver = {false};
    LuaTable redis = new LuaTable(run, 0, 16);
    add(
        redis,
        "register_function",
        (same, passed) -> {
          if (isOver[0]) {
            throw error("redis.register_function can only be called on FUNCTION LOAD command");
          }
          return register.call(run, passed);
        });
    add(redis, "log", (same, passed) -> isLoaded && !isOver[0] ? Lua.NIL : log(passed));
    add(redis, "setresp", (same, passed) -> isOver[0] ? useProtocol(passed) : Lua.NIL);
    addLogLevels(redis);
    addVersions(redis);
    LuaTable globals = new LuaTable(run, 0, 2);
    globals.put("redis", run.seal(redis));
    globals.put("server", redis);
    run.callWith(globals, library);
    isOver[0] = true;
  }

  private static void add(LuaTable redis, String name, LuaFunction function) {
    redis.put(name, function);
  }

  private static void addLogLevels(LuaTable redis) {
    LOG_LEVELS.forEach(level -> redis.put(level, (double) LOG_LEVELS.indexOf(level)));
  }

  private static void addVersions(LuaTable redis) {
    addRedisVersion(redis, RedisCommand.REDIS_VERSION);
    redis.put("SERVER_NAME", Bytes.utf8("valkey"));
    redis.put("VALKEY_VERSION", Bytes.utf8(VALKEY_VERSION));
    redis.put("VALKEY_VERSION_NUM", (double) VALKEY_VERSION_NUMBER);
  }

  protected static void addRedisVersion(LuaTable redis, String version) {
    redis.put("REDIS_VERSION", Bytes.utf8(version));
    redis.put("REDIS_VERSION_NUM", (double) versionNumber(version));
  }

  /** A byte for each part of the version, as Redis counts. */
  private static int versionNumber(String version) {
    int number = 0;
    for (String part : version.split("\\.", -1)) {
      number = number << Byte.SIZE | Integer.parseInt(part);
    }
    return number;
  }

  /** An error without a position in the script. */
  protected static LuaException error(String text) {
    return LuaException.of(Bytes.utf8(text));
  }

  // ---------------------------------------------------------------- functions

  private Object mayCall(Object[] passed) {
    Reply reply = calls.mayCall(passed);
    return reply instanceof Reply.Bool may ? may.value() : values.raised(reply);
  }

  private Object ofText(Object[] passed, Function<Bytes, LuaTable> reply) {
    if (passed.length == 1 && passed[0] instanceof Bytes text) {
      return reply.apply(text);
    }
    return misused("wrong number or type of arguments");
  }

  /** The result of {@code error_reply} or {@code status_reply} without a text. */
  protected Object misused(String problem) {
    return values.toLua(Reply.error(problem));
  }

  protected Object useProtocol(Object[] passed) {
    if (passed.length != 1) {
      throw error("redis.setresp() requires one argument.");
    }
    return values.useProtocol(passed);
  }

  /** Every write is replicated, whatever the script asks for. */
  protected Object setReplication(Object[] passed) {
    if (passed.length != 1) {
      throw error("redis.set_repl() requires one argument.");
    }
    if (passed[0] instanceof Double flags && (flags < 0 || flags > REPL_ALL)) {
      throw error("Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    }
    return Lua.NIL;
  }

  private Object sha1(Object[] passed) {
    if (passed.length != 1) {
      throw error("wrong number of arguments");
    }
    Bytes text = text(passed[0]);
    run.step(text.size() / run.prices().scripts().hashedBytesPerStep());
    run.charge(run.prices().scripts().hash() + text.size() / 32);
    return Sha1.hex(text);
  }

  protected Bytes text(Object value) {
    return Lua.text(run, value).orElse(Bytes.EMPTY);
  }

  private Object log(Object[] passed) {
    checkLog(passed);
    List<String> arguments = new ArrayList<>();
    for (Object argument : List.of(passed).subList(1, passed.length)) {
      Bytes text = text(argument);
      run.step(text.size());
      arguments.add(text.utf8());
    }
    database.log(String.join(" ", arguments));
    return Lua.NIL;
  }

  protected void checkLog(Object[] passed) {
    if (passed.length < 2) {
      throw error("redis.log() requires two arguments or more.");
    }
    if (!(passed[0] instanceof Double level)) {
      throw error("First argument must be a number (log level).");
    }
    if (level < 0 || level >= LOG_LEVELS.size()) {
      throw error("Invalid log level.");
    }
  }
}
