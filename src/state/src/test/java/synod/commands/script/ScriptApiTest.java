package synod.commands.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.arguments;
import static synod.store.StateMachineFixture.shown;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Level;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;

/**
 * What scripts find beside the language. The expected replies are those of Valkey 9.1 or Redis 8.
 */
class ScriptApiTest {
  private final StateMachineFixture state = new StateMachineFixture();

  private String eval(String script) {
    return evalAt(Level.NEWEST, script);
  }

  private String evalAt(int level, String script) {
    Answer answer = state.applyAt(level, arguments("eval", script, "0")).get(0);
    String reply =
        answer instanceof Answer.Refused refused
            ? refused.reason()
            : shown(((Answer.Replied) answer).reply());
    return reply.replaceFirst(" script: [0-9a-f]{40}.*", "");
  }

  @ParameterizedTest
  @CsvSource({
    "1e17, 100000000000000000",
    "-1e17, -100000000000000000",
    "2^62, 4611686018427387904",
    "2^62+1024, 4611686018427389000",
    "9e18, 9e+18",
    "1.2345678901e19, 1.2345678901e+19",
    "1.2345678901234e19, 12345678901234000000",
    "1e100, 1e+100",
    "1.5, 1.5",
    "-tonumber('0'), 0",
    "1e-6, 0.000001",
    "1e-7, 1e-7",
    "0.0001234, 0.0001234",
    "0.001234567890123, 0.001234567890123",
    "12345.67890123, 12345.67890123",
    "0.1+0.2, 0.30000000000000004",
    "math.huge, inf"
  })
  void aNumberReachesACommandAsInRedis(String number, String text) {
    assertEquals(text, eval("return redis.call('echo', " + number + ")"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          return redis.call('incrby', 'n', 1e17)     | 100000000000000000
          return server == redis                     | 1
          return server.VALKEY_VERSION_NUM           | 589824
          return redis.sha1hex(0.1 + 0.2)            | 98250286db92ccc336dc6f622c10c8bc09286693
          return redis.call('wait', 1, 1)            | 0
          return redis.call('WAITAOF', 0, 0, 1)      | [0 0]
          return redis.acl_check_cmd('info')         | 1
          return redis.call('info', 'nope') == ''    | 1
          return redis.call('INFO'):match('redis_version:(%d+)') | 7
          return redis.call('nope')                  | ERR Unknown Redis command called from script
          return redis.call('get')   | ERR Wrong number of args calling Redis command from script
          return redis.call('multi')            | ERR This Redis command is not allowed from script
          return redis.call('script', 'flush')  | ERR This Redis command is not allowed from script
          return redis.log(77, 'a')                  | ERR Invalid log level.
          return redis.set_repl()                    | ERR redis.set_repl() requires one argument.
          return redis.error_reply().err             | ERR wrong number or type of arguments
          error()                                    | ERR nil
          error({})                                  | ERR unknown error
          """)
  void answersAsRedis(String script, String reply) {
    assertEquals(reply, eval(script));
  }

  @Test
  void infoIsAVerbatimStringInResp3() {
    assertEquals(
        "# Cluster\r\ncluster_enabled:0\r\n",
        eval("redis.setresp(3) return redis.call('info', 'CLUSTER').verbatim_string.string"));
  }

  @Test
  void theClockAdvancesWithTheStepsOfTheScript() {
    String wait =
        "local start, n = os.clock(), 0 while os.clock() - start < 0.001 do n = n + 1 end return n";

    String rounds = eval(wait);
    state.advance(12_345).reopen();

    assertTrue(Long.parseLong(rounds) > 100, rounds);
    assertEquals(rounds, eval(wait));
    assertEquals("1", eval("return os.clock() > 0"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          return redis.call('echo', 1e17)                        | 1e+17
          return redis.call('info')                              | ERR unknown command 'info'
          return redis.call('fcall', 'f', 0)                     | ERR unknown command 'fcall'
          return {rawget(_G, 'os') or rawget(_G, 'server')}      | []
          return {redis.SERVER_NAME}                             | []
          return redis.set_repl()                                | -
          error()                                                | ERR a nil value
          """)
  void anOldLogKeepsItsResults(String script, String reply) {
    assertEquals(reply, evalAt(Level.FUNCTIONS - 1, script));
  }

  @Test
  void showsAScriptByItsHash() {
    String hash = shown(state.call("script load return~1"));

    assertEquals("return 1", shown(state.call("script show " + hash.toUpperCase(Locale.ROOT))));
    assertEquals("NOSCRIPT No matching script.", shown(state.call("script show e0")));
  }
}
