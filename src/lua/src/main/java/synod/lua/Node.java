package synod.lua;

import java.util.function.UnaryOperator;

/** A part of a program. The tree of nodes never changes after the parser has built it. */
abstract class Node {
  /** The height of the tree below this node. It bounds the depth of the stack. */
  private final int height;

  private final boolean hasCall;

  Node(Node... children) {
    this(1, children);
  }

  private Node(int own, Node... children) {
    int highest = 0;
    boolean calls = false;
    for (Node child : children) {
      highest = Math.max(highest, child.height + own);
      calls |= child.hasCall();
    }
    height = highest;
    hasCall = calls;
  }

  final int height() {
    return height;
  }

  /** Whether it is a call or contains one, and so may yield. */
  boolean hasCall() {
    return hasCall;
  }

  /** Evaluates a node that {@linkplain #hasCall may yield}, in a coroutine. */
  Object walk(Walk walk) {
    return walk.afterOperands(this);
  }

  /**
   * Returns a copy of this node with replaced operands. It passes them to the function in the order
   * of their evaluation. A node with operands overrides either this method or {@link #walk}.
   */
  Node with(UnaryOperator<Expression> operand) {
    return this;
  }

  /** Combines nodes into one child of a parent, without adding to the height of the tree. */
  static final class Group extends Node {
    Group(Node... children) {
      super(0, children);
    }
  }

  /** A line of a chunk, as errors name it. */
  record Position(String chunk, int line) {
    @Override
    public String toString() {
      return chunk + ":" + line + ": ";
    }
  }
}
