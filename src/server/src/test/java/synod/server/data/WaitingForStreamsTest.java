package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.RawClient;
import synod.server.WaitingFixture;

/** {@code XREAD} and {@code XREADGROUP} with {@code BLOCK}. */
final class WaitingForStreamsTest extends WaitingFixture {
  private RawClient consumer(String group, String name) throws Exception {
    return waiting(
        "XREADGROUP", "GROUP", group, name, "COUNT", "1", "BLOCK", "0", "STREAMS", "s", ">");
  }

  @Test
  void allReadersGetANewEntryWithoutASlot() throws Exception {
    ask("XADD", "s", "1", "f", "old");
    int before = slots();
    try (RawClient first = waiting("XREAD", "BLOCK", "0", "STREAMS", "other", "s", "$", "$");
        RawClient second = waiting("XREAD", "BLOCK", "0", "STREAMS", "s", "1");
        RawClient ahead = waiting("XREAD", "BLOCK", "0", "STREAMS", "s", "2")) {
      ask("XADD", "s", "2", "f", "new");
      assertEquals("[[s, [[2-0, [f, new]]]]]", first.reply());
      assertEquals("[[s, [[2-0, [f, new]]]]]", second.reply());

      ask("XADD", "s", "3", "f", "last");
      assertEquals("[[s, [[3-0, [f, last]]]]]", ahead.reply());
    }
    assertEquals(before + 2, slots());
  }

  /** The reply is too large for one turn of the event loop, so it comes from a frozen state. */
  @Test
  void aReaderGetsVeryManyNewEntriesAtOnce() throws Exception {
    try (RawClient reader = waiting("XREAD", "BLOCK", "0", "STREAMS", "s", "$")) {
      ask("EVAL", "for i = 1, 3000 do redis.call('xadd', 's', i, 'f', ('x'):rep(3000)) end", "0");

      assertEquals(ask("XREAD", "STREAMS", "s", "0"), reader.reply());
      assertEquals(":3000", ask("XLEN", "s"));
    }
  }

  @Test
  void aPlusIsTheNewestEntryAndWaitsOnlyForAnEmptyStream() throws Exception {
    try (RawClient reader = waiting("XREAD", "BLOCK", "0", "STREAMS", "s", "+")) {
      ask("EVAL", "redis.call('xadd','s',1,'f','a') redis.call('xadd','s',2,'f','b')", "0");
      assertEquals("[[s, [[2-0, [f, b]]]]]", reader.reply());
    }
    ask("XDEL", "s", "2");
    assertEquals("[[s, [[1-0, [f, a]]]]]", ask("XREAD", "BLOCK", "0", "STREAMS", "s", "+"));
  }

  @Test
  void eachGroupGivesAnEntryToTheConsumerThatHasWaitedLongest() throws Exception {
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    ask("XGROUP", "CREATE", "s", "h", "$");
    try (RawClient first = consumer("g", "z");
        RawClient second = consumer("g", "a");
        RawClient other = consumer("h", "a")) {
      int before = slots();
      ask("XADD", "s", "1", "f", "v");
      assertEquals("[[s, [[1-0, [f, v]]]]]", first.reply());
      assertEquals("[[s, [[1-0, [f, v]]]]]", other.reply());
      assertEquals(before + 3, slots());

      ask("XGROUP", "SETID", "s", "g", "0");
      assertEquals("[[s, [[1-0, [f, v]]]]]", second.reply());
    }
    assertEquals("[:1, 1-0, 1-0, [[a, 1]]]", ask("XPENDING", "s", "g"));
  }

  @Test
  void onlyTheFirstWaitOfAConsumerCostsASlot() throws Exception {
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    int before = slots();
    for (int i = 0; i < 3; i++) {
      assertEquals(
          "nil array", ask("XREADGROUP", "GROUP", "g", "c", "BLOCK", "1", "STREAMS", "s", ">"));
    }

    assertEquals(before + 1, slots());
    assertTrue(ask("XINFO", "CONSUMERS", "s", "g").startsWith("[[name, c, "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"XGROUP DESTROY s g", "DEL s", "RENAME s t", "FLUSHALL"})
  void theEndOfAGroupEndsTheWaitsOfItsConsumers(String end) throws Exception {
    ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    try (RawClient first = consumer("g", "a");
        RawClient second = consumer("g", "b")) {
      ask(end.split(" ", -1));

      assertTrue(first.reply().startsWith("-NOGROUP"));
      assertTrue(second.reply().startsWith("-NOGROUP"));
    }
  }

  @Test
  void aWrongRequestDoesNotWait() throws Exception {
    ask("SET", "text", "x");

    assertTrue(ask("XREAD", "BLOCK", "0", "STREAMS", "text", "$").startsWith("-WRONGTYPE"));
    assertTrue(ask("XREAD", "BLOCK", "0", "STREAMS", "s", "x").startsWith("-ERR Invalid stream"));
    assertTrue(ask("XREAD", "BLOCK", "0", "STREAMS", "s").startsWith("-ERR Unbalanced"));
    assertEquals("-ERR timeout is negative", ask("XREAD", "BLOCK", "-1", "STREAMS", "s", "$"));
  }

  @Test
  void aReaderThatHasLostItsRightsGetsNoEntry() throws Exception {
    ask("ACL", "SETUSER", "shop", "on", "nopass", "~s", "+@all");
    try (RawClient client = connect()) {
      assertEquals("+OK", client.call("AUTH", "shop", "x").reply());
      await(client, "XREAD", "BLOCK", "0", "STREAMS", "s", "$");
      ask("ACL", "SETUSER", "shop", "resetkeys");
      ask("XADD", "s", "1", "f", "secret");

      assertTrue(client.reply().startsWith("-NOPERM"));
    }
  }
}
