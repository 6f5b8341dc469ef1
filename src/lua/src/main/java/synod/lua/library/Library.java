package synod.lua.library;

import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.lua.Budget;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaTable;
import synod.lua.TableTemplate;

/**
 * The functions that every script sees, in tables that all runs share. Scripts can only read them,
 * as in Redis, so no run can change what another one sees.
 */
public final class Library {
  /** The metatable of all strings. */
  private static final LuaTable STRINGS;

  /** What each run copies into its own table of global variables. */
  private static final LuaTable GLOBALS;

  /** The table {@code os}. Its only function tells the time that the steps of the run stand for. */
  private static final LuaTable OS;

  /** The table {@code coroutine}. */
  private static final LuaTable COROUTINE;

  private static final double STEPS_PER_SECOND = 50e6;

  static {
    Budget budget = new Budget(Long.MAX_VALUE, Long.MAX_VALUE, 0, Rules.of(Level.FIRST));
    LuaTable strings = StringLibrary.create(budget);
    STRINGS = new LuaTable(budget);
    STRINGS.put("__index", strings);
    STRINGS.makeReadOnly();
    GLOBALS = BaseLibrary.create(budget);
    add("string", strings);
    add("table", TableLibrary.create(budget));
    add("math", MathLibrary.create(budget));
    add("bit", BitLibrary.create(budget));
    add("cjson", JsonOptions.createLibrary(budget));
    add("cmsgpack", MessagePack.create(budget));
    add("struct", Struct.create(budget));
    LuaTable metatable = new LuaTable(budget);
    add(metatable, "__index", Library::unknownGlobal);
    metatable.makeReadOnly();
    GLOBALS.setMetatable(metatable);
    OS = new LuaTable(budget);
    add(OS, "clock", (run, arguments) -> run.steps() / STEPS_PER_SECOND);
    OS.makeReadOnly();
    COROUTINE = CoroutineLibrary.create(budget);
    COROUTINE.makeReadOnly();
  }

  /** The globals of Redis, but without {@code KEYS}, {@code ARGV} and {@code redis}. */
  public static final LuaRun.Environment USUAL = with(List.of());

  private Library() {}

  /** The usual globals, and places for more. A run must {@linkplain LuaRun#global set} each one. */
  public static LuaRun.Environment with(List<String> more) {
    TableTemplate template =
        new TableTemplate((budget, rules) -> {
          LuaTable globals = new LuaTable(budget, GLOBALS);
          globals.put("_G", false);
          if (rules.hasScriptApiOfValkey()) {
            globals.put("os", OS);
          }
          if (rules.hasCoroutines()) {
            globals.put("coroutine", COROUTINE);
          }
          more.forEach(name -> globals.put(name, false));
          return globals;
        });
    return new LuaRun.Environment(template, STRINGS);
  }

  /** What the functions keep from one call of a run to the next. */
  record State(JsonOptions json, MathLibrary.Random random) {}

  static State stateOf(LuaRun run) {
    return (State)
        run.ofLibrary(seed -> new State(new JsonOptions(), new MathLibrary.Random(seed)));
  }

  private static void add(String name, LuaTable library) {
    library.makeReadOnly();
    GLOBALS.put(name, library);
  }

  static void add(LuaTable library, String name, LuaFunction function) {
    library.put(name, function);
  }

  private static Object unknownGlobal(LuaRun run, Object[] arguments) {
    Bytes name = Lua.string(run, LuaArguments.get(arguments, 2));
    run.allocate(name == null ? 0 : 3L * name.size());
    throw LuaException.message(
        "Script attempted to access nonexistent global variable '"
            + (name == null ? "(null)" : name.utf8())
            + "'");
  }
}
