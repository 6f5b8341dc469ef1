package synod.commands.script;

import static synod.commands.script.RedisTable.error;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Libraries;
import synod.commands.ScriptFlag;
import synod.lua.Lua;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** {@code redis.register_function} while a library is loaded. */
@SuppressWarnings("ReferenceEquality") // there is one nil
final class Registrations implements LuaFunction {
  private static final String SELF = "redis.register_function";

  private final List<Libraries.Function> functions = new ArrayList<>();
  private final Set<Bytes> names = new TreeSet<>();

  List<Libraries.Function> functions() {
    return functions;
  }

  /** The function of Lua among arguments that {@link #call} has accepted before. */
  static LuaFunction callback(Object[] passed) {
    return (LuaFunction) (passed[0] instanceof LuaTable named ? named.get("callback") : passed[1]);
  }

  @Override
  public Object call(LuaRun run, Object[] passed) {
    Libraries.Function function =
        switch (passed.length) {
          case 1 -> named(run, passed[0]);
          case 2 -> positional(run, passed[0], passed[1]);
          default -> throw error("wrong number of arguments to " + SELF);
        };
    long bytes = function.name().size() + (long) function.description().map(Bytes::size).orElse(0);
    run.step(run.prices().scripts().registration() + bytes / 4);
    run.allocate(run.prices().scripts().registrationBytes() + 2 * bytes);
    if (!LibraryHeader.isName(function.name())) {
      throw error("Function names " + LibraryHeader.RULE_OF_NAMES);
    }
    if (!names.add(Arguments.lowerCase(function.name()))) {
      throw error("Function already exists in the library");
    }
    functions.add(function);
    return Lua.NIL;
  }

  private Libraries.Function positional(LuaRun run, Object name, Object callback) {
    Bytes text = text(run, name, "first argument to ");
    if (!(callback instanceof LuaFunction)) {
      throw error("second argument to " + SELF + " must be a function");
    }
    return new Libraries.Function(
        text, functions.size(), Optional.empty(), EnumSet.noneOf(ScriptFlag.class));
  }

  private Libraries.Function named(LuaRun run, Object argument) {
    if (!(argument instanceof LuaTable table)) {
      throw error(
          "calling "
              + SELF
              + " with a single argument is only applicable to Lua table (representing named"
              + " arguments).");
    }
    table.forEach((key, value) -> checkKey(key));
    Optional<Bytes> name = optionalText(run, table, "function_name");
    Optional<Bytes> description = optionalText(run, table, "description");
    Object callback = table.get("callback");
    if (callback != Lua.NIL && !(callback instanceof LuaFunction)) {
      throw error("callback argument given to " + SELF + " must be a function");
    }
    Set<ScriptFlag> flags = flags(run, table.get("flags"));
    if (name.isEmpty() || callback == Lua.NIL) {
      String missing = name.isEmpty() ? "function name" : "callback";
      throw error(SELF + " must get a " + missing + " argument");
    }
    return new Libraries.Function(name.get(), functions.size(), description, flags);
  }

  private static void checkKey(Object key) {
    if (!(key instanceof Bytes || key instanceof Double)) {
      throw error("named argument key given to " + SELF + " is not a string");
    }
    List<String> known = List.of("function_name", "description", "callback", "flags");
    if (!(key instanceof Bytes text && known.contains(Arguments.quoted(text)))) {
      throw error("unknown argument given to " + SELF);
    }
  }

  private static Optional<Bytes> optionalText(LuaRun run, LuaTable table, String key) {
    return Optional.of(table.get(key))
        .filter(value -> value != Lua.NIL)
        .map(value -> text(run, value, key + " argument given to "));
  }

  private static Bytes text(LuaRun run, Object value, String which) {
    return Lua.text(run, value).orElseThrow(() -> error(which + SELF + " must be a string"));
  }

  private static Set<ScriptFlag> flags(LuaRun run, Object given) {
    Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
    if (given == Lua.NIL) {
      return flags;
    }
    if (!(given instanceof LuaTable list)) {
      throw error("flags argument to " + SELF + " must be a table representing function flags");
    }
    for (double i = 1; list.get(i) != Lua.NIL; i++) {
      run.step(run.prices().scripts().registration() / 10);
      flags.add(
          Lua.text(run, list.get(i))
              .flatMap(flag -> ScriptFlag.find(Arguments.quoted(flag).toLowerCase(Locale.ROOT)))
              .orElseThrow(() -> error("unknown flag given")));
    }
    return flags;
  }
}
