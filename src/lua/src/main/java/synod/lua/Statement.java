package synod.lua;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import synod.lua.FunctionCode.Cell;
import synod.lua.FunctionCode.Frame;

/** A node that is executed for its effect. The loops have a file of their own. */
abstract class Statement extends Node {
  /** What {@link #execute} returns for {@code break}. */
  static final Object BREAK = new Object();

  Statement(Node... children) {
    super(children);
  }

  /**
   * Returns null if the next statement follows, {@link #BREAK}, or the results of {@code return}.
   */
  abstract @Nullable Object execute(Frame frame);

  /** A local variable from its declaration to the end of its block. */
  static final class Declared {
    final String name;
    final int index;

    /** Whether an inner function uses the variable too. It is known at the end of the block. */
    boolean isShared;

    Declared(String name, int index) {
      this.name = name;
      this.index = index;
    }

    void set(Frame frame, Object value) {
      frame.locals[index] = isShared ? new Cell(value) : value;
    }
  }

  static final class Declaration extends Statement {
    private final Declared[] variables;
    private final Expression[] values;

    Declaration(Declared[] variables, Expression[] values) {
      super(values);
      this.variables = variables;
      this.values = values;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      if (variables.length == 1 && values.length == 1) {
        variables[0].set(frame, values[0].eval(frame));
        return null;
      }
      Object[] all = Expression.list(frame, values, 0);
      for (int index = 0; index < variables.length; index++) {
        variables[index].set(frame, index < all.length ? all[index] : Lua.NIL);
      }
      return null;
    }

    @Override
    Node with(UnaryOperator<Expression> operand) {
      return new Declaration(variables, Expression.each(values, operand));
    }
  }

  /** {@code local function f}: the function can call itself. */
  static final class LocalFunction extends Statement {
    private final Declared variable;
    private final Expression function;

    LocalFunction(Declared variable, Expression function) {
      super(function);
      this.variable = variable;
      this.function = function;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      variable.set(frame, Lua.NIL);
      Object value = function.eval(frame);
      if (frame.locals[variable.index] instanceof Cell cell) {
        cell.value = value;
      } else {
        frame.locals[variable.index] = value;
      }
      return null;
    }
  }

  /** The table {@code arg} of a function that has varargs but does not use {@code ...} itself. */
  static final class ArgumentTable extends Statement {
    private final Declared variable;
    private final boolean isFilled;

    ArgumentTable(Declared variable, boolean isFilled) {
      this.variable = variable;
      this.isFilled = isFilled;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      if (!isFilled) {
        variable.set(frame, Lua.NIL);
        return null;
      }
      LuaTable table = new LuaTable(frame.run, frame.varargs.length, 1);
      for (int index = 0; index < frame.varargs.length; index++) {
        table.set(index + 1.0, frame.varargs[index]);
      }
      table.put("n", (double) frame.varargs.length);
      variable.set(frame, table);
      return null;
    }
  }

  static final class Assignment extends Statement {
    private final Variable[] variables;
    private final Expression[] values;

    Assignment(Variable[] variables, Expression[] values) {
      super(new Group(variables), new Group(values));
      this.variables = variables;
      this.values = values;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      if (variables.length == 1 && values.length == 1) {
        variables[0].assign(frame, values[0]);
        return null;
      }
      Object[][] operands = new Object[variables.length][];
      for (int index = 0; index < operands.length; index++) {
        operands[index] = variables[index].operands(frame);
      }
      Object[] all = Expression.list(frame, values, 0);
      for (int index = operands.length - 1; index >= 0; index--) {
        Object value = index < all.length ? all[index] : Lua.NIL;
        variables[index].store(frame, operands[index], value);
      }
      return null;
    }

    @Override
    Node with(UnaryOperator<Expression> operand) {
      Variable[] others = new Variable[variables.length];
      Arrays.setAll(others, index -> variables[index].with(operand));
      return new Assignment(others, Expression.each(values, operand));
    }
  }

  static final class CallStatement extends Statement {
    private final FunctionCall call;

    CallStatement(FunctionCall call) {
      super(call);
      this.call = call;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      call.evalAll(frame);
      return null;
    }

    @Override
    Object walk(Walk walk) {
      return walk.then(call, results -> Walk.PROCEED);
    }
  }

  /** {@code if} with its branches; the last condition of one with {@code else} is true. */
  static final class If extends Statement {
    private final Expression[] conditions;
    private final Block[] blocks;

    If(Expression[] conditions, Block[] blocks) {
      super(new Group(conditions), new Group(blocks));
      this.conditions = conditions;
      this.blocks = blocks;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      for (int index = 0; index < conditions.length; index++) {
        if (conditions[index].test(frame)) {
          return blocks[index].execute(frame);
        }
      }
      return null;
    }

    @Override
    Object walk(Walk walk) {
      return walkFrom(0, walk);
    }

    private Object walkFrom(int index, Walk walk) {
      return index == conditions.length
          ? Walk.PROCEED
          : walk.test(
              conditions[index], () -> walk.start(blocks[index]), () -> walkFrom(index + 1, walk));
    }
  }

  static final class Break extends Statement {
    @Override
    Object execute(Frame frame) {
      return BREAK;
    }
  }

  static final class Return extends Statement {
    private final Expression[] values;

    Return(Expression[] values) {
      super(values);
      this.values = values;
    }

    @Override
    Object execute(Frame frame) {
      if (values.length == 1) {
        return values[0] instanceof FunctionCall call
            ? call.prepare(frame)
            : values[0].evalAll(frame);
      }
      return Expression.list(frame, values, 0);
    }

    @Override
    Object walk(Walk walk) {
      return values.length == 1 && values[0] instanceof FunctionCall call
          ? call.prepare(walk, pending -> pending)
          : super.walk(walk);
    }

    @Override
    Node with(UnaryOperator<Expression> operand) {
      return new Return(Expression.each(values, operand));
    }
  }

  /**
   * Statements in a row. Entering the block charges for all its nodes but those of inner blocks.
   */
  static final class Block extends Statement {
    private final Statement[] statements;
    private final int cost;

    Block(Statement[] statements, int cost) {
      super(statements);
      this.statements = statements;
      this.cost = cost;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      frame.run.step(cost);
      for (Statement statement : statements) {
        Object result = statement.execute(frame);
        if (result != null) {
          return result;
        }
      }
      return null;
    }

    @Override
    Object walk(Walk walk) {
      walk.frame.run.step(cost);
      return walkFrom(0, walk);
    }

    private Object walkFrom(int index, Walk walk) {
      return index == statements.length - 1
          ? walk.start(statements[index])
          : walk.then(
              statements[index],
              result -> result == Walk.PROCEED ? walkFrom(index + 1, walk) : result);
    }
  }
}
