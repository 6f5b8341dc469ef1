package synod.lua;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import synod.lua.FunctionCode.Cell;
import synod.lua.FunctionCode.Frame;

/** A node that has a value. Here are the simple ones; the others have files of their own. */
public abstract class Expression extends Node {
  static final Expression[] NO_EXPRESSIONS = {};

  Expression(Node... children) {
    super(children);
  }

  /** The value, or the first of several. */
  abstract Object eval(Frame frame);

  /** All values, as a call returns them. */
  Object evalAll(Frame frame) {
    return eval(frame);
  }

  /** Whether {@link #evalAll} may give none or several values. */
  boolean isOpen() {
    return false;
  }

  boolean test(Frame frame) {
    return Lua.isTrue(eval(frame));
  }

  /** What the expression refers to, for messages: "local", "field" and so on, or nothing. */
  String kind() {
    return "";
  }

  String name() {
    return "?";
  }

  final boolean isMethod() {
    return kind().equals("method");
  }

  /** The error that an operation cannot be done with the value of this expression. */
  final LuaException cannot(String operation, Object value) {
    String type = "a " + Lua.typeName(value) + " value";
    return LuaException.message(
        kind().isEmpty()
            ? "attempt to " + operation + " " + type
            : "attempt to " + operation + " " + kind() + " '" + name() + "' (" + type + ")");
  }

  /**
   * The values of a list, in an array that begins with some unused elements. Only its last
   * expression may give several.
   */
  static Object[] list(Frame frame, Expression[] list, int free) {
    int last = list.length - 1;
    if (last < 0 || !list[last].isOpen()) {
      Object[] values = new Object[free + list.length];
      for (int index = 0; index <= last; index++) {
        values[free + index] = list[index].eval(frame);
      }
      return values;
    }
    Object[] first = new Object[last];
    for (int index = 0; index < last; index++) {
      first[index] = list[index].eval(frame);
    }
    Object[] rest = Lua.all(list[last].evalAll(frame));
    if (free + last == 0) {
      frame.run.charge(rest.length / 4);
      return rest;
    }
    frame.run.step(rest.length);
    Object[] values = new Object[free + last + rest.length];
    System.arraycopy(first, 0, values, free, last);
    System.arraycopy(rest, 0, values, free + last, rest.length);
    return values;
  }

  /** Replaces each expression of a list, for {@link Node#with}. */
  static Expression[] each(Expression[] list, UnaryOperator<Expression> operand) {
    Expression[] others = new Expression[list.length];
    Arrays.setAll(others, index -> operand.apply(list[index]));
    return others;
  }

  public static final class Constant extends Expression {
    public static final Constant NIL = new Constant(Lua.NIL);

    final Object value;

    Constant(Object value) {
      this.value = value;
    }

    @Override
    Object eval(Frame frame) {
      return value;
    }
  }

  /** The expression {@code ...} */
  static final class Varargs extends Expression {
    @Override
    Object eval(Frame frame) {
      return Lua.first(frame.varargs);
    }

    @Override
    Object evalAll(Frame frame) {
      return frame.varargs;
    }

    @Override
    boolean isOpen() {
      return true;
    }
  }

  /** An expression in parentheses, which cut off all values but the first. */
  static final class Single extends Expression {
    private final Expression inner;

    Single(Expression inner) {
      super(inner);
      this.inner = inner;
    }

    @Override
    Object eval(Frame frame) {
      return inner.eval(frame);
    }

    @Override
    String kind() {
      return inner.kind();
    }

    @Override
    String name() {
      return inner.name();
    }

    @Override
    Node with(UnaryOperator<Expression> operand) {
      return new Single(operand.apply(inner));
    }
  }

  static final class FunctionExpression extends Expression {
    private final FunctionCode code;

    FunctionExpression(FunctionCode code) {
      this.code = code;
    }

    @Override
    Object eval(Frame frame) {
      FunctionCode.Capture[] captures = code.captures;
      Cell[] cells = new Cell[captures.length];
      for (int index = 0; index < cells.length; index++) {
        int from = captures[index].index();
        cells[index] = captures[index].isLocal() ? (Cell) frame.locals[from] : frame.cells[from];
      }
      return new LuaClosure(frame.run, code, cells);
    }
  }

  /** {@code {1, 2, x = 3, f()}} */
  static final class TableExpression extends Expression {
    private final Expression[] keys;
    private final Expression[] values;
    private final Expression[] rest;
    private final int listed;
    private final Position position;

    /**
     * @param keys the key of each value; a value without a key in the text has its position
     * @param rest the last item if it may give several values, or nothing
     * @param listed how many of the values have no key in the text
     */
    TableExpression(
        Expression[] keys, Expression[] values, Expression[] rest, int listed, Position position) {
      super(new Group(keys), new Group(values), new Group(rest));
      this.keys = keys;
      this.values = values;
      this.rest = rest;
      this.listed = listed;
      this.position = position;
    }

    @Override
    Object eval(Frame frame) {
      LuaTable table = new LuaTable(frame.run, listed, keys.length - listed);
      for (int index = 0; index < keys.length; index++) {
        Object key = keys[index].eval(frame);
        Object value = values[index].eval(frame);
        Metamethods.payFor(frame.run, key);
        try {
          table.set(key, value);
        } catch (LuaException error) {
          throw error.leaving(position, this);
        }
      }
      if (rest.length > 0) {
        Object[] more = list(frame, rest, 0);
        frame.run.step(more.length);
        table.reserve(listed + more.length);
        for (int index = 0; index < more.length; index++) {
          table.set(listed + index + 1.0, more[index]);
        }
      }
      return table;
    }

    @Override
    Node with(UnaryOperator<Expression> operand) {
      Expression[] otherKeys = new Expression[keys.length];
      Expression[] otherValues = new Expression[keys.length];
      for (int index = 0; index < keys.length; index++) {
        otherKeys[index] = operand.apply(keys[index]);
        otherValues[index] = operand.apply(values[index]);
      }
      return new TableExpression(otherKeys, otherValues, each(rest, operand), listed, position);
    }
  }
}
