package synod.store.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Level;
import synod.base.Prices;
import synod.base.Rules;

/**
 * {@code prices.txt} has each price at each released level. {@link PinnedConstantsTest} changes a
 * price at all levels at once, so it cannot show that the logs notice a change at only one of them.
 */
class PinnedPricesTest {
  @ParameterizedTest
  @MethodSource("synod.store.recorded.RecordedLogsTest#levels")
  void aReleasedLevelHasItsPrices(int level) throws IOException, ReflectiveOperationException {
    Map<String, String> prices = pricesAt(level);
    List<String> wrong = new ArrayList<>();

    for (String line : Files.readAllLines(RecordedLog.DIRECTORY.resolve("prices.txt"))) {
      if (!line.matches("(#.*)?")) {
        String[] sides = line.split(" = ", 2);
        String now = prices.remove(sides[0]);
        Map.Entry<Integer, String> released = valuesByLevel(sides[1]).floorEntry(level);
        if (!released.getValue().equals(now)) {
          wrong.add(sides[0] + " is " + now + ", not " + released.getValue());
        }
      }
    }
    // A level that is not recorded yet may have added prices.
    if (Level.NEWEST == RecordedLogsTest.NEWEST_RECORDED) {
      prices.keySet().forEach(name -> wrong.add(name + " is missing in prices.txt"));
    }

    assertEquals(List.of(), wrong, "level " + level + " is released, and must keep its prices");
  }

  private static NavigableMap<Integer, String> valuesByLevel(String text) {
    NavigableMap<Integer, String> values = new TreeMap<>();
    for (String part : text.split(", ", -1)) {
      String[] words = part.split(" since ", 2);
      values.put(words.length == 1 ? Level.FIRST : Integer.parseInt(words[1]), words[0]);
    }
    return values;
  }

  private static Map<String, String> pricesAt(int level) throws ReflectiveOperationException {
    Map<String, String> prices = new TreeMap<>();
    for (RecordComponent group : Prices.class.getRecordComponents()) {
      Object ofGroup = group.getAccessor().invoke(Rules.of(level).prices());
      for (RecordComponent price : group.getType().getRecordComponents()) {
        String name = group.getType().getSimpleName() + "." + price.getName();
        prices.put(name, price.getAccessor().invoke(ofGroup).toString());
      }
    }
    return prices;
  }
}
