package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.lua.library.Library;

/** A run cannot tell the copy of a template from a table that it has made. */
class TableTemplateTest {
  private final TableTemplate template = new TableTemplate(TableTemplateTest::make);

  /** "Aa" and "BB" have the same hash, so these keys cost steps. */
  private static LuaTable make(Budget budget, Rules rules) {
    LuaTable table = new LuaTable(budget);
    for (int bits = 16; bits < 32; bits++) {
      String key = Integer.toBinaryString(bits).replace("0", "Aa").replace("1", "BB");
      table.put(key, (double) bits);
    }
    table.put("level", (double) rules.level());
    return table;
  }

  static IntStream levels() {
    return IntStream.rangeClosed(Level.FIRST, Level.NEWEST);
  }

  private static LuaRun run(int level) {
    return new LuaRun(LuaRun.Limits.DEFAULT, 1, Rules.of(level), Library.USUAL);
  }

  private static List<Object> describe(LuaTable table, LuaRun run) {
    List<Object> all = new ArrayList<>(List.of(run.steps(), run.allocated(), table.number()));
    table.forEach((key, value) -> all.add(key + "=" + (value instanceof Double ? value : "")));
    return all;
  }

  @ParameterizedTest
  @MethodSource("levels")
  void aCopyHasTheSameEntriesAndCosts(int level) {
    LuaRun maker = run(level);
    LuaRun copier = run(level);

    assertEquals(
        describe(make(maker, Rules.of(level)), maker), describe(template.copyFor(copier), copier));
  }

  @ParameterizedTest
  @MethodSource("levels")
  void globalsCostTheSameWhetherTheyHavePlacesOrNot(int level) {
    List<String> names = List.of("KEYS", "ARGV", "redis", "server");
    LuaRun plain = run(level);
    LuaRun prepared = new LuaRun(LuaRun.Limits.DEFAULT, 1, Rules.of(level), Library.with(names));

    for (String name : names) {
      plain.global(Bytes.utf8(name), 1.0);
      prepared.global(Bytes.utf8(name), 1.0);
    }

    assertEquals(describe(plain.globals, plain), describe(prepared.globals, prepared));
    assertSame(prepared.globals, prepared.globals.get("_G"));
  }

  @Test
  void aChangeOfOneCopyDoesNotReachTheNext() {
    LuaTable first = template.copyFor(run(Level.NEWEST));
    first.put("level", Lua.NIL);
    first.put("more", true);

    LuaTable second = template.copyFor(run(Level.NEWEST));

    assertEquals((double) Level.NEWEST, second.get("level"));
    assertEquals(Lua.NIL, second.get("more"));
  }
}
