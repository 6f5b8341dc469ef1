package synod.lua.library;

import java.util.ArrayDeque;
import java.util.Deque;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;
import synod.lua.library.JsonLexer.Token;

/** The function {@code cjson.decode}. It keeps its own stack, because values may nest deeply. */
final class JsonDecoder {
  private final LuaRun run;
  private final JsonLexer lexer;
  private final Deque<Level> open = new ArrayDeque<>();
  private Token token;

  private JsonDecoder(LuaRun run, JsonLexer lexer) {
    this.run = run;
    this.lexer = lexer;
    this.token = lexer.next();
  }

  /** A list or an object that has begun, and the key of its next value. */
  private static final class Level {
    final LuaTable table;
    final boolean isObject;
    Object key = 0.0;

    Level(LuaTable table, boolean isObject) {
      this.table = table;
      this.isObject = isObject;
    }
  }

  static Object decode(LuaRun run, Object[] arguments) {
    if (arguments.length != 1) {
      throw LuaException.argument(1, "expected 1 argument");
    }
    return new JsonDecoder(run, new JsonLexer(run, LuaArguments.string(run, arguments, 1)))
        .decode();
  }

  private Object decode() {
    while (true) {
      Object value = token.value();
      if (token.is("T_ARR_BEGIN") || token.is("T_OBJ_BEGIN")) {
        Level level = open();
        if (!token.is(level.isObject ? "T_OBJ_END" : "T_ARR_END")) {
          readKey(level);
          continue;
        }
        open.pop();
        value = level.table;
      } else if (value == Lua.NIL) {
        throw expected("value");
      }
      while (!open.isEmpty()) {
        Level level = open.element();
        level.table.put(level.key, value);
        token = lexer.next();
        if (!token.is(level.isObject ? "T_OBJ_END" : "T_ARR_END")) {
          break;
        }
        open.pop();
        value = level.table;
      }
      if (open.isEmpty()) {
        token = lexer.next();
        if (!token.is("T_END")) {
          throw expected("the end");
        }
        return value;
      }
      if (!token.is("T_COMMA")) {
        throw expected(open.element().isObject ? "comma or object end" : "comma or array end");
      }
      token = lexer.next();
      readKey(open.element());
    }
  }

  private Level open() {
    Level level = new Level(new LuaTable(run), token.is("T_OBJ_BEGIN"));
    open.push(level);
    if (open.size() > JsonOptions.of(run).decodeDepth) {
      throw LuaException.message(
          "Found too many nested data structures ("
              + open.size()
              + ") at character "
              + (token.index() + 1));
    }
    token = lexer.next();
    return level;
  }

  /** Finds the key of the next value. The current token is the first one of the value then. */
  private void readKey(Level level) {
    if (!level.isObject) {
      level.key = (Double) level.key + 1;
      return;
    }
    if (!token.is("T_STRING")) {
      throw expected("object key string");
    }
    level.key = token.value();
    token = lexer.next();
    if (!token.is("T_COLON")) {
      throw expected("colon");
    }
    token = lexer.next();
  }

  private LuaException expected(String what) {
    return LuaException.message(
        "Expected " + what + " but found " + token.type() + " at character " + (token.index() + 1));
  }
}
