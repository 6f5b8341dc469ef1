package synod.lua;

import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Rules;

/**
 * One execution of a script: its global variables, its generator of random numbers and its budget.
 * A run belongs to one thread.
 */
public final class LuaRun extends Budget {
  /** Steps, bytes, and frames on the Java stack, as {@link Budget} counts them. */
  public record Limits(long steps, long memory, int depth) {
    /** Some seconds of one core at most; the depth suits a thread with a stack of 512 KiB. */
    public static final Limits DEFAULT = new Limits(50_000_000, 256 << 20, 1600);
  }

  /**
   * What a run finds at its start.
   *
   * @param strings the metatable of all strings
   */
  public record Environment(TableTemplate globals, LuaTable strings) {}

  private static final Bytes GLOBALS = Bytes.utf8("_G");

  final Collector collector = new Collector(this);
  final LuaTable strings;
  LuaTable globals;

  /** The coroutine that is running, or null for the script itself. */
  @Nullable Coroutine coroutine;

  private final long seed;
  private @Nullable Object ofLibrary;
  private Object host = Lua.NIL;

  public LuaRun(Limits limits, long seed, Rules rules, Environment environment) {
    super(limits.steps(), limits.memory(), limits.depth(), rules);
    this.seed = seed;
    strings = environment.strings();
    globals = environment.globals().copyFor(this);
    global(GLOBALS, globals);
    globals.readOnly = true;
  }

  @Override
  void made(Collector.Traced value) {
    collector.add(value);
  }

  /**
   * From now on no loop gives memory back: the run has a coroutine, or code that it has compiled
   * itself.
   */
  public void keepAllMemory() {
    collector.stop();
  }

  /** What the library keeps for this run. The first call makes it from the seed. */
  public Object ofLibrary(LongFunction<Object> maker) {
    if (ofLibrary == null) {
      ofLibrary = maker.apply(seed);
    }
    return ofLibrary;
  }

  /** The coroutine that is running, or nil for the script itself. */
  public Object running() {
    return coroutine == null ? Lua.NIL : coroutine;
  }

  /** Makes a function of a script. */
  public LuaFunction functionOf(LuaScript script) {
    return new LuaClosure(this, script.code(), LuaClosure.NO_CELLS);
  }

  /** All runs share the functions in Java. These reach the data of this run through this object. */
  public void setHost(Object other) {
    host = other;
  }

  /** The object of {@link #setHost}, which must have this type. */
  public <T> T host(Class<T> type) {
    return type.cast(host);
  }

  /** Sets a global variable, which the script can read but not replace. */
  public void global(Bytes name, Object value) {
    globals.set(name, value);
  }

  /**
   * Runs the script and returns the first value that it returns, or nil.
   *
   * @throws LuaException for an error that the script does not catch
   * @throws BudgetExceeded if the script needs more than its limits
   */
  public Object call(LuaScript script) {
    return call(functionOf(script), Lua.NONE);
  }

  /** The same for a function that this run has made. */
  public Object call(LuaFunction function, Object... arguments) {
    try {
      return Lua.first(function.call(this, arguments));
    } catch (LuaException error) {
      throw error.closed();
    }
  }

  /**
   * Runs a script that sees only these global variables. The functions that it makes see the usual
   * ones when they are called later.
   */
  public void callWith(LuaTable others, LuaScript script) {
    LuaTable usual = globals;
    globals = seal(others);
    collector.pause(true);
    try {
      call(script);
    } finally {
      collector.pause(false);
      globals = usual;
    }
  }

  /** Makes a table like that of the globals: it is read-only, and a missing key is an error. */
  public LuaTable seal(LuaTable table) {
    table.metatable = globals.metatable;
    table.readOnly = true;
    return table;
  }
}
