package synod.lua;

import java.util.function.Function;
import synod.lua.FunctionCode.Frame;

/** {@code f(x)} and {@code object:method(x)} */
final class FunctionCall extends Expression {
  private final Expression callee;
  private final Expression[] arguments;
  private final Position position;

  /** With a {@link Method} as the callee, its object is the first argument. */
  FunctionCall(Expression callee, Expression[] arguments, Position position) {
    super(all(callee, arguments));
    this.callee = callee;
    this.arguments = arguments;
    this.position = position;
  }

  private static Node[] all(Expression callee, Expression[] arguments) {
    Node[] children = new Node[arguments.length + 1];
    children[0] = callee;
    System.arraycopy(arguments, 0, children, 1, arguments.length);
    return children;
  }

  /** The part {@code object:method} of a call. */
  static final class Method extends Expression {
    private final Expression object;
    private final Constant key;
    private final String name;
    private final Position position;

    Method(Expression object, Constant key, String name, Position position) {
      super(object);
      this.object = object;
      this.key = key;
      this.name = name;
      this.position = position;
    }

    @Override
    Object eval(Frame frame) {
      return of(frame, object.eval(frame));
    }

    private Object of(Frame frame, Object self) {
      return Variable.Index.get(frame, self, key.value, object, position);
    }

    @Override
    String kind() {
      return "method";
    }

    @Override
    String name() {
      return name;
    }
  }

  @Override
  Object eval(Frame frame) {
    return Lua.first(evalAll(frame));
  }

  /** Calls the function right here, so that a call takes few frames on the Java stack. */
  @Override
  Object evalAll(Frame frame) {
    Pending call = prepare(frame);
    try {
      return call.function instanceof LuaFunction function
          ? function.call(frame.run, call.arguments)
          : Metamethods.call(frame.run, call.function, call.arguments, callee);
    } catch (LuaException error) {
      throw leftBy(error);
    }
  }

  /**
   * Returns the function's error as the caller sees it. An open error may get this call's position.
   */
  LuaException leftBy(LuaException error) {
    return error.leaving(position, callee);
  }

  /** Evaluates the function and its arguments. */
  Pending prepare(Frame frame) {
    if (callee instanceof Method method) {
      Object self = method.object.eval(frame);
      Object function = method.of(frame, self);
      Object[] values = list(frame, arguments, 1);
      values[0] = self;
      return new Pending(this, function, values);
    }
    Object function = callee.eval(frame);
    return new Pending(this, function, list(frame, arguments, 0));
  }

  @Override
  boolean hasCall() {
    return true;
  }

  @Override
  Object walk(Walk walk) {
    return prepare(walk, call -> walk.coroutine.call(call, false));
  }

  /** The same as {@link #prepare(Frame)}, in a coroutine. */
  Object prepare(Walk walk, Function<Pending, Object> next) {
    Frame frame = walk.frame;
    if (!super.hasCall()) {
      return next.apply(prepare(frame));
    }
    if (!(callee instanceof Method method)) {
      return walk.value(
          callee,
          function ->
              walk.operands(
                  arguments,
                  known -> next.apply(new Pending(this, function, list(frame, known, 0)))));
    }
    return walk.value(
        method.object,
        self -> {
          Object function = method.of(frame, self);
          return walk.operands(
              arguments,
              known -> {
                Object[] values = list(frame, known, 1);
                values[0] = self;
                return next.apply(new Pending(this, function, values));
              });
        });
  }

  /**
   * A tail call whose function and arguments are evaluated. The statement {@code return f(x)}
   * returns it, and it runs after the caller's frame is gone. So a chain of tail calls needs no
   * stack.
   */
  static final class Pending {
    final Object function;
    final Object[] arguments;
    private final FunctionCall call;

    private Pending(FunctionCall call, Object function, Object[] arguments) {
      this.function = function;
      this.arguments = arguments;
      this.call = call;
    }

    FunctionCall site() {
      return call;
    }

    /** Calls a function that is not written in Lua. */
    Object finish(LuaRun run) {
      try {
        return Metamethods.call(run, function, arguments, call.callee);
      } catch (LuaException error) {
        throw call.leftBy(error);
      }
    }
  }

  @Override
  boolean isOpen() {
    return true;
  }
}
