package synod.lua;

import java.util.function.UnaryOperator;
import synod.base.Bytes;
import synod.lua.FunctionCode.Frame;
import synod.lua.Metamethods.Event;

/** The operators that are not arithmetic. */
final class Operator {
  private Operator() {}

  static final class And extends Expression {
    private final Expression left;
    private final Expression right;

    And(Expression left, Expression right) {
      super(left, right);
      this.left = left;
      this.right = right;
    }

    @Override
    Object eval(Frame frame) {
      Object value = left.eval(frame);
      return Lua.isTrue(value) ? right.eval(frame) : value;
    }

    @Override
    boolean test(Frame frame) {
      return left.test(frame) && right.test(frame);
    }

    @Override
    Object walk(Walk walk) {
      return walk.value(left, value -> Lua.isTrue(value) ? walk.value(right, last -> last) : value);
    }
  }

  static final class Or extends Expression {
    private final Expression left;
    private final Expression right;

    Or(Expression left, Expression right) {
      super(left, right);
      this.left = left;
      this.right = right;
    }

    @Override
    Object eval(Frame frame) {
      Object value = left.eval(frame);
      return Lua.isTrue(value) ? value : right.eval(frame);
    }

    @Override
    boolean test(Frame frame) {
      return left.test(frame) || right.test(frame);
    }

    @Override
    Object walk(Walk walk) {
      return walk.value(left, value -> Lua.isTrue(value) ? value : walk.value(right, last -> last));
    }
  }

  /** An operator whose value is a boolean. */
  abstract static class Condition extends Expression {
    Condition(Node... children) {
      super(children);
    }

    @Override
    final Object eval(Frame frame) {
      return test(frame);
    }

    @Override
    abstract boolean test(Frame frame);
  }

  static final class Not extends Condition {
    private final Expression operand;

    Not(Expression operand) {
      super(operand);
      this.operand = operand;
    }

    @Override
    boolean test(Frame frame) {
      return !operand.test(frame);
    }

    @Override
    Node with(UnaryOperator<Expression> other) {
      return new Not(other.apply(operand));
    }
  }

  /** The operators {@code ==} and {@code ~=}. */
  static final class Equality extends Condition {
    private final boolean wanted;
    private final Expression left;
    private final Expression right;
    private final Position position;

    Equality(boolean wanted, Expression left, Expression right, Position position) {
      super(left, right);
      this.wanted = wanted;
      this.left = left;
      this.right = right;
      this.position = position;
    }

    @Override
    boolean test(Frame frame) {
      Object a = left.eval(frame);
      Object b = right.eval(frame);
      if (a instanceof Double x && b instanceof Double y) {
        return (x.doubleValue() == y.doubleValue()) == wanted;
      }
      try {
        return Metamethods.equal(frame.run, a, b) == wanted;
      } catch (LuaException error) {
        throw error.leaving(position, this);
      }
    }

    @Override
    Node with(UnaryOperator<Expression> operand) {
      return new Equality(wanted, operand.apply(left), operand.apply(right), position);
    }
  }

  /** The operators {@code < <= > >=}. The last two are the first two with exchanged operands. */
  static final class Order extends Condition {
    private final String operator;
    private final boolean orEqual;
    private final boolean exchanged;
    private final Expression left;
    private final Expression right;
    private final Position position;

    Order(String operator, Expression left, Expression right, Position position) {
      super(left, right);
      this.operator = operator;
      this.orEqual = operator.endsWith("=");
      this.exchanged = operator.startsWith(">");
      this.left = left;
      this.right = right;
      this.position = position;
    }

    @Override
    boolean test(Frame frame) {
      Object first = left.eval(frame);
      Object second = right.eval(frame);
      Object a = exchanged ? second : first;
      Object b = exchanged ? first : second;
      if (a instanceof Double x && b instanceof Double y) {
        return orEqual ? x <= y : x < y;
      }
      try {
        return orEqual
            ? Metamethods.lessOrEqual(frame.run, a, b)
            : Metamethods.less(frame.run, a, b);
      } catch (LuaException error) {
        throw error.leaving(position, this);
      }
    }

    @Override
    Node with(UnaryOperator<Expression> operand) {
      return new Order(operator, operand.apply(left), operand.apply(right), position);
    }
  }

  static final class Length extends Expression {
    private final Expression operand;
    private final Position position;

    Length(Expression operand, Position position) {
      super(operand);
      this.operand = operand;
      this.position = position;
    }

    @Override
    Object eval(Frame frame) {
      Object value = operand.eval(frame);
      if (value instanceof LuaTable table) {
        return (double) table.length();
      }
      if (value instanceof Bytes text) {
        return (double) text.size();
      }
      throw operand.cannot("get length of", value).leaving(position, this);
    }

    @Override
    Node with(UnaryOperator<Expression> other) {
      return new Length(other.apply(operand), position);
    }
  }

  /** {@code a .. b .. c}: copies all parts at once. */
  static final class Concatenation extends Expression {
    private final Expression[] parts;
    private final Position position;

    Concatenation(Expression[] parts, Position position) {
      super(parts);
      this.parts = parts;
      this.position = position;
    }

    @Override
    Object eval(Frame frame) {
      Object[] values = new Object[parts.length];
      for (int index = 0; index < values.length; index++) {
        values[index] = parts[index].eval(frame);
      }
      Bytes[] texts = new Bytes[values.length];
      long size = 0;
      for (int index = 0; index < values.length; index++) {
        Bytes text = Lua.string(frame.run, values[index]);
        if (text == null) {
          return concatenateEach(frame.run, values);
        }
        texts[index] = text;
        size += text.size();
      }
      return join(frame.run, texts, size);
    }

    private static Bytes join(LuaRun run, Bytes[] texts, long size) {
      run.allocate(run.prices().scripts().stringBytes() + size);
      run.step(size / 64);
      byte[] all = new byte[(int) size];
      int at = 0;
      for (Bytes text : texts) {
        System.arraycopy(text.array(), 0, all, at, text.size());
        at += text.size();
      }
      return Bytes.of(all);
    }

    /** From the right, two at a time, because one of the values may have a metamethod. */
    private Object concatenateEach(LuaRun run, Object[] values) {
      int last = values.length - 1;
      Object result = values[last];
      for (int index = last - 1; index >= 0; index--) {
        Expression right = index == last - 1 ? parts[last] : Constant.NIL;
        result = concatenate(run, values[index], result, index, right);
      }
      return result;
    }

    private Object concatenate(LuaRun run, Object a, Object b, int index, Expression right) {
      Bytes x = Lua.string(run, a);
      Bytes y = Lua.string(run, b);
      if (x != null && y != null) {
        return join(run, new Bytes[] {x, y}, (long) x.size() + y.size());
      }
      try {
        Object result = Metamethods.binary(run, Event.CONCAT, a, b);
        if (result == null) {
          throw x == null ? parts[index].cannot("concatenate", a) : right.cannot("concatenate", b);
        }
        return result;
      } catch (LuaException error) {
        throw error.leaving(position, this);
      }
    }

    @Override
    Node with(UnaryOperator<Expression> operand) {
      return new Concatenation(each(parts, operand), position);
    }
  }
}
