package synod.store.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import synod.base.Prices;
import synod.base.Rules;

/**
 * Some constants decide results of a released level, but no quick log shows each small change of
 * them. {@code values.txt} has their values. If this test fails, keep the old value below the
 * newest level. If a constant has only moved, change its name in that file.
 */
class PinnedValuesTest {
  /** By the names of {@link MutableStore#constants}. */
  static Map<String, String> values() throws IOException {
    Map<String, String> values = new TreeMap<>();
    for (String line : Files.readAllLines(RecordedLog.DIRECTORY.resolve("values.txt"))) {
      if (!line.matches("(#.*)?")) {
        String[] words = line.split(" = ", 2);
        values.put(words[0], words[1]);
      }
    }
    return values;
  }

  @Test
  void eachConstantHasItsReleasedValue() throws IOException, ReflectiveOperationException {
    List<String> changed = new ArrayList<>();
    for (Map.Entry<String, String> released : values().entrySet()) {
      String now = valueOf(released.getKey()).toString();
      if (!now.equals(released.getValue())) {
        changed.add(released.getKey() + " is " + now + ", not " + released.getValue());
      }
    }

    assertEquals(List.of(), changed);
  }

  private static Object valueOf(String name) throws ReflectiveOperationException {
    int dot = name.lastIndexOf('.');
    String nested = name.substring(0, dot).replaceAll("(?<=[A-Z]\\w{0,99})\\.", "\\$");
    Class<?> owner = Class.forName("synod." + nested);
    if (owner.getEnclosingClass() == Prices.class) {
      Prices prices = Rules.of(RecordedLogsTest.NEWEST_RECORDED).prices();
      String group = owner.getSimpleName().toLowerCase(Locale.ROOT);
      return owner
          .getMethod(name.substring(dot + 1))
          .invoke(Prices.class.getMethod(group).invoke(prices));
    }
    Field field = owner.getDeclaredField(name.substring(dot + 1));
    field.setAccessible(true);
    return field.get(null);
  }
}
