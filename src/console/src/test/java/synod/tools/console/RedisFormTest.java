package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command of the console that has the name of one of Redis also takes the forms of Redis. */
final class RedisFormTest extends StoreFixture {
  @Test
  void existsCountsSeveralKeys() {
    ok("mset a 1 b 2");

    assertEquals("(integer) 3\nyes", ok("EXISTS a b none a", "exists a"));
    assertEquals("{\"reply\": 1}", ok("exists a -b --json"));
  }

  @Test
  void expireTakesConditions() {
    ok("put a 1");

    assertEquals(
        "(integer) 0\n(integer) 1\n(integer) 0\n(integer) 1\nok",
        ok(
            "expire a 100 xx",
            "expire a 100 nx",
            "expire a 50 GT",
            "expire a 50 xx lt",
            "expire a 9"));
    fails("expire a 9 nx xx", "(error) ERR NX and XX");
  }

  @Test
  void configTakesEverySubcommandOfTheStore() {
    assertEquals(
        console.completions(List.of("redis", "config")),
        console.completions(List.of("config")).stream().sorted().toList());
    assertEquals("OK", ok("config resetstat"));
    assertTrue(ok("config help").contains("config rewrite"));
  }

  @ParameterizedTest
  @CsvSource({"n?me, name", "n[a-c]me, name", "n[^a]me, nome", "n\\ome, nome", "*ome, nome"})
  void keysTakesEveryPattern(String pattern, String key) {
    ok("mset other 1 " + key + " 2");

    assertEquals(key + "\n1 key matches the pattern " + pattern, ok("keys " + pattern));
  }

  @Test
  void theFormsOfTheConsoleKeepTheirMeaning() {
    ok("mset 'a b' 1 n?me:1 2 name 3");

    assertEquals("yes\nok", ok("exists a\\ b", "expire a\\ b 9"));
    assertEquals("n?me:1\n1 key\nname\n1 key", ok("keys n?me", "keys na"));
    assertTrue(ok("exists a --help").startsWith("exists KEY: "));
    assertTrue(ok("exists a -h").contains("\nexists KEY KEY...: "));
  }
}
