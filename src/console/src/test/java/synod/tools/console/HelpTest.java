package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HelpTest extends StoreFixture {
  /** With the typed line and the next prompt, this fills a terminal of 80 x 24. */
  private static void assertFitsOnAScreen(String text) {
    assertTrue(text.lines().count() <= 22, text);
    assertTrue(text.lines().allMatch(line -> line.length() <= 80), text);
  }

  @Test
  void oneScreenNamesEachCommandOnce() {
    String help = ok("help");

    assertFitsOnAScreen(help);
    List<String> listed =
        help.lines()
            .map(line -> List.of(line.strip().split(" +", -1)))
            .filter(words -> HelpGroup.find(words.get(0)).isPresent())
            .flatMap(words -> words.stream().skip(1))
            .sorted()
            .toList();
    assertEquals(console.names().stream().sorted().toList(), listed);
  }

  @Test
  void aGroupExplainsItsCommandsOnOneScreen() {
    List<String> groups = new ArrayList<>();
    for (HelpGroup group : HelpGroup.values()) {
      groups.add(ok("help " + group.word()));
    }

    groups.forEach(HelpTest::assertFitsOnAScreen);
    assertFitsOnAScreen(ok("help quotes"));
    assertEquals(String.join("\n", groups), ok("help all"));
    assertTrue(ok("help FAULTS").contains("\n  isolate REPLICA  "));
    assertFalse(ok("help faults").contains("put"));
  }

  @Test
  void theNotesOnACommandFollowItsUsage() {
    for (String name : List.of("redis", "log", "load", "bench")) {
      String notes = ok("help " + name).split("\n", 2)[1];

      assertFitsOnAScreen(notes);
      assertEquals(HelpNotes.on(name), notes);
    }
  }

  @Test
  void noTopicHidesACommand() {
    List<String> commands = console.completions(List.of());

    for (String topic : Help.topics()) {
      assertFalse(commands.contains(topic), topic);
      assertTrue(console.completions(List.of("help")).contains(topic), topic);
    }
    Stream.of("put", "members", "load", "hset")
        .forEach(name -> assertTrue(ok("help " + name).startsWith(name), name));
  }

  @Test
  void aTopicWithoutHelpOrWithATypoGetsAHint() {
    fails("faults", "did you mean 'help faults'?");
    fails("help fault", "did you mean 'help faults'?");
  }
}
