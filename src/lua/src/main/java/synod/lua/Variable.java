package synod.lua;

import java.util.function.UnaryOperator;
import synod.base.Bytes;
import synod.lua.FunctionCode.Cell;
import synod.lua.FunctionCode.Frame;

/** An expression that can stand on the left side of an assignment. */
abstract class Variable extends Expression {
  private static final int LONG = 64;

  private final String name;

  Variable(String name, Node... children) {
    super(children);
    this.name = name;
  }

  @Override
  String name() {
    return name;
  }

  /** Evaluates the operands of the variable, then the expression, and assigns its value. */
  void assign(Frame frame, Expression value) {
    store(frame, Lua.NONE, value.eval(frame));
  }

  /** The table and the key, if the variable is in a table. */
  Object[] operands(Frame frame) {
    return Lua.NONE;
  }

  abstract void store(Frame frame, Object[] operands, Object value);

  @Override
  Variable with(UnaryOperator<Expression> operand) {
    return this;
  }

  /** A local variable. Its place holds a cell if an inner function uses it too. */
  static final class Local extends Variable {
    private final int index;

    Local(String name, int index) {
      super(name);
      this.index = index;
    }

    @Override
    Object eval(Frame frame) {
      Object value = frame.locals[index];
      return value instanceof Cell cell ? cell.value : value;
    }

    @Override
    void store(Frame frame, Object[] operands, Object value) {
      if (frame.locals[index] instanceof Cell cell) {
        cell.value = value;
      } else {
        frame.locals[index] = value;
      }
    }

    @Override
    String kind() {
      return "local";
    }
  }

  /** A local variable of an outer function. */
  static final class Outer extends Variable {
    private final int index;

    Outer(String name, int index) {
      super(name);
      this.index = index;
    }

    @Override
    Object eval(Frame frame) {
      return frame.cells[index].value;
    }

    @Override
    void store(Frame frame, Object[] operands, Object value) {
      frame.cells[index].value = value;
    }

    @Override
    String kind() {
      return "upvalue";
    }
  }

  /** The steps for comparing a long name from the text of the program. */
  private static int costOf(Object name) {
    return name instanceof Bytes text && text.size() > LONG ? text.size() / LONG : 0;
  }

  static final class Global extends Variable {
    private final Bytes key;
    private final int cost;
    private final int hash;
    private final Position position;

    Global(String name, Bytes key, Position position) {
      super(name);
      this.key = key;
      this.hash = LuaTable.hash(key);
      this.cost = costOf(key);
      this.position = position;
    }

    @Override
    Object eval(Frame frame) {
      if (cost > 0) {
        frame.run.charge(cost);
      }
      Object value = frame.run.globals.find(key, hash);
      return value != Lua.NIL ? value : Index.get(frame, frame.run.globals, key, this, position);
    }

    @Override
    void store(Frame frame, Object[] operands, Object value) {
      Index.set(frame, new Object[] {frame.run.globals, key}, value, this, position);
    }

    @Override
    String kind() {
      return "global";
    }
  }

  /** {@code table[key]} and {@code table.key} */
  static final class Index extends Variable {
    private final Expression table;
    private final Expression key;
    private final Position position;

    /** Whether the key is a constant string, whose hash is known. */
    private final boolean isName;

    private final int hash;
    private final int cost;

    Index(Expression table, Expression key, Position position) {
      super(
          key instanceof Constant text && text.value instanceof Bytes b ? b.utf8() : "?",
          table,
          key);
      this.table = table;
      this.key = key;
      this.position = position;
      this.isName = key instanceof Constant constant && constant.value instanceof Bytes;
      this.hash = isName ? LuaTable.hash(((Constant) key).value) : 0;
      this.cost = isName ? costOf(((Constant) key).value) : 0;
    }

    /** Copies a node. It reuses what is known about a constant key, which may be long. */
    private Index(Index original, Expression table, Expression key) {
      super(original.name(), table, key);
      this.table = table;
      this.key = key;
      this.position = original.position;
      this.isName = original.isName;
      this.hash = original.hash;
      this.cost = original.cost;
    }

    @Override
    Variable with(UnaryOperator<Expression> operand) {
      return new Index(this, operand.apply(table), operand.apply(key));
    }

    @Override
    Object eval(Frame frame) {
      Object from = table.eval(frame);
      Object at = key.eval(frame);
      if (cost > 0) {
        frame.run.charge(cost);
      }
      if (from instanceof LuaTable found && (isName || at instanceof Double)) {
        Object value = isName ? found.find(at, hash) : found.get(at);
        if (value != Lua.NIL || found.metatable == null) {
          return value;
        }
      }
      return get(frame, from, at, table, position);
    }

    @Override
    void assign(Frame frame, Expression value) {
      Object to = table.eval(frame);
      Object at = key.eval(frame);
      set(frame, new Object[] {to, at}, value.eval(frame), table, position);
    }

    @Override
    Object[] operands(Frame frame) {
      return new Object[] {table.eval(frame), key.eval(frame)};
    }

    @Override
    void store(Frame frame, Object[] operands, Object value) {
      set(frame, operands, value, table, position);
    }

    @Override
    String kind() {
      return "field";
    }

    static Object get(Frame frame, Object from, Object key, Expression source, Position position) {
      try {
        return Metamethods.index(frame.run, from, key, source);
      } catch (LuaException error) {
        throw error.leaving(position, source);
      }
    }

    private static void set(
        Frame frame, Object[] operands, Object value, Expression source, Position position) {
      try {
        Metamethods.setIndex(frame.run, operands, value, source);
      } catch (LuaException error) {
        throw error.leaving(position, source);
      }
    }
  }
}
