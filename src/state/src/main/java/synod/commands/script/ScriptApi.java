package synod.commands.script;

import java.util.List;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CompiledScripts;
import synod.commands.Database;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;
import synod.lua.library.Library;

/** What a script sees of the server. It makes the parts of a {@link ScriptRun}. */
@SuppressWarnings("ReferenceEquality") // there is one nil
public class ScriptApi {
  static final ScriptApi PRESENT = new ScriptApi(List.of("redis", "server"));

  private final List<Bytes> names;
  private final LuaRun.Environment globals;

  /** The {@link RedisTable} has these names. */
  protected ScriptApi(List<String> names) {
    this.names = names.stream().map(Bytes::utf8).toList();
    this.globals = Library.with(Stream.concat(Stream.of("KEYS", "ARGV"), names.stream()).toList());
  }

  /** The globals of a script, in the order in which a run sets them. */
  final LuaRun.Environment globals() {
    return globals;
  }

  final void show(LuaTable redis, LuaRun run) {
    for (int i = 0; i < names.size(); i++) {
      run.global(names.get(i), redis);
    }
  }

  /** Redis finds fault with the number of keys of {@code EVAL} before it compiles the script. */
  protected void checkBeforeCompiling(Arguments arguments) {
    ScriptRun.Input.of(arguments, arguments.integer(2));
  }

  protected boolean isReadOnly(CompiledScripts.Script script) {
    return script.shebang().isReadOnly();
  }

  protected ScriptValues values(LuaRun run, Database database) {
    return new ScriptValues(run, database);
  }

  protected ScriptCalls calls(Database database, LuaRun run, boolean isReadOnly) {
    return new ScriptCalls(database, run, isReadOnly);
  }

  protected RedisTable table(
      Database database, LuaRun run, ScriptValues values, ScriptCalls calls) {
    return new RedisTable(database, run, values, calls);
  }

  /** The text for a value that a script has raised, and that is no error of a command. */
  protected String message(LuaException error) {
    Object value = error.value();
    if (value instanceof LuaTable) {
      return "unknown error";
    }
    if (value instanceof Boolean flag) {
      return flag.toString();
    }
    return value == Lua.NIL ? "nil" : error.getMessage();
  }
}
