package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.store.StateMachineFixture;

/** What {@code SameAsRedis8Test} cannot compare: levels, and what the state keeps. */
class Redis8CommandsTest {
  private final StateMachineFixture state = new StateMachineFixture();

  private String callAt(int level, String request) {
    return StateMachineFixture.shown(
        state.applyAt(level, StateMachineFixture.NOW, StateMachineFixture.command(request)));
  }

  private String call(String request) {
    return callAt(Level.NEWEST, request);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "digest a",
        "set a b ifdne 0000000000000000",
        "delex a ifdeq 0000000000000000",
        "bitop diff a b c",
        "zunion 1 z aggregate count",
        "hsetex h fields 1 f v ex 10",
        "hexpire h 10 fields 1 f nx",
        "xadd s delref 1 f v",
        "xtrim s maxlen 0 acked",
        "xdelex s ids 1 1",
        "xackdel s g ids 1 1",
        "xnack s g fail ids 1 1"
      })
  void theLevelBeforeRefusesThem(String request) {
    callAt(Level.REDIS_8 - 1, "xgroup create s g 0 mkstream");

    assertTrue(callAt(Level.REDIS_8 - 1, request).startsWith("ERR"));
    assertFalse(callAt(Level.REDIS_8, request).startsWith("ERR"));
  }

  @Test
  void aTrimOfAcknowledgedEntriesLeavesThoseThatAnyGroupNeeds() {
    for (int id = 1; id <= 8; id++) {
      call("xadd s " + id + " f v");
    }
    List.of(
            "xgroup create s g 0",
            "xgroup create s h 0",
            "xreadgroup group g c streams s >",
            "xreadgroup group h c count 7 streams s >",
            "xack s g 2 3 4 5 6 7 8",
            "xack s h 1 2 3 5 6 7",
            "xnack s h fail ids 1 4")
        .forEach(this::call);

    assertEquals("5", call("xtrim s acked maxlen 0"));
    assertEquals("[[1-0 [f v]] [4-0 [f v]] [8-0 [f v]]]", call("xrange s - +"));
  }

  @Test
  void aReleasedEntryIsNotThatOfAConsumerWithAnEmptyName() {
    call("xadd s 1 f v");
    call("xgroup create s g 0");
    call("xnack s g fail ids 1 1 force");

    assertEquals("[1 1-0 1-0 []]", call("xpending s g"));
    assertEquals("[1-0]", call("xclaim s g  9999999 1 justid"));
    assertEquals("[1 1-0 1-0 [[ 1]]]", call("xpending s g"));
  }
}
