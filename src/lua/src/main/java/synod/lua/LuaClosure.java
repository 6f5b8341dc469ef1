package synod.lua;

import java.util.Arrays;
import synod.base.Prices;
import synod.lua.FunctionCode.Cell;
import synod.lua.FunctionCode.Frame;

/** A function written in Lua, with the variables of outer functions that it uses. */
public final class LuaClosure extends Collector.Traced implements LuaFunction {
  static final Cell[] NO_CELLS = {};

  private final FunctionCode code;
  private final Cell[] cells;
  private final int number;

  LuaClosure(LuaRun run, FunctionCode code, Cell[] cells) {
    run.allocate(run.prices().scripts().functionBytes() + 8L * cells.length);
    this.code = code;
    this.cells = cells;
    this.number = run.nextNumber();
    run.made(this);
  }

  @Override
  boolean mayHaveChangedIn(long loop) {
    return true;
  }

  @Override
  long trace(Collector.Trace trace, Prices.Scripts prices) {
    trace.reachAll(cells);
    return prices.functionBytes() + 8L * cells.length;
  }

  int number() {
    return number;
  }

  FunctionCode code() {
    return code;
  }

  /** Runs the function, and then its chain of tail calls. */
  @Override
  public Object call(LuaRun run, Object[] arguments) {
    if (run.isDeep()) {
      return Coroutine.callOnHeap(run, this, arguments);
    }
    LuaClosure function = this;
    Object[] values = arguments;
    boolean isFirst = true;
    while (true) {
      int frames = function.code.frames;
      Object result;
      run.enter(frames);
      try {
        result = function.code.body.execute(function.frame(run, values));
      } catch (LuaException error) {
        throw isFirst ? error : error.closed(); // the position of a later call's caller is gone
      } finally {
        run.leave(frames);
      }
      if (!(result instanceof FunctionCall.Pending next)) {
        return result == null ? Lua.NONE : result;
      }
      if (!(next.function instanceof LuaClosure following)) {
        return next.finish(run);
      }
      function = following;
      values = next.arguments;
      isFirst = false;
    }
  }

  Frame frame(LuaRun run, Object[] arguments) {
    int parameters = code.parameters;
    Object[] locals = Arrays.copyOf(arguments, code.locals);
    for (int index = arguments.length; index < parameters; index++) {
      locals[index] = Lua.NIL;
    }
    for (int index : code.shared) {
      locals[index] = new Cell(locals[index]);
    }
    boolean more = code.hasVarargs && arguments.length > parameters;
    Object[] varargs =
        more ? Arrays.copyOfRange(arguments, parameters, arguments.length) : Lua.NONE;
    return new Frame(run, locals, cells, varargs);
  }
}
