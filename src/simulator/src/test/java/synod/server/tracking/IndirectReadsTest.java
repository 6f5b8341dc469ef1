package synod.server.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.server.tracking.CacheDialogue.message;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client with a cache hears of the keys that its requests read without naming them. */
final class IndirectReadsTest extends TrackingFixture {
  private static final String GET = " \"return redis.call('get', 'k')\" 0";
  private static final String LONG_GET =
      " \"for i = 1, 3e6 do end return redis.call('get', 'k')\" 0";
  private static final String LIBRARY =
      """
      #!lua name=prices
      redis.register_function{
        function_name='price', callback=function() return redis.call('get', 'k') end,
        flags={'no-writes'}}
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EVAL" + GET,
        "EVAL_RO" + GET,
        "EVAL" + LONG_GET,
        "EVAL_RO" + LONG_GET,
        "EVAL_RO" + GET + "; SET other 1",
        "EVAL \"redis.call('set', 'other', 1) return redis.call('mget', 'j', 'k')\" 0",
        "EVAL_RO \"return redis.call('sort_ro', 'names', 'by', '*')\" 0",
        "FCALL price 0",
        "FCALL_RO price 0",
        "MULTI; EVAL return(1) 0; EVAL" + GET + "; EXEC",
        "SORT_RO names BY *",
        "SORT_RO names ALPHA GET *",
        "MULTI; SORT_RO names BY *; EXEC"
      })
  void aKeyThatWasReadIsInvalidatedOnce(String requests) {
    writer.call("FUNCTION", "LOAD", LIBRARY).reply();
    ask(writer, "SET k 1; RPUSH names k");
    ask(cache, "CLIENT TRACKING ON; " + requests);
    assertInvalidated();

    ask(writer, "SET k 2; SET k 3; SET other 2");

    assertInvalidated("k");
  }

  @Test
  void aSlowSortIsFollowedByTheEndOfTheCache() {
    writer.call("EVAL", "for i = 1, 30000 do redis.call('rpush', 'names', i) end", "0").reply();

    ask(cache, "CLIENT TRACKING ON; SORT_RO names BY * LIMIT 0 1");

    assertEquals(ALL, cache.reply());
  }

  @Test
  void aScriptWithTooManyCallsIsFollowedByTheEndOfTheCache() {
    ask(cache, "CLIENT TRACKING ON; EVAL_RO \"for i = 1, 1001 do redis.call('get', i) end\" 0");

    assertEquals(List.of(ALL), received(cache));
  }

  @Test
  void aClientThatOptsInIsToldOnlyOfTheScriptsThatItCaches() {
    ask(cache, "CLIENT TRACKING ON OPTIN; EVAL_RO" + GET);
    ask(writer, "SET k 1");
    assertInvalidated();

    ask(cache, "CLIENT CACHING YES; EVAL_RO" + GET);
    ask(writer, "SET k 2");
    assertInvalidated("k");
  }

  @Test
  void aChangeBetweenAScriptAndItsReplyFollowsTheReply() {
    ask(cache, "CLIENT TRACKING ON");

    cache.send("EVAL" + GET + "\r\nSET k 1\r\n");

    assertEquals("nil", cache.reply());
    assertEquals(Set.of(message("k"), "+OK"), Set.of(cache.reply(), cache.reply()));
  }

  @Test
  void aBlockingReadOfAStreamIsTracked() {
    ask(cache, "XADD s * a 1; CLIENT TRACKING ON; XREAD BLOCK 1 STREAMS s 0");
    ask(writer, "XADD s * a 2");

    assertInvalidated("s");
  }
}
