package synod.commands;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.LuaScript;

/**
 * The compiled forms of the libraries that were called. It has room for all libraries of a state. A
 * compiled form holds no values of Lua, so a call leaves nothing here. Safe for use by several
 * threads.
 */
public final class CompiledLibraries {
  /** The name of a library's text in errors. */
  public static final String CHUNK = "@user_function";

  private final Map<Bytes, Compiled> byName = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;

  private record Compiled(Bytes checksum, LuaScript code) {}

  /**
   * Compiles the text of a library, which begins with the line that names it.
   *
   * @throws synod.lua.LuaException for an error of syntax
   */
  public static LuaScript compile(Bytes text, Budget budget) {
    Bytes code = Bytes.of(Arrays.copyOfRange(text.array(), endOfFirstLine(text), text.size()));
    return LuaScript.compile(code, CHUNK, budget);
  }

  /** The size of the text if it has one line only. */
  public static int endOfFirstLine(Bytes text) {
    int end = 0;
    while (end < text.size() && text.array()[end] != '\n') {
      end++;
    }
    return end;
  }

  /** Tells the texts of a library apart. Unlike SHA-1, SHA-256 has no known collisions. */
  public static Bytes checksum(Bytes text) {
    try {
      return Bytes.of(MessageDigest.getInstance("SHA-256").digest(text.array()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /**
   * Returns the compiled form of a text that has been compiled before, at any replica.
   *
   * @param room tells the bytes that all libraries of the state may take
   */
  public synchronized LuaScript get(
      Bytes name, Bytes checksum, Supplier<Bytes> text, LongSupplier room) {
    Compiled known = byName.get(name);
    if (known != null && known.checksum().equals(checksum)) {
      return known.code();
    }
    forget(name);
    LuaScript code = compile(text.get(), Budget.ofCompiler(Long.MAX_VALUE));
    byName.put(name, new Compiled(checksum, code));
    bytes += code.memory();
    // A snapshot from another replica removes libraries without telling.
    long most = room.getAsLong();
    while (bytes > most) {
      forget(byName.keySet().iterator().next());
    }
    return code;
  }

  public synchronized void forget(Bytes name) {
    Compiled gone = byName.remove(name);
    bytes -= gone == null ? 0 : gone.code().memory();
  }

  /** An estimate in bytes. */
  synchronized long memory() {
    return bytes;
  }
}
