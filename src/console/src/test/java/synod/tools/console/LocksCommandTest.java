package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LocksCommandTest extends StoreFixture {
  @BeforeEach
  void tokensAreLong() {
    ok("synod fence 1000000");
  }

  private void acquire(String lock, String mode, String... owners) {
    for (String owner : owners) {
      ok("synod acquire " + lock + " " + owner + " px 900000 " + mode + " wait");
    }
  }

  /** Tokens and times vary. */
  private List<String> shown(String line) {
    return ok(line)
        .lines()
        .map(row -> row.replaceAll("[0-9]{6,}", "N").replaceAll(" +", " ").strip())
        .toList();
  }

  @Test
  void listsOwnersAndThenWaitersWithTheLongestQueueFirst() {
    ok("put data value");
    acquire("job", "", "ann", "bob");
    acquire("exports", "permits 2", "cy", "dee", "eve", "fay");

    assertEquals(
        List.of(
            "token left ms lock owner",
            "N N exports/1 cy",
            "N N exports/2 dee",
            "N N job ann",
            "position of mode left ms lock waiter",
            "1 2 permits N exports eve",
            "2 2 permits N exports fay",
            "1 1 exclusive N job bob"),
        shown("locks"));
  }

  @Test
  void aPrefixIsNoPattern() {
    acquire("a*", "", "ann");
    acquire("ab", "", "bob");

    assertEquals(List.of("token left ms lock owner", "N N a* ann"), shown("locks a*"));
    assertEquals(List.of("(none)"), shown("locks b"));
    assertEquals(
        "{\"rows\":[],\"rows2\":[]}", ok("locks b --json").replaceAll("\\s|\"ok\":true,", ""));
  }

  @Test
  void namesStayText() throws IOException {
    other("synod", "lock", "a\nb", "\u001b[31m", "px", "900000");

    assertEquals("N N \"a\\nb\" \"\\x1b[31m\"", shown("locks").get(1));
    assertTrue(ok("locks --json").contains("\"a\\nb\""));
  }

  @Test
  void findsLocksBehindManyKeysAndShowsOnlyTheFirst() {
    ok("eval \"for i = 1, 2500 do redis.call('set', 'a' .. i, i) end\" 0");
    ok("eval \"for i = 1, 101 do redis.call('synod', 'lock', 'b' .. i, 'o', 'px', 900000) end\" 0");

    List<String> lines = shown("locks");

    assertEquals(102, lines.size());
    assertTrue(lines.getLast().startsWith("there are more than 100 locks"));
  }
}
