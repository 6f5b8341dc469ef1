package synod.lua;

import java.util.Random;
import java.util.function.UnaryOperator;

/** Writes random programs that are correct in their syntax and mostly wrong in their types. */
final class RandomLua {
  private static final String[] ATOMS = {
    "nil",
    "true",
    "false",
    "0",
    "1",
    "2",
    "-3",
    "0.5",
    "1e15",
    "1e300",
    "7",
    "255",
    "'a'",
    "'10'",
    "'0x1f'",
    "' 5 '",
    "'abc'",
    "''",
    "'a,b,c'",
    "'%d'",
    "'%a+'",
    "{}",
    "{1,2,3}",
    "{1,nil,3}",
    "{x=1}",
    "'{\"a\":[1,2]}'",
    "'%5.1f|%s'",
    "'(%w)(%w)'",
    "'\\1\\127'",
    "'>i4'",
    "{{2},{1}}"
  };

  private static final String[] BINARY = {
    "+", "-", "*", "/", "%", "^", "..", "==", "~=", "<", ">", "<=", ">=", "and", "or"
  };

  private static final String[] FUNCTIONS = {
    "tostring",
    "tonumber",
    "type",
    "select",
    "rawequal",
    "rawget",
    "unpack",
    "next",
    "assert",
    "string.len",
    "string.sub",
    "string.rep",
    "string.byte",
    "string.char",
    "string.find",
    "string.match",
    "string.gsub",
    "string.format",
    "string.upper",
    "string.reverse",
    "table.concat",
    "table.getn",
    "table.maxn",
    "table.remove",
    "table.insert",
    "math.floor",
    "math.ceil",
    "math.abs",
    "math.max",
    "math.min",
    "math.fmod",
    "math.modf",
    "math.sqrt",
    "math.frexp",
    "math.ldexp",
    "bit.band",
    "bit.bor",
    "bit.bxor",
    "bit.bnot",
    "bit.lshift",
    "bit.rshift",
    "bit.arshift",
    "bit.rol",
    "bit.bswap",
    "bit.tohex",
    "bit.tobit",
    "cjson.encode",
    "cjson.decode",
    "cmsgpack.pack",
    "cmsgpack.unpack",
    "cmsgpack.unpack_one",
    "struct.pack",
    "struct.unpack",
    "struct.size",
    "ipairs",
    "pairs",
    "getmetatable"
  };

  private final Random random;
  private final UnaryOperator<String> atom;

  RandomLua(long seed) {
    this(seed, plain -> plain);
  }

  /** {@code atom} returns what stands for a literal. */
  RandomLua(long seed, UnaryOperator<String> atom) {
    this.random = new Random(seed);
    this.atom = atom;
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  String expression(int depth) {
    if (depth == 0) {
      return atom.apply(one(ATOMS));
    }
    return switch (random.nextInt(10)) {
      case 0, 1, 2 ->
          "(" + expression(depth - 1) + " " + one(BINARY) + " " + expression(depth - 1) + ")";
      case 3 -> one("not ", "- ", "#") + expression(depth - 1);
      case 4 -> "(" + expression(depth - 1) + ")[" + expression(depth - 1) + "]";
      case 5 -> "{" + expression(depth - 1) + ", " + expression(depth - 1) + "}";
      default -> one(FUNCTIONS) + "(" + arguments(depth - 1) + ")";
    };
  }

  private String arguments(int depth) {
    StringBuilder list = new StringBuilder(random.nextInt(8) == 0 ? "" : expression(depth));
    while (!list.isEmpty() && random.nextInt(3) > 0) {
      list.append(", ").append(expression(depth));
    }
    return list.toString();
  }

  /** Statements over the local variables a, b and c, and a result. */
  String program() {
    return "local a, b, c = " + arguments(2) + " or 1 " + block(3) + " return " + expression(2);
  }

  private String block(int depth) {
    StringBuilder statements = new StringBuilder();
    for (int count = random.nextInt(4); count >= 0; count--) {
      statements.append(statement(depth)).append(' ');
    }
    return statements.toString();
  }

  private String statement(int depth) {
    String name = one("a", "b", "c");
    String value = random.nextInt(3) == 0 ? one("a", "b", "c") : expression(2);
    if (depth == 0) {
      return name + " = " + value;
    }
    String inner = block(depth - 1);
    return switch (random.nextInt(9)) {
      case 0 -> "if " + value + " then " + inner + " else " + block(depth - 1) + " end";
      case 1 -> "for i = 1, " + one("3", "#a", "1e9", "a") + " do " + inner + " end";
      case 2 ->
          "for a, b in " + one("pairs", "ipairs", "next,") + "(" + value + ") do " + inner + " end";
      case 3 ->
          "local function f(...) " + inner + " return ... end " + name + " = f(" + value + ")";
      case 4 -> "pcall(function(a, ...) " + inner + " end, " + value + ")";
      case 5 -> name + "[" + value + "] = " + expression(1);
      case 6 -> "while " + value + " do " + inner + " break end";
      case 7 ->
          name
              + " = setmetatable({}, {"
              + one(
                  "__index",
                  "__add",
                  "__call",
                  "__lt",
                  "__eq",
                  "__concat",
                  "__tostring",
                  "__newindex")
              + " = function(a, b) "
              + inner
              + " end})";
      default -> name + " = " + value;
    };
  }
}
