package synod.lua;

import synod.base.Bytes;
import synod.lua.Node.Position;

/**
 * An error in a script. Its value is any value of Lua, mostly a text that begins with a position.
 *
 * <p>A function in Java does not know the line that calls it. It throws an <em>open</em> error,
 * which has no position yet, and the call adds the position on the way out. {@code error(message,
 * 2)} stays open for one call more.
 */
public final class LuaException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Not serializable: exceptions of scripts stay in their process. */
  private final transient Object value;

  /** How many calls the error must pass until one adds its position. */
  private final int level;

  /** The number of the argument that is wrong, or 0. */
  private final int argument;

  private final int line;

  private LuaException(Object value, int level, int argument, int line) {
    super(null, null, false, false);
    this.value = value;
    this.level = level;
    this.argument = argument;
    this.line = line;
  }

  /** An error with just this value, for instance a table with the field {@code err}. */
  public static LuaException of(Object value) {
    return new LuaException(value, 0, 0, 0);
  }

  /** An error with this text, to which the calling line adds its position. */
  public static LuaException message(String text) {
    return at(Bytes.utf8(text), 1);
  }

  /** An error with this text, and no position. */
  public static LuaException plain(String text) {
    return of(Bytes.utf8(text));
  }

  /** An error about an argument; the first one has the number 1. */
  public static LuaException argument(int number, String problem) {
    return new LuaException(Bytes.utf8(problem), 1, number, 0);
  }

  public static LuaException at(Object value, int level) {
    return new LuaException(value, value instanceof Bytes ? level : 0, 0, 0);
  }

  static LuaException in(Position position, String text) {
    return new LuaException(Bytes.utf8(position + text), 0, 0, position.line());
  }

  /** The error as it leaves a call or an operation at this position. */
  LuaException leaving(Position position, Expression callee) {
    if (level == 0 && line != 0) {
      return this;
    }
    int innermost = line == 0 ? position.line() : line;
    if (level != 1) {
      return new LuaException(value, Math.max(0, level - 1), 0, innermost);
    }
    Bytes text = argument == 0 ? (Bytes) value : wrongArgument(callee.name(), callee.isMethod());
    return new LuaException(join(position.toString(), text), 0, 0, innermost);
  }

  /** The error for a caller that is a function in Java. No later call adds a position. */
  public LuaException closed() {
    return level == 0 ? this : new LuaException(value(), 0, 0, line);
  }

  private Bytes wrongArgument(String name, boolean isMethod) {
    Bytes problem = (Bytes) value;
    int number = isMethod ? argument - 1 : argument;
    return number == 0
        ? join("calling '" + name + "' on bad self (", problem, ")")
        : join("bad argument #" + number + " to '" + name + "' (", problem, ")");
  }

  private static Bytes join(String before, Bytes text, String... after) {
    Bytes start = Bytes.utf8(before);
    Bytes end = Bytes.utf8(String.join("", after));
    byte[] all = new byte[start.size() + text.size() + end.size()];
    System.arraycopy(start.array(), 0, all, 0, start.size());
    System.arraycopy(text.array(), 0, all, start.size(), text.size());
    System.arraycopy(end.array(), 0, all, start.size() + text.size(), end.size());
    return Bytes.of(all);
  }

  /** The error value that {@code pcall} returns. */
  public Object value() {
    return argument == 0 ? value : wrongArgument("?", false);
  }

  /** The innermost line of the script that was running, or 0 if there is none. */
  public int line() {
    return line;
  }

  @Override
  public String getMessage() {
    Bytes text = Lua.string(value());
    return text == null ? "a " + Lua.typeName(value) + " value" : text.utf8();
  }
}
