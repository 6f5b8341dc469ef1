package synod.lua;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import synod.lua.FunctionCode.Capture;
import synod.lua.Statement.Declared;

/** The names that the parser knows inside one function, each with its place at run time. */
final class Scope {
  static final int MAX_LOCALS = 200;

  final boolean hasVarargs;

  /** Whether the function itself uses {@code ...}; then its table {@code arg} stays nil. */
  boolean usesVarargs;

  private final @Nullable Scope outer;
  private final List<Declared> visible = new ArrayList<>();
  private final List<Declared> captured = new ArrayList<>();
  private final List<Capture> captures = new ArrayList<>();

  /** The number of names in the outer functions. It is constant until this function ends. */
  private final int outerNames;

  private int locals;

  Scope(@Nullable Scope outer, boolean hasVarargs) {
    this.outer = outer;
    this.hasVarargs = hasVarargs;
    this.outerNames = outer == null ? 0 : outer.names();
  }

  /** How many names a search may look at. */
  private int names() {
    return visible.size() + captured.size() + outerNames;
  }

  int visible() {
    return visible.size();
  }

  int locals() {
    return locals;
  }

  Capture[] captures() {
    return captures.toArray(Capture[]::new);
  }

  /** Reserves the next place; {@link #show} makes the variable visible. */
  Declared declare(String name, int ahead) {
    int index = visible.size() + ahead;
    locals = Math.max(locals, index + 1);
    return new Declared(name, index);
  }

  void show(Declared variable) {
    visible.add(variable);
  }

  /** Forgets the variables of a block that has ended. */
  void hideFrom(int count) {
    visible.subList(count, visible.size()).clear();
  }

  /** The node for the variable with this name, or null if the variable is global. */
  @Nullable Variable find(String name, Budget budget) {
    budget.charge(names() / budget.prices().scripts().namesPerStep());
    Declared local = local(name);
    if (local != null) {
      return new Variable.Local(name, local.index);
    }
    int index = capture(name);
    return index < 0 ? null : new Variable.Outer(name, index);
  }

  private @Nullable Declared local(String name) {
    for (int index = visible.size() - 1; index >= 0; index--) {
      if (visible.get(index).name.equals(name)) {
        return visible.get(index);
      }
    }
    return null;
  }

  /** The number of the cell that holds an outer variable, or -1 if there is no such variable. */
  private int capture(String name) {
    Scope from = outer;
    if (from == null) {
      return -1;
    }
    Declared local = from.local(name);
    if (local != null) {
      local.isShared = true;
      return capture(local, new Capture(true, local.index));
    }
    int index = from.capture(name);
    return index < 0 ? -1 : capture(from.captured.get(index), new Capture(false, index));
  }

  private int capture(Declared variable, Capture capture) {
    int known = captured.indexOf(variable);
    if (known >= 0) {
      return known;
    }
    captured.add(variable);
    captures.add(capture);
    return captures.size() - 1;
  }
}
