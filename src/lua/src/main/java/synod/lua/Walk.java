package synod.lua;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import synod.lua.Coroutine.Next;
import synod.lua.Expression.Constant;
import synod.lua.FunctionCode.Frame;

/**
 * Evaluates the nodes of one call in a {@link Coroutine}, so that they can pause.
 *
 * <p>Only a call can yield, so a node without one runs as it does anywhere else. Most other nodes
 * just evaluate their operands in order. The walk does that for them, and then runs a {@linkplain
 * Node#with copy} whose operands are known. Nodes that branch have a {@link Node#walk} of their
 * own.
 *
 * <p>Each method returns the result for the top of the coroutine's stack. Its caller must return
 * that at once. So the Java stack stays flat, and holds nothing that a yield would lose.
 */
final class Walk {
  /** The result of a statement after which the next one follows. */
  static final Object PROCEED = new Object();

  final Frame frame;
  final Coroutine coroutine;

  Walk(Frame frame, Coroutine coroutine) {
    this.frame = frame;
    this.coroutine = coroutine;
  }

  /** Evaluates a node in place of the present one. */
  Object start(Node node) {
    if (!node.hasCall()) {
      return atOnce(node);
    }
    coroutine.push(nothing -> node.walk(this), 0);
    return Lua.NIL;
  }

  private Object atOnce(Node node) {
    Object result =
        node instanceof Statement statement
            ? statement.execute(frame)
            : ((Expression) node).evalAll(frame);
    return result == null ? PROCEED : result;
  }

  /** Evaluates a node, and goes on with its result. */
  Object then(Node node, Next next) {
    coroutine.push(next, 0);
    return start(node);
  }

  /** The same with only the first value of an expression. */
  Object value(Expression expression, Next next) {
    return then(expression, values -> next.with(Lua.first(values)));
  }

  Object test(Expression condition, Supplier<Object> ifTrue, Supplier<Object> ifFalse) {
    return value(condition, value -> Lua.isTrue(value) ? ifTrue.get() : ifFalse.get());
  }

  // ---------------------------------------------------------------- operands

  /** Evaluates the operands of a node, and then the node. */
  Object afterOperands(Node node) {
    List<Expression> operands = new ArrayList<>();
    var _ =
        node.with(operand -> {
          operands.add(operand);
          return operand;
        });
    return operands(
        operands.toArray(Expression.NO_EXPRESSIONS),
        known -> {
          Iterator<Expression> each = Arrays.asList(known).iterator();
          return atOnce(node.with(operand -> each.next()));
        });
  }

  /** Evaluates expressions in order, and continues with their values as {@link Known} nodes. */
  Object operands(Expression[] operands, Function<Expression[], Object> next) {
    frame.run.step((1L + operands.length) * frame.run.prices().scripts().walk());
    return operandsFrom(0, operands.clone(), next);
  }

  private Object operandsFrom(int first, Expression[] all, Function<Expression[], Object> next) {
    for (int index = first; index < all.length; index++) {
      int at = index;
      if (all[at].hasCall()) {
        coroutine.push(values -> operandsFrom(at + 1, known(all, at, values), next), all.length);
        return start(all[at]);
      }
      if (!(all[at] instanceof Constant)) {
        known(all, at, all[at].evalAll(frame));
      }
    }
    return next.apply(all);
  }

  /** Only the last expression of a list may give several values. */
  private static Expression[] known(Expression[] all, int index, Object values) {
    all[index] = new Known(all[index], index == all.length - 1 ? values : Lua.first(values));
    return all;
  }

  /** An expression that has been evaluated. Errors still name the original. */
  private static final class Known extends Expression {
    private final Expression original;
    private final Object values;

    Known(Expression original, Object values) {
      this.original = original;
      this.values = values;
    }

    @Override
    Object eval(Frame frame) {
      return Lua.first(values);
    }

    @Override
    Object evalAll(Frame frame) {
      return values;
    }

    @Override
    boolean isOpen() {
      return original.isOpen();
    }

    @Override
    String kind() {
      return original.kind();
    }

    @Override
    String name() {
      return original.name();
    }
  }
}
