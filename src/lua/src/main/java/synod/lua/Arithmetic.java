package synod.lua;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import synod.lua.FunctionCode.Frame;
import synod.lua.Metamethods.Event;

/** The operators on numbers. Strings that denote numbers are operands too. */
public abstract class Arithmetic extends Expression {
  private final Event event;
  private final Expression left;
  private final Expression right;
  private final Position position;

  private Arithmetic(Event event, Expression left, Expression right, Position position) {
    super(left, right);
    this.event = event;
    this.left = left;
    this.right = right;
    this.position = position;
  }

  static Arithmetic of(char operator, Expression left, Expression right, Position position) {
    return switch (operator) {
      case '+' -> new Add(left, right, position);
      case '-' -> new Subtract(left, right, position);
      case '*' -> new Multiply(left, right, position);
      case '/' -> new Divide(left, right, position);
      case '%' -> new Modulo(left, right, position);
      default -> new Power(left, right, position);
    };
  }

  abstract double apply(double a, double b);

  @Override
  final Object eval(Frame frame) {
    Object a = left.eval(frame);
    Object b = right.eval(frame);
    return a instanceof Double x && b instanceof Double y
        ? (Object) apply(x, y)
        : applyToAny(frame.run, a, b);
  }

  private Object applyToAny(LuaRun run, Object a, Object b) {
    Double x = Lua.number(run, a);
    Double y = Lua.number(run, b);
    if (x != null && y != null) {
      return apply(x, y);
    }
    try {
      @Nullable Object result = Metamethods.binary(run, event, a, b);
      if (result == null) {
        throw x == null
            ? left.cannot("perform arithmetic on", a)
            : right.cannot("perform arithmetic on", b);
      }
      return result;
    } catch (LuaException error) {
      throw error.leaving(position, this);
    }
  }

  @Override
  final Node with(UnaryOperator<Expression> operand) {
    return new Arithmetic(event, operand.apply(left), operand.apply(right), position) {
      @Override
      double apply(double a, double b) {
        return Arithmetic.this.apply(a, b);
      }
    };
  }

  /** The remainder has the sign of the divisor. */
  static double modulo(double a, double b) {
    return a - Math.floor(a / b) * b;
  }

  /** The same on every machine; {@link Math#pow} is not. */
  public static double power(double a, double b) {
    return b == 2 ? a * a : b == 0.5 && a > 0 ? Math.sqrt(a) : StrictMath.pow(a, b);
  }

  private static final class Add extends Arithmetic {
    Add(Expression left, Expression right, Position position) {
      super(Event.ADD, left, right, position);
    }

    @Override
    double apply(double a, double b) {
      return a + b;
    }
  }

  private static final class Subtract extends Arithmetic {
    Subtract(Expression left, Expression right, Position position) {
      super(Event.SUB, left, right, position);
    }

    @Override
    double apply(double a, double b) {
      return a - b;
    }
  }

  private static final class Multiply extends Arithmetic {
    Multiply(Expression left, Expression right, Position position) {
      super(Event.MUL, left, right, position);
    }

    @Override
    double apply(double a, double b) {
      return a * b;
    }
  }

  private static final class Divide extends Arithmetic {
    Divide(Expression left, Expression right, Position position) {
      super(Event.DIV, left, right, position);
    }

    @Override
    double apply(double a, double b) {
      return a / b;
    }
  }

  private static final class Modulo extends Arithmetic {
    Modulo(Expression left, Expression right, Position position) {
      super(Event.MOD, left, right, position);
    }

    @Override
    double apply(double a, double b) {
      return modulo(a, b);
    }
  }

  private static final class Power extends Arithmetic {
    Power(Expression left, Expression right, Position position) {
      super(Event.POW, left, right, position);
    }

    @Override
    double apply(double a, double b) {
      return power(a, b);
    }
  }

  /** The operator {@code -} before its one operand. */
  static final class Negate extends Expression {
    private final Expression operand;
    private final Position position;

    Negate(Expression operand, Position position) {
      super(operand);
      this.operand = operand;
      this.position = position;
    }

    @Override
    Object eval(Frame frame) {
      Object value = operand.eval(frame);
      Double number = Lua.number(frame.run, value);
      if (number != null) {
        return -number;
      }
      try {
        @Nullable Object result = Metamethods.binary(frame.run, Event.UNM, value, value);
        if (result == null) {
          throw operand.cannot("perform arithmetic on", value);
        }
        return result;
      } catch (LuaException error) {
        throw error.leaving(position, this);
      }
    }

    @Override
    Node with(UnaryOperator<Expression> other) {
      return new Negate(other.apply(operand), position);
    }
  }
}
