package synod.lua.library;

import static synod.lua.library.Library.add;

import java.util.Arrays;
import java.util.Locale;
import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.Coroutine;
import synod.lua.Lua;
import synod.lua.LuaClosure;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** The table {@code coroutine}. Source: Lua 5.1 Reference Manual, 5.2. */
final class CoroutineLibrary {
  private CoroutineLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    add(library, "create", CoroutineLibrary::coroutineOf);
    add(library, "resume", CoroutineLibrary::protectedResume);
    add(library, "running", (run, arguments) -> run.running());
    add(library, "status", CoroutineLibrary::status);
    add(library, "wrap", (run, arguments) -> new Wrapped(coroutineOf(run, arguments)));
    add(library, "yield", Coroutine.YIELD);
    return library;
  }

  private static Coroutine coroutineOf(LuaRun run, Object[] arguments) {
    if (LuaArguments.get(arguments, 1) instanceof LuaClosure function) {
      return new Coroutine(run, function);
    }
    throw LuaException.argument(1, "Lua function expected");
  }

  private static Coroutine first(Object[] arguments) {
    if (LuaArguments.get(arguments, 1) instanceof Coroutine coroutine) {
      return coroutine;
    }
    throw LuaException.argument(1, "coroutine expected");
  }

  private static Object status(LuaRun run, Object[] arguments) {
    run.allocate(run.prices().scripts().stringBytes());
    return Bytes.utf8(statusOf(first(arguments)));
  }

  private static String statusOf(Coroutine coroutine) {
    return coroutine.status().name().toLowerCase(Locale.ROOT);
  }

  private static Object protectedResume(LuaRun run, Object[] arguments) {
    Coroutine coroutine = first(arguments);
    Object[] passed = Arrays.copyOfRange(arguments, 1, arguments.length);
    try {
      return BaseLibrary.succeeded(run, resume(coroutine, passed));
    } catch (LuaException error) {
      BaseLibrary.payFor(run, error);
      return new Object[] {false, error.value()};
    }
  }

  private static Object resume(Coroutine coroutine, Object[] arguments) {
    if (coroutine.status() != Coroutine.Status.SUSPENDED) {
      throw LuaException.plain("cannot resume " + statusOf(coroutine) + " coroutine");
    }
    return coroutine.resume(arguments);
  }

  /** Resumes its coroutine. An error reaches the caller, with the position of the call. */
  private record Wrapped(Coroutine coroutine) implements LuaFunction, Lua.Numbered {
    @Override
    public Object call(LuaRun run, Object[] arguments) {
      try {
        return resume(coroutine, arguments);
      } catch (LuaException error) {
        BaseLibrary.payFor(run, error);
        run.allocate(error.value() instanceof Bytes text ? text.size() : 0);
        throw LuaException.at(error.value(), 1);
      }
    }

    @Override
    public int number() {
      return coroutine.number();
    }
  }
}
