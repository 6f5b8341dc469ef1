package synod.lua;

import java.util.List;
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

  /** The globals of Redis, but without {@code KEYS}, {@code ARGV} and {@code redis}. */
  public static final TableTemplate USUAL_GLOBALS = globalsWith(List.of());

  final JsonOptions json = new JsonOptions();
  final MathLibrary.Random random;
  LuaTable globals;

  /** The coroutine that is running, or null for the script itself. */
  @Nullable Coroutine coroutine;

  private Object host = Lua.NIL;

  /** A run with the {@link #USUAL_GLOBALS}. */
  public LuaRun(Limits limits, long seed, Rules rules) {
    this(limits, seed, rules, USUAL_GLOBALS);
  }

  /** A run with the globals that {@link #globalsWith} has returned. */
  public LuaRun(Limits limits, long seed, Rules rules, TableTemplate template) {
    super(limits.steps(), limits.memory(), limits.depth(), rules);
    random = new MathLibrary.Random(seed);
    globals = template.copyFor(this);
    global("_G", globals);
    globals.readOnly = true;
  }

  /** A run by the newest rules. */
  public LuaRun(Limits limits, long seed) {
    this(limits, seed, Rules.NEWEST);
  }

  /** The usual globals, and places for more. A run must {@linkplain #global set} each of these. */
  public static TableTemplate globalsWith(List<String> more) {
    return new TableTemplate(
        (budget, rules) -> {
          LuaTable globals = new LuaTable(budget, Library.GLOBALS);
          globals.put("_G", false);
          if (rules.hasScriptApiOfValkey()) {
            globals.put("os", Library.OS);
          }
          if (rules.hasCoroutines()) {
            globals.put("coroutine", Library.COROUTINE);
          }
          more.forEach(name -> globals.put(name, false));
          return globals;
        });
  }

  /** Sets the object through which functions in Java that all runs share reach this run's data. */
  public void setHost(Object other) {
    host = other;
  }

  /** The object of {@link #setHost}, which must have this type. */
  public <T> T host(Class<T> type) {
    return type.cast(host);
  }

  /** Sets a global variable, which the script can read but not replace. */
  public void global(String name, Object value) {
    globals.set(Bytes.utf8(name), value);
  }

  /**
   * Runs the script and returns the first value that it returns, or nil.
   *
   * @throws LuaException for an error that the script does not catch
   * @throws BudgetExceeded if the script needs more than its limits
   */
  public Object call(LuaScript script) {
    return call(new LuaClosure(this, script.code(), LuaClosure.NO_CELLS), Lua.NONE);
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
    try {
      call(script);
    } finally {
      globals = usual;
    }
  }

  /** Makes a table like that of the globals: it is read-only, and a missing key is an error. */
  public static LuaTable seal(LuaTable table) {
    table.metatable = Library.GLOBALS.metatable;
    table.readOnly = true;
    return table;
  }
}
