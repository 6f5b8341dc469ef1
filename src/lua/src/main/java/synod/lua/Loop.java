package synod.lua;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.lua.FunctionCode.Frame;

/** The loops. Each iteration is charged for the body and the condition when it enters the body. */
abstract class Loop extends Statement {
  final Block body;

  private Loop(Block body, Node... children) {
    super(new Group(children), body);
    this.body = body;
  }

  /** What the loop returns after its body has ended it. */
  private static @Nullable Object after(Object result) {
    return result == BREAK ? null : result;
  }

  /** Walks the body, and goes on unless that has ended the loop. */
  final Object iteration(Walk walk, Supplier<Object> again) {
    return walk.then(
        body,
        result -> result == Walk.PROCEED ? again.get() : result == BREAK ? Walk.PROCEED : result);
  }

  static final class While extends Loop {
    private final Expression condition;

    While(Expression condition, Block body) {
      super(body, condition);
      this.condition = condition;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      Collector.Generation values = frame.run.collector.begin();
      while (condition.test(frame)) {
        Object result = body.execute(frame);
        if (result != null) {
          return after(result);
        }
        values.iterated(frame, Lua.NIL);
      }
      return null;
    }

    @Override
    Object walk(Walk walk) {
      return walk.test(condition, () -> iteration(walk, () -> walk(walk)), () -> Walk.PROCEED);
    }
  }

  /** {@code repeat}: the condition sees the local variables of the body. */
  static final class Repeat extends Loop {
    private final Expression condition;

    Repeat(Block body, Expression condition) {
      super(body, condition);
      this.condition = condition;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      Collector.Generation values = frame.run.collector.begin();
      do {
        Object result = body.execute(frame);
        if (result != null) {
          return after(result);
        }
        values.iterated(frame, Lua.NIL);
      } while (!condition.test(frame));
      return null;
    }

    @Override
    Object walk(Walk walk) {
      return iteration(walk, () -> walk.test(condition, () -> Walk.PROCEED, () -> walk(walk)));
    }
  }

  /** {@code for i = first, limit, step} */
  static final class Count extends Loop {
    private static final String[] ROLES = {"initial value", "limit", "step"};

    private final Declared variable;
    private final Expression[] range;
    private final Position position;

    Count(Declared variable, Expression[] range, Block body, Position position) {
      super(body, range);
      this.variable = variable;
      this.range = range;
      this.position = position;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      double[] numbers = {0, 0, 1};
      for (int index = 0; index < range.length; index++) {
        numbers[index] = number(frame, index, range[index].eval(frame));
      }
      double limit = numbers[1];
      double step = numbers[2];
      Collector.Generation values = frame.run.collector.begin();
      for (double at = numbers[0]; step > 0 ? at <= limit : limit <= at; at += step) {
        variable.set(frame, at);
        Object result = body.execute(frame);
        if (result != null) {
          return after(result);
        }
        values.iterated(frame, Lua.NIL);
      }
      return null;
    }

    private double number(Frame frame, int index, Object value) {
      Double number = Lua.number(frame.run, value);
      if (number == null) {
        throw LuaException.in(position, "'for' " + ROLES[index] + " must be a number");
      }
      return number;
    }

    @Override
    Object walk(Walk walk) {
      return walk.operands(
          range,
          known -> {
            double[] numbers = {0, 0, 1};
            for (int index = 0; index < known.length; index++) {
              numbers[index] = number(walk.frame, index, known[index].eval(walk.frame));
            }
            return walkFrom(numbers[0], numbers[1], numbers[2], walk);
          });
    }

    private Object walkFrom(double at, double limit, double step, Walk walk) {
      if (step > 0 ? at <= limit : limit <= at) {
        variable.set(walk.frame, at);
        return iteration(walk, () -> walkFrom(at + step, limit, step, walk));
      }
      return Walk.PROCEED;
    }
  }

  /** {@code for k, v in iterator, state, first} */
  static final class Each extends Loop {
    /** The name of the iterator in errors about its arguments. */
    private static final Expression ITERATOR = new Variable.Local("(for generator)", 0);

    private final Declared[] variables;
    private final Expression[] source;
    private final Position position;

    Each(Declared[] variables, Expression[] source, Block body, Position position) {
      super(body, source);
      this.variables = variables;
      this.source = source;
      this.position = position;
    }

    @Override
    @Nullable Object execute(Frame frame) {
      Object[] start = Expression.list(frame, source, 0);
      Object iterator = Lua.first(start);
      Object state = Lua.nth(start, 2);
      Object control = Lua.nth(start, 3);
      Collector.Generation values = frame.run.collector.begin();
      while (true) {
        control = next(frame, iterator, state, control);
        if (control == Lua.NIL) {
          return null;
        }
        Object result = body.execute(frame);
        if (result != null) {
          return after(result);
        }
        values.iterated(frame, control);
      }
    }

    /** Calls the iterator, and returns its first value. Unless that is nil, sets the variables. */
    private Object next(Frame frame, Object iterator, Object state, Object control) {
      Object[] arguments = {state, control};
      Object[] values;
      try {
        values = Lua.all(Metamethods.call(frame.run, iterator, arguments, Expression.Constant.NIL));
      } catch (LuaException error) {
        throw error.leaving(position, ITERATOR);
      }
      if (values.length == 0 || values[0] == Lua.NIL) {
        return Lua.NIL;
      }
      for (int index = 0; index < variables.length; index++) {
        variables[index].set(frame, index < values.length ? values[index] : Lua.NIL);
      }
      return values[0];
    }

    @Override
    Object walk(Walk walk) {
      return walk.operands(
          source,
          known -> {
            Object[] start = Expression.list(walk.frame, known, 0);
            return walkFrom(Lua.first(start), Lua.nth(start, 2), Lua.nth(start, 3), walk);
          });
    }

    private Object walkFrom(Object iterator, Object state, Object last, Walk walk) {
      Object control = next(walk.frame, iterator, state, last);
      return control == Lua.NIL
          ? Walk.PROCEED
          : iteration(walk, () -> walkFrom(iterator, state, control, walk));
    }
  }
}
