package synod.lua;

/**
 * A function that a script can call. Functions in Java are lambdas, and {@code tostring} gives the
 * same text for all of them.
 */
@FunctionalInterface
public interface LuaFunction {
  /**
   * Runs the function. It must not change the array of arguments.
   *
   * @return one value, or an {@code Object[]} with none or several
   * @throws LuaException for an error that a script can catch
   */
  Object call(LuaRun run, Object[] arguments);

  /** The bytes of the strings that a function in Java keeps between its calls. */
  default long keptBytes() {
    return 0;
  }
}
