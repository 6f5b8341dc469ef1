package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.Rules;
import synod.lua.LuaRun.Limits;
import synod.lua.library.Library;

/** A script of a client, run twice as on two replicas: a target of the fuzzer. */
public final class ScriptFuzz {
  private static final Limits LIMITS = new Limits(100_000, 2 << 20, 100);

  private ScriptFuzz() {}

  /** What the fuzzer begins with. */
  public static List<byte[]> seeds() {
    return Stream.of(
            "local t={} for i=1,9 do t[i]=i%4 end table.sort(t) return table.concat(t,',')",
            "return (string.gsub('a1b2','(%a)(%d)','%2%1'))..string.format('%5.2f|%q',1/3,'x')",
            "local function f(n) if n<2 then return n end return f(n-1)+f(n-2) end return f(9)..''",
            "local _,e=pcall(error,{err='x'}) return setmetatable({},{__index=e}).err",
            "return cjson.encode(cmsgpack.unpack(cmsgpack.pack({1,{a=2}})))..bit.tohex(255)",
            "return #struct.pack('>I2s',1,'x')")
        .map(text -> text.getBytes(StandardCharsets.US_ASCII))
        .toList();
  }

  public static void fuzzerTestOneInput(byte[] input) {
    assertEquals(run(input), run(input));
  }

  public static void fuzzerInitialize() {}

  private static String run(byte[] script) {
    try {
      Object result =
          new LuaRun(LIMITS, 0, Rules.NEWEST, Library.USUAL)
              .call(LuaScript.compile(Bytes.of(script), "@script"));
      return result instanceof Bytes text
          ? new String(text.array(), StandardCharsets.ISO_8859_1)
          : Lua.typeName(result);
    } catch (LuaException error) {
      return "error: " + Lua.string(error.value());
    } catch (BudgetExceeded tooMuch) {
      return "too much";
    }
  }
}
