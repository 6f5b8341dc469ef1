package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The language and its libraries, by a table of scripts with their results. */
final class LuaLanguageTest {
  static List<String> scripts() throws IOException {
    try (InputStream file = LuaLanguageTest.class.getResourceAsStream("/lua/results.txt")) {
      String all =
          new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.ISO_8859_1);
      return all.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    }
  }

  /** A line holds a script or an expression, and after an arrow its first result. */
  @ParameterizedTest
  @MethodSource("scripts")
  void hasTheResult(String line) {
    String[] parts = line.split(" => ", 2);

    assertEquals(parts[1], LuaFixture.result(script(parts[0])));
  }

  private static String script(String text) {
    try {
      LuaFixture.compile("return " + text);
      return "return " + text;
    } catch (LuaException noExpression) {
      return text;
    }
  }

  @Test
  void namesTheLineOfAnError() {
    assertEquals(
        "error: user_script:3: attempt to call field 'f' (a nil value)",
        LuaFixture.result("local t = {}\n\nt.f(\n1)"));
  }
}
