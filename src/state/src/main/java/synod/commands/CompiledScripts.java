package synod.commands;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.BudgetExceeded;
import synod.lua.LuaException;
import synod.lua.LuaScript;

/**
 * The compiled forms of the scripts that ran last. They take much more memory than the texts, so
 * their size is bounded and not their number. Safe for use by several threads.
 */
public final class CompiledScripts {
  private final Map<Text, Script> scripts = new LinkedHashMap<>(16, 0.75f, true);
  private final CompiledLibraries libraries = new CompiledLibraries();
  private long bytes;
  private long maxBytes = CommandLimits.DEFAULTS.maxScripts();

  /**
   * A script that can run.
   *
   * @param hash the SHA-1 hash of its text in hexadecimal
   * @param steps what it takes to compile it, the same on every machine
   */
  public record Script(Bytes hash, LuaScript code, Shebang shebang, long steps) {
    /** An estimate in bytes. */
    public long memory() {
      return code.memory();
    }
  }

  /**
   * The text of a script as a key. A job library calls scripts of 20 KiB, and their hash would take
   * longer than their run. Texts of one length are found by their order.
   */
  private record Text(Bytes bytes) implements Comparable<Text> {
    @Override
    public boolean equals(Object other) {
      return other instanceof Text text && bytes.equals(text.bytes);
    }

    @Override
    public int hashCode() {
      return bytes.size();
    }

    @Override
    public int compareTo(Text other) {
      return bytes.compareTo(other.bytes);
    }
  }

  /** An estimate of the memory that all compiled forms take, in bytes. */
  public synchronized long memory() {
    return bytes + libraries.memory();
  }

  /** Takes effect when the next script is compiled. */
  public synchronized void limitTo(long most) {
    maxBytes = most;
  }

  public CompiledLibraries libraries() {
    return libraries;
  }

  /**
   * Returns the compiled form.
   *
   * @throws CommandError if the script has an error of syntax
   */
  public Script get(Bytes text) {
    return get(text, Budget.ofCompiler(Long.MAX_VALUE));
  }

  /**
   * Returns the compiled form of a script that takes no more than {@link Database#MAX_WORK}. It
   * costs the same whether it is here or not: replicas have compiled different scripts before, and
   * must decide alike.
   *
   * @param work receives the steps, also of a script that is refused
   * @throws CommandError if the script has an error of syntax, or is too long
   */
  public Script get(Bytes text, LongConsumer work) {
    Budget budget = Budget.ofCompiler(Database.MAX_WORK);
    try {
      return get(text, budget);
    } finally {
      work.accept(budget.steps());
    }
  }

  /** Compiles without the lock, so other threads find their scripts meanwhile. */
  private Script get(Bytes text, Budget budget) {
    try {
      Script known = find(text);
      if (known != null) {
        budget.charge(known.steps());
        return known;
      }
      Script script = compile(text, budget);
      keep(text, script);
      return script;
    } catch (BudgetExceeded tooLong) {
      throw RefusalCode.LONG_SCRIPT.error();
    }
  }

  private synchronized @Nullable Script find(Bytes text) {
    return scripts.get(new Text(text));
  }

  private synchronized void keep(Bytes text, Script script) {
    if (script.memory() > maxBytes || scripts.containsKey(new Text(text))) {
      return;
    }
    scripts.put(new Text(text), script);
    bytes += script.memory();
    Iterator<Script> eldest = scripts.values().iterator();
    while (bytes > maxBytes) {
      bytes -= eldest.next().memory();
      eldest.remove();
    }
  }

  private static Script compile(Bytes text, Budget budget) {
    Shebang shebang = Shebang.of(text);
    try {
      LuaScript code = LuaScript.compile(shebang.code(text), "@user_script", budget);
      return new Script(Sha1.hex(text), code, shebang, budget.steps());
    } catch (LuaException error) {
      throw CommandError.of("Error compiling script (new function): " + error.getMessage());
    }
  }
}
