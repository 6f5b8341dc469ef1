package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.commands.Glob;

final class PatternsTest {
  private final Patterns patterns = new Patterns();
  private final Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({
    "room:#:*, room:17:news",
    "#:*, 17:news",
    "*:room:#, big:room:17",
    "room:*:#, room:big:17",
    "*:#:*, room:17:news",
    "r[aeiou]?m:#, room:17",
    "__keyspace@*__:room:#:*, __keyspace@0__:room:17:a",
    "__key*__:room:#:*, __keyspace@0__:room:17:a",
    "__keyspace@0__:*:#, __keyspace@0__:key:17"
  })
  void aChannelIsNotComparedWithThePatternsOfOtherRooms(String form, String channel) {
    for (int room = 0; room < 5000; room++) {
      patterns.add(Bytes.utf8(form.replace("#", "" + room)));
    }
    List<String> found = new ArrayList<>();

    int compared = patterns.forEachMatch(Bytes.utf8(channel), each -> found.add(each.utf8()));
    compared += patterns.forEachMatch(Bytes.utf8("__keyspace@0__:a"), each -> found.add("a"));

    assertEquals(List.of(form.replace("#", "17")), found);
    assertTrue(compared < 20, compared + " patterns");
  }

  @Test
  void findsWhatAComparisonWithEachPatternFinds() {
    Set<Bytes> all = new TreeSet<>();
    for (int i = 0; i < 3000; i++) {
      Bytes pattern = name("!1aab**?[]^-\\äÿ");
      if (all.add(pattern)) {
        patterns.add(pattern);
      } else if (all.remove(pattern)) {
        patterns.remove(pattern);
      }
      Bytes channel = name("!1aab*[]\\äÿ");
      List<Bytes> found = new ArrayList<>();

      patterns.forEachMatch(channel, found::add);

      assertEquals(
          all.stream().filter(each -> new Glob(each).matches(channel)).toList(),
          found.stream().sorted().toList());
    }
    all.forEach(patterns::remove);
    assertTrue(patterns.isEmpty());
  }

  private Bytes name(String letters) {
    byte[] name = new byte[random.nextInt(6)];
    for (int i = 0; i < name.length; i++) {
      name[i] = (byte) letters.charAt(random.nextInt(letters.length()));
    }
    return Bytes.of(name);
  }
}
