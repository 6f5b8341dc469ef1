package synod.lua;

import java.util.List;
import synod.lua.Statement.Block;
import synod.lua.Statement.Declared;

/**
 * The code of a function. Its local variables have places in an array; the parameters come first. A
 * variable that an inner function uses lives in a {@link Cell}, which both share.
 */
final class FunctionCode {
  /** Frames of Java that a call takes besides those of the body's nodes. */
  private static final int CALL = 2;

  final Block body;
  final int parameters;
  final boolean hasVarargs;

  /** The size of the array of local variables. */
  final int locals;

  /** Frames of Java that a call takes at most. */
  final int frames;

  /** The parameters that live in a cell. */
  final int[] shared;

  /** Where the function finds the cells of outer functions when it is made. */
  final Capture[] captures;

  FunctionCode(Block body, List<Declared> parameters, Scope scope) {
    this.body = body;
    this.parameters = parameters.size();
    this.hasVarargs = scope.hasVarargs;
    this.locals = scope.locals();
    this.frames = body.height() + CALL;
    this.shared =
        parameters.stream().filter(each -> each.isShared).mapToInt(each -> each.index).toArray();
    this.captures = scope.captures();
  }

  /** A cell of the enclosing function: one of its locals, or one that it has captured itself. */
  record Capture(boolean isLocal, int index) {}

  /** A local variable that several functions use. */
  static final class Cell {
    Object value;

    Cell(Object value) {
      this.value = value;
    }
  }

  /** The variables of one call. */
  static final class Frame {
    final LuaRun run;
    final Object[] locals;
    final Cell[] cells;
    final Object[] varargs;

    Frame(LuaRun run, Object[] locals, Cell[] cells, Object[] varargs) {
      this.run = run;
      this.locals = locals;
      this.cells = cells;
      this.varargs = varargs;
    }
  }
}
