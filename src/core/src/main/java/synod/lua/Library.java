package synod.lua;

import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;

/**
 * The functions that every script sees, in tables that all runs share. Scripts can only read them,
 * as in Redis, so no run can change what another one sees.
 */
final class Library {
  /** The metatable of all strings. */
  static final LuaTable STRINGS;

  /** What each run copies into its own table of global variables. */
  static final LuaTable GLOBALS;

  /** The table {@code os}. Its only function tells the time that the steps of the run stand for. */
  static final LuaTable OS;

  /** The table {@code coroutine}. */
  static final LuaTable COROUTINE;

  private static final double STEPS_PER_SECOND = 50e6;

  static {
    Budget budget = new Budget(Long.MAX_VALUE, Long.MAX_VALUE, 0, Rules.of(Level.FIRST));
    LuaTable strings = StringLibrary.create(budget);
    STRINGS = new LuaTable(budget);
    STRINGS.put("__index", strings);
    STRINGS.readOnly = true;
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
    metatable.readOnly = true;
    GLOBALS.metatable = metatable;
    OS = new LuaTable(budget);
    add(OS, "clock", (run, arguments) -> run.steps() / STEPS_PER_SECOND);
    OS.readOnly = true;
    COROUTINE = CoroutineLibrary.create(budget);
    COROUTINE.readOnly = true;
  }

  private Library() {}

  private static void add(String name, LuaTable library) {
    library.readOnly = true;
    GLOBALS.put(name, library);
  }

  static void add(LuaTable library, String name, LuaFunction function) {
    library.put(name, function);
  }

  private static Object unknownGlobal(LuaRun run, Object[] arguments) {
    Bytes name = Lua.string(run, Arguments.get(arguments, 2));
    run.allocate(name == null ? 0 : 3L * name.size());
    throw LuaException.message(
        "Script attempted to access nonexistent global variable '"
            + (name == null ? "(null)" : name.utf8())
            + "'");
  }
}
