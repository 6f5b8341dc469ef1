package synod.lua;

import synod.base.Bytes;

/** A compiled script. It never changes, so any number of threads may run it at the same time. */
public final class LuaScript {
  private final FunctionCode code;
  private final long memory;

  private LuaScript(FunctionCode code, long memory) {
    this.code = code;
    this.memory = memory;
  }

  /**
   * Compiles the text of a script.
   *
   * @param chunkName names the script in errors; a name such as {@code @user_script} appears
   *     without its first character, and any other as {@code [string "name"]}
   * @throws LuaException for an error of syntax
   */
  public static LuaScript compile(Bytes source, String chunkName) {
    return compile(source, chunkName, Budget.ofCompiler(Long.MAX_VALUE));
  }

  /**
   * Compiles the text of a script, as long as the budget lasts.
   *
   * @throws BudgetExceeded if it takes more steps
   */
  public static LuaScript compile(Bytes source, String chunkName, Budget budget) {
    Parser parser = new Parser(source, displayed(chunkName), budget);
    FunctionCode code = parser.parse();
    long nodeBytes = budget.prices().scripts().nodeBytes();
    return new LuaScript(code, source.size() + nodeBytes * parser.nodes());
  }

  /** An estimate of the memory that the script takes, in bytes. */
  public long memory() {
    return memory;
  }

  FunctionCode code() {
    return code;
  }

  private static String displayed(String chunkName) {
    if (chunkName.startsWith("@") || chunkName.startsWith("=")) {
      return chunkName.substring(1);
    }
    int end = chunkName.indexOf('\n');
    String line = end < 0 ? chunkName : chunkName.substring(0, end);
    boolean shortened = end >= 0 || line.length() > 63;
    return "[string \""
        + line.substring(0, Math.min(line.length(), 63))
        + (shortened ? "...\"]" : "\"]");
  }
}
