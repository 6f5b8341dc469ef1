package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.commands.Glob;

final class PatternsTest {
  private final Patterns patterns = new Patterns();
  private final Random random = new Random(1);

  private List<String> candidates(String channel) {
    List<String> found = new ArrayList<>();
    patterns.forEachCandidate(Bytes.utf8(channel), pattern -> found.add(pattern.utf8()));
    return found;
  }

  @Test
  void aChannelIsNotComparedWithThePatternsOfOtherRooms() {
    for (int room = 0; room < 5000; room++) {
      patterns.add(Bytes.utf8("room:" + room + ":*"));
    }

    assertEquals(List.of(), candidates("__keyspace@0__:key:1"));
    assertEquals(List.of("room:17:*"), candidates("room:17:news"));
  }

  @Test
  void findsWhatAComparisonWithEachPatternFinds() {
    Set<Bytes> all = new TreeSet<>();
    for (int i = 0; i < 2000; i++) {
      Bytes pattern = name("aab*?[]\\ä");
      if (all.add(pattern)) {
        patterns.add(pattern);
      } else if (all.remove(pattern)) {
        patterns.remove(pattern);
      }
      Bytes channel = name("aab*ä");
      List<Bytes> found = new ArrayList<>();

      patterns.forEachMatch(channel, found::add);

      assertEquals(
          all.stream().filter(each -> new Glob(each).matches(channel)).toList(),
          found.stream().sorted().toList());
    }
    all.forEach(patterns::remove);
    assertTrue(patterns.isEmpty());
  }

  /** Some begin with more bytes than the index keeps. */
  private Bytes name(String letters) {
    StringBuilder name = new StringBuilder(random.nextInt(8) == 0 ? "a".repeat(127) : "");
    for (int left = random.nextInt(4); left > 0; left--) {
      name.append(letters.charAt(random.nextInt(letters.length())));
    }
    return Bytes.utf8(name.toString());
  }
}
